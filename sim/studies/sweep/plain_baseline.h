/*
 * Whether format 2 would free the baseline of a stored sweep from the keys of its rivals.
 */
#ifndef PCS_SWEEP_PLAIN_BASELINE_H
#define PCS_SWEEP_PLAIN_BASELINE_H

/**
 * Plan the sweep beside @p table in format 2. Blocks.
 *
 * @param table  the path of a results.csv
 * @return 1 if the sweep has an earlier format, and in format 2 no run of the kind @p baseline
 *         would have local steps, sparse sums or a compute limit; -1 without memory; otherwise 0
 */
int pcs_format_2_makes_plain(const char *table, const char *baseline);

#endif
