#include "sim/scenario/network/cluster_name.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/version/installed.h"
#include "sim/base/yaml/yaml.h"
#include "sim/scenario/keys/names.h"

#define EXTENSION ".yaml"

/* The folder of the clusters that come with the program; to free(). */
static char *specs_folder(void)
{
    const char *folder = getenv("PCOLLSIM_SPECS");

    return folder && *folder ? pcs_text_copy(folder) : pcs_or_exit(pcs_installed_data(PCS_PRESETS));
}

void pcs_cluster_list_presets(struct pcs_words *names)
{
    [[gnu::cleanup(pcs_free)]] char *folder = specs_folder();
    glob_t found = {};

    pcs_installed_yaml(folder, "*", &found);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *file = strrchr(found.gl_pathv[i], '/') + 1;
        pcs_words_add(names, "%.*s", (int)(strlen(file) - strlen(EXTENSION)), file);
    }
    globfree(&found);
}

enum match { NO_MATCH, FIRST_WORDS, ALL_WORDS, IDENTICAL };

static int fold(char c)
{
    return c == '_' || c == ' ' ? '-' : tolower((unsigned char)c);
}

static enum match match(const char *typed, const char *name)
{
    size_t i = 0;

    while (typed[i] && fold(typed[i]) == fold(name[i]))
        i++;
    if (typed[i])
        return NO_MATCH;
    if (name[i])
        return fold(name[i]) == '-' ? FIRST_WORDS : NO_MATCH;
    return strcmp(typed, name) == 0 ? IDENTICAL : ALL_WORDS;
}

/** @param best  set to how well the best preset matches. If several do, the result is @p typed. */
static char *find_preset(const char *typed, enum match *best)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words presets = {};
    const char *name = typed;

    *best = NO_MATCH;
    pcs_cluster_list_presets(&presets);
    for (int i = 0; i < presets.items_n; i++) {
        const enum match own = match(typed, presets.items[i]);
        if (own < *best)
            continue;
        name = own > *best ? presets.items[i] : typed;
        *best = own;
    }
    char *copy = pcs_text_copy(name);
    return copy;
}

char *pcs_cluster_preset_file(const char *typed)
{
    enum match unused;
    char *folder = specs_folder(), *name = find_preset(typed, &unused);
    char *path = pcs_text_copy(pcs_path("%s/%s" EXTENSION, folder, name).text);

    free(folder);
    free(name);
    return path;
}

char *pcs_cluster_name(const char *typed)
{
    enum match of_preset;
    char *preset = find_preset(typed, &of_preset);

    for (const struct pcs_name *model = pcs_platform_models; model->name; model++) {
        const enum match own = match(typed, model->name);
        if (own >= ALL_WORDS && own >= of_preset) {
            free(preset);
            return pcs_text_copy(model->name);
        }
    }
    return preset;
}

const char *pcs_cluster_key(const char *name)
{
    return pcs_name_find(pcs_platform_models, name) ? "model" : "preset";
}

char *pcs_cluster_yaml(const char *typed)
{
    char *name = pcs_cluster_name(typed), *yaml = NULL;
    size_t size;
    FILE *out = pcs_memory_stream_open(&yaml, &size);

    fprintf(out, "{%s: ", pcs_cluster_key(name));
    pcs_yaml_print_quoted(name, out);
    fputc('}', out);
    fclose(out);
    free(name);
    return yaml;
}
