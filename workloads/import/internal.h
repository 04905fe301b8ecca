/*
 * What is known while files are imported: times as the files have them, and what belongs to them.
 *
 * Each reader takes one file and adds to it. Functions return 0, or -1 with the import's error.
 */
#ifndef PCS_WORKLOADS_IMPORT_INTERNAL_H
#define PCS_WORKLOADS_IMPORT_INTERNAL_H

#include <stdio.h>

#include "workloads/import/import.h"

struct pcs_import_rank {
    char *name;   /**< as the files have it */
    size_t times; /**< of this rank */
    size_t rows;  /**< CSV without a column of steps: rows so far */
    uint32_t place;
};

/** A time of a rank in a step. */
struct pcs_import_time {
    double epoch, step; /**< any numbers that ascend */
    double seconds;
    struct pcs_import_rank *rank;
    const char *file;
    int line;
};

/** A collective that a rank's computing waits for inside a step. */
struct pcs_blocking {
    size_t time; /**< that it is part of: its index */
    double step;
    double group, group_size; /**< of its process group; 0: unknown */
    uint32_t number;          /**< in the step */
    double length_s;          /**< of the rank's kernel: the last rank to come has the shortest */
    double idle_s;            /**< part of it in which nothing was computed */
};

struct pcs_import {
    const struct pcs_import_options *options;
    struct pcs_error *error;
    struct pcs_import_result *result;
    size_t warnings_n;
    FILE *found; /**< lines for the user */
    struct pcs_import_time *times;
    size_t times_n;
    struct pcs_import_rank **ranks; /**< in the order of their names, rank2 before rank10 */
    size_t ranks_n;
    bool has_csv;

    /* Of profiles. */
    struct pcs_blocking *blocking;
    size_t blocking_n;
    bool has_pipeline;
    double steps_s; /**< length of all steps with a time, and how many */
    size_t steps_n;
    double backward_s, own_s; /**< of steps where both are known */
};

/** @return the rank with this name, new or not; NULL: there is no memory */
struct pcs_import_rank *pcs_import_rank(struct pcs_import *import, const char *name);

int pcs_import_add(struct pcs_import *import, const struct pcs_import_time *time);

/** Make the trace, of the steps that all ranks have. */
int pcs_import_arrange(struct pcs_import *import, struct pcs_import_result *result);

/** Refuse a file as a whole. @return -1 */
int pcs_import_refuse(struct pcs_import *import, const char *file, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** Add a warning to the result, unless it is there already. */
void pcs_import_warn(struct pcs_import *import, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* ---- readers ----------------------------------------------------------------------------------
 */

/** A row for each rank and step, a column for each rank, a file for each rank, as people,
 *  TensorBoard and wandb write them. @param lines  empty ones, that were read before */
int pcs_csv_log_read(struct pcs_import *import, const char *file, FILE *in, int lines);

/*
 * Profiles give the own time of a rank, on its own clock:
 *
 *     own(t) = R(t) - E(t-1)
 *     E(t)   end of the last collective on gradients of step t: from here the rank can go on
 *     R(t)   end of the last computing kernel that was launched before that collective
 *
 * The start of a collective's kernel is no arrival: kernels of a communicator queue on one stream,
 * where the first one of a step takes the wait for the slowest rank. The first step of a file has
 * no E(t-1) and is left out.
 */

/** A PyTorch profile, of one rank. */
int pcs_kineto_read(struct pcs_import *import, const char *file, FILE *in);
/** Take the waiting in blocking collectives out of the times: of each, what it took longer than on
 *  the rank that came last. */
void pcs_kineto_correct(struct pcs_import *import);

/** A Horovod timeline, of all ranks. */
int pcs_horovod_read(struct pcs_import *import, const char *file, FILE *in);

#endif
