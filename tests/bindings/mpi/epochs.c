/*
 * A loop whose epochs end with a rest or with another MPI call. Rank 0 prints the seconds per step.
 * These environment variables shape it:
 *
 *   TABLE     a file of rank,step,seconds, for which the program sleeps itself
 *   SPIN      the microseconds of real work in each step
 *   EPOCH     the steps of an epoch
 *   REST      a bit for each vector that rests after an epoch
 *   OTHER     the call after an epoch: allreduce, reduce, bcast or vector
 *   BEFORE    that call precedes each gradient instead
 *   LOOPS     the number of loops, each with its own vectors
 *   VECTORS   the vectors of a loop, each with RULE, BUCKETS and ELEMENTS
 */
#include <string.h>
#include <time.h>

#include "expect.h"

enum { STEPS = 128, VECTORS_MAX = 8 };

struct program {
    struct pcoll *vectors[VECTORS_MAX], *loss;
    double seconds[STEPS];
    float *values;
};

static void read_table(struct program *p, int rank)
{
    const char *path = getenv("TABLE");
    FILE *table = path ? fopen(path, "r") : NULL;

    if (!table)
        return;
    for (char line[100], *at; fgets(line, sizeof line, table);) {
        const long step =
            strtol(line, &at, 10) == rank && at > line ? strtol(at + 1, &at, 10) : STEPS;
        if (step < STEPS)
            p->seconds[step] = strtod(at + 1, NULL);
    }
    fclose(table);
}

static bool calls(const char *name)
{
    const char *other = getenv("OTHER");
    return other && strcmp(other, name) == 0;
}

static void sum_loss(const struct program *p)
{
    float own = 1, sum;

    if (calls("allreduce"))
        MPI_Allreduce(&own, &sum, 1, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    if (calls("reduce"))
        MPI_Reduce(&own, &sum, 1, MPI_FLOAT, MPI_SUM, 0, MPI_COMM_WORLD);
    if (calls("bcast"))
        MPI_Bcast(&own, 1, MPI_FLOAT, 0, MPI_COMM_WORLD);
    if (calls("vector"))
        SUCCEEDS(pcoll_sum(p->loss, &own, &sum, NULL));
}

/* @return the next step */
static int make_step(const struct program *p, struct pcoll **vectors, int step)
{
    struct pcoll_info info = {0};

    for (const clock_t end = clock() + setting("SPIN", 0); clock() < end;) {
    }
    usleep((useconds_t)(1e6 * p->seconds[step]));
    if (setting("BEFORE", 0))
        sum_loss(p);
    for (int i = 0; i < setting("VECTORS", 1); i++)
        SUCCEEDS(pcoll_sum(vectors[i], MPI_IN_PLACE, p->values, &info));
    return (int)info.next;
}

static double train(const struct program *p, struct pcoll **vectors)
{
    const int epoch = setting("EPOCH", 1);
    const double start_s = MPI_Wtime();

    for (int first = 0; first < STEPS; first += epoch) {
        for (int step = first; step < first + epoch && step < STEPS;)
            step = make_step(p, vectors, step);
        for (int i = 0; i < setting("VECTORS", 1); i++)
            if (setting("REST", 0) >> i & 1)
                SUCCEEDS(pcoll_rest(vectors[i], p->values));
        if (!setting("BEFORE", 0))
            sum_loss(p);
    }
    MPI_Barrier(MPI_COMM_WORLD);
    return (MPI_Wtime() - start_s) / STEPS;
}

int main(int argc, char **argv)
{
    const struct pcoll_options options = {.rule = getenv("RULE"), .buckets = setting("BUCKETS", 0)};
    const int n = setting("LOOPS", 1) * setting("VECTORS", 1);
    const size_t elements = (size_t)setting("ELEMENTS", 128);
    struct program p = {.values = calloc(elements, sizeof(float))};
    int threads, rank;
    double step_s = 0;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    read_table(&p, rank);
    for (int i = 0; i < n; i++)
        SUCCEEDS(pcoll_open(MPI_COMM_WORLD, elements, MPI_FLOAT, &options, &p.vectors[i]));
    if (calls("vector"))
        SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &(struct pcoll_options){.rule = "sync"},
                            &p.loss));
    for (int i = 0; i < n; i += setting("VECTORS", 1))
        step_s = train(&p, p.vectors + i);
    if (rank == 0)
        printf("%.9f\n", step_s);
    SUCCEEDS(pcoll_close_all(n, p.vectors));
    pcoll_close(&p.loss);
    free(p.values);
    return MPI_Finalize();
}
