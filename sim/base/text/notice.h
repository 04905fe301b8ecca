/*
 * Warnings and notes that do not end the work. A library passes them to its caller, who may print
 * them.
 */
#ifndef PCS_TEXT_NOTICE_H
#define PCS_TEXT_NOTICE_H

enum pcs_notice_kind {
    PCS_NOTICE_OWN,     /**< a sentence of the library, to be shown after the command's name */
    PCS_NOTICE_VERBATIM /**< text that begins with a file name, or the output of another program */
};

/** Zero-initialised, it discards all notices. */
struct pcs_notices {
    /** May be called from several threads at once. The text has no final line feed. */
    void (*receive)(const void *context, enum pcs_notice_kind kind, const char *text);
    const void *context;
};

/** Format a notice as printf() does and pass it on, unless it is empty. */
void pcs_notice_send(const struct pcs_notices *notices, enum pcs_notice_kind kind,
                     const char *format, ...) __attribute__((format(printf, 3, 4)));

#define pcs_notify(notices, ...) pcs_notice_send(notices, PCS_NOTICE_OWN, __VA_ARGS__)
#define pcs_notify_verbatim(notices, ...) pcs_notice_send(notices, PCS_NOTICE_VERBATIM, __VA_ARGS__)

#endif
