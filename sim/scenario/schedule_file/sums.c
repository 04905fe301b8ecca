/*
 * Executes the rows on symbolic sums, and checks that every rank ends with the total in every
 * block.
 *
 * Only the final values count. A wrong sum in a block that is later replaced by a copy is no fault.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/schedule_file/rows.h"

/* ---- terms ----------------------------------------------------------------------------------- */

/*
 * Symbolic sums. A term is the contribution of one rank, or the sum of two earlier terms.
 *
 * Sets of contributors would take a bit for each rank in every block of every rank. Terms are
 * shared instead: a row that adds many blocks of equal origin makes a single one.
 */

#define NO_TERM (-1)

struct term {
    int left, right; /**< of a sum; NO_TERM in a contribution */
    int row;         /**< that made the sum */
    int size;        /**< contributions in it, but at most one more than there are ranks */
    uint32_t visit;  /**< the last search that has reached it */
    bool is_total;   /**< it is known to hold every contribution once */
};

struct terms {
    int ranks; /**< the first so many terms are the contributions */
    struct term *at;
    int n;
    uint32_t searches;
    int *stack;
};

static void terms_init(struct terms *terms, int ranks)
{
    const struct term contribution = {.left = NO_TERM, .right = NO_TERM, .size = 1};

    /* A search has at most one entry for each contribution in the two terms that it begins with. */
    *terms = (struct terms){.ranks = ranks, .stack = PCS_NEW(int, 2 * ranks)};
    do
        *PCS_PUSH(terms->at, terms->n) = contribution;
    while (terms->n < ranks);
}

static void terms_fini(struct terms *terms)
{
    free(terms->at);
    free(terms->stack);
}

/** @return the new sum */
static int add_terms(struct terms *terms, int left, int right, int row)
{
    const int size = MIN(terms->at[left].size + terms->at[right].size, terms->ranks + 1);

    *PCS_PUSH(terms->at, terms->n) =
        (struct term){.left = left, .right = right, .row = row, .size = size};
    return terms->n - 1;
}

/* Visit all parts of a term, of which neither half is larger than a total.
   @return a part that was reached twice, or NO_TERM */
static int search(struct terms *terms, int term)
{
    int n = 0;

    terms->searches++;
    terms->stack[n++] = term;
    while (n > 0) {
        const int index = terms->stack[--n];
        struct term *part = &terms->at[index];
        if (part->visit == terms->searches)
            return index;
        part->visit = terms->searches;
        if (part->left != NO_TERM) {
            terms->stack[n++] = part->left;
            terms->stack[n++] = part->right;
        }
    }
    return NO_TERM;
}

static bool has_doubling(struct terms *terms, int term)
{
    return terms->at[term].size > terms->ranks || search(terms, term) != NO_TERM;
}

/** @return whether @p term holds the contribution of each rank exactly once */
static bool is_total(struct terms *terms, int term)
{
    struct term *sum = &terms->at[term];

    if (!sum->is_total && sum->size == terms->ranks)
        sum->is_total = !has_doubling(terms, term);
    return sum->is_total;
}

/**
 * Find where a contribution was first counted twice on the way to @p term.
 *
 * @param rank  receives a rank that is in both parts of the returned sum
 * @return that sum, or NO_TERM if nothing is counted twice
 */
static int find_doubling(struct terms *terms, int term, int *rank)
{
    if (!has_doubling(terms, term))
        return NO_TERM;
    for (;;) {
        const struct term *sum = &terms->at[term];
        /* A half that is too large is taken first, since that needs no search. */
        const bool is_right_first = terms->at[sum->right].size > terms->ranks;
        if (!is_right_first && has_doubling(terms, sum->left))
            term = sum->left;
        else if (has_doubling(terms, sum->right))
            term = sum->right;
        else
            break;
    }
    *rank = search(terms, term);
    while (*rank >= terms->ranks)
        *rank = terms->at[*rank].left;
    return term;
}

/** @return a rank whose contribution is missing in a term without doubling that is no total */
static int find_missing(struct terms *terms, int term)
{
    int rank = 0;

    search(terms, term);
    while (terms->at[rank].visit == terms->searches)
        rank++;
    return rank;
}

/* ---- execution ------------------------------------------------------------------------------- */

struct execution {
    const struct pcs_schedule_rows *rows;
    struct terms terms;
    int *vectors;   /* the term in each block of each rank */
    int **messages; /* what each row has sent, until it is received */
};

static int *vector_of(const struct execution *e, int rank)
{
    return e->vectors + (size_t)rank * (size_t)e->rows->blocks;
}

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
        const int sum = add_terms(&e->terms, left, right, index);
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
    const int doubling = find_doubling(&e->terms, term, &contributor);

    if (doubling == NO_TERM)
        return refuse_missing(e->rows, rank, block, find_missing(&e->terms, term));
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
            if (!is_total(&e->terms, vector_of(e, rank)[block]))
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

    terms_init(&e.terms, rows->ranks);
    execute(&e); /* The rows are matched, so each message is received and freed. */
    const int rc = check_vectors(&e);
    terms_fini(&e.terms);
    return rc;
}
