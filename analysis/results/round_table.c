#include "analysis/results/round_table.h"

#include <stdlib.h>

#include "sim/base/text/allocate.h"

int pcs_round_table_read(const struct pcs_run *run, struct pcs_round_table *table,
                         struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_round_row row;

    *table = (struct pcs_round_table){.items = NULL};
    if (!run->has_rounds)
        return 0;
    int rc = pcs_run_rounds_open(run, &trace, error);
    while (rc >= 0 && (rc = pcs_run_next_round(&trace, &row)) > 0)
        PCS_PUSH(table->items, table->n)->row = row;
    pcs_run_trace_close(&trace);
    return rc;
}

void pcs_round_table_fini(struct pcs_round_table *table)
{
    free(table->items);
    *table = (struct pcs_round_table){.items = NULL};
}

static int compare_rounds(const void *key, const void *entry)
{
    const struct pcs_round_row *a = key, *b = &((const struct pcs_round_entry *)entry)->row;

    if (a->round != b->round)
        return a->round < b->round ? -1 : 1;
    return (a->bucket > b->bucket) - (a->bucket < b->bucket);
}

static struct pcs_round_entry *find(const struct pcs_round_table *table, int64_t round, int bucket)
{
    const struct pcs_round_row key = {.round = (uint32_t)round, .bucket = bucket};

    if (round < 0 || table->n == 0)
        return NULL;
    /* This is the row's place if no round is missing. */
    const uint64_t buckets = (uint64_t)table->items[table->n - 1].row.bucket + 1;
    const uint64_t place = key.round * buckets + (uint64_t)bucket;
    if (place < table->n && compare_rounds(&key, &table->items[place]) == 0)
        return &table->items[place];
    return bsearch(&key, table->items, table->n, sizeof *table->items, compare_rounds);
}

void pcs_round_table_add_call(struct pcs_round_table *table, const struct pcs_step_row *call)
{
    struct pcs_round_entry *own = find(table, call->step, call->bucket);
    struct pcs_round_entry *taken_in = find(table, call->taken_round, call->bucket);

    if (own)
        own->arrived += call->arrive_s <= own->row.start_s;
    if (taken_in && taken_in->contribution != PCS_GAVE_FRESH)
        taken_in->contribution = taken_in == own ? PCS_GAVE_FRESH : PCS_GAVE_STALE;
}

void pcs_round_table_next_rank(struct pcs_round_table *table)
{
    for (size_t i = 0; i < table->n; i++)
        table->items[i].contribution = PCS_GAVE_NULL;
}
