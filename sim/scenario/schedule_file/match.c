/*
 * Pairs the rows that send with the rows that receive. Messages between two ranks arrive in the
 * order in which they were sent, so that order alone decides which row receives which message.
 */

#include "sim/base/text/allocate.h"
#include "sim/scenario/schedule_file/rows.h"

/* For each sender and receiver, a list of the sending rows that have no partner yet. A link is the
   index of a row plus one, so that zeroed memory holds empty lists. */
struct sends {
    int *heads, *links;
};

static int *head_of(const struct pcs_schedule_rows *rows, const struct sends *sends, int sender,
                    int receiver)
{
    return &sends->heads[(size_t)receiver * (size_t)rows->ranks + (size_t)sender];
}

static void list_sends(const struct pcs_schedule_rows *rows, const struct sends *sends)
{
    for (int i = rows->n - 1; i >= 0; i--) {
        if (rows->at[i].send_to == PCOLL_NOBODY)
            continue;
        int *head = head_of(rows, sends, rows->at[i].rank, rows->at[i].send_to);
        sends->links[i] = *head;
        *head = i + 1;
    }
}

static int match_receive(struct pcs_schedule_rows *rows, const struct sends *sends, int index)
{
    struct pcs_schedule_row *row = &rows->at[index];
    int *head = head_of(rows, sends, row->receive_from, row->rank);

    if (*head == 0)
        return pcs_schedule_rows_refuse(
            rows, row->line,
            "unmatched message: rank %d receives from rank %d, which has no row left that sends to "
            "it; expected as many sends as receives between two ranks",
            row->rank, row->receive_from);
    row->source = *head - 1;
    struct pcs_schedule_row *source = &rows->at[row->source];
    if (source->send.first != row->receive.first || source->send.end != row->receive.end)
        return pcs_schedule_rows_refuse(
            rows, row->line,
            "unmatched message: rank %d receives the blocks [%d, %d) from rank %d, whose next "
            "message to it has the blocks [%d, %d) in line %d; expected the same range",
            row->rank, row->receive.first, row->receive.end, source->rank, source->send.first,
            source->send.end, source->line);
    source->target = index;
    *head = sends->links[row->source];
    if (*head != 0)
        rows->at[*head - 1].room = index;
    return 0;
}

static int match_all(struct pcs_schedule_rows *rows, const struct sends *sends)
{
    list_sends(rows, sends);
    for (int i = 0; i < rows->n; i++) {
        if (rows->at[i].receive_from != PCOLL_NOBODY && match_receive(rows, sends, i) < 0)
            return -1;
    }
    for (int i = 0; i < rows->n; i++) {
        const struct pcs_schedule_row *row = &rows->at[i];
        if (row->send_to != PCOLL_NOBODY && *head_of(rows, sends, row->rank, row->send_to) == i + 1)
            return pcs_schedule_rows_refuse(
                rows, row->line,
                "unmatched message: rank %d sends to rank %d, which has no row left that receives "
                "from it; expected as many receives as sends between two ranks",
                row->rank, row->send_to);
    }
    return 0;
}

int pcs_schedule_rows_match(struct pcs_schedule_rows *rows)
{
    [[gnu::cleanup(pcs_free)]] int *heads = PCS_NEW(int, rows->ranks * rows->ranks);
    [[gnu::cleanup(pcs_free)]] int *links = PCS_NEW(int, rows->n);

    return match_all(rows, &(struct sends){heads, links});
}
