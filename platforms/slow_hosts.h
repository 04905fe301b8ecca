/*
 * Which ranks compute slower: those on the drawn and on the named hosts of the host map.
 */
#ifndef PCS_PLATFORMS_SLOW_HOSTS_H
#define PCS_PLATFORMS_SLOW_HOSTS_H

#include "platforms/platform.h"

static inline bool pcs_platform_has_slow_hosts(const struct pcs_platform_spec *spec)
{
    return spec->slow_hosts > 0 || spec->slow_host_names.n > 0;
}

/**
 * Find how many times slower each rank computes, which is 1 or slow_factor. Blocks.
 *
 * @return @p ranks numbers, to free(); NULL with @p error, worded as by pcs_platform_check()
 */
double *pcs_platform_slowdowns(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                               int ranks, struct pcs_error *error);

#endif
