#include "sim/app/rounds/window.h"

#include <stdlib.h>

bool pcs_window_init(struct pcs_window *window, const struct pcs_rounds_work *work, int ranks,
                     uint32_t steps)
{
    *window = (struct pcs_window){.work = *work, .ranks = (size_t)ranks};
    if (!work->work_s)
        window->steps = calloc(steps, sizeof *window->steps);
    return work->work_s || window->steps;
}

void pcs_window_fini(struct pcs_window *window)
{
    for (uint32_t step = window->first; step < window->end; step++)
        free(window->steps[step]);
    free(window->steps);
}

bool pcs_window_extend(struct pcs_window *window, uint32_t step)
{
    while (window->end <= step) {
        const bool can_reuse = window->first < window->unused_end && window->first < window->end;
        double *times_s =
            can_reuse ? window->steps[window->first++] : malloc(window->ranks * sizeof *times_s);
        if (!times_s) {
            window->is_out_of_memory = true;
            return false;
        }
        window->work.fill(window->work.context, window->end, times_s);
        window->steps[window->end++] = times_s;
    }
    return true;
}
