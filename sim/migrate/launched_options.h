/*
 * Up to release 1.2.0, SimGrid's options reached only the command line in a result's manifest.
 */
#ifndef PCS_MIGRATE_LAUNCHED_OPTIONS_H
#define PCS_MIGRATE_LAUNCHED_OPTIONS_H

#include "sim/base/yaml/yaml_keys.h"

/** Give the @p scenario of a result folder the options that changed its times, unless it states
 *  them. @return 0, or -1 with the error filled */
int pcs_launched_options_add(const char *folder, const struct pcs_yaml_keys *manifest,
                             struct pcs_yaml_keys *scenario, struct pcs_error *error);

#endif
