/*
 * The remark that a dragonfly is one ideal switch to a job, which its name does not suggest.
 */
#ifndef PCS_PLATFORMS_IDEAL_SWITCH_H
#define PCS_PLATFORMS_IDEAL_SWITCH_H

#include "platforms/equivalence.h"
#include "sim/base/text/growing_string.h"

/** Add the remark if all hosts of a job, and more than one, are in one group of the rendering
 *  spread. Blocks if the job has a placement file. */
void pcs_ideal_switch_remark(const struct pcs_placed_job *job, struct pcs_string *out);

#endif
