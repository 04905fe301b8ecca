#include "sim/bindings/mpi/reductions_smpi.h"

#include <simgrid/actor.h>

#include "sim/bindings/mpi/job.h"
#include "sim/bindings/mpi/vector.h"
#include "sim/machine/mpi/host_smpi.h"
#include "sim/machine/mpi/settings_smpi.h"
#include "sim/pcoll/net/payload.h"

/* SMPI stops timing the computation in a collective, so it is resumed for the addition. */
// NOLINTNEXTLINE(readability-non-const-parameter): MPI fixes the signature.
static void add_and_charge(void *in, void *inout, int *count, MPI_Datatype *type)
{
    const struct pcoll_charged_sum *sum = pcs_smpi_local();
    const double seconds = sum->s_per_element * *count;
    enum pcoll_type known;

    pcoll_job_resume_charging();
    if (pcoll_type_of(*type, &known))
        pcoll_payload_add(known, inout, in, (size_t)*count);
    else
        PMPI_Reduce_local(in, inout, *count, *type, MPI_SUM);
    pcoll_job_suspend_charging();
    if (seconds >= PCOLL_LEAST_CHARGE_S)
        sg_actor_sleep_for(seconds);
}

/* A call that SMPI will refuse keeps its operator, and so its error. */
MPI_Op pcoll_charged_sum_begin(struct pcoll_charged_sum *sum, MPI_Op op, MPI_Datatype type)
{
    int is_begun = 0, is_over = 0, bytes = 0;

    PMPI_Initialized(&is_begun);
    PMPI_Finalized(&is_over);
    if (op != MPI_SUM || !is_begun || is_over || !pcs_smpi_honors_user_operators() ||
        PMPI_Reduce_local(NULL, NULL, 0, type, op) != MPI_SUCCESS)
        return op;
    pcoll_job_suspend_charging();
    PMPI_Type_size(type, &bytes);
    sum->s_per_element = pcoll_job_costs().reduce_s_per_byte * bytes;
    sum->outer = pcs_smpi_local();
    pcs_smpi_set_local(sum);
    PMPI_Op_create(add_and_charge, 1, &sum->op);
    pcoll_job_resume_charging();
    return sum->op;
}

void pcoll_charged_sum_end(struct pcoll_charged_sum *sum)
{
    if (!sum->op)
        return;
    PMPI_Op_free(&sum->op);
    pcs_smpi_set_local(sum->outer);
}
