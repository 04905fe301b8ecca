/*
 * The elements of a platform file for SimGrid: links, clusters and routes.
 */
#ifndef PCS_PLATFORMS_SIMGRID_ELEMENTS_H
#define PCS_PLATFORMS_SIMGRID_ELEMENTS_H

#include "platforms/model.h"

/** A file with more routes is refused. */
#define PCS_FILE_ROUTES_MAX 4000000

/** Write all links but the hosts' own, in a zone without hosts. */
void pcs_elements_write_links(const struct pcs_network *network, FILE *out);

/**
 * Write the zone sN, where N is @p number, with the router sN-gw. Its hosts hang on one switch, or
 * form the layout's topology.
 *
 * @param hosts  of each such zone
 */
void pcs_elements_write_cluster(const struct pcs_network *network, int number, int hosts,
                                FILE *out);

/** Write the links of a route from position @p first up to, but not including, position @p end. */
void pcs_elements_write_hops(const struct pcs_network *network, const struct pcs_route *route,
                             int first, int end, FILE *out);

/** Write the zones of a layout that has tree_uplinks. @return 0, or -1 with errno EFBIG */
int pcs_elements_write_tree(const struct pcs_network *network, FILE *out);

#endif
