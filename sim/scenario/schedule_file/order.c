/*
 * Finds an order in which all rows can end, or a deadlock.
 *
 * The rules are those of the engine (sim/pcoll/net/inboxes.c). A rank has room for one message of
 * each sender. A row therefore ends when its sender has begun the matching row, and its receiver
 * has consumed this rank's previous message. No row is ever held up by another's progress, so the
 * outcome does not depend on the order in which ranks are advanced.
 */
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/schedule_file/rows.h"

/* A message names only so many ranks of a cycle. */
#define SHOWN_WAITS 4

struct rank_state {
    int row; /* the row that it has begun, or the one after its last */
    bool is_pending;
};

struct execution {
    struct pcs_schedule_rows *rows;
    struct rank_state *ranks;
    int *pending, pending_n; /* the ranks that may be able to advance */
    int ended_n;
};

static const struct pcs_schedule_row *current_row(const struct execution *e, int rank)
{
    return e->ranks[rank].row < e->rows->first[rank + 1] ? &e->rows->at[e->ranks[rank].row] : NULL;
}

static bool lacks_message(const struct execution *e, const struct pcs_schedule_row *row)
{
    return row->source != PCS_NO_ROW && e->ranks[row->receive_from].row < row->source;
}

/* @return the rank for which a row that has begun waits, or PCOLL_NOBODY */
static int find_awaited(const struct execution *e, const struct pcs_schedule_row *row)
{
    if (lacks_message(e, row))
        return row->receive_from;
    return row->room != PCS_NO_ROW && e->ranks[row->send_to].row <= row->room ? row->send_to
                                                                              : PCOLL_NOBODY;
}

static void wake(struct execution *e, int rank)
{
    if (rank == PCOLL_NOBODY || e->ranks[rank].is_pending)
        return;
    e->ranks[rank].is_pending = true;
    e->pending[e->pending_n++] = rank;
}

static void advance(struct execution *e, int rank)
{
    const struct pcs_schedule_row *row = current_row(e, rank);

    while (row && find_awaited(e, row) == PCOLL_NOBODY) {
        wake(e, row->receive_from);
        e->rows->order[e->ended_n++] = e->ranks[rank].row++;
        row = current_row(e, rank);
        if (row)
            wake(e, row->send_to);
    }
}

/* ---- deadlock -------------------------------------------------------------------------------- */

/* A rank that has ended holds up nobody, so the awaited rank has a current row. */
static const struct pcs_schedule_row *follow_wait(const struct execution *e,
                                                  const struct pcs_schedule_row *row)
{
    return &e->rows->at[e->ranks[find_awaited(e, row)].row];
}

/* @return the row with the lowest line in a cycle of waiting rows */
static const struct pcs_schedule_row *find_cycle(const struct execution *e)
{
    const struct pcs_schedule_row *row = NULL;

    for (int rank = 0; !row; rank++)
        row = current_row(e, rank);
    for (int i = 0; i < e->rows->ranks; i++)
        row = follow_wait(e, row);
    const struct pcs_schedule_row *lowest = row;
    for (const struct pcs_schedule_row *at = follow_wait(e, row); at != row;
         at = follow_wait(e, at))
        lowest = at->line < lowest->line ? at : lowest;
    return lowest;
}

static int refuse_deadlock(const struct execution *e)
{
    const struct pcs_schedule_row *first = find_cycle(e), *row = first;
    char text[SHOWN_WAITS * 128] = "";
    int shown = 0;

    do {
        const size_t length = strlen(text);
        snprintf(text + length, sizeof text - length, "rank %d waits in line %d until rank %d %s; ",
                 row->rank, row->line, find_awaited(e, row),
                 lacks_message(e, row) ? "sends to it" : "receives its previous message");
        row = follow_wait(e, row);
    } while (row != first && ++shown < SHOWN_WAITS);
    return pcs_schedule_rows_refuse(
        e->rows, first->line,
        "deadlock: %s%sexpected an order of rows in which one of them can go on", text,
        row == first ? "" : "further ranks close the cycle; ");
}

/* ---- all ranks ------------------------------------------------------------------------------- */

int pcs_schedule_rows_order(struct pcs_schedule_rows *rows)
{
    [[gnu::cleanup(pcs_free)]] struct rank_state *ranks = PCS_NEW(struct rank_state, rows->ranks);
    [[gnu::cleanup(pcs_free)]] int *pending = PCS_NEW(int, rows->ranks);
    struct execution e = {.rows = rows, .ranks = ranks, .pending = pending};

    rows->order = PCS_NEW(int, rows->n);
    for (int rank = 0; rank < rows->ranks; rank++) {
        ranks[rank].row = rows->first[rank];
        wake(&e, rank);
    }
    while (e.pending_n > 0) {
        const int rank = pending[--e.pending_n];
        ranks[rank].is_pending = false;
        advance(&e, rank);
    }
    return e.ended_n == rows->n ? 0 : refuse_deadlock(&e);
}
