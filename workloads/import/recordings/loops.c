/*
 * The vectors are taken in the order of their claim to be a gradient. Each leads a new loop if its
 * calls come in blocks of their own, and otherwise it accompanies the loops that there are.
 */
#include "workloads/import/recordings/loops.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"

/* Fewer calls in a row can be parts of one step. */
#define BLOCK_MIN 4
/* A vector under sync that is this many times smaller than the gradient holds metrics. */
#define METRIC_RATIO 16
/* A loop may miss this share of the calls of a vector that carries gradients. */
#define MISSED_SHARE 0.1

enum claim { CLAIM_FIRST, CLAIM_LAST, CLAIM_NONE };

struct candidate {
    int vector;
    enum claim claim;
    double bytes; /* in all calls */
};

struct division {
    struct pcs_loops *loops;
    int rank;                  /* whose calls decide */
    struct pcs_rank_use steps; /* the calls of all leaders so far */
    int *owners;               /* the loop of each of these */
};

void pcs_vector_use_init(struct pcs_vector_use *use, const struct pcs_import_result *vector)
{
    *use = (struct pcs_vector_use){.ranks = PCS_NEW(struct pcs_rank_use, vector->job_ranks),
                                   .ranks_n = vector->job_ranks,
                                   .calls = PCS_NEW(struct pcs_call_time, vector->calls_n),
                                   .calls_n = vector->calls_n,
                                   .bytes = vector->gradient_bytes,
                                   .rule = pcs_text_copy(vector->rule),
                                   .is_closed = vector->is_closed};
    for (size_t i = 0; i < vector->calls_n; i++) {
        const struct pcs_recorded_call *call = &vector->calls[i];
        struct pcs_rank_use *rank = &use->ranks[call->rank];
        if (rank->n++ == 0)
            rank->calls = &use->calls[i];
        use->calls[i] = (struct pcs_call_time){call->end_s, call->wait_s, call->follows_rest};
    }
}

size_t pcs_rank_use_count_before(struct pcs_rank_use use, double moment_s)
{
    return pcs_import_count_below(use.calls, use.n, sizeof *use.calls,
                                  offsetof(struct pcs_call_time, end_s), moment_s);
}

static struct pcs_rank_use calls_of(const struct division *d, int vector)
{
    return d->loops->vectors[vector].ranks[d->rank];
}

/* A rank that has skipped most steps of some vector would show too little of it. */
static int choose_rank(const struct pcs_loops *loops)
{
    double most = 0;
    int chosen = 0;

    for (int rank = 0; rank < loops->vectors->ranks_n; rank++) {
        double score = 0;
        for (int v = 0; v < loops->vectors_n; v++)
            score += log1p((double)loops->vectors[v].ranks[rank].n);
        chosen = score > most ? rank : chosen;
        most = fmax(most, score);
    }
    return chosen;
}

/* ---- the order of the candidates ------------------------------------------------------------- */

/* A vector for the loss can outweigh each of the gradients that come and go beside it. */
static bool spans_several_loops(const struct division *d, int vector)
{
    const struct pcs_rank_use own = calls_of(d, vector);
    double first_end_s = INFINITY, last_start_s = 0;
    size_t calls = 0;

    for (int v = 0; v < d->loops->vectors_n; v++) {
        const struct pcs_rank_use other = calls_of(d, v);
        if (v == vector || other.n < 2 ||
            d->loops->vectors[v].bytes < d->loops->vectors[vector].bytes)
            continue;
        const double start_s = other.calls->end_s, end_s = other.calls[other.n - 1].end_s;
        if (end_s < own.calls->end_s || start_s > own.calls[own.n - 1].end_s)
            continue;
        first_end_s = fmin(first_end_s, end_s);
        last_start_s = fmax(last_start_s, start_s);
        calls += other.n;
    }
    return first_end_s < last_start_s && 2 * calls >= own.n;
}

