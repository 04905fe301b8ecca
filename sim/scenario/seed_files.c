#include "sim/scenario/seed_files.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/text/quantity.h"
#include "sim/base/version/stored_format.h"
#include "sim/scenario/input_copy.h"
#include "sim/scenario/keys/key.h"
#include "sim/scenario/schedule_file/schedule_file.h"

struct expansion {
    struct pcs_seed_files *files;
    struct pcs_document *document;
    int ranks;
    struct pcs_data_cache *cache;
    struct pcs_error *error;
};

/* A value that is no count is refused later, when its key is read. */
static uint64_t read_count(const struct pcs_node *root, const char *path)
{
    const struct pcs_node *node = pcs_node_at(root, path);
    const char *text = node ? node->text : pcs_key_find(path)->standard;
    uint64_t count = 0;

    return text && !pcs_quantity_count(text, &count) ? count : 0;
}

/** @param key  NULL for a parameter of a delay model */
static bool names_file(const struct pcs_key *key, const struct pcs_node *node)
{
    if (key && (key->type == &pcs_key_layers || key->type == &pcs_key_cluster))
        return strpbrk(node->text, "./");
    return key ? key->type == &pcs_key_path : strcmp(node->key->text, "file") == 0;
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

/** @return the path that is printed for @p found, whose name is @p marked with a seed */
static struct pcs_file_path with_mark(const char *found, const char *name, const char *marked)
{
    const char *tail = strstr(marked, PCS_SEED_MARK);
    struct pcs_file_path directory;

    while (tail > marked && tail[-1] != '/')
        tail--;
    const size_t head = strlen(found) - strlen(name) + (size_t)(tail - marked);
    return realpath(pcs_path("%.*s.", (int)head, found).text, directory.text)
               ? pcs_path("%s/%s", directory.text[1] ? directory.text : "", tail)
               : pcs_path("%s", marked);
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

/* A file that is missing and has no copy is refused later, when its key is read. */
static int expand_name(const struct expansion *e, const struct pcs_key *key, struct pcs_node **link)
{
    const struct pcs_node *node = *link;
    const struct pcs_source *source = node->place.source;
    const struct pcs_file_path directory =
        pcs_path_directory(source->has_places ? source->name : "");
    const struct pcs_file_path marked = key && key->has_ranks_mark
                                            ? pcs_schedule_file_name(node->text, e->ranks)
                                            : pcs_path("%s", node->text);
    const bool is_cluster = key && key->type == &pcs_key_cluster;
    const bool has_mark = !is_cluster && strstr(marked.text, PCS_SEED_MARK);
    const bool is_pattern = has_mark && !exists_as_written(node, marked.text);
    const struct pcs_file_path name =
        is_pattern ? pcs_path_fill(marked.text, PCS_SEED_MARK, e->files->seed) : marked;
    const struct pcs_file_path numbers =
        pcs_path("\t%" PRIu64 "\t%d", has_mark ? e->files->seed : 0,
                 strstr(node->text, PCS_SCHEDULE_RANKS_MARK) ? e->ranks : 0);
    const enum pcs_input_kind kind =
        key && key->offset == offsetof(struct pcs_scenario, platform.file) ? PCS_INPUT_PLATFORM
                                                                           : PCS_INPUT_DATA;
    const char *wrong;
    [[gnu::cleanup(pcs_free)]] char *found = pcs_text_file_find(source, name.text, &wrong);
    struct pcs_input_copy copy;
    struct pcs_file_path path;

    if (is_pattern)
        pcs_node_replace(e->document, link, name.text);
    if (found && realpath(found, path.text)) {
        copy.original = is_pattern ? with_mark(found, name.text, marked.text) : path;
    } else if (source->has_places &&
               pcs_input_copy_find(directory.text, pcs_path("%s%s", node->text, numbers.text).text,
                                   &copy)) {
        if (!realpath(copy.path.text, path.text) ||
            !pcs_input_matches((struct pcs_input){kind, path.text, e->cache}, &copy))
            return pcs_error_at(
                e->error, node->place,
                "%s: %s, and its copy %s is incomplete, edited or damaged; expected "
                "the original, or the copy as the sweep stored it",
                pcs_quote(name.text).text, wrong, copy.path.text);
        pcs_node_replace(e->document, link, path.text);
        e->files->has_copies = true;
    } else {
        return 0;
    }
    if (strcmp(path.text, copy.original.text) != 0) {
        add_quoted(&e->files->names, path.text);
        add_quoted(&e->files->names, copy.original.text);
        e->files->has_marks |= is_pattern;
    }
    if (is_cluster && found) /* A link gives the network its own name. */
        path = pcs_path("%s%s", *found == '/' ? "" : "./", found);
    pcs_words_add(&e->files->inputs, "%d\n%s\n%s\n%s\n%s\n%s", kind, directory.text, node->text,
                  numbers.text, copy.original.text, path.text);
    return 0;
}

static int expand_below(const struct expansion *e, struct pcs_node *parent)
{
    for (struct pcs_node **link = &parent->children; *link; link = &(*link)->next) {
        struct pcs_node *node = *link;
        const struct pcs_key *key =
            parent->key && node->key ? pcs_key_find_in(parent->key->text, node->key->text) : NULL;
        if (expand_below(e, node) < 0 ||
            (node->key && *node->text && names_file(key, node) && expand_name(e, key, link) < 0))
            return -1;
    }
    return 0;
}

uint64_t pcs_seed_files_stated_seed(const struct pcs_node *root)
{
    return read_count(root, "seed");
}

int pcs_seed_files_expand(struct pcs_seed_files *files, struct pcs_document *document,
                          struct pcs_node *root, struct pcs_data_cache *cache,
                          struct pcs_error *error)
{
    const struct expansion e = {files, document, (int)read_count(root, "ranks"), cache, error};

    return root->kind == PCS_NODE_MAPPING ? expand_below(&e, root) : 0;
}

void pcs_seed_files_fini(struct pcs_seed_files *files)
{
    pcs_words_fini(&files->names);
    pcs_words_fini(&files->inputs);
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
