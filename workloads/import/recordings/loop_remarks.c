#include "workloads/import/recordings/loop_remarks.h"

#define VECTORS_NAMED 4

typedef bool selector(const struct pcs_read_loop *read, int vector);

static bool is_merged(const struct pcs_read_loop *read, int vector)
{
    return read->shares[vector].is_merged;
}

static bool is_waited_for(const struct pcs_read_loop *read, int vector)
{
    return read->shares[vector].calls > 0;
}

static bool is_outside(const struct pcs_read_loop *read, int vector)
{
    return pcs_loops_may_use(read->loops, read->loop, vector) && !is_merged(read, vector) &&
           !is_waited_for(read, vector);
}

static bool outlasts_loop(const struct pcs_read_loop *read, int vector)
{
    return pcs_loops_may_use(read->loops, read->loop, vector) && !is_merged(read, vector) &&
           read->loops->vectors[vector].outlasts_loop;
}

static bool leads_other_loop(const struct pcs_read_loop *read, int vector)
{
    return !pcs_loops_may_use(read->loops, read->loop, vector) &&
           read->loops->leaders[read->loops->vectors[vector].loop] == vector;
}

static int count(const struct pcs_read_loop *read, selector *selects)
{
    int n = 0;

    for (int v = 0; v < read->loops->vectors_n; v++)
        n += selects(read, v);
    return n;
}

static void name_vector(const struct pcs_read_loop *read, int vector, struct pcs_string *out)
{
    const struct pcs_vector_use *use = &read->loops->vectors[vector];
    const size_t ranks = (size_t)use->ranks_n, calls = (use->calls_n + ranks - 1) / ranks;
    const size_t counted = (read->shares[vector].calls + ranks - 1) / ranks;

    pcs_string_add(out, " %s (%s, ", read->names[vector], *use->rule ? use->rule : "sync");
    if (counted > 0 && counted < calls)
        pcs_string_add(out, "%zu of ", counted);
    pcs_string_add(out, "%zu call%s)", calls, calls == 1 ? "" : "s");
}

/** Write a sentence about the loop that ends with the selected vectors, if there are any. */
static void list(const struct pcs_read_loop *read, selector *selects, const char *predicate,
                 struct pcs_string *out)
{
    int n = 0;

    for (int v = 0; v < read->loops->vectors_n; v++) {
        if (!selects(read, v) || ++n > VECTORS_NAMED)
            continue;
        if (n == 1)
            pcs_string_add(out, "%s %s:", read->path, predicate);
        else
            pcs_string_add(out, ",");
        name_vector(read, v, out);
    }
    if (n > VECTORS_NAMED)
        pcs_string_add(out, " and %d more", n - VECTORS_NAMED);
    if (n > 0)
        pcs_string_add(out, ".");
}

static void remark_on_doubt(const struct pcs_read_loop *read, struct pcs_string *out)
{
    list(read, outlasts_loop,
         "covers only a part of its loop, because other vectors make steps without it", out);
    if (out->length > 0)
        pcs_string_add(out, " Open new vectors for each phase of the program.");
    else if (read->is_distorted)
        pcs_string_add(out,
                       "The times of %s cannot be separated from those of the program's other "
                       "loops. Run each loop in one piece, with a barrier before it.",
                       read->path);
}

void pcs_loop_remarks_add(const struct pcs_read_loop *read, struct pcs_string remarks[PCS_REMARKS])
{
    const int merged_n = count(read, is_merged);

    if (merged_n > 1)
        pcs_string_add(&remarks[PCS_REMARK_MERGED_VECTORS],
                       "%s stands for %d vectors that were used together, with the waiting in all "
                       "of them.%s",
                       read->path, merged_n,
                       read->is_for_report
                           ? ""
                           : " A rule must apply to all, and one that skips steps needs them as "
                             "the buckets of one vector.");
    list(read, is_waited_for, "includes the waiting in vectors that are not its gradient",
         &remarks[PCS_REMARK_OTHER_VECTORS]);
    list(read, is_outside,
         "leaves out vectors that are not its gradient and have no call between its steps",
         &remarks[PCS_REMARK_OUTSIDE_VECTORS]);
    list(read, leads_other_loop,
         "is only one loop of its program. The others are recorded beside it",
         &remarks[PCS_REMARK_OTHER_LOOPS]);
    remark_on_doubt(read, &remarks[PCS_REMARK_UNCLEAR_LOOP]);
}