/* However large they are, weights that are sent before or after a much longer loop are no steps. */
static enum claim find_claim(const struct division *d, int vector)
{
    const struct pcs_vector_use *use = &d->loops->vectors[vector];
    const struct pcs_rank_use own = calls_of(d, vector);

    if (own.n < 2)
        return CLAIM_NONE;
    for (int rank = 0; rank < use->ranks_n; rank++) {
        if (use->ranks[rank].n == 0)
            return CLAIM_NONE;
    }
    for (int v = 0; v < d->loops->vectors_n; v++) {
        const struct pcs_rank_use other = calls_of(d, v);
        if (other.n <= 2 * own.n)
            continue;
        const size_t before = pcs_rank_use_count_before(own, other.calls->end_s);
        if (before != pcs_rank_use_count_before(own, other.calls[other.n - 1].end_s))
            continue;
        if (own.n < BLOCK_MIN)
            return CLAIM_NONE;
        if (before > 0 && before < own.n)
            return CLAIM_LAST;
    }
    return spans_several_loops(d, vector) ? CLAIM_LAST : CLAIM_FIRST;
}

static int compare_candidates(const void *left, const void *right)
{
    const struct candidate *a = left, *b = right;

    if (a->claim != b->claim)
        return (int)a->claim - (int)b->claim;
    if (a->bytes != b->bytes)
        return a->bytes < b->bytes ? 1 : -1;
    return a->vector - b->vector;
}

/* ---- leaders --------------------------------------------------------------------------------- */

struct blocks {
    size_t n, calls, longest;
};

/** A block is a series of calls that none of the @p others interrupts. */
static struct blocks find_blocks(struct pcs_rank_use own, struct pcs_rank_use others)
{
    struct blocks blocks = {};

    for (size_t first = 0, end; first < own.n; first = end) {
        const size_t next = pcs_rank_use_count_before(others, own.calls[first].end_s);
        end = next < others.n ? pcs_rank_use_count_before(own, others.calls[next].end_s) : own.n;
        end = MAX(end, first + 1);
        if (end - first < MIN(BLOCK_MIN, own.n))
            continue;
        blocks.n++;
        blocks.calls += end - first;
        blocks.longest = MAX(blocks.longest, end - first);
    }
    return blocks;
}

static bool holds_metrics(const struct pcs_loops *loops, int vector)
{
    const struct pcs_vector_use *use = &loops->vectors[vector];

    return !*use->rule && METRIC_RATIO * use->bytes <= loops->vectors[*loops->leaders].bytes;
}

/* An evaluation after each epoch comes in blocks too, but it is a part of the training. */
static bool is_evaluation(const struct division *d, int vector, struct blocks blocks)
{
    const struct pcs_rank_use own = calls_of(d, vector), steps = calls_of(d, *d->loops->leaders);
    const size_t before = pcs_rank_use_count_before(steps, own.calls->end_s);
    const bool is_repeated = blocks.n > 1 && 3 * blocks.longest < 2 * blocks.calls;
    const bool is_inside = blocks.longest == own.n && before > 0 && before < steps.n;

    return holds_metrics(d->loops, vector) && (is_repeated || is_inside) &&
           blocks.longest < find_blocks(steps, own).longest;
}

static bool has_own_loop(const struct division *d, int vector)
{
    const struct pcs_rank_use own = calls_of(d, vector);
    const struct blocks blocks = find_blocks(own, d->steps);

    if (2 * blocks.calls <= own.n)
        return false;
    for (int loop = 0; loop < d->loops->n; loop++) {
        const struct pcs_rank_use steps = calls_of(d, d->loops->leaders[loop]);
        if (2 * find_blocks(steps, own).calls <= steps.n)
            return false;
    }
    return !is_evaluation(d, vector, blocks);
}

