#include "sim/scenario/schedule_file/terms.h"

#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"

void pcs_terms_init(struct pcs_terms *terms, int ranks)
{
    const struct pcs_term contribution = {.left = PCS_NO_TERM, .right = PCS_NO_TERM, .size = 1};

    /* A search has at most one entry for each contribution in the two terms that it begins with. */
    *terms = (struct pcs_terms){.ranks = ranks, .stack = PCS_NEW(int, 2 * ranks)};
    for (int rank = 0; rank < ranks; rank++)
        *PCS_PUSH(terms->at, terms->n) = contribution;
}

void pcs_terms_fini(struct pcs_terms *terms)
{
    free(terms->at);
    free(terms->stack);
}

int pcs_terms_add(struct pcs_terms *terms, int left, int right, int row)
{
    const int size = MIN(terms->at[left].size + terms->at[right].size, terms->ranks + 1);

    *PCS_PUSH(terms->at, terms->n) =
        (struct pcs_term){.left = left, .right = right, .row = row, .size = size};
    return terms->n - 1;
}

/* Visit all parts of a term, of which neither half is larger than a total.
   @return a part that was reached twice, or PCS_NO_TERM */
static int search(struct pcs_terms *terms, int term)
{
    int n = 0;

    terms->searches++;
    terms->stack[n++] = term;
    while (n > 0) {
        const int index = terms->stack[--n];
        struct pcs_term *part = &terms->at[index];
        if (part->visit == terms->searches)
            return index;
        part->visit = terms->searches;
        if (part->left != PCS_NO_TERM) {
            terms->stack[n++] = part->left;
            terms->stack[n++] = part->right;
        }
    }
    return PCS_NO_TERM;
}

static bool has_doubling(struct pcs_terms *terms, int term)
{
    return terms->at[term].size > terms->ranks || search(terms, term) != PCS_NO_TERM;
}

bool pcs_terms_is_total(struct pcs_terms *terms, int term)
{
    struct pcs_term *sum = &terms->at[term];

    if (!sum->is_total && sum->size == terms->ranks)
        sum->is_total = !has_doubling(terms, term);
    return sum->is_total;
}

int pcs_terms_find_doubling(struct pcs_terms *terms, int term, int *rank)
{
    if (!has_doubling(terms, term))
        return PCS_NO_TERM;
    for (;;) {
        const struct pcs_term *sum = &terms->at[term];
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

int pcs_terms_find_missing(struct pcs_terms *terms, int term)
{
    int rank = 0;

    search(terms, term);
    while (terms->at[rank].visit == terms->searches)
        rank++;
    return rank;
}
