#include "sim/scenario/seed_files.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/text/quantity.h"
#include "sim/base/version/stored_format.h"
#include "sim/scenario/keys/key.h"
#include "sim/scenario/schedule_file/schedule_file.h"

struct expansion {
    struct pcs_seed_files *files;
    struct pcs_document *document;
    int ranks;
};

/* A value that is no count is refused later, when its key is read. */
static uint64_t read_count(const struct pcs_node *root, const char *path)
{
    const struct pcs_node *node = pcs_node_at(root, path);
    const char *text = node ? node->text : pcs_key_find(path)->standard;
    uint64_t count = 0;

    return text && !pcs_quantity_count(text, &count) ? count : 0;
}

static bool names_file(const char *key)
{
    return fnmatch("*file", key, 0) == 0 || strcmp(key, "layers") == 0;
}

static void add_quoted(struct pcs_words *names, const char *path)
{
    char *text = NULL;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);

    pcs_yaml_print_quoted(path, out);
    fclose(out);
    pcs_words_add(names, "%s", text);
    free(text);
}

/* A file that is missing is refused later, when its key is read. */
static void remember(struct pcs_seed_files *files, const struct pcs_node *expanded,
                     const char *marked)
{
    const char *wrong, *tail = strstr(marked, PCS_SEED_MARK);
    char *found = pcs_text_file_find(expanded->place.source, expanded->text, &wrong);
    struct pcs_file_path file, directory;

    if (!found)
        return;
    while (tail > marked && tail[-1] != '/')
        tail--;
    const size_t head = strlen(found) - strlen(expanded->text) + (size_t)(tail - marked);
    if (realpath(found, file.text) &&
        realpath(pcs_path("%.*s.", (int)head, found).text, directory.text)) {
        add_quoted(&files->names, file.text);
        add_quoted(&files->names,
                   pcs_path("%s/%s", directory.text[1] ? directory.text : "", tail).text);
    }
    free(found);
}

/* The name of a file can contain the mark itself. */
static bool exists_as_written(const struct pcs_node *node, const char *marked)
{
    const char *wrong;
    char *found = pcs_text_file_find(node->place.source, marked, &wrong);
    const bool exists = found != NULL;

    free(found);
    return exists;
}

static void expand_below(const struct expansion *e, struct pcs_node *parent)
{
    for (struct pcs_node **link = &parent->children; *link; link = &(*link)->next) {
        struct pcs_node *node = *link;
        expand_below(e, node);
        if (!node->key || !names_file(node->key->text) || !strstr(node->text, PCS_SEED_MARK))
            continue;
        const struct pcs_file_path marked = strcmp(node->key->text, "schedule_file") == 0
                                                ? pcs_schedule_file_name(node->text, e->ranks)
                                                : pcs_path("%s", node->text);
        if (exists_as_written(node, marked.text))
            continue;
        const struct pcs_file_path name = pcs_path_fill(marked.text, PCS_SEED_MARK, e->files->seed);
        remember(e->files, pcs_node_replace(e->document, link, name.text), marked.text);
    }
}

uint64_t pcs_seed_files_stated_seed(const struct pcs_node *root)
{
    return read_count(root, "seed");
}

void pcs_seed_files_expand(struct pcs_seed_files *files, struct pcs_document *document,
                           struct pcs_node *root)
{
    if (root->kind != PCS_NODE_MAPPING)
        return;
    const struct expansion expansion = {files, document, (int)read_count(root, "ranks")};

    expand_below(&expansion, root);
}

void pcs_seed_files_print(const struct pcs_seed_files *files, const char *text, FILE *out)
{
    char *const *names = files->names.items;

    while (*text) {
        int i = 0;
        while (i < files->names.items_n && strncmp(text, names[i], strlen(names[i])) != 0)
            i += 2;
        if (i < files->names.items_n) {
            fputs(names[i + 1], out);
            text += strlen(names[i]);
        } else {
            fputc(*text++, out);
        }
    }
}
