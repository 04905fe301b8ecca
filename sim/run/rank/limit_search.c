#include "sim/run/rank/limit_search.h"

#include <math.h>
#include <stdlib.h>

#include "sim/run/rank/work.h"

/* Between the ends of two parts, a higher limit only takes longer. The best limit is therefore the
   end of a part, and of ends that lie within 0.3 % of each other only the last is tried. */
constexpr int BINS_PER_OCTAVE = 256;
constexpr int LOWEST_OCTAVE = -30;
constexpr int BINS = 64 * BINS_PER_OCTAVE;

struct bin {
    uint64_t ends_n;
    double last_s;
};

struct pcs_limit_search {
    double work_s;
    double shortest_s;                        /* of all ranks' whole steps */
    double longest_s[PCS_LIMIT_SEARCH_STEPS]; /* of the ranks in each step */
    double delay_s[PCS_LIMIT_SEARCH_STEPS];   /* the longest; no limit cuts a delay short */
    struct bin bins[BINS];
};

static void note_end(struct pcs_limit_search *search, double end_s)
{
    const double place = (log2(end_s) - LOWEST_OCTAVE) * BINS_PER_OCTAVE;
    struct bin *bin = &search->bins[(int)fmin(fmax(place, 0), BINS - 1)];

    bin->ends_n++;
    bin->last_s = fmax(bin->last_s, end_s);
}

static void note_rank(struct pcs_limit_search *search, const struct pcs_scenario *s,
                      struct pcs_work *work)
{
    double clock_s = 0;

    pcs_work_leave_run(work);
    for (uint32_t step = 0; step < PCS_LIMIT_SEARCH_STEPS; step++) {
        const struct pcs_step_work drawn = pcs_work_next(work, 1 + step, clock_s);
        const double *ends_s = pcs_work_ends_s(work), whole_s = ends_s[s->compute_parts - 1];
        for (uint32_t part = 0; part < s->compute_parts; part++)
            note_end(search, ends_s[part]);
        search->work_s += drawn.work_s / PCS_LIMIT_SEARCH_STEPS / s->ranks;
        search->shortest_s = fmin(search->shortest_s, whole_s);
        search->longest_s[step] = fmax(search->longest_s[step], whole_s);
        search->delay_s[step] = fmax(search->delay_s[step], drawn.delay_s);
        clock_s += whole_s;
    }
}

struct pcs_limit_search *pcs_limit_search_create(const struct pcs_scenario *scenario,
                                                 const double *slowdowns, const atomic_bool *stop)
{
    struct pcs_limit_search *search = calloc(1, sizeof *search);

    if (!search)
        return nullptr;
    search->shortest_s = INFINITY;
    for (int rank = 0; rank < scenario->ranks; rank++) {
        struct pcs_work *work =
            stop && *stop ? nullptr : pcs_work_create(scenario, rank, slowdowns[rank], nullptr);
        if (!work) {
            free(search);
            return nullptr;
        }
        note_rank(search, scenario, work);
        pcs_work_destroy(work);
    }
    return search;
}

double pcs_limit_search_work_s(const struct pcs_limit_search *search)
{
    return search->work_s;
}

static double total_s(const struct pcs_limit_search *search, double limit_s, double overhead_s)
{
    double sum_s = 0;

    for (uint32_t step = 0; step < PCS_LIMIT_SEARCH_STEPS; step++)
        sum_s += fmax(fmin(search->longest_s[step], limit_s), search->delay_s[step]) + overhead_s;
    return sum_s;
}

/* Like the authors' code, this tries no limit that every rank would exceed in every step. Of equal
   limits it takes the highest, which drops the least, and rounding must not decide that. */
double pcs_limit_search_best_s(const struct pcs_limit_search *search, double overhead_s)
{
    constexpr double ROUNDING = 1e-9;
    double best_s = 0, least_part_s = INFINITY;
    uint64_t done = 0;

    for (const struct bin *bin = search->bins; bin < search->bins + BINS; bin++) {
        done += bin->ends_n;
        if (bin->ends_n == 0 || bin->last_s < search->shortest_s)
            continue;
        const double part_s = total_s(search, bin->last_s, overhead_s) / (double)done;
        if (part_s <= least_part_s * (1 + ROUNDING))
            best_s = bin->last_s;
        least_part_s = fmin(least_part_s, part_s);
    }
    return best_s;
}
