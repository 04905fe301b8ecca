/*
 * Seeded mutations of correct tables. A mutant that the checker accepts gives exact sums on the
 * engine, under sync and solo. One that it refuses for its sums gives wrong ones when run anyway.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <gsl/gsl_rng.h>

#include "sim/pcoll/net/engine.h"
#include "tests/helpers/below.h"
#include "tests/helpers/ranks.h"
#include "tests/pcoll/schedule/scratch.h"

enum { MUTANTS = 3000, RANKS_MAX = 9, ROWS_MAX = 32, STEPS = 3 };

struct draft {
    int ranks, blocks;
    int rows_n[RANKS_MAX];
    struct pcoll_leg rows[RANKS_MAX][ROWS_MAX];
};

/* ---- correct tables -------------------------------------------------------------------------- */

static void draft_built_in(gsl_rng *rng, struct draft *d)
{
    const struct pcoll_schedule_of of = {.ranks = d->ranks, .node_ranks = 1 + below(rng, 3)};
    struct pcoll_schedule_table *table = scratch_built_in(below(rng, PCOLL_SCHEDULE_LAST), &of);

    d->blocks = table->blocks;
    for (int rank = 0; rank < d->ranks; rank++) {
        d->rows_n[rank] = table->of_rank[rank]->legs_n;
        memcpy(d->rows[rank], table->of_rank[rank]->legs,
               (size_t)d->rows_n[rank] * sizeof(struct pcoll_leg));
    }
    pcoll_schedule_table_destroy(table);
}

/* Each rank sums one block from all others, and then hands it out. */
static void draft_transpose(struct draft *d)
{
    d->blocks = d->ranks;
    for (int rank = 0; rank < d->ranks; rank++) {
        for (int i = 1; i < 2 * d->ranks - 1; i++) {
            const bool sums = i < d->ranks;
            const int distance = sums ? i : i - (d->ranks - 1);
            const int to = (rank + distance) % d->ranks;
            const int from = (rank + d->ranks - distance) % d->ranks;
            const int sent = sums ? to : rank, received = sums ? rank : from;
            d->rows[rank][d->rows_n[rank]++] =
                (struct pcoll_leg){.send_to = to,
                                   .receive_from = from,
                                   .send = {sent, sent + 1},
                                   .receive = {received, received + 1},
                                   .op = sums ? PCOLL_REDUCE : PCOLL_COPY};
        }
    }
}

/* ---- mutations ------------------------------------------------------------------------------- */

static struct pcoll_leg sending(int to, struct pcoll_span span)
{
    return (struct pcoll_leg){.send_to = to, .send = span, .receive_from = PCOLL_NOBODY};
}

static struct pcoll_leg receiving(int from, struct pcoll_span span, enum pcoll_step_op op)
{
    return (struct pcoll_leg){
        .send_to = PCOLL_NOBODY, .receive_from = from, .receive = span, .op = op};
}

static void insert(struct draft *d, int rank, int at, struct pcoll_leg row)
{
    memmove(&d->rows[rank][at + 1], &d->rows[rank][at],
            (size_t)(d->rows_n[rank]++ - at) * sizeof row);
    d->rows[rank][at] = row;
}

/* Both ends are added, so the message often finds its partner. */
static void add_message(gsl_rng *rng, struct draft *d, int rank, int at)
{
    const int peer = (rank + 1 + below(rng, d->ranks - 1)) % d->ranks,
              first = below(rng, d->blocks);
    const struct pcoll_span span = {first, first + 1 + below(rng, d->blocks - first)};
    const bool is_last = below(rng, 2);

    insert(d, rank, is_last ? d->rows_n[rank] : at, sending(peer, span));
    insert(d, peer, is_last ? d->rows_n[peer] : below(rng, d->rows_n[peer] + 1),
           receiving(rank, span, below(rng, 2) ? PCOLL_COPY : PCOLL_REDUCE));
}

