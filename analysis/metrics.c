#include "analysis/metrics.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

void pcs_metrics_fini(struct pcs_metrics *metrics)
{
    free(metrics->items);
    *metrics = (struct pcs_metrics){0};
}

static unsigned char hash_of(const char *name)
{
    return (unsigned char)(11 * strlen(name) + (unsigned char)*name);
}

void pcs_metrics_add(struct pcs_metrics *metrics, const char *name, const char *unit, double value,
                     struct pcs_interval interval)
{
    if (isnan(value))
        return;
    const int n = metrics->items_n;
    struct pcs_metric *metric = PCS_PUSH(metrics->items, metrics->items_n);
    *metric = (struct pcs_metric){.unit = unit, .value = value, .interval = interval};
    memcpy(metric->name, name, strnlen(name, sizeof metric->name - 1));
    if (n < (int)sizeof metrics->hashes)
        metrics->hashes[n] = hash_of(metric->name);
}

void pcs_metrics_add_plain(struct pcs_metrics *metrics, const char *name, const char *unit,
                           double value, const char *method, enum pcs_pooling pooling)
{
    const int n = metrics->items_n;

    pcs_metrics_add(metrics, name, unit, value, pcs_interval_none(method));
    if (metrics->items_n > n)
        metrics->items[n].pooling = pooling;
}

void pcs_metrics_add_part(struct pcs_metrics *metrics, const char *name, const char *key,
                          size_t index, const char *unit, double value)
{
    const int n = metrics->items_n;
    char full[sizeof metrics->items->name];

    snprintf(full, sizeof full, "%s[%s=%zu]", name, key, index);
    pcs_metrics_add(metrics, full, unit, value, pcs_interval_none("part"));
    if (metrics->items_n > n)
        metrics->items[n].is_part = true;
}

const struct pcs_metric *pcs_metrics_find(const struct pcs_metrics *metrics, const char *name)
{
    const unsigned char hash = hash_of(name);

    for (int i = 0; i < metrics->items_n; i++) {
        const bool may_match = i >= (int)sizeof metrics->hashes || metrics->hashes[i] == hash;
        if (may_match && strcmp(metrics->items[i].name, name) == 0)
            return &metrics->items[i];
    }
    return NULL;
}

double pcs_metrics_value(const struct pcs_metrics *metrics, const char *name)
{
    const struct pcs_metric *metric = pcs_metrics_find(metrics, name);

    return metric ? metric->value : (double)NAN;
}
