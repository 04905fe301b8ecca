/*
 * A simulation on the built-in machine, with its rows kept for a test.
 */
#ifndef TESTS_GROUPS_RUN_H
#define TESTS_GROUPS_RUN_H

#include <criterion/criterion.h>

#include "sim/run/simulate.h"

struct run {
    struct pcs_scenario scenario;
    struct pcs_summary_figures figures;
    struct pcs_step_row *steps; /**< of bucket 0, see run_step() */
};

/** Simulate the scenario whose text is formatted as by printf(); asserts that this succeeds. */
struct run run_scenario(const char *format, ...) __attribute__((format(printf, 1, 2)));
struct pcs_step_row *run_step(const struct run *run, int rank, uint32_t step);
/** Release the run. @return its figures */
struct pcs_summary_figures run_finish(struct run run);

#define FIGURES(...) run_finish(run_scenario(__VA_ARGS__))

/** Expect @p actual within the relative error @p tolerance. */
void expect_near(double actual, double expected, double tolerance);

#define EXPONENTIAL "workload: {compute: {distribution: exponential, mean: 1s}}\n"

#endif
