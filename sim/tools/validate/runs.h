/*
 * Simulating the runs of published experiments on all processors.
 */
#ifndef PCS_VALIDATE_RUNS_H
#define PCS_VALIDATE_RUNS_H

#include "sim/base/system/path.h"
#include "sim/run/batch.h"
#include "sim/tools/validate/experiment.h"

struct pcs_validate_request {
    const char *directory; /**< below which each run keeps its result folder; NULL keeps none */
    struct pcs_notices notices;
    struct pcs_batch_display display;
};

/** @return the directory for the files of @p e: a subdirectory if the list has several experiments
 */
struct pcs_file_path pcs_experiment_directory(const struct pcs_experiment_list *list,
                                              const struct pcs_experiment *e,
                                              const char *directory);

/**
 * Simulate every run once, and compare the results with the published figures. Blocks. A notice
 * reports each run that fails; the figures that depend on it are NAN. The runs of tested
 * figures are repeated with free messages; a failure there gives only a notice.
 *
 * @param signal  set to the signal that interrupted the runs, or to 0
 * @return PCS_OK, or PCS_FAILED with @p error
 */
enum pcs_status pcs_validate_simulate(const struct pcs_experiment_list *list,
                                      const struct pcs_validate_request *request, int *signal,
                                      struct pcs_error *error);

#endif
