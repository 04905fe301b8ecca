#define _GNU_SOURCE /* strverscmp */
#include "workloads/import/recordings/launch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/array.h"
#include "sim/base/yaml/yaml.h"
#include "workloads/import/import.h"

int pcs_launch_keys_read(const char *recording, struct pcs_launch_keys *keys)
{
    struct pcs_document document = {NULL};
    struct pcs_error error;

    *keys = (struct pcs_launch_keys){.launch = ""};
    const struct pcs_node *root = pcs_document_read(
        &document, pcs_path("%s/" PCS_RECORDING_MANIFEST, recording).text, &error);
    const bool has_keys = root && root->kind == PCS_NODE_MAPPING;
    const struct pcs_node *launch = has_keys ? pcs_node_at(root, "launch") : NULL;
    const struct pcs_node *run = has_keys ? pcs_node_at(root, "run") : NULL;
    if (launch && run && !pcs_node_is_null(launch)) {
        snprintf(keys->launch, sizeof keys->launch, "%s", launch->text);
        snprintf(keys->run, sizeof keys->run, "%s", run->text);
    }
    const int rc = !root && error.failure == PCS_FAILURE_MEMORY ? -1 : 0;
    pcs_document_fini(&document);
    return rc;
}

struct pcs_file_path pcs_launch_parent(const char *recording)
{
    const struct pcs_file_path written = pcs_path_directory(recording);
    const struct pcs_file_path real = pcs_path("%s/..", recording);

    return pcs_path_is_same(written.text, real.text) ? written : real;
}

static int add_entry(void *context, const char *directory, const char *name)
{
    struct pcs_launch_index *index = context;
    struct pcs_launch_entry entry;

    if (pcs_launch_keys_read(pcs_path("%s/%s", directory, name).text, &entry.keys) < 0 ||
        (*entry.keys.launch && PCS_GROW(index->entries, index->entries_n) < 0))
        return ENOMEM;
    snprintf(entry.name, sizeof entry.name, "%s", name);
    if (*entry.keys.launch)
        index->entries[index->entries_n++] = entry;
    return 0;
}

static int compare_entries(const void *left, const void *right)
{
    const struct pcs_launch_entry *a = left, *b = right;

    return strverscmp(a->name, b->name);
}

static int read_directory(struct pcs_launch_index *index, const char *directory)
{
    if (index->directory && pcs_path_is_same(index->directory, directory))
        return 0;
    free(index->directory);
    free(index->entries);
    pcs_dictionary_fini(&index->listed);
    pcs_loops_fini(&index->loops);
    *index = (struct pcs_launch_index){.directory = strdup(directory), .joined = index->joined};
    const int rc = index->directory ? pcs_path_visit(directory, add_entry, index) : ENOMEM;
    if (rc > 0 || (rc < 0 && errno == ENOMEM))
        return -1;
    if (index->entries_n > 1)
        qsort(index->entries, (size_t)index->entries_n, sizeof *index->entries, compare_entries);
    return 0;
}

int pcs_launch_list(struct pcs_launch_index *index, const char *recording, struct pcs_words *names)
{
    struct pcs_launch_keys own;

    if (pcs_launch_keys_read(recording, &own) < 0 ||
        (*own.launch && read_directory(index, pcs_launch_parent(recording).text) < 0))
        return -1;
    if (pcs_dictionary_find(&index->listed, &own, sizeof own) < 0)
        pcs_loops_fini(&index->loops);
    pcs_dictionary_fini(&index->listed);
    for (int i = 0; i < index->entries_n; i++) {
        const struct pcs_launch_entry *entry = &index->entries[i];
        if (strcmp(entry->keys.launch, own.launch) != 0)
            continue;
        const int number = pcs_dictionary_add(&index->listed, &entry->keys, sizeof own);
        names->failed |= number < 0;
        if (number == names->items_n) /* A copy of a recording is no further vector. */
            pcs_words_add(names, "%s", entry->name);
    }
    return names->failed ? -1 : 0;
}

bool pcs_launch_has_read(const struct pcs_launch_index *index, int loop)
{
    const struct pcs_launch_keys *keys =
        pcs_dictionary_key(&index->listed, index->loops.leaders[loop]);

    return pcs_dictionary_find(&index->joined, keys, sizeof *keys) >= 0;
}

int pcs_launch_mark_read(struct pcs_launch_index *index, int loop)
{
    int unread = 0;

    for (int other = 0; other < index->loops.n; other++)
        unread += other != loop && !pcs_launch_has_read(index, other);
    for (int v = 0; v < index->loops.vectors_n; v++) {
        const struct pcs_launch_keys *keys = pcs_dictionary_key(&index->listed, v);
        if ((unread == 0 || index->loops.vectors[v].loop == loop) &&
            pcs_dictionary_add(&index->joined, keys, sizeof *keys) < 0)
            return -1;
    }
    return unread;
}

int pcs_launch_is_joined(const struct pcs_launch_index *index, const char *recording)
{
    struct pcs_launch_keys keys;

    if (pcs_launch_keys_read(recording, &keys) < 0)
        return -1;
    return pcs_dictionary_find(&index->joined, &keys, sizeof keys) >= 0;
}

void pcs_launch_index_fini(struct pcs_launch_index *index)
{
    free(index->directory);
    free(index->entries);
    pcs_dictionary_fini(&index->listed);
    pcs_loops_fini(&index->loops);
    pcs_dictionary_fini(&index->joined);
}