static void split_row(gsl_rng *rng, struct draft *d, int rank, int at)
{
    const struct pcoll_leg row = d->rows[rank][at];

    d->rows[rank][at] = sending(row.send_to, row.send);
    insert(d, rank, at + below(rng, 2), receiving(row.receive_from, row.receive, row.op));
}

static void mutate(gsl_rng *rng, struct draft *d)
{
    const int rank = below(rng, d->ranks), n = d->rows_n[rank];

    if (n == 0)
        return;
    const int at = below(rng, n);
    struct pcoll_leg *row = &d->rows[rank][at], *other = &d->rows[rank][below(rng, n)];
    const struct pcoll_leg copy = *row;
    int *const cells[] = {&row->send_to,      &row->send.first,    &row->send.end,
                          &row->receive_from, &row->receive.first, &row->receive.end};
    switch (below(rng, 8)) {
    case 0:
        *cells[below(rng, 6)] += below(rng, 2) ? 1 : -1;
        break;
    case 1:
        row->op = row->op == PCOLL_COPY ? PCOLL_REDUCE : PCOLL_COPY;
        break;
    case 2:
        memmove(row, row + 1, (size_t)(--d->rows_n[rank] - at) * sizeof *row);
        break;
    case 3:
        insert(d, rank, at, copy);
        break;
    case 4:
        *row = *other;
        *other = copy;
        break;
    case 5:
        split_row(rng, d, rank, at);
        break;
    default:
        add_message(rng, d, rank, at);
    }
}

/* ---- tables of drafts ------------------------------------------------------------------------ */

static void print_message(int peer, struct pcoll_span span, FILE *out)
{
    if (peer == PCOLL_NOBODY)
        fputs(",,,", out);
    else
        fprintf(out, "%d,%d,%d,", peer, span.first, span.end);
}

static struct pcoll_schedule_table *check_draft(const struct draft *d, struct pcs_error *error)
{
    FILE *file = scratch_create();

    fputs(PCS_SCHEDULE_HEADER "\n", file);
    for (int rank = 0; rank < d->ranks; rank++) {
        for (const struct pcoll_leg *row = d->rows[rank]; row < d->rows[rank] + d->rows_n[rank];
             row++) {
            fprintf(file, "%d,", rank);
            print_message(row->send_to, row->send, file);
            print_message(row->receive_from, row->receive, file);
            fputs(row->op == PCOLL_COPY ? "copy\n" : "reduce\n", file);
        }
    }
    return scratch_read(file, d->ranks, error);
}

static struct pcoll_schedule_table *trust_draft(const struct draft *d)
{
    int blocks = 1;

    for (int rank = 0; rank < d->ranks; rank++) {
        for (const struct pcoll_leg *row = d->rows[rank]; row < d->rows[rank] + d->rows_n[rank];
             row++)
            blocks =
                row->send_to != PCOLL_NOBODY && row->send.end > blocks ? row->send.end : blocks;
    }
    struct pcoll_schedule_table *table = pcoll_schedule_table_create(d->ranks, blocks);
    for (int rank = 0; rank < d->ranks; rank++)
        cr_assert_eq(pcoll_schedule_table_set(table, rank, d->rows[rank], d->rows_n[rank]), 0);
    return table;
}

/* ---- runs ------------------------------------------------------------------------------------ */

struct trial {
    struct pcoll_spec spec;
    int wrong_sums, wrong_counts;
};

/* Each rank has five bits of its own, so a missing contribution cannot cancel a doubled one. */
static int64_t value_of(int rank, size_t element)
{
    return (int64_t)(1 + element % 7) << (5 * rank);
}

