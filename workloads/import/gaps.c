/*
 * Reports ranks and steps that are missing from the files, as far as their numbers show.
 */
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "workloads/import/internal.h"

#define GAPS_SHOWN 6

/* A rank's name such as "3", "worker-3" or "node1:3". */
struct numbered {
    const char *name;
    int prefix;
    long number; /* -1: the name does not end with a number */
};

struct gaps {
    struct pcs_string list;
    int n;
    long ranks;
};

static struct numbered split_name(const struct pcs_import *import, int rank)
{
    struct numbered split = {.name = pcs_dictionary_key(&import->ranks, rank)};
    const int length = (int)strlen(split.name);

    for (split.prefix = length;
         split.prefix > 0 && isdigit((unsigned char)split.name[split.prefix - 1]);)
        split.prefix--;
    split.number = split.prefix < length && length - split.prefix < 7
                       ? strtol(split.name + split.prefix, NULL, 10)
                       : -1;
    return split;
}

static bool are_siblings(const struct numbered *a, const struct numbered *b)
{
    return a->prefix == b->prefix && strncmp(a->name, b->name, (size_t)a->prefix) == 0;
}

static void add_gap(struct gaps *gaps, const struct numbered *sibling, long first, long last)
{
    char end[32] = "";

    if (first > last)
        return;
    gaps->ranks += last - first + 1;
    if (last > first)
        snprintf(end, sizeof end, "-%ld", last);
    if (gaps->n++ < GAPS_SHOWN)
        pcs_string_add(&gaps->list, "%s%.*s%ld%s", pcs_string_separator(&gaps->list, ", "),
                       sibling->prefix, sibling->name, first, end);
}

/* Every host is expected to have the same local ranks. */
static void report_ranks(struct pcs_import *import, const int *ranks)
{
    struct gaps gaps = {};
    long lowest = INT32_MAX, highest = 0;
    bool has_siblings = false;

    for (int i = 0; i < import->ranks.n; i++) {
        const struct numbered rank = split_name(import, ranks[i]),
                              previous = split_name(import, ranks[i - (i > 0)]);
        has_siblings |= i > 0 && are_siblings(&rank, &previous);
        lowest = rank.number < lowest ? rank.number : lowest;
        highest = rank.number > highest ? rank.number : highest;
    }
    if (lowest < 0 || !has_siblings)
        return;
    /* Ranks that are numbered from 1 usually end with an even number. */
    if (lowest == 1 && highest % 2 == 1)
        lowest = 0;
    if (lowest > 0)
        fprintf(import->found, "the numbers of the ranks start at %ld: there is no rank 0\n",
                lowest);
    struct numbered previous = {.name = "", .prefix = -1, .number = highest};
    for (int i = 0; i < import->ranks.n; i++) {
        const struct numbered rank = split_name(import, ranks[i]);
        if (!are_siblings(&rank, &previous))
            add_gap(&gaps, &previous, previous.number + 1, highest);
        add_gap(&gaps, &rank, are_siblings(&rank, &previous) ? previous.number + 1 : lowest,
                rank.number - 1);
        previous = rank;
    }
    add_gap(&gaps, &previous, previous.number + 1,
            previous.prefix == 0 ? import->result->job_ranks - 1 : highest);
    if (gaps.n > 0)
        pcs_import_warn(
            import, "The times of rank%s %s%s are missing, so a straggler there cannot be seen.",
            gaps.ranks > 1 ? "s" : "", pcs_import_keep(import, &gaps.list),
            gaps.n > GAPS_SHOWN ? " and others" : "");
}

/* @return the distance of a step from the one before it, or NAN at the start of an epoch */
static double distance(const struct pcs_import *import, const int *step)
{
    const struct pcs_import_step *from = pcs_dictionary_key(&import->steps, step[-1]);
    const struct pcs_import_step *to = pcs_dictionary_key(&import->steps, step[0]);

    return from->epoch == to->epoch ? to->number - from->number : NAN;
}

static void report_steps(struct pcs_import *import, const int *steps)
{
    double usual = 1, missing = 0, first = NAN;

    for (int i = 1, lead = 0; i < import->steps.n; i++) { /* a majority vote */
        usual = lead == 0 ? distance(import, steps + i) : usual;
        lead += lead == 0 || distance(import, steps + i) == usual ? 1 : -1;
    }
    for (int i = import->steps.n - 1; i > 0; i--) {
        if (distance(import, steps + i) >= 2 * usual) {
            missing += floor(distance(import, steps + i) / usual) - 1;
            first =
                ((const struct pcs_import_step *)pcs_dictionary_key(&import->steps, steps[i - 1]))
                    ->number +
                usual;
        }
    }
    if (missing > 0)
        fprintf(import->found, "missing on all ranks: %.15g step%s, first step %.15g\n", missing,
                missing > 1 ? "s" : "", first);
    if (usual > 1 && import->result->source == PCS_SOURCE_LOG)
        pcs_import_warn(import,
                        "The log has one time for every %.15g steps. If these are averages or "
                        "sums, they hide stragglers that change from step to step.",
                        usual);
}

void pcs_import_report_gaps(struct pcs_import *import, const int *ranks, const int *steps)
{
    if (!import->options->only_ranks)
        report_ranks(import, ranks);
    if (!import->options->is_measured && import->ranks.n == 1 && import->result->job_ranks > 1)
        pcs_import_warn(import,
                        "The file has the times of only one of the job's %d ranks, so a straggler "
                        "among the others cannot be seen.",
                        import->result->job_ranks);
    report_steps(import, steps);
}
