#include "sim/run/results/progress.h"

#include <sys/param.h>

/* The share is passed on when it has grown by this part of itself, or is complete. */
#define NOTICEABLE 1.002

void pcs_progress_set(struct pcs_run_progress *progress, double share)
{
    if (!progress || share <= progress->told || (share < NOTICEABLE * progress->told && share < 1))
        return;
    progress->told = share;
    progress->tell(progress->context, share);
}

void pcs_progress_add_steps(struct pcs_run_progress *progress, uint64_t steps)
{
    if (!progress)
        return;
    const struct pcs_scenario *s = progress->scenario;
    progress->steps += steps;
    const double by_steps = (double)progress->steps / s->ranks / s->steps;
    const double by_blocks =
        progress->expected_blocks > 0 ? (double)progress->blocks / progress->expected_blocks : 0;
    /* The expected blocks are an estimate, so they may lead by one round at most. */
    const double most = by_steps + (double)pcs_round_steps(&s->collective) / s->steps;
    pcs_progress_set(progress, MIN(MAX(by_steps, MIN(by_blocks, most)), 1));
}
