/*
 * The settings in the <config> elements of a platform file that SimGrid has accepted.
 */
#ifndef PCS_RUN_LAUNCH_PLATFORM_CONFIG_H
#define PCS_RUN_LAUNCH_PLATFORM_CONFIG_H

#include "sim/base/text/error.h"
#include "sim/base/text/words.h"

/**
 * Append the settings as words NAME:VALUE, in the order of the file. SimGrid uses the first value
 * of a name. A platform in a shared library has no settings. Blocks.
 *
 * @return 0, or -1 with @p error
 */
int pcs_platform_config_read(const char *path, struct pcs_words *config, struct pcs_error *error);

/** The same for the text of a file. If memory runs out, `failed` of @p config is set. */
void pcs_platform_config_parse(const char *xml, struct pcs_words *config);

#endif
