/*
 * What a simulation will cost. Estimates come from counts and fixed rates, never from a clock, so
 * a choice that is based on them is repeatable.
 */
#ifndef PCS_RUN_ESTIMATE_COST_H
#define PCS_RUN_ESTIMATE_COST_H

#include "analysis/finding/exact_check.h"
#include "sim/run/results/simulator.h"
#include "sim/scenario/scenario.h"

struct pcs_cost {
    double messages;    /**< simulated one by one */
    double processor_s; /**< on one core of a current server */
    /** The time by which compare chooses its steps. Its results depend on this figure, which
     *  therefore keeps its rates when the machine gets faster. */
    double planned_s;
    double memory_bytes;  /**< resident, without rows and work tables that the caller keeps */
    double address_bytes; /**< address space, which `ulimit -v` and `ulimit -d` limit */
};

/** @return the cost of one run on built-in or smpi. With overlapped buckets and no GPUs it
 *  depends on the typical time of `compute`, and is highest if that is zero. */
struct pcs_cost pcs_estimate_messages(const struct pcs_scenario *scenario,
                                      enum pcs_simulator machine);

/** @return a run's rough share of the time of a sweep, in any unit. It takes no time to compute. */
double pcs_estimate_weight(const struct pcs_scenario *scenario, enum pcs_simulator machine);

/** @return the cost of one pcs_rounds_calibrate() */
struct pcs_cost pcs_estimate_calibration(const struct pcs_scenario *scenario);

/** @return the cost of one pcs_rounds_simulate() without rows */
struct pcs_cost pcs_estimate_rounds(const struct pcs_scenario *scenario);

/** @return the order of magnitude of any run's processor time; INFINITY on a real MPI */
double pcs_estimate_run_s(const struct pcs_scenario *scenario, enum pcs_simulator machine);

/** @return the same with the time for the rows of a result folder, if the run has one */
double pcs_estimate_total_s(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                            bool has_folder);

/** @return what it costs to repeat a run of the rounds machine on the built-in one */
struct pcs_exact_check pcs_estimate_exact_check(const struct pcs_scenario *scenario);

/** @return the rows of steps.csv in the run's result folder */
double pcs_estimate_step_rows(const struct pcs_scenario *scenario);

/** @return the most address space that the ranks reserve in this process, mostly for stacks */
double pcs_estimate_stack_bytes(const struct pcs_scenario *scenario, enum pcs_simulator machine);

/** @return the address space to set aside for a whole run, with a margin */
double pcs_estimate_address_bytes(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                                  bool has_folder);

#endif
