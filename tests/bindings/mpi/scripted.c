/*
 * A program whose use of vectors is the file script.txt. A line has a word, two numbers and a text:
 *
 *     open VECTOR ELEMENTS RULE     rest VECTOR 0      barrier 0 0
 *     sum VECTOR CALLS              close VECTOR 0     loop STEPS SPREAD_US VECTOR...
 *
 * After each loop, a rank prints its own measurement: when it ended the first and the last step,
 * and between these its number of steps and its time in the library.
 */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { VECTORS_MAX = 64, ELEMENTS_MAX = 1 << 16, LEAST_US = 5000 };

struct program {
    struct pcoll *vectors[VECTORS_MAX];
    long steps[VECTORS_MAX];
    float values[ELEMENTS_MAX];
    int rank, loops_n;
};

static void check(int status)
{
    if (status != PCOLL_SUCCESS)
        abort();
}

/* @return by how many steps the rank advances */
static long sum_all(struct program *p, const char *numbers)
{
    struct pcoll_info info;
    long advance = 1;

    for (char *end; *numbers; numbers = end) {
        const long vector = strtol(numbers, &end, 10);
        check(pcoll_sum(p->vectors[vector], MPI_IN_PLACE, p->values, &info));
        advance = info.next - p->steps[vector];
        p->steps[vector] = info.next;
    }
    return advance;
}

static void run_loop(struct program *p, long steps, long spread_us, const char *vectors)
{
    unsigned seed = (unsigned)p->rank + 1;
    double first_s = 0, end_s = 0, inside_s = 0;
    int made = 0;

    if (spread_us < 1)
        abort();
    for (long step = 0; step < steps; made++) {
        usleep((useconds_t)(LEAST_US + rand_r(&seed) % spread_us));
        const double start_s = MPI_Wtime();
        step += sum_all(p, vectors);
        end_s = MPI_Wtime();
        first_s = made == 0 ? end_s : first_s;
        inside_s += made == 0 ? 0 : end_s - start_s;
    }
    printf("%d %.9f %.9f %d %.9f\n", p->loops_n++, first_s, end_s, made - 1, inside_s);
}

static void run_line(struct program *p, char *line)
{
    char *text = line + strcspn(line, " ");

    line[strcspn(line, "\n")] = '\0';
    *text++ = '\0';
    const long first = strtol(text, &text, 10), second = strtol(text, &text, 10);
    if (strcmp(line, "open") == 0)
        check(pcoll_open(MPI_COMM_WORLD, (size_t)second, MPI_FLOAT,
                         &(struct pcoll_options){.rule = text + 1}, &p->vectors[first]));
    else if (strcmp(line, "loop") == 0)
        run_loop(p, first, second, text);
    else if (strcmp(line, "rest") == 0)
        check(pcoll_rest(p->vectors[first], p->values));
    else if (strcmp(line, "close") == 0)
        check(pcoll_close(&p->vectors[first]));
    else if (strcmp(line, "barrier") == 0)
        MPI_Barrier(MPI_COMM_WORLD);
    for (long i = 0; strcmp(line, "sum") == 0 && i < second; i++)
        check(pcoll_sum(p->vectors[first], MPI_IN_PLACE, p->values, NULL));
}

int main(int argc, char **argv)
{
    struct program *p = calloc(1, sizeof *p);
    FILE *in = fopen("script.txt", "re");
    char line[256];
    int threads;

    if (!p || !in)
        abort();
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &p->rank);
    while (fgets(line, sizeof line, in))
        run_line(p, line);
    for (int i = 0; i < VECTORS_MAX; i++)
        check(pcoll_close(&p->vectors[i]));
    fclose(in);
    free(p);
    return MPI_Finalize();
}
