/*
 * The lines that our calls would add to SimGrid's log.
 */
#ifndef PCS_MACHINE_MPI_LOG_SMPI_H
#define PCS_MACHINE_MPI_LOG_SMPI_H

/**
 * Waits are interrupted by cancelling a receive (wait_smpi.c), and SMPI logs "request cancelled"
 * each time. That is the only message of level info in the category smpi_request, so this raises
 * the category's threshold to warning if it has inherited the default, info, from the root.
 */
void pcs_smpi_silence_cancellations(void);

/**
 * Some algorithms of SMPI log on every rank that a vector is too short for them. This hides those
 * messages during a collective of ours, under the same condition, but not during the program's own.
 */
void pcs_smpi_silence_collectives(bool is_silent);

#endif
