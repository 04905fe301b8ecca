/*
 * The host map says which host each rank is on, whether a placement, a placement file or the host
 * file of a platform file puts it there. Whatever depends on the ranks' hosts reads this map. It
 * is not kept in the scenario, because probes and sweeps change the ranks or placement of copies.
 */
#ifndef PCS_PLATFORMS_HOST_MAP_H
#define PCS_PLATFORMS_HOST_MAP_H

#include "platforms/hostfile.h"
#include "platforms/platform.h"

struct pcs_host_map {
    int *of_rank;      /**< the hosts in use are numbered in the order of their first ranks */
    int hosts_n;       /**< in use */
    int most_ranks;    /**< on one host */
    bool is_irregular; /**< the hosts do not each take `ranks_per_node` consecutive ranks */

    /* A model names its hosts by a prefix and a number, and a platform file names them freely. */
    const char *prefix;       /**< NULL for a platform file */
    int *numbers;             /**< of each host in use, in the model */
    struct pcs_hostfile file; /**< its names have the numbers of the hosts in use */
};

/**
 * Blocks. The map must be released whatever the result.
 *
 * @return 0, or -1 with @p error, which for a model is worded as by pcs_platform_check()
 */
int pcs_host_map_make(const struct pcs_platform_spec *spec, enum pcs_placement placement, int ranks,
                      struct pcs_host_map *map, struct pcs_error *error);
void pcs_host_map_fini(struct pcs_host_map *map);

/** Numbers in names may have leading zeros. @return the host, or -1 if no rank runs on it */
int pcs_host_map_find(const struct pcs_host_map *map, const char *name);

struct pcs_host_name {
    char text[256];
};

struct pcs_host_name pcs_host_map_name(const struct pcs_host_map *map, int host);

#endif
