/*
 * SMPI's algorithms for MPI_Allreduce, which kind mpi can name as the schedule smpi-NAME.
 *
 * Two are missing: `rab` refuses the operator that charges the time of a reduction, and `automatic`
 * runs all other algorithms in every call.
 */
#ifndef PCS_SCENARIO_SMPI_SCHEDULES_H
#define PCS_SCENARIO_SMPI_SCHEDULES_H

#define PCS_SMPI_SCHEDULE_PREFIX "smpi-"

/* clang-format off */
#define PCS_SMPI_SCHEDULES(ROW)                                                                    \
    ROW(OMPI, "ompi", "Open MPI's choice by size and ranks")                                       \
    ROW(MPICH, "mpich", "MPICH's choice")                                                          \
    ROW(MVAPICH2, "mvapich2", "MVAPICH2's choice")                                                 \
    ROW(IMPI, "impi", "Intel MPI's choice")                                                        \
    ROW(DEFAULT, "default", "SMPI's default, whose time is linear in the ranks")                   \
    ROW(REDBCAST, "redbcast", "reduce, then broadcast")                                            \
    ROW(RDB, "rdb", "recursive doubling")                                                          \
    ROW(LR, "lr", "ring")                                                                          \
    ROW(RAB_RDB, "rab_rdb", "Rabenseifner's algorithm")                                            \
    ROW(RAB1, "rab1", "reduce-scatter by halving, then allgather")                                 \
    ROW(RAB2, "rab2", "alltoall, then allgather")                                                  \
    ROW(OMPI_RING_SEGMENTED, "ompi_ring_segmented", "Open MPI's ring in segments")                 \
    ROW(MVAPICH2_RS, "mvapich2_rs", "MVAPICH2's reduce-scatter and allgather")                     \
    ROW(MVAPICH2_TWO_LEVEL, "mvapich2_two_level", "inside each host, then between hosts")          \
    ROW(SMP_BINOMIAL, "smp_binomial", "binomial trees inside and between hosts")                   \
    ROW(SMP_BINOMIAL_PIPELINE, "smp_binomial_pipeline", "binomial trees, in segments")             \
    ROW(SMP_RDB, "smp_rdb", "recursive doubling between hosts")                                    \
    ROW(SMP_RSAG, "smp_rsag", "reduce-scatter and allgather between hosts")                        \
    ROW(SMP_RSAG_LR, "smp_rsag_lr", "ring between hosts")                                          \
    ROW(SMP_RSAG_RAB, "smp_rsag_rab", "Rabenseifner's algorithm between hosts")
/* clang-format on */

#endif
