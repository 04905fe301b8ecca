/*
 * Executes the rows on symbolic sums, and checks that every rank ends with the total in every
 * block.
 *
 * Only the final values count. A wrong sum in a block that is later replaced by a copy is no fault.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/schedule_file/rows.h"
#include "sim/scenario/schedule_file/terms.h"

struct execution {
    const struct pcs_schedule_rows *rows;
    struct pcs_terms terms;
    int *vectors;   /* the term in each block of each rank */
    int **messages; /* what each row has sent, until it is received */
};

static int *vector_of(const struct execution *e, int rank)
{
    return e->vectors + (size_t)rank * (size_t)e->rows->blocks;
}

/* ---- execution ------------------------------------------------------------------------------- */

/* Begin the row of @p rank with this index, if it has one. */
static void send_blocks(const struct execution *e, int rank, int index)
{
    if (index == e->rows->first[rank + 1] || e->rows->at[index].send_to == PCOLL_NOBODY)
        return;
    const struct pcoll_span span = e->rows->at[index].send;
    const size_t bytes = (size_t)(span.end - span.first) * sizeof(int);
    e->messages[index] = pcs_or_exit(malloc(bytes));
    memcpy(e->messages[index], vector_of(e, rank) + span.first, bytes);
}

/* Adjacent blocks with the same two terms share their sum. */
static void reduce(struct execution *e, int index, int *own, const int *message, int n)
{
    for (int i = 0; i < n;) {
        const int left = own[i], right = message[i];
        const int sum = pcs_terms_add(&e->terms, left, right, index);
        while (i < n && own[i] == left && message[i] == right)
            own[i++] = sum;
    }
}

static void receive_blocks(struct execution *e, int index)
{
    const struct pcs_schedule_row *row = &e->rows->at[index];
    const int n = row->receive.end - row->receive.first;
    int *own = vector_of(e, row->rank) + row->receive.first;
    int *message = row->source == PCS_NO_ROW ? NULL : e->messages[row->source];

    if (!message)
        return;
    if (row->op == PCOLL_COPY)
        memcpy(own, message, (size_t)n * sizeof *own);
    else
        reduce(e, index, own, message, n);
    free(message);
    e->messages[row->source] = NULL;
}

static void execute(struct execution *e)
{
    const struct pcs_schedule_rows *rows = e->rows;

    for (int rank = 0; rank < rows->ranks; rank++) {
        for (int block = 0; block < rows->blocks; block++)
            vector_of(e, rank)[block] = rank;
        send_blocks(e, rank, rows->first[rank]);
    }
    for (int i = 0; i < rows->n; i++) {
        const int index = rows->order[i];
        receive_blocks(e, index);
        send_blocks(e, rows->at[index].rank, index + 1);
    }
}

/* ---- faults ---------------------------------------------------------------------------------- */

static bool receives_block(const struct pcs_schedule_row *row, int block)
{
    return row->receive.first <= block && block < row->receive.end;
}

/* Follow one contribution to one block through all rows.
   @return the first row that replaces it by a value without it, or NULL */
static const struct pcs_schedule_row *find_loss(const struct pcs_schedule_rows *rows, int block,
                                                int contributor)
{
    /* Whether the rank of each row holds the contribution when that row begins. */
    [[gnu::cleanup(pcs_free)]] bool *holds = PCS_NEW(bool, rows->n + 1);

    holds[rows->first[contributor]] = rows->first[contributor] < rows->first[contributor + 1];
    for (int i = 0; i < rows->n; i++) {
        const int index = rows->order[i];
        const struct pcs_schedule_row *row = &rows->at[index];
        const bool arrives = receives_block(row, block) && holds[row->source];
        const bool is_replaced = receives_block(row, block) && row->op == PCOLL_COPY;
        if (holds[index] && is_replaced && !arrives)
            return row;
        if (index + 1 < rows->first[row->rank + 1])
            holds[index + 1] = holds[index] || arrives;
    }
    return NULL;
}

static int refuse_missing(const struct pcs_schedule_rows *rows, int rank, int block,
                          int contributor)
{
    const struct pcs_schedule_row *loss = find_loss(rows, block, contributor);
    const int first = rows->first[rank], end = rows->first[rank + 1];
    int last = end - 1;

    if (loss)
        return pcs_schedule_rows_refuse(
            rows, loss->line,
            "missing contribution: this copy overwrites the contribution of rank %d to block %d, "
            "and rank %d ends without it; expected reduce, or a copy of a sum that contains it",
            contributor, block, rank);
    while (last >= first && !receives_block(&rows->at[last], block))
        last--;
    if (last >= first)
        return pcs_schedule_rows_refuse(
            rows, rows->at[last].line,
            "missing contribution: rank %d receives block %d here for the last time, and still "
            "lacks the contribution of rank %d; expected the sum over all %d ranks",
            rank, block, contributor, rows->ranks);
    return pcs_schedule_rows_refuse(
        rows, end > first ? rows->at[end - 1].line : 0,
        "missing contribution: rank %d %s and never receives block %d, so it lacks the "
        "contribution of rank %d; expected the sum over all %d ranks",
        rank, end > first ? "ends here" : "has no rows", block, contributor, rows->ranks);
}

static int refuse_block(struct execution *e, int rank, int block)
{
    const int term = vector_of(e, rank)[block];
    int contributor;
    const int doubling = pcs_terms_find_doubling(&e->terms, term, &contributor);

    if (doubling == PCS_NO_TERM)
        return refuse_missing(e->rows, rank, block, pcs_terms_find_missing(&e->terms, term));
    const struct pcs_schedule_row *row = &e->rows->at[e->terms.at[doubling].row];
    return pcs_schedule_rows_refuse(
        e->rows, row->line,
        "doubled contribution: rank %d adds block %d from rank %d to its own, and both already "
        "contain the contribution of rank %d; expected copy, or sums over different ranks",
        row->rank, block, row->receive_from, contributor);
}

static int check_vectors(struct execution *e)
{
    for (int rank = 0; rank < e->rows->ranks; rank++) {
        for (int block = 0; block < e->rows->blocks; block++) {
            if (!pcs_terms_is_total(&e->terms, vector_of(e, rank)[block]))
                return refuse_block(e, rank, block);
        }
    }
    return 0;
}

int pcs_schedule_rows_check_sums(const struct pcs_schedule_rows *rows)
{
    [[gnu::cleanup(pcs_free)]] int *vectors = PCS_NEW(int, rows->ranks * rows->blocks);
    [[gnu::cleanup(pcs_free)]] int **messages = PCS_NEW(int *, rows->n);
    struct execution e = {.rows = rows, .vectors = vectors, .messages = messages};

    pcs_terms_init(&e.terms, rows->ranks);
    execute(&e); /* The rows are matched, so each message is received and freed. */
    const int rc = check_vectors(&e);
    pcs_terms_fini(&e.terms);
    return rc;
}
