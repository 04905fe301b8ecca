#define _GNU_SOURCE /* asprintf */
#include "sim/scenario/compat/arguments.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct spelling {
    const char *command, *old;
    enum { ALONE, WITH_VALUE, WITH_EQUALS } form; /* the last matches only OPTION=VALUE */
    const char *today; /* the value is appended to it; NULL drops an option that has no effect */
} spellings[] = {
    {"platform", "--links", WITH_VALUE, "--set=platform.links="},
    {"platform", "--rendering", WITH_VALUE, "--set=platform.rendering="},
    {"platform", "--placement-file", WITH_VALUE, "--set=platform.placement_file="},
    {"platform", "--ranks-per-node", WITH_VALUE, "--set=platform.ranks_per_node="},
    {"platform", "--groups", WITH_VALUE, "--set=platform.groups="},
    {"platform", "--chassis", WITH_VALUE, "--set=platform.chassis="},
    {"platform", "--routers", WITH_VALUE, "--set=platform.routers="},
    {"platform", "--nodes", WITH_VALUE, "--set=platform.nodes="},
    {"platform", "--blue-links", WITH_VALUE, "--set=platform.blue_links="},
    {"platform", "--paths", WITH_VALUE, "--set=platform.paths="},
    {"platform", "--levels", WITH_VALUE, "--set=platform.levels="},
    {"platform", "--leaf-hosts", WITH_VALUE, "--set=platform.leaf_hosts="},
    {"platform", "--pod-leaves", WITH_VALUE, "--set=platform.pod_leaves="},
    {"platform", "--taper", WITH_VALUE, "--set=platform.taper="},
    {"platform", "--scale", WITH_VALUE, "--set=platform.scale="},
    {"platform", "--background", WITH_VALUE, "--set=platform.background="},
    {"platform", "--background-share", WITH_VALUE, "--set=platform.background_share="},
    {"platform", "--background-spread", WITH_VALUE, "--set=platform.background_spread="},
    {"platform", "--reduced", WITH_VALUE, "--set=platform.reduced="},
    {"platform", "--reduced-links", WITH_VALUE, "--set=platform.reduced_links="},
    {"platform", "--reduced-names", WITH_VALUE, "--set=platform.reduced_names="},
    {"platform", "--reduced-to", WITH_VALUE, "--set=platform.reduced_to="},
    {"platform", "--placement", WITH_VALUE, "--set=placement="},
    {"platform", "--seed", WITH_VALUE, "--set=seed="},
    {"info", "kinds", ALONE, "collective.kind"},
    {"info", "triggers", ALONE, "collective.arrivals"},
    {"info", "schedules", ALONE, "collective.schedule"},
    {"info", "types", ALONE, "collective.type"},
    {"info", "payloads", ALONE, "collective.payload"},
    {"info", "results", ALONE, "collective.result"},
    {"info", "platforms", ALONE, "platform.model"},
    {"info", "renderings", ALONE, "platform.rendering"},
    {"info", "placements", ALONE, "placement"},
    {"info", "traces", ALONE, "output.trace"},
    {"bench", "--markdown", WITH_EQUALS, "--page="},
    {"validate", "--markdown", WITH_EQUALS, "--page="},
    {"run", "--no-preload", ALONE, NULL},
    {NULL, NULL, ALONE, NULL},
};

static const struct spelling *find_spelling(const char *command, const char *word)
{
    for (const struct spelling *row = spellings; row->command; row++) {
        const size_t length = row->form == ALONE ? strlen(word) : strcspn(word, "=");
        if (row->form == WITH_EQUALS && word[length] != '=')
            continue;
        if (strcmp(row->command, command) == 0 && strlen(row->old) == length &&
            strncmp(row->old, word, length) == 0)
            return row;
    }
    return NULL;
}

static int append(struct pcs_compat_arguments *arguments, const char *start, const char *end)
{
    char *word;

    if (asprintf(&word, "%s%s", start, end) < 0)
        return -1;
    arguments->words[arguments->n++] = word;
    return 0;
}

int pcs_compat_translate_arguments(const char *command, int argc, char *const *argv,
                                   struct pcs_compat_arguments *translated)
{
    bool options_ended = false;

    *translated = (struct pcs_compat_arguments){calloc((size_t)argc + 1, sizeof(char *)), 0};
    if (!translated->words || append(translated, argv[0], "") < 0)
        return -1;
    for (int i = 1; i < argc; i++) {
        options_ended = options_ended || strcmp(argv[i], "--") == 0;
        const struct spelling *row = options_ended ? NULL : find_spelling(command, argv[i]);
        const char *word = row ? row->today : argv[i], *value = "";
        if (row && row->form != ALONE) {
            const char *equals = strchr(argv[i], '=');
            if (equals)
                value = equals + 1;
            else if (i + 1 < argc)
                value = argv[++i];
        }
        if (word && append(translated, word, value) < 0)
            return -1;
    }
    return 0;
}

void pcs_compat_arguments_fini(struct pcs_compat_arguments *arguments)
{
    for (int i = 0; i < arguments->n; i++)
        free(arguments->words[i]);
    free(arguments->words);
    *arguments = (struct pcs_compat_arguments){NULL, 0};
}
