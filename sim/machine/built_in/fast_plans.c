/*
 * The partner, size and route of each step, computed once for all rounds. A schedule with more
 * steps than there are rows, such as a large ring, is planned step by step in the first row.
 */
#include <stdlib.h>

#include "sim/machine/built_in/machine.h"

static bool fits_rows(const struct pcs_fast_run *run)
{
    return run->task.steps_n <= PCOLL_FAST_STEPS;
}

static struct pcs_plan *plan_at(const struct pcs_plans *plans, int row, int rank)
{
    return (void *)(plans->rows[row] + (size_t)rank * plans->stride);
}

static bool allocate_row(struct pcs_machine *machine, int row)
{
    struct pcs_plans *plans = &machine->plans;
    plans->stride = pcs_whole_cache_lines(sizeof(struct pcs_plan) + machine->traffic.course_bytes);
    plans->rows[row] =
        aligned_alloc(PCS_CACHE_LINE, (size_t)machine->settings->ranks * plans->stride);
    return plans->rows[row];
}

/* Consecutive steps of a ring have one partner and mostly one size, so they keep their way. */
static void fill(struct pcs_machine *machine, const struct pcs_fast_run *run, struct pcs_plan *plan,
                 int number)
{
    const struct pcoll_fast_step step = run->task.describe(run->task.collective, number);
    const bool keeps_way =
        step.send_to == plan->step.send_to && step.sent_bytes == plan->step.sent_bytes;
    plan->step = step;
    if (keeps_way || step.send_to == PCOLL_NOBODY)
        return;
    plan->destination = pcs_inbox_find(&machine->hosts[step.send_to], run->task.port, run->rank);
    pcs_mail_plan(machine, pcs_plan_course(plan), run->rank, step.send_to, step.sent_bytes);
}

bool pcs_plans_prepare(struct pcs_machine *machine, const struct pcs_fast_run *run)
{
    const int rows = fits_rows(run) ? run->task.steps_n : 1;
    for (int row = 0; row < rows; row++) {
        if (!machine->plans.rows[row] && !allocate_row(machine, row))
            return false;
        struct pcs_plan *plan = plan_at(&machine->plans, row, run->rank);
        *plan = (struct pcs_plan){.step.send_to = PCOLL_NOBODY};
        fill(machine, run, plan, row);
    }
    return true;
}

struct pcs_plan *pcs_plans_current(struct pcs_machine *machine, const struct pcs_fast_run *run)
{
    if (fits_rows(run))
        return plan_at(&machine->plans, run->task.step, run->rank);
    struct pcs_plan *plan = plan_at(&machine->plans, 0, run->rank);
    fill(machine, run, plan, run->task.step);
    return plan;
}

const struct pcs_plan *pcs_plans_next(const struct pcs_plans *plans, const struct pcs_fast_run *run)
{
    const int next = run->task.step + 1;
    return fits_rows(run) && next < run->task.steps_n ? plan_at(plans, next, run->rank) : run->plan;
}

void pcs_plans_fini(struct pcs_plans *plans)
{
    for (int row = 0; row < PCOLL_FAST_STEPS; row++)
        free(plans->rows[row]);
}
