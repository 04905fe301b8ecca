/*
 * The file sweep.yaml of a sweep folder, from which the last sweep can be repeated or extended. Its
 * first line holds the hash of the rest, which tells it from a file that the user wrote or edited.
 */
#ifndef PCS_SWEEP_STORED_SWEEP_H
#define PCS_SWEEP_STORED_SWEEP_H

#include "sim/base/version/result_names.h"
#include "sim/sweep/plan.h"

/** @param is_unedited  is set to whether the file @p path is as a sweep has stored it
 *  @return whose rules it follows. Blocks. */
enum pcs_sweep_author pcs_stored_sweep_author(const char *path, bool *is_unedited);

/** @return whether the folder has another sweep.yaml than the planned sweep would store. Blocks. */
bool pcs_stored_sweep_is_other(const struct pcs_plan *plan, const char *folder);

/**
 * Store a sweep and its inputs in the request's folder. A file of the user's stays, and so does a
 * link or a read-only file. That of an earlier sweep is kept. If no file can describe this sweep, a
 * notice says why. Blocks.
 *
 * @return PCS_OK or PCS_FAILED
 */
enum pcs_status pcs_stored_sweep_write(const struct pcs_plan *plan,
                                       const struct pcs_sweep_request *request,
                                       struct pcs_error *error);

/** Add the copies that the request's folder lacks, and restore damaged ones. No intact copy is
 *  replaced or removed. The caller holds the lock of the results. Blocks. */
enum pcs_status pcs_inputs_keep(const struct pcs_plan *plan,
                                const struct pcs_sweep_request *request, struct pcs_error *error);

#endif
