/*
 * Notices about the speeds and profiles of hosts in a user's platform file.
 *
 * Ranks compute by sleeping for the times of the workload, so a slow host does not make a slow
 * rank. Only the hosts that have a rank are considered. A file that cannot be read gives no notice.
 */
#ifndef PCS_PLATFORMS_SIMGRID_HOST_SPEEDS_H
#define PCS_PLATFORMS_SIMGRID_HOST_SPEEDS_H

#include "platforms/platform.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/notice.h"

/**
 * Send at most one notice each about unequal speeds, speed profiles and state profiles. Blocks.
 *
 * @param hosts  the name of each rank's host
 * @return whether there was a notice
 */
bool pcs_host_speeds_tell(const char *platform, const char *const *hosts, int ranks,
                          const struct pcs_notices *notices);

/**
 * The same for the files of a PCS_PLATFORM_FILE spec; other models have no notices.
 *
 * @param seen  NULL, or shared by all calls of a command, which then tells of each file only once
 */
void pcs_host_speeds_tell_of_spec(const struct pcs_platform_spec *spec, int ranks,
                                  struct pcs_dictionary *seen, const struct pcs_notices *notices);

#endif
