/*
 * The file rank-N.csv of a recording, after it has been read.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_RANK_FILE_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_RANK_FILE_H

#include "workloads/import/internal.h"

/** Every recording has the columns before PCS_RECORDED_FIRST_BUCKET. */
enum pcs_recorded_column {
    PCS_RECORDED_STEP,
    PCS_RECORDED_COMPUTE,
    PCS_RECORDED_WAIT,
    PCS_RECORDED_ROUND,
    PCS_RECORDED_TAKEN,
    PCS_RECORDED_FIRST_BUCKET,
    PCS_RECORDED_RUN,
    PCS_RECORDED_SYNCHRONIZED,
    PCS_RECORDED_REPLICA_WAIT,
    PCS_RECORDED_COLLECTIVE,
    PCS_RECORDED_RESTS,
    PCS_RECORDED_COLUMNS
};

struct pcs_rank_file {
    const char *path; /**< borrowed */
    struct pcs_sheet sheet;
    int at[PCS_RECORDED_COLUMNS]; /**< the position of each column, or -1 */
};

/** Fill the result's `calls` from the files of all ranks, whose times have been checked. */
int pcs_recorded_calls_take(struct pcs_import *import, const struct pcs_rank_file *files);

#endif
