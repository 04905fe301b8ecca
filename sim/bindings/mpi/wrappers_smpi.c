/*
 * The linker's option --wrap, which pkg-config and the CMake package give, leads a program's
 * reductions here. This file becomes part of the program, of which each rank has its own copy. From
 * a shared library, all ranks would call one rank's profiling layer.
 */
#include "sim/bindings/mpi/reductions_smpi.h"

#define CHARGE(name, parameters, arguments)                                                        \
    int __real_##name parameters;                                                                  \
    int __wrap_##name parameters;                                                                  \
    int __wrap_##name parameters                                                                   \
    {                                                                                              \
        [[gnu::cleanup(pcoll_charged_sum_end)]] struct pcoll_charged_sum charged = {};             \
        op = pcoll_charged_sum_begin(&charged, op, type);                                          \
        return __real_##name arguments;                                                            \
    }

// clang-format off
CHARGE(MPI_Allreduce,
       (const void *in, void *out, int count, MPI_Datatype type, MPI_Op op, MPI_Comm comm),
       (in, out, count, type, op, comm))
CHARGE(MPI_Reduce,
       (const void *in, void *out, int count, MPI_Datatype type, MPI_Op op, int root, MPI_Comm comm),
       (in, out, count, type, op, root, comm))
CHARGE(MPI_Reduce_scatter,
       (const void *in, void *out, const int *counts, MPI_Datatype type, MPI_Op op, MPI_Comm comm),
       (in, out, counts, type, op, comm))
CHARGE(MPI_Reduce_scatter_block,
       (const void *in, void *out, int count, MPI_Datatype type, MPI_Op op, MPI_Comm comm),
       (in, out, count, type, op, comm))
// clang-format on
