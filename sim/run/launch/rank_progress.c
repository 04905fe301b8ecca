#include "sim/run/launch/rank_progress.h"

#include <unistd.h>

#include "sim/base/text/progress_line.h"
#include "sim/run/estimate/blocks.h"

static void show(void *context, double share)
{
    struct pcs_rank_progress *display = context;
    const struct pcs_progress_status status = {.share = share,
                                               .seconds = difftime(time(NULL), display->begin),
                                               .shown_s = display->shown_s};

    if (status.seconds > status.shown_s)
        pcs_progress_line_write(&status, NULL, isatty(STDERR_FILENO), stderr);
    display->shown_s = status.seconds;
}

void pcs_rank_progress_start(struct pcs_rank_progress *display, const struct pcs_scenario *scenario,
                             struct pcs_recorder *recorder)
{
    *display =
        (struct pcs_rank_progress){.progress = {.tell = show,
                                                .context = display,
                                                .scenario = scenario,
                                                .expected_blocks = pcs_estimate_blocks(scenario)},
                                   .begin = time(NULL)};
    recorder->progress = &display->progress;
}

void pcs_rank_progress_end(const struct pcs_rank_progress *display)
{
    if (display->shown_s > 0 && isatty(STDERR_FILENO))
        pcs_progress_line_erase(stderr);
}
