/*
 * The schedules of an earlier answer make room for those of a new one.
 */
#ifndef PCS_CLI_COMPARE_EARLIER_SCHEDULES_H
#define PCS_CLI_COMPARE_EARLIER_SCHEDULES_H

#include "sim/base/text/error.h"
#include "sim/base/text/notice.h"

/** Move the exported files in @p directory to the first free DIRECTORY-before-N, and say so. The
 *  user's own files stay. Blocks. */
enum pcs_status pcs_earlier_schedules_move(const char *directory, const struct pcs_notices *notices,
                                           struct pcs_error *error);

#endif
