/*
 * Takes the time of a program's other loops out of the steps of one loop.
 *
 * A turn begins with a step that follows calls of another loop, and lasts until the last rank has
 * left it. All ranks lose the same time before a turn, so their clocks stay comparable.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_TURNS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_TURNS_H

#include "workloads/import/recordings/joint_steps.h"
#include "workloads/import/recordings/loops.h"

/** Set the steps' `turn_s`, before any merge. */
void pcs_turns_mark(struct pcs_joint_steps *joint, const struct pcs_loops *loops, int loop);

/**
 * Set the steps' `cut_s`, after all merges.
 *
 * @return 1 if the other loops still distort the times, 0 if not, or -1 when out of memory
 */
int pcs_turns_cut(struct pcs_joint_steps *joint);

#endif
