/*
 * A program's own sums under SMPI, whose operators take no time. They get an operator that charges
 * what libpcoll charges for its additions. Only wrappers_smpi.c calls these functions.
 */
#ifndef PCOLL_LIBRARY_REDUCTIONS_SMPI_H
#define PCOLL_LIBRARY_REDUCTIONS_SMPI_H

#include <mpi.h>

/** It lies in linked programs, so its layout must stay. */
struct pcoll_charged_sum {
    MPI_Op op; /**< or NULL if the program's own is used */
    double s_per_element;
    void *outer; /**< the actor's previous pointer */
};

/** @param sum  zeroed
 *  @return the operator to pass on in place of @p op */
[[gnu::visibility("default")]] MPI_Op pcoll_charged_sum_begin(struct pcoll_charged_sum *sum,
                                                              MPI_Op op, MPI_Datatype type);
[[gnu::visibility("default")]] void pcoll_charged_sum_end(struct pcoll_charged_sum *sum);

#endif
