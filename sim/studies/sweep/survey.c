#include "sim/studies/sweep/survey.h"

#include <math.h>

#include "sim/run/estimate/cost.h"
#include "sim/run/estimate/forecast.h"

struct survey {
    const struct pcs_plan *plan;
    const struct pcs_sweep_request *request;
    struct pcs_forecast forecast;
    double address_bytes;
};

/* The costs count only the selected runs. A remedy must be valid for every run of the sweep, and
   its time counts all runs of this part, because the finished ones would be repeated. */
enum pass { COSTS, REMEDIES };

static int add_runs(struct survey *survey, enum pass pass, const struct pcs_planned_run *run,
                    size_t n, struct pcs_error *error)
{
    struct pcs_scenario scenario;
    const struct pcs_forecast_runs runs = {&scenario, run->machine,
                                           survey->plan->writes_folders || run->has_policy, n};

    if (pcs_plan_scenario(survey->plan, run, &scenario, error) < 0)
        return -1;
    if (pass == REMEDIES) {
        pcs_forecast_try_remedies(&survey->forecast, &runs);
    } else {
        survey->address_bytes =
            fmax(survey->address_bytes,
                 pcs_estimate_address_bytes(&scenario, runs.machine, runs.has_folder));
        if (survey->request->wants_forecast)
            pcs_forecast_add(&survey->forecast, &runs);
    }
    pcs_scenario_fini(&scenario);
    return 0;
}

/* The seeds of a combination follow each other, and the last one stands for all. */
static int add_combinations(struct survey *survey, enum pass pass, struct pcs_error *error)
{
    const struct pcs_plan *plan = survey->plan;
    const uint64_t seeds = plan->sweep->repeat;
    size_t n = 0;

    for (size_t i = 0; i < plan->runs_n; i++) {
        const struct pcs_planned_run *run = &plan->runs[i];
        n += pass == COSTS ? run->is_selected : pcs_sweep_part_has(survey->request->part, i);
        if (i + 1 < plan->runs_n && run[1].index / seeds == run->index / seeds)
            continue;
        if ((n > 0 || pass == REMEDIES) && add_runs(survey, pass, run, n, error) < 0)
            return -1;
        n = 0;
    }
    return 0;
}

int pcs_sweep_survey(const struct pcs_plan *plan, const struct pcs_sweep_request *request,
                     double *address_bytes, struct pcs_error *error)
{
    struct survey survey = {
        .plan = plan,
        .request = request,
        .forecast = {.memory = pcs_memory_available(),
                     .time_limit_s = request->time_limit_s,
                     .varies_scale = pcs_sweep_find_key(plan->sweep, "platform.scale=") >= 0,
                     .varies_trace = pcs_sweep_find_key(plan->sweep, "output.trace=") >= 0}};
    const double budget = (double)request->memory_bytes;

    if (budget > 0 && budget < survey.forecast.memory.bytes)
        survey.forecast.memory = (struct pcs_memory_limit){budget, "--memory", false};
    if (add_combinations(&survey, COSTS, error) < 0 ||
        (pcs_forecast_is_slow(&survey.forecast) && add_combinations(&survey, REMEDIES, error) < 0))
        return -1;
    pcs_forecast_tell(&survey.forecast, &request->notices);
    *address_bytes = survey.address_bytes;
    return 0;
}
