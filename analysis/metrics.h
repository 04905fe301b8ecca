/*
 * Figures by name, each with its interval: what a report says of a run or of several.
 */
#ifndef PCS_ANALYSIS_METRICS_H
#define PCS_ANALYSIS_METRICS_H

#include <stdbool.h>
#include <stddef.h>

#include "analysis/confidence/interval.h"

/** How a metric is combined over the runs of a group. */
enum pcs_pooling {
    PCS_POOLING_MEAN,
    PCS_POOLING_COMMON, /**< kept if all runs have the same value */
    PCS_POOLING_NONE,
};

struct pcs_metric {
    char name[64];    /**< "idle_fraction"; of a rank "idle_fraction[rank=3]" */
    const char *unit; /**< "s", "steps/s", "bytes", ...; "1" for a share */
    double value;
    struct pcs_interval interval;
    bool is_part; /**< of one rank or step */
    enum pcs_pooling pooling;
};

/** A growing list. */
struct pcs_metrics {
    struct pcs_metric *items;
    int items_n;
    /** Hashes of the first names, with which a search avoids a cache miss for each item. */
    unsigned char hashes[48];
};

void pcs_metrics_fini(struct pcs_metrics *metrics);

/** Add one, unless @p value is NAN. */
void pcs_metrics_add(struct pcs_metrics *metrics, const char *name, const char *unit, double value,
                     struct pcs_interval interval);
/** Add one that has no interval within a run. @param method  says what it is, without a comma */
void pcs_metrics_add_plain(struct pcs_metrics *metrics, const char *name, const char *unit,
                           double value, const char *method, enum pcs_pooling pooling);
/** Add the part KEY=INDEX of a metric, unless @p value is NAN. */
void pcs_metrics_add_part(struct pcs_metrics *metrics, const char *name, const char *key,
                          size_t index, const char *unit, double value);

/** @return the metric of that name, or NULL */
const struct pcs_metric *pcs_metrics_find(const struct pcs_metrics *metrics, const char *name);
/** @return its value, or NAN */
double pcs_metrics_value(const struct pcs_metrics *metrics, const char *name);

#endif
