#include "sim/scenario/schedule_file/schedule_file.h"

#include "sim/base/text/allocate.h"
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

static void add_rank(const struct pcs_schedule_rows *rows, int rank,
                     struct pcoll_schedule_table *table)
{
    const int n = rows->first[rank + 1] - rows->first[rank];
    [[gnu::cleanup(pcs_free)]] struct pcoll_leg *legs = PCS_NEW(struct pcoll_leg, n);

    for (int i = 0; i < n; i++) {
        const struct pcs_schedule_row *row = &rows->at[rows->first[rank] + i];
        legs[i] = (struct pcoll_leg){.send_to = row->send_to,
                                     .receive_from = row->receive_from,
                                     .send = row->send,
                                     .receive = row->receive,
                                     .op = row->op,
                                     .receives_early = !receives_reply(row)};
    }
    if (pcoll_schedule_table_set(table, rank, legs, n) != PCOLL_OK)
        pcs_exit_without_memory();
}

struct pcoll_schedule_table *pcs_schedule_file_read(const char *path, int ranks,
                                                    struct pcs_error *error)
{
    [[gnu::cleanup(pcs_schedule_rows_fini)]] struct pcs_schedule_rows rows = {
        .file = path, .error = error, .ranks = ranks};

    if (pcs_schedule_rows_read(&rows) < 0 || pcs_schedule_rows_match(&rows) < 0 ||
        pcs_schedule_rows_order(&rows) < 0 || pcs_schedule_rows_check_sums(&rows) < 0)
        return NULL;
    struct pcoll_schedule_table *table =
        pcs_or_exit(pcoll_schedule_table_create(rows.ranks, rows.blocks));
    for (int rank = 0; rank < rows.ranks; rank++)
        add_rank(&rows, rank, table);
    return table;
}
