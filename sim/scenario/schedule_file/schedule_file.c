#include "sim/scenario/schedule_file/schedule_file.h"

#include <stdlib.h>

#include "sim/scenario/schedule_file/rows.h"

struct pcs_file_path pcs_schedule_file_name(const char *name, int ranks)
{
    return pcs_path_fill(name, PCS_SCHEDULE_RANKS_MARK, (uint64_t)ranks);
}

/* The partner cannot end the row that sends a reply before this row has begun. A receive that is
   posted only then therefore adds no wait that the check for deadlocks has not seen. */
static bool receives_reply(const struct pcs_schedule_row *row)
{
    return row->send_to == row->receive_from && row->target <= row->source;
}

static enum pcoll_status add_rank(const struct pcs_schedule_rows *rows, int rank,
                                  struct pcoll_schedule_table *table)
{
    const int n = rows->first[rank + 1] - rows->first[rank];
    struct pcoll_leg *legs = calloc((size_t)n + 1, sizeof *legs);

    if (!legs)
        return PCOLL_EMEMORY;
    for (int i = 0; i < n; i++) {
        const struct pcs_schedule_row *row = &rows->at[rows->first[rank] + i];
        legs[i] = (struct pcoll_leg){.send_to = row->send_to,
                                     .receive_from = row->receive_from,
                                     .send = row->send,
                                     .receive = row->receive,
                                     .op = row->op,
                                     .receives_early = !receives_reply(row)};
    }
    const enum pcoll_status status = pcoll_schedule_table_set(table, rank, legs, n);
    free(legs);
    return status;
}

static struct pcoll_schedule_table *make_table(const struct pcs_schedule_rows *rows)
{
    struct pcoll_schedule_table *table = pcoll_schedule_table_create(rows->ranks, rows->blocks);
    enum pcoll_status status = table ? PCOLL_OK : PCOLL_EMEMORY;

    for (int rank = 0; status == PCOLL_OK && rank < rows->ranks; rank++)
        status = add_rank(rows, rank, table);
    if (status == PCOLL_OK)
        return table;
    pcoll_schedule_table_destroy(table);
    pcs_error_memory(rows->error, rows->file);
    return NULL;
}

struct pcoll_schedule_table *pcs_schedule_file_read(const char *path, int ranks,
                                                    struct pcs_error *error)
{
    struct pcs_schedule_rows rows = {.file = path, .error = error, .ranks = ranks};
    struct pcoll_schedule_table *table = NULL;

    if (pcs_schedule_rows_read(&rows) == 0 && pcs_schedule_rows_match(&rows) == 0 &&
        pcs_schedule_rows_order(&rows) == 0 && pcs_schedule_rows_check_sums(&rows) == 0)
        table = make_table(&rows);
    pcs_schedule_rows_fini(&rows);
    return table;
}