static void sum_on_rank(void *argument, struct pcoll_host *host)
{
    struct trial *t = argument;
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    const size_t n = t->spec.count;
    int64_t *in = calloc(3 * n, sizeof *in), *out = in + n, *total = out + n;
    struct pcoll_engine *engine = NULL;
    struct pcoll_allreduce *collective = NULL;
    struct pcoll_outcome outcome = {};

    for (size_t i = 0; i < n; i++)
        in[i] = value_of(rank, i);
    cr_assert_eq(pcoll_engine_create(host, &(struct pcoll_costs){}, &engine), PCOLL_OK);
    cr_assert_eq(pcoll_engine_add(engine, &t->spec, &collective), PCOLL_OK);
    cr_assert_eq(pcoll_engine_start(engine), PCOLL_OK);
    for (int step = 0; step <= STEPS; step++) {
        pcoll_host_charge(host, 7e-6 * ((rank + step) % ranks));
        cr_assert_eq(step < STEPS ? pcoll_allreduce_call(collective, in, out, &outcome)
                                  : pcoll_allreduce_flush(collective, out, &outcome),
                     PCOLL_OK);
        t->wrong_counts +=
            t->spec.core.waits_for_all && step < STEPS && (int)outcome.fresh != ranks;
        for (size_t i = 0; i < n; i++)
            total[i] += out[i];
    }
    cr_assert_eq(pcoll_engine_finish(engine), PCOLL_OK);
    for (size_t i = 0; i < n; i++) {
        for (int r = 0; r < ranks; r++)
            total[i] -= STEPS * value_of(r, i);
        t->wrong_sums += total[i] != 0;
    }
    free(in);
}

/* A deadlock fails the test. */
static struct trial run(const struct pcoll_schedule_table *table, bool is_sync, size_t count)
{
    struct trial t = {.spec = {.core = {.waits_for_all = is_sync,
                                        .drawn_n = table->ranks,
                                        .arrivals_n = 1,
                                        .max_staleness = PCOLL_UNBOUNDED,
                                        .steps = STEPS,
                                        .flush = true},
                               .table = table,
                               .count = count,
                               .type = PCOLL_INT64,
                               .result = PCOLL_RESULT_CUMULATIVE}};

    ranks_run(table->ranks, sum_on_rank, &t);
    return t;
}

/* Some blocks of the short vector are empty. Those of the long one wait for their receiver. */
static void expect_exact(const struct pcoll_schedule_table *table, unsigned long seed)
{
    const size_t counts[] = {3, 1100 * (size_t)table->blocks + 1};

    for (int i = 0; i < 4; i++) {
        const struct trial t = run(table, i % 2, counts[i / 2]);
        cr_assert(t.wrong_sums == 0 && t.wrong_counts == 0, "seed %lu, run %d", seed, i);
    }
}

static void expect_inexact(const struct draft *d, unsigned long seed)
{
    struct pcoll_schedule_table *table = trust_draft(d);

    cr_assert_gt(run(table, true, 1100 * (size_t)table->blocks).wrong_sums, 0, "seed %lu", seed);
    pcoll_schedule_table_destroy(table);
}

Test(mutants, are_refused_or_exact)
{
    static const char *const causes[] = {"doubled", "missing", "deadlock", "unmatched", "expected"};
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    int refused[5] = {}, accepted = 0;

    for (unsigned long seed = 1; seed <= MUTANTS; seed++) {
        gsl_rng_set(rng, seed);
        struct draft d = {.ranks = 2 + below(rng, RANKS_MAX - 1)};
        struct pcs_error error;
        if (below(rng, 4) == 0)
            draft_transpose(&d);
        else
            draft_built_in(rng, &d);
        for (int i = below(rng, 3); i >= 0; i--)
            mutate(rng, &d);
        struct pcoll_schedule_table *table = check_draft(&d, &error);
        if (table) {
            expect_exact(table, seed);
            pcoll_schedule_table_destroy(table);
            accepted++;
            continue;
        }
        int cause = 0;
        while (cause < 4 && !strstr(error.text, causes[cause]))
            cause++;
        cr_assert(strstr(error.text, causes[cause]), "%s", error.text);
        refused[cause]++;
        if (cause < 2)
            expect_inexact(&d, seed);
    }
    gsl_rng_free(rng);
    cr_expect_geq(accepted, MUTANTS / 20);
    for (int cause = 0; cause < 5; cause++)
        cr_expect_geq(refused[cause], MUTANTS / 100, "%s: %d", causes[cause], refused[cause]);
}
