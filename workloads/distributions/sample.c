#include "workloads/distributions/sample.h"

#include <math.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"

#define BATCHES 32
/* With shorter batches, neighbours are alike and the standard error comes out too small. */
#define MEMORIES_PER_BATCH 5

void pcs_sample_draw(struct pcs_sample *sample, size_t n)
{
    const size_t ranks = (size_t)sample->ranks;

    sample->steps = (n + ranks - 1) / ranks;
    sample->n = sample->steps * ranks;
    sample->draws = PCS_NEW(double, sample->n);
    for (size_t rank = 0; rank < ranks; rank++) {
        const int node = (int)rank < sample->nodes_n ? sample->nodes[rank] : (int)rank;
        struct pcs_delay *delay = pcs_or_exit(pcs_delay_create_on_node(
            sample->spec, sample->seed, sample->purpose, (int)rank, sample->ranks, node));
        double clock_s = 0;
        for (size_t i = rank; i < sample->n; i += ranks) {
            sample->draws[i] = pcs_delay_next(delay, clock_s, sample->work_s);
            clock_s += sample->work_s + sample->draws[i];
        }
        pcs_delay_destroy(delay);
    }
}

struct pcs_sample_mean pcs_sample_average(const struct pcs_sample *sample,
                                          double (*statistic)(const double *, size_t, size_t))
{
    const size_t ranks = (size_t)sample->ranks;
    const size_t batches_n = sample->steps < BATCHES ? sample->steps : BATCHES;
    const size_t length = sample->steps / batches_n;
    struct pcs_sample_mean mean = {0, NAN};
    double batches[BATCHES] = {};

    for (size_t step = 0; step < sample->steps; step++) {
        const double value = statistic(sample->draws + step * ranks, 1, ranks);
        mean.value += value / (double)sample->steps;
        if (step / length < batches_n) /* The last few steps belong to no batch. */
            batches[step / length] += value / (double)length;
    }
    if (batches_n > 1 && pcs_delay_stated_steps(sample->spec) == 0 &&
        pcs_delay_memory_steps(sample->spec) * MEMORIES_PER_BATCH <= (double)length)
        mean.standard_error = gsl_stats_sd(batches, 1, batches_n) / sqrt((double)batches_n);
    return mean;
}
