#include "analysis/sparse_words.h"

#include <math.h>
#include <string.h>

enum { THRESHOLD, FIRST_COUNTED, NO_WORDS = 4 };

/* The other phases are bookkeeping, or send nothing. */
static const char *const phases[NO_WORDS] = {"threshold", "reduce", "balance", "allgather"};

static struct pcs_sparse_words finish_step(struct pcs_sparse_words words)
{
    const bool counts = words.has_phase && !(words.has_phase & 1u << THRESHOLD);

    return (struct pcs_sparse_words){.sum = words.sum + (counts ? words.step_words : 0),
                                     .steps = words.steps + counts};
}

void pcs_sparse_words_add(struct pcs_sparse_words *words, uint32_t step, const char *phase,
                          uint64_t cost)
{
    int i = 0;

    while (i < NO_WORDS && strcmp(phase, phases[i]) != 0)
        i++;
    if (step != words->step)
        *words = finish_step(*words);
    if (i >= FIRST_COUNTED && i < NO_WORDS && !(words->has_phase & 1u << i))
        words->step_words += (double)cost;
    words->step = step;
    words->has_phase |= 1u << i;
}

double pcs_sparse_words_per_step(const struct pcs_sparse_words *words)
{
    const struct pcs_sparse_words all = finish_step(*words);

    return all.steps > 0 ? all.sum / all.steps : (double)NAN;
}

double pcs_sparse_words_bound(enum pcs_kind kind, int ranks, double k, double n)
{
    const double p = ranks, share = (p - 1) / p;

    switch (kind) {
    case PCS_KIND_DENSE:
        return 2 * n * share;
    case PCS_KIND_TOPKDSA:
        return (2 * k + n) * share;
    case PCS_KIND_GTOPK:
        return 4 * k * ceil(log2(p));
    case PCS_KIND_OKTOPK:
        return 6 * k * share;
    default:
        return 2 * k * (p - 1);
    }
}
