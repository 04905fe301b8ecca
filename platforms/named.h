/*
 * Links that a scenario slows down by name: platform.reduced_names.
 */
#ifndef PCS_PLATFORMS_NAMED_H
#define PCS_PLATFORMS_NAMED_H

#include "platforms/model.h"

/**
 * Match a name against a pattern in which each # stands for a number, such as "blue-g#-g#".
 *
 * @param numbers  receives one value for each #
 */
bool pcs_name_matches(const char *name, const char *pattern, int *numbers);

/** Check that every name is a link. @return 0, or -1 as pcs_platform_check() */
int pcs_named_check(const struct pcs_layout *layout, struct pcs_error *error);

/** Reduce the bandwidths @p mb_per_s of the named links of @p set. @return 0, or -1 without memory
 */
int pcs_named_reduce_links(const struct pcs_layout *layout, const struct pcs_link_set *set,
                           double *mb_per_s);

#endif
