/*
 * A histogram of any number of times in 1 MiB. From 1 ns on, a bin is at most 0.1 % wide. It keeps
 * its least time, so the number of times that are at least as long as that one is exact.
 */
#ifndef PCS_ANALYSIS_MEASURE_TIME_HISTOGRAM_H
#define PCS_ANALYSIS_MEASURE_TIME_HISTOGRAM_H

#define PCS_TIME_BINS 65536

/** It is empty when it is filled with zeros. */
struct pcs_time_histogram {
    double count;
    int first, last; /**< the outermost bins that are not empty */
    struct pcs_time_bin {
        double count, least_s;
    } bins[PCS_TIME_BINS];
};

void pcs_time_histogram_add(struct pcs_time_histogram *histogram, double time_s);
void pcs_time_histogram_clear(struct pcs_time_histogram *histogram);

#endif
