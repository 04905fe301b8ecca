/*
 * A loop that only sums a vector of ELEMENTS numbers, for tests in which its size matters.
 */
#include "expect.h"

enum { STEPS = 32 };

int main(int argc, char **argv)
{
    const size_t n = (size_t)setting("ELEMENTS", 1);
    const struct pcoll_options options = {.rule = getenv("RULE")};
    struct pcoll_info info;
    struct pcoll *sums;
    int threads;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    float *values = calloc(n, sizeof *values);
    EXPECT(values);
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, n, MPI_FLOAT, &options, &sums));
    for (uint32_t step = 0; step < STEPS; step = info.next)
        SUCCEEDS(pcoll_sum(sums, MPI_IN_PLACE, values, &info));
    SUCCEEDS(pcoll_rest(sums, values));
    SUCCEEDS(pcoll_close(&sums));
    free(values);
    return MPI_Finalize();
}
