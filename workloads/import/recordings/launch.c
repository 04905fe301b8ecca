#define _GNU_SOURCE /* strverscmp */
#include "workloads/import/recordings/launch.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/yaml/yaml.h"
#include "workloads/import/import.h"

struct pcs_launch_keys pcs_launch_keys_read(const char *recording)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_launch_keys keys = {};
    struct pcs_error ignored;
    const struct pcs_node *root = pcs_document_read(
        &document, pcs_path("%s/" PCS_RECORDING_MANIFEST, recording).text, &ignored);
    const struct pcs_node *launch = root ? pcs_node_at(root, "launch") : NULL;
    const struct pcs_node *run = root ? pcs_node_at(root, "run") : NULL;

    if (launch && run && !pcs_node_is_null(launch)) {
        snprintf(keys.launch, sizeof keys.launch, "%s", launch->text);
        snprintf(keys.run, sizeof keys.run, "%s", run->text);
    }
    return keys;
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
    struct pcs_launch_entry entry = {
        .keys = pcs_launch_keys_read(pcs_path("%s/%s", directory, name).text)};

    snprintf(entry.name, sizeof entry.name, "%s", name);
    if (*entry.keys.launch)
        *PCS_PUSH(index->entries, index->entries_n) = entry;
    return 0;
}

static int compare_entries(const void *left, const void *right)
{
    const struct pcs_launch_entry *a = left, *b = right;

    return strverscmp(a->name, b->name);
}

static void read_directory(struct pcs_launch_index *index, const char *directory)
{
    if (index->directory && pcs_path_is_same(index->directory, directory))
        return;
    const struct pcs_dictionary joined = index->joined;
    index->joined = (struct pcs_dictionary){};
    pcs_launch_index_fini(index);
    *index = (struct pcs_launch_index){.directory = pcs_text_copy(directory), .joined = joined};
    if (pcs_path_visit(directory, add_entry, index) < 0 && errno == ENOMEM)
        pcs_exit_without_memory();
    if (index->entries_n > 1)
        qsort(index->entries, (size_t)index->entries_n, sizeof *index->entries, compare_entries);
}

void pcs_launch_list(struct pcs_launch_index *index, const char *recording, struct pcs_words *names)
{
    const struct pcs_launch_keys own = pcs_launch_keys_read(recording);

    if (*own.launch)
        read_directory(index, pcs_launch_parent(recording).text);
    if (pcs_dictionary_find(&index->listed, &own, sizeof own) < 0)
        pcs_loops_fini(&index->loops);
    pcs_dictionary_fini(&index->listed);
    for (int i = 0; i < index->entries_n; i++) {
        const struct pcs_launch_entry *entry = &index->entries[i];
        if (strcmp(entry->keys.launch, own.launch) != 0)
            continue;
        const int number = pcs_dictionary_add(&index->listed, &entry->keys, sizeof own);
        if (number == names->items_n) /* A copy of a recording is no further vector. */
            pcs_words_add(names, "%s", entry->name);
    }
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
        if (unread == 0 || index->loops.vectors[v].loop == loop)
            pcs_dictionary_add(&index->joined, keys, sizeof *keys);
    }
    return unread;
}

bool pcs_launch_is_joined(const struct pcs_launch_index *index, const char *recording)
{
    const struct pcs_launch_keys keys = pcs_launch_keys_read(recording);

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
