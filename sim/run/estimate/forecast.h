/*
 * The notes before a slow or large job: its time, the faster ways that cover all its runs, and the
 * size of its traces. The Python package recognises them by their wording.
 */
#ifndef PCS_RUN_ESTIMATE_FORECAST_H
#define PCS_RUN_ESTIMATE_FORECAST_H

#include "sim/base/system/memory.h"
#include "sim/base/text/notice.h"
#include "sim/run/results/simulator.h"
#include "sim/scenario/scenario.h"

#define PCS_REMEDIES 9

/** Runs that cost the same. */
struct pcs_forecast_runs {
    const struct pcs_scenario *scenario;
    enum pcs_simulator machine;
    bool has_folder;
    size_t n;
};

struct pcs_forecast {
    /* The caller sets the memory, and perhaps the other members of this group. */
    struct pcs_memory_limit memory;
    double time_limit_s;             /**< of each run; 0: none */
    bool varies_scale, varies_trace; /**< so that --set cannot change them */
    const char *options_hint;        /**< a sentence to follow the remedies, or NULL */

    double processor_s, steps_bytes, messages_bytes;
    size_t folders;
    double remedies_s[PCS_REMEDIES]; /**< INFINITY if the remedy does not cover some run */
};

/** @return whether a command gives the notes. The Python package asks for them despite --quiet. */
bool pcs_forecast_is_wanted(bool is_quiet);

/** @return whether a simulated machine has all that the scenario asks for */
bool pcs_forecast_machine_covers(enum pcs_simulator machine, const struct pcs_scenario *scenario);

/** Count runs that are still to do, unless they will be refused for their memory. */
void pcs_forecast_add(struct pcs_forecast *forecast, const struct pcs_forecast_runs *runs);

bool pcs_forecast_is_slow(const struct pcs_forecast *forecast);

/** A slow job must pass all its runs here, because a remedy also repeats the finished ones. */
void pcs_forecast_try_remedies(struct pcs_forecast *forecast, const struct pcs_forecast_runs *runs);

/** Send the notes that apply. */
void pcs_forecast_tell(const struct pcs_forecast *forecast, const struct pcs_notices *notices);

/** Do all of the above for a job with one scenario. */
void pcs_forecast_tell_of_runs(const struct pcs_forecast_runs *runs, const char *options_hint,
                               const struct pcs_notices *notices);

#endif
