/* A training loop whose computation is a sleep. The times come from delays.csv, which
   `pcollsim workload --draws` writes, and the rule comes from the variable RULE. */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { ELEMENTS = 1 << 18 };

static void check(int status)
{
    if (status == PCOLL_SUCCESS)
        return;
    fprintf(stderr, "%s\n", pcoll_error(status));
    exit(1);
}

int main(int argc, char **argv)
{
    int threads, rank;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    FILE *delays = fopen("delays.csv", "r");
    float *gradient = calloc(ELEMENTS, sizeof *gradient);
    struct pcoll_options options = {.rule = getenv("RULE")};
    struct pcoll *sums;
    struct pcoll_info info = {0};
    if (!delays || !gradient) {
        fprintf(stderr, "no delays.csv, or no memory\n");
        exit(1);
    }
    check(pcoll_open(MPI_COMM_WORLD, ELEMENTS, MPI_FLOAT, &options, &sums));
    for (char line[100], *end; fgets(line, sizeof line, delays);) { /* rank,step,seconds */
        if (strtol(line, &end, 10) != rank || *end != ',' || strtol(end + 1, NULL, 10) < info.next)
            continue;
        usleep((useconds_t)(1e6 * strtod(strrchr(line, ',') + 1, NULL)));
        check(pcoll_sum(sums, gradient, gradient, &info));
    }
    check(pcoll_rest(sums, gradient));
    check(pcoll_close(&sums));
    fclose(delays);
    free(gradient);
    return MPI_Finalize();
}
