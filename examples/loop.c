/* A training loop whose computation is a sleep. The times come from delays.csv, which
   `pcollsim workload --draws` writes, and the rule comes from the variable RULE. */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ELEMENTS = 1 << 18 };

int main(int argc, char **argv)
{
    int threads, rank;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    FILE *delays = fopen("delays.csv", "r");
    float *gradient = calloc(ELEMENTS, sizeof *gradient);
    struct pcoll_options options = {.rule = getenv("RULE")};
    struct pcoll *sums;
    int status = pcoll_open(MPI_COMM_WORLD, ELEMENTS, MPI_FLOAT, &options, &sums);
    if (status != PCOLL_SUCCESS || !delays || !gradient) {
        fprintf(stderr, "%s\n", status ? pcoll_error(status) : "no delays.csv, or no memory");
        exit(1);
    }
    for (char line[100], *end; fgets(line, sizeof line, delays);) { /* rank,step,seconds */
        if (strtol(line, &end, 10) != rank || end == line)
            continue;
        usleep((useconds_t)(1e6 * strtod(strrchr(line, ',') + 1, NULL)));
        pcoll_sum(sums, gradient, gradient, NULL);
    }
    pcoll_rest(sums, gradient);
    pcoll_close(&sums);
    fclose(delays);
    free(gradient);
    return MPI_Finalize();
}
