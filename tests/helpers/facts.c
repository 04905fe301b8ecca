#include "tests/helpers/facts.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

static void add(void *context, struct fact fact)
{
    struct facts *facts = context;
    if (facts->n == facts->room) {
        facts->room = 2 * facts->room + 64;
        struct fact *grown = realloc(facts->all, facts->room * sizeof *grown);
        cr_assert(grown != NULL);
        facts->all = grown;
    }
    facts->all[facts->n++] = fact;
}

static int64_t bits(double value)
{
    int64_t all;
    memcpy(&all, &value, sizeof all);
    return isnan(value) ? 0 : all;
}

static struct fact fact_of(const struct pcs_trace_row *row)
{
    const struct pcs_step_row *s = &row->step;
    const struct pcs_round_row *r = &row->round;
    const struct pcs_sync_row *y = &row->sync;
    const struct pcs_phase_row *p = &row->phase;
    const struct pcs_training_row *t = &row->training;
    const int64_t kind = row->file;
    int64_t name = 0;

    switch (row->file) {
    case PCS_FILE_STEPS:
        return (struct fact){{kind, s->step, s->rank, s->bucket, s->round, s->fresh, s->taken_round,
                              s->active, s->bytes_sent, s->messages_sent, bits(s->loss), s->lag},
                             {s->compute_s, s->arrive_s, s->return_s}};
    case PCS_FILE_ROUNDS:
        return (struct fact){{kind, r->round, r->bucket, 0, r->initiator, r->active, r->stale,
                              r->null, r->bytes, r->messages},
                             {r->start_s, r->end_s}};
    case PCS_FILE_SYNCS:
        return (struct fact){{kind, y->sync, 0, 0, y->step, y->bytes, y->messages},
                             {y->start_s, y->end_s}};
    case PCS_FILE_PHASES:
        memcpy(&name, p->phase, sizeof name);
        return (struct fact){{kind, p->step, p->rank, name, (int64_t)p->sent, (int64_t)p->received,
                              p->messages, (int64_t)p->cost, (int64_t)p->selected,
                              (int64_t)p->gathered, (int64_t)p->k, (int64_t)p->region,
                              (int64_t)p->region_max},
                             {p->seconds}};
    case PCS_FILE_TRAINING:
        return (struct fact){{kind, t->step, 0, 0, bits(t->loss), bits(t->loss_min),
                              bits(t->loss_max), bits(t->distance_mean), bits(t->distance_max),
                              bits(t->norm)},
                             {t->time_s}};
    default:
        break;
    }
    cr_fatal("a row of no trace");
}

static void take_row(void *context, const struct pcs_trace_row *row)
{
    add(context, fact_of(row));
}

int by_place(const void *a, const void *b)
{
    return memcmp(a, b, PLACE_BYTES);
}

struct pcs_recorder record_into(struct facts *facts)
{
    return (struct pcs_recorder){
        .context = facts, .row = take_row, .wants = {true, true, true, true, true}};
}

struct facts simulate(enum pcs_simulator simulator, const struct pcs_scenario *scenario)
{
    struct facts facts = {};
    struct pcs_error error;
    struct pcs_recorder recorder = record_into(&facts);
    cr_assert(eq(int, pcs_simulate_on(simulator, scenario, &recorder, &error), PCS_OK), "%s",
              error.text);
    qsort(facts.all, facts.n, sizeof *facts.all, by_place);
    return facts;
}

double distance(const struct facts *a, const struct facts *b)
{
    double most = a->n == b->n && a->n > 0 ? 0 : (double)INFINITY;
    for (size_t i = 0; i < a->n && !isinf(most); i++) {
        if (memcmp(a->all[i].exact, b->all[i].exact, sizeof a->all[i].exact) != 0)
            most = (double)INFINITY;
        for (int j = 0; j < 3; j++)
            most = fmax(most, fabs(a->all[i].times_s[j] - b->all[i].times_s[j]));
    }
    return most;
}
