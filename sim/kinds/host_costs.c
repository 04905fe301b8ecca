#include "sim/kinds/host_costs.h"

#include <math.h>
#include <string.h>
#include <sys/param.h>

static const struct {
    const char *key;
    double alone_ps, full_ps;
} costs[PCS_HOST_COSTS] = {[PCS_HOST_COPY_IN] = {"costs.copy_in", 100, 500},
                           [PCS_HOST_REDUCE] = {"costs.reduce", 150, 750},
                           [PCS_HOST_COPY_OUT] = {"costs.copy_out", 100, 500},
                           [PCS_HOST_SCAN] = {"costs.scan", 500, 1000}};

const char *pcs_host_cost_key(enum pcs_host_cost cost)
{
    return costs[cost].key;
}

enum pcs_host_cost pcs_host_cost_find(const char *path)
{
    int cost = 0;

    while (cost < PCS_HOST_COSTS && strcmp(path, costs[cost].key) != 0)
        cost++;
    return (enum pcs_host_cost)cost;
}

/* Whole picoseconds keep the stored value short, and exact. */
double pcs_host_cost_s(enum pcs_host_cost cost, int ranks, int servers)
{
    const int busy = cost == PCS_HOST_REDUCE && servers > 0 ? MIN(servers, ranks) : ranks;
    const double share = (MIN(busy, PCS_FULL_HOST_RANKS) - 1.0) / (PCS_FULL_HOST_RANKS - 1);
    const double rise_ps = costs[cost].full_ps - costs[cost].alone_ps;

    return round(costs[cost].alone_ps + rise_ps * share) / 1e12;
}
