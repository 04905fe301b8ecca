/*
 * Command lines of earlier releases, rewritten with today's options before they are parsed.
 */
#ifndef PCS_COMPAT_ARGUMENTS_H
#define PCS_COMPAT_ARGUMENTS_H

/** An argument vector that owns its strings and ends with NULL. */
struct pcs_compat_arguments {
    char **words;
    int n;
};

/**
 * Translate the arguments of a command.
 *
 * @param argv        argv[0] is copied unchanged
 * @param translated  to be released with pcs_compat_arguments_fini(), also after a failure
 * @return 0, or -1 when there is no memory
 */
int pcs_compat_translate_arguments(const char *command, int argc, char *const *argv,
                                   struct pcs_compat_arguments *translated);

void pcs_compat_arguments_fini(struct pcs_compat_arguments *arguments);

#endif