/* The leader's calls are merged into the sorted steps from the end. */
static void add_loop(struct division *d, int leader)
{
    struct pcs_rank_use own = calls_of(d, leader);
    size_t old_n = d->steps.n;

    d->steps.n += own.n;
    while (own.n > 0) {
        const size_t to = old_n + own.n - 1;
        const bool is_old =
            old_n > 0 && d->steps.calls[old_n - 1].end_s > own.calls[own.n - 1].end_s;
        d->owners[to] = is_old ? d->owners[old_n - 1] : d->loops->n;
        d->steps.calls[to] = is_old ? d->steps.calls[--old_n] : own.calls[--own.n];
    }
    d->loops->vectors[leader].loop = d->loops->n;
    d->loops->leaders[d->loops->n++] = leader;
}

/* ---- the other vectors ----------------------------------------------------------------------- */

/* A call is inside a loop if steps of that loop come directly before and after it. */
static void place_companion(const struct division *d, int vector)
{
    struct pcs_vector_use *use = &d->loops->vectors[vector];
    const struct pcs_rank_use own = calls_of(d, vector);
    size_t previous = SIZE_MAX, series = 0, missed = 0;
    int loop = d->loops->n == 1 ? 0 : PCS_LOOP_SHARED;
    bool is_shared = false;

    for (size_t i = 0; i < own.n; i++) {
        const size_t next = pcs_rank_use_count_before(d->steps, own.calls[i].end_s);
        series = next == previous ? series + 1 : 1;
        previous = next;
        if (next > 0 && next < d->steps.n && d->owners[next - 1] == d->owners[next]) {
            is_shared |= loop != PCS_LOOP_SHARED && loop != d->owners[next];
            loop = d->owners[next];
        } else if (series >= BLOCK_MIN) {
            missed += series == BLOCK_MIN ? series : 1;
        }
    }
    use->loop = is_shared ? PCS_LOOP_SHARED : loop;
    use->outlasts_loop = use->is_closed && !holds_metrics(d->loops, vector) &&
                         (double)missed > MISSED_SHARE * (double)MAX(own.n, d->steps.n);
}

static void divide(struct division *d)
{
    struct pcs_loops *loops = d->loops;
    [[gnu::cleanup(pcs_free)]] struct candidate *order =
        PCS_NEW(struct candidate, loops->vectors_n);

    for (int v = 0; v < loops->vectors_n; v++) {
        struct pcs_vector_use *use = &loops->vectors[v];
        use->loop = PCS_LOOP_SHARED;
        order[v] =
            (struct candidate){v, find_claim(d, v), (double)use->bytes * (double)use->calls_n};
    }
    qsort(order, (size_t)loops->vectors_n, sizeof *order, compare_candidates);
    add_loop(d, order->vector);
    for (int i = 1; i < loops->vectors_n && order[i].claim != CLAIM_NONE; i++) {
        if (has_own_loop(d, order[i].vector))
            add_loop(d, order[i].vector);
    }
    for (int v = 0; v < loops->vectors_n; v++) {
        if (loops->vectors[v].loop == PCS_LOOP_SHARED)
            place_companion(d, v);
    }
}

void pcs_loops_find(struct pcs_loops *loops)
{
    size_t calls = 0;

    loops->leaders = PCS_NEW(int, loops->vectors_n);
    struct division d = {.loops = loops, .rank = choose_rank(loops)};
    for (int v = 0; v < loops->vectors_n; v++)
        calls += calls_of(&d, v).n;
    d.steps.calls = PCS_NEW(struct pcs_call_time, calls);
    d.owners = PCS_NEW(int, calls);
    divide(&d);
    free(d.steps.calls);
    free(d.owners);
}

void pcs_loops_fini(struct pcs_loops *loops)
{
    for (int v = 0; v < loops->vectors_n; v++) {
        free(loops->vectors[v].ranks);
        free(loops->vectors[v].calls);
        free(loops->vectors[v].rule);
    }
    free(loops->vectors);
    free(loops->leaders);
    *loops = (struct pcs_loops){};
}
