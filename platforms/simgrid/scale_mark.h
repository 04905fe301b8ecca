/*
 * platform.scale only shortens the messages, so a platform file must be that many times slower. It
 * declares so by a comment.
 */
#ifndef PCS_PLATFORMS_SIMGRID_SCALE_MARK_H
#define PCS_PLATFORMS_SIMGRID_SCALE_MARK_H

#include "platforms/platform.h"

/** Files of all releases have this text, so its wording must stay. */
#define PCS_SCALE_MARK " %d times slower, for messages as much shorter."

/** Blocks. @return whether the spec's file can be read, and has the mark of the spec's scale */
bool pcs_platform_file_declares_scale(const struct pcs_platform_spec *spec);

#endif
