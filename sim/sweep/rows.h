/*
 * The row files of a sweep's folder: a line for each run that has ended, appended at that moment.
 *
 * Each part writes a file of its own, rows-I-of-N, and reads all. sim/run/store/stored_run.h
 * describes the lines.
 */
#ifndef PCS_SWEEP_ROWS_H
#define PCS_SWEEP_ROWS_H

#include <pthread.h>
#include <stdatomic.h>

#include "analysis/results/policy_identity.h"
#include "sim/run/execute.h"
#include "sim/sweep/lock.h"

/** The file of a part that is at work. */
struct pcs_rows {
    struct pcs_file_path path;
    int fd;
    long long time_us; /**< when it was opened */
    pthread_mutex_t mutex;
    atomic_int error; /**< errno of the first row that could not be written; after it none is */
};

/**
 * Go on behind the last complete line.
 *
 * @param is_locked  if not, the file's name also has the host and process, so that it has one
 * writer
 */
enum pcs_status pcs_rows_open(struct pcs_rows *rows, const char *folder, struct pcs_sweep_part part,
                              bool is_locked, struct pcs_error *error);

/** @return the row of summary.csv of a run that has succeeded, to free() */
char *pcs_rows_summary(const struct pcs_execution *execution, const char *id);

/** Append a line, all of it or nothing. From any thread. */
void pcs_rows_add(struct pcs_rows *rows, const char *id, const struct pcs_data_digest *data,
                  const struct pcs_policy_identity *policy, const struct pcs_execution *execution);

/** Write through to the disk. @return PCS_FAILED when a row was lost */
enum pcs_status pcs_rows_close(struct pcs_rows *rows, struct pcs_error *error);

#endif
