#include "workloads/import/recordings/turns.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

/* The first steps of later turns may differ from ordinary ones by this share of the loop's time. */
#define EXCESS_SHARE 0.05
/* Some ranks may be in the loop for this share of its time while others are in another one. */
#define OVERLAP_SHARE 0.1
/* At most this share of the steps may begin a later turn. */
#define TURNS_SHARE 0.25

/** The first step of a turn. Moments are those of the last rank. */
struct turn {
    double left_s, start_s, end_s; /* the end of the turn before, of other loops, and of the step */
    double shortest_s;             /* of the ranks' steps, which limits the cut */
    double first_end_s;            /* of any rank's step */
    int ranks;
};

void pcs_turns_mark(struct pcs_joint_steps *joint, const struct pcs_loops *loops, int loop)
{
    for (int v = 0; v < loops->vectors_n; v++) {
        if (pcs_loops_may_use(loops, loop, v))
            continue;
        for (int rank = 0; rank < loops->vectors[v].ranks_n; rank++) {
            const struct pcs_rank_use own = loops->vectors[loops->leaders[loop]].ranks[rank];
            const struct pcs_rank_use other = loops->vectors[v].ranks[rank];
            struct pcs_joint_step *steps = pcs_joint_steps_of(joint, rank);
            const size_t n = MIN(own.n, joint->counts[rank]);
            for (size_t i = 0, t = 0; i < other.n && t < n; t++) {
                const size_t before = pcs_rank_use_count_before(other, own.calls[t].end_s);
                if (before > i)
                    steps[t].turn_s = fmax(steps[t].turn_s, other.calls[before - 1].end_s);
                i = before;
            }
        }
    }
}

static void add_step(struct turn *turn, const struct pcs_joint_step *step, double left_s)
{
    if (turn->ranks++ == 0)
        turn->shortest_s = turn->first_end_s = INFINITY;
    turn->left_s = fmax(turn->left_s, left_s);
    turn->start_s = fmax(turn->start_s, step->turn_s);
    turn->end_s = fmax(turn->end_s, step->end_s);
    turn->shortest_s = fmin(turn->shortest_s, step->end_s - left_s);
    turn->first_end_s = fmin(turn->first_end_s, step->end_s);
}

static double cut_of(const struct turn *turn)
{
    return fmax(fmin(turn->start_s - turn->left_s, turn->shortest_s), 0);
}

/* The very first step is the warm-up, so its length does no harm. */
static bool are_distorted(const struct turn *turns, size_t steps, double end_s)
{
    double whole_s = end_s - turns->end_s, firsts_s = 0, later = 0;
    double overlap_s = fmax(turns->start_s - turns->first_end_s, 0);

    for (const struct turn *turn = turns + 1; turn->ranks > 0; turn++) {
        if (turn->ranks != turns->ranks)
            return true;
        whole_s -= cut_of(turn);
        firsts_s += turn->end_s - turn->left_s - cut_of(turn);
        overlap_s += fmax(turn->start_s - turn->first_end_s, 0);
        later++;
    }
    const double ordinary_s = (whole_s - firsts_s) / fmax((double)steps - 1 - later, 1);
    return later > TURNS_SHARE * (double)steps || overlap_s > OVERLAP_SHARE * whole_s ||
           fabs(firsts_s - later * ordinary_s) > EXCESS_SHARE * whole_s;
}

int pcs_turns_cut(struct pcs_joint_steps *joint)
{
    const int ranks = joint->leader->job_ranks;
    size_t longest = 1;
    double end_s = 0;

    for (int rank = 0; rank < ranks; rank++)
        longest = MAX(longest, joint->counts[rank]);
    struct turn *turns = calloc(longest + 1, sizeof *turns);
    if (!turns)
        return -1;
    for (int rank = 0; rank < ranks; rank++) {
        const struct pcs_joint_step *steps = pcs_joint_steps_of(joint, rank);
        for (size_t t = 0, k = 0; t < joint->counts[rank]; t++) {
            if (t == 0 || steps[t].turn_s > 0)
                add_step(&turns[k++], &steps[t], t > 0 ? steps[t - 1].end_s : 0);
            end_s = fmax(end_s, steps[t].end_s);
        }
    }
    for (int rank = 0; rank < ranks; rank++) {
        struct pcs_joint_step *steps = pcs_joint_steps_of(joint, rank);
        for (size_t t = 0, k = 0; t < joint->counts[rank]; t++) {
            if (t == 0 || steps[t].turn_s > 0)
                steps[t].cut_s = cut_of(&turns[k++]);
        }
    }
    const bool is_distorted = are_distorted(turns, longest, end_s);
    free(turns);
    return is_distorted;
}
