/*
 * Whether the runs of a report read the same data. Equal paths do not prove it, and different paths
 * do not disprove it.
 */
#include <fnmatch.h>
#include <string.h>

#include "analysis/report/report.h"

enum relation { SAME, UNKNOWN, DIFFERENT };

static const char *digest_of(const struct pcs_run *run)
{
    return *run->data_values ? run->data_values : run->data_bytes;
}

static bool has_data(const struct pcs_run *run)
{
    return *digest_of(run) && strcmp(digest_of(run), PCS_NO_DATA) != 0;
}

/* The digest of values covers only what a run used, such as the first lines of a host file. Equal
 * bytes therefore count too. That holds while all releases with digests read a file alike. */
static enum relation compare_digests(const struct pcs_run *a, const struct pcs_run *b)
{
    if (*a->data_bytes && strcmp(a->data_bytes, b->data_bytes) == 0)
        return SAME;
    if (*a->data_values && *b->data_values)
        return strcmp(a->data_values, b->data_values) == 0 ? SAME : DIFFERENT;
    return *a->data_bytes && *b->data_bytes ? DIFFERENT : UNKNOWN;
}

static bool names_file(const char *key)
{
    return fnmatch("*file", key, 0) == 0 || strcmp(key, "collective.layers") == 0;
}

static bool names_no_file(const char *key)
{
    return !names_file(key);
}

/* ---- files that have moved ------------------------------------------------------------------- */

/** @return the path that @p other has for the file of this key, if the file has the same name */
static const char *find_other_path(const struct pcs_yaml_key *key, const struct pcs_run *other)
{
    if (*key->text != '/')
        return NULL;
    const char *path = pcs_yaml_text(&other->scenario, key->path, "");
    return *path == '/' && strcmp(strrchr(path, '/'), strrchr(key->text, '/')) == 0 ? path : NULL;
}

/** @return the first run with the same data; NULL if @p run has its paths or must keep its own */
static const struct pcs_run *find_original(const struct pcs_report *report,
                                           const struct pcs_run *run)
{
    const struct pcs_run *first = report->runs;

    while (first < run && (first->table || compare_digests(first, run) != SAME))
        first++;
    if (pcs_report_is_alike(first, run, names_file))
        return NULL;
    /* A run that was repeated in the new place would otherwise count as another seed. */
    for (const struct pcs_run *other = first; other < run; other++) {
        if (compare_digests(other, run) == SAME && pcs_report_is_alike(other, run, names_no_file))
            return NULL;
    }
    return first;
}

int pcs_report_unify_paths(struct pcs_report *report)
{
    for (struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        const struct pcs_run *original =
            !run->table && has_data(run) ? find_original(report, run) : NULL;
        for (int i = 0; original && i < run->scenario.items_n; i++) {
            const struct pcs_yaml_key *key = &run->scenario.items[i];
            const char *path = find_other_path(key, original);
            if (path && pcs_yaml_keys_set(&run->scenario, key->path, path) < 0)
                return -1;
        }
    }
    return 0;
}

/* ---- files that have changed ----------------------------------------------------------------- */

/* A row has only the keys that its sweep varied, and a whole section can be one of them. */
static bool may_choose_file(const char *key)
{
    return names_file(key) || (strcmp(key, "seed") != 0 && strcmp(key, "name") != 0 &&
                               fnmatch("collective.*", key, 0) != 0);
}

/* Data that differs because the scenarios name other files is the subject of the comparison. */
static enum relation relate(const struct pcs_run *known, const struct pcs_run *other)
{
    if (!known->table != !other->table || (*digest_of(other) && !has_data(other)))
        return SAME;
    /* A sweep has checked all digests of its table against the same files. */
    if (known->table && strcmp(known->table, other->table) == 0)
        return has_data(other) ? SAME : UNKNOWN;
    const enum relation relation = compare_digests(known, other);
    return relation != SAME &&
                   pcs_report_is_alike(known, other, known->table ? may_choose_file : names_file)
               ? relation
               : SAME;
}

void pcs_report_check_data(struct pcs_report *report)
{
    static const char *const warnings[] = {
        [UNKNOWN] =
            "Warning: the data files may have been read differently, because some runs have no "
            "digest of their data. Repeat the older runs; in a sweep, use --redo-stale.",
        [DIFFERENT] = "Warning: the runs read different data, although their settings do not say "
                      "so. Repeat the runs that were made before a data file changed."};
    const struct pcs_run *end = report->runs + report->runs_n;
    enum relation worst = SAME;
    bool is_uniform = true;

    for (const struct pcs_run *run = report->runs; run < end; run++)
        is_uniform &= strcmp(digest_of(run), digest_of(report->runs)) == 0;
    for (const struct pcs_run *run = report->runs; !is_uniform && run < end; run++) {
        for (const struct pcs_run *other = report->runs; has_data(run) && other < end; other++) {
            const enum relation relation = relate(run, other);
            worst = relation > worst ? relation : worst;
        }
    }
    report->data_warning = warnings[worst];
}
