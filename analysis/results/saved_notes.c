#include "analysis/results/saved_notes.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/results/saved_table.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/memory_stream.h"

/* In fewer rows, the values of a setting often all differ too. */
#define DISTINCT_ROWS_MIN 4

/* @return whether some cell of the column is empty or all of them differ */
static bool looks_like_notes(const struct pcs_run *runs, int runs_n, const char *column)
{
    struct pcs_dictionary cells = {};

    for (int i = 0; i < runs_n; i++)
        pcs_dictionary_add_text(&cells, pcs_yaml_text(&runs[i].scenario, column, ""));
    const bool is_like_notes = (cells.n == runs_n && runs_n >= DISTINCT_ROWS_MIN) ||
                               pcs_dictionary_find(&cells, "", 0) >= 0;
    pcs_dictionary_fini(&cells);
    return is_like_notes;
}

static void add_other_keys(struct pcs_dictionary *settings, const struct pcs_yaml_keys *keys,
                           const char *column)
{
    char *text = NULL;
    size_t length = 0;
    FILE *out = pcs_memory_stream_open(&text, &length);

    for (int i = 0; i < keys->items_n; i++) {
        if (strcmp(keys->items[i].path, column) != 0)
            fprintf(out, "%s\x1f", keys->items[i].text);
    }
    fclose(out);
    pcs_dictionary_add(settings, text, length);
    free(text);
}

/* @return whether all runs differ in the keys other than the column */
static bool differ_without(const struct pcs_run *runs, int runs_n, const char *column)
{
    struct pcs_dictionary settings = {};

    for (int i = 0; i < runs_n; i++)
        add_other_keys(&settings, &runs[i].scenario, column);
    const bool all_differ = settings.n == runs_n;
    pcs_dictionary_fini(&settings);
    return all_differ;
}

static void remove_key(struct pcs_run *run, const char *column)
{
    struct pcs_yaml_keys *keys = &run->scenario;
    const struct pcs_yaml_key *key = pcs_yaml_find(keys, column);

    if (!key)
        return;
    const int i = (int)(key - keys->items);
    free(key->path);
    free(key->text);
    keys->items_n--;
    memmove(&keys->items[i], &keys->items[i + 1], (size_t)(keys->items_n - i) * sizeof *key);
    run->swept_n -= i < run->swept_n;
}

/* The user's column may be named like a section, such as `costs`, if it stands behind run_id. */
static bool may_hold_notes(const struct pcs_csv_reader *csv, int field)
{
    const char *name = csv->names[field];

    return pcs_saved_table_holds_key(csv, field) &&
           (pcs_saved_table_is_added(csv, field) ||
            (field > pcs_csv_reader_find(csv, "run_id") && pcs_saved_table_is_key(name) &&
             !strchr(name, '.')));
}

void pcs_saved_notes_drop(const struct pcs_csv_reader *csv, struct pcs_run *runs, int runs_n)
{
    for (int field = 0; field < csv->width; field++) {
        const char *column = csv->names[field];
        if (!may_hold_notes(csv, field) || !looks_like_notes(runs, runs_n, column) ||
            !differ_without(runs, runs_n, column))
            continue;
        for (int i = 0; i < runs_n; i++)
            remove_key(&runs[i], column);
    }
}
