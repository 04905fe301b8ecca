#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/machine/mpi/host_smpi.h"
#include "tests/helpers/ranks.h"
#include "tests/helpers/smpi_world.h"

struct program {
    void (*body)(void *argument, struct pcoll_host *host);
    void *argument;
};

static void run(void *argument)
{
    const struct program *program = argument;
    struct pcoll_host *host;
    cr_assert(eq(int, pcs_mpi_host_create(smpi_world_allow_helpers(), &host), PCOLL_OK));
    program->body(program->argument, host);
    pcs_mpi_host_destroy(host);
}

void ranks_run_on(const struct pcs_platform_spec *spec, int ranks,
                  void (*body)(void *argument, struct pcoll_host *host), void *argument)
{
    struct program program = {body, argument};
    smpi_world_run_on(spec, ranks, run, &program);
}

void ranks_run(int ranks, void (*body)(void *argument, struct pcoll_host *host), void *argument)
{
    const struct pcs_platform_spec one_switch = {.model = PCS_PLATFORM_FLAT,
                                                 .links = PCS_LINKS_ARIES};
    ranks_run_on(&one_switch, ranks, body, argument);
}

void ranks_run_each(int least, int most, void (*body)(void *argument, struct pcoll_host *host),
                    void *argument)
{
    (void)least;
    ranks_run(most, body, argument);
}

void ranks_sum_integers(struct pcoll_host *host, const int64_t *mine, int64_t *sum, size_t n)
{
    (void)host;
    MPI_Allreduce(mine, sum, (int)n, MPI_INT64_T, MPI_SUM, smpi_world_allow_helpers());
}
