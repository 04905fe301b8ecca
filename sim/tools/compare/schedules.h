/*
 * Exports each rule's scenario and its schedule, which says in which round every gradient counts.
 * pcoll_torch.replay() trains a model under these schedules.
 */
#ifndef PCS_COMPARE_SCHEDULES_H
#define PCS_COMPARE_SCHEDULES_H

#include "sim/tools/compare/comparison.h"

#define PCS_SCHEDULES_INDEX "index.csv"

/** A regular expression that matches the start of every exported file. */
#define PCS_SCHEDULES_SIGNATURE                                                                    \
    "^(" PCS_COMPARE_FILE_MARK "|format,rule,ranks,|rank,step,taken_round\n)"

/** Where the files go. */
struct pcs_schedules_sink {
    void *context;
    /** Let @p write fill the file @p name. @return whether to go on */
    bool (*file)(void *context, const char *name, int (*write)(const void *content, FILE *out),
                 const void *content);
};

/** Pass the name of every file that an export can write to the sink, without content.
 *  @return whether the sink accepted all */
bool pcs_schedules_list(const struct pcs_compare_job *job, const struct pcs_schedules_sink *sink);

/** Export a finished comparison. Blocks. @p error is empty if it was the sink that failed. */
enum pcs_status pcs_schedules_export(const struct pcs_comparison *c,
                                     const struct pcs_schedules_sink *sink,
                                     struct pcs_error *error);

#endif
