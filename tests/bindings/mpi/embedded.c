/*
 * Sums with a quorum and a grace time. With EMBEDDED defined, the program starts SMPI itself.
 * The variables GRACE and COUNT give the grace time in seconds and the number of elements.
 */
#include <stdio.h>
#include <stdlib.h>

#include <pcoll.h>
#include <simgrid/engine.h>

#define RANKS 4
#define STEPS 8

static double read_variable(const char *name)
{
    const char *text = getenv(name);

    return text ? strtod(text, NULL) : 0;
}

static void run_rank(int argc, char **argv)
{
    const struct pcoll_options options = {
        .kind = PCOLL_QUORUM, .arrivals = 2, .sync_period = 4, .grace_s = read_variable("GRACE")};
    const size_t n = (size_t)read_variable("COUNT");
    float *one = calloc(n + 1, sizeof *one), *sum = calloc(n + 1, sizeof *sum);
    double total = 0;
    struct pcoll *sums;
    int threads, rank;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    if (!one || !sum || pcoll_open(MPI_COMM_WORLD, n, MPI_FLOAT, &options, &sums) != PCOLL_SUCCESS)
        abort();
    one[0] = 1;
    for (int step = 0; step < STEPS; step++) {
        smpi_usleep((unsigned)(1000 * (1 + (rank + step) % RANKS)));
        if (pcoll_sum(sums, one, sum, NULL) != PCOLL_SUCCESS)
            abort();
        total += (double)sum[0];
    }
    printf("rank %d: total %g at %.6f s\n", rank, total, MPI_Wtime());
    pcoll_close(&sums);
    free(one);
    free(sum);
    MPI_Finalize();
}

int main(int argc, char **argv)
{
#ifdef EMBEDDED
    simgrid_init(&argc, argv);
    SMPI_init();
    simgrid_load_platform("net.xml");
    SMPI_app_instance_register("app", run_rank, RANKS);
    simgrid_load_deployment("deploy.xml");
    simgrid_run();
    SMPI_finalize();
#else
    run_rank(argc, argv);
#endif
    return 0;
}
