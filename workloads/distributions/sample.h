/*
 * A sample of a delay model: the draws of all ranks over whole steps, as a run would make them.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_SAMPLE_H
#define PCS_WORKLOADS_DISTRIBUTIONS_SAMPLE_H

#include "workloads/delay.h"

struct pcs_sample {
    const struct pcs_delay_spec *spec;
    enum pcs_purpose purpose;
    uint64_t seed;
    int ranks;
    double work_s;    /**< per step, for noise */
    const int *nodes; /**< of the first nodes_n ranks; any other rank has a node of its own */
    int nodes_n;

    size_t steps, n; /**< n = steps * ranks */
    double *draws;   /**< step after step; the caller frees them */
};

/** Make at least @p n draws for the members above `steps`. */
void pcs_sample_draw(struct pcs_sample *sample, size_t n);

struct pcs_sample_mean {
    double value, standard_error;
};

/**
 * Average a statistic of the ranks, such as gsl_stats_max, over the steps. The standard error comes
 * from 32 batches of successive steps, so it allows for correlation between steps. It is NAN if the
 * model selects steps or remembers its past for a good part of a batch.
 */
struct pcs_sample_mean pcs_sample_average(const struct pcs_sample *sample,
                                          double (*statistic)(const double *, size_t, size_t));

#endif
