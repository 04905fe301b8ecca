/*
 * The machine on which the last sweep of a folder ran. A sweep file has no key for it.
 */
#ifndef PCS_SWEEP_STORED_MACHINE_H
#define PCS_SWEEP_STORED_MACHINE_H

#include "sim/run/simulate.h"

/** Blocks. @param machine  set to PCS_SIMULATORS if each run can use its default machine */
enum pcs_status pcs_stored_machine_find(const char *folder, enum pcs_simulator *machine,
                                        struct pcs_error *error);

#endif
