/*
 * What a sweep cannot rebuild is kept before it is replaced: NAME.EXT as NAME-before-N.EXT, with
 * the first free number and the permissions of the original. The copies lie beside it, so that
 * relative paths, row files and result folders still belong to them. Equal contents are kept once,
 * so a command that was killed, or one of several parts, may keep a file again.
 */
#ifndef PCS_SWEEP_KEPT_H
#define PCS_SWEEP_KEPT_H

#include "sim/base/system/output_file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/notice.h"

/** Write @p length bytes to @p path, with the permissions of the file @p model. Blocks. */
enum pcs_status pcs_keep_as(const char *path, const char *bytes, size_t length, const char *model,
                            struct pcs_error *error);

/** Keep @p length bytes as an earlier form of the file @p name. Blocks.
 *  @param notices  are told the name of a new copy; or NULL */
enum pcs_status pcs_keep_text(const char *folder, const char *name, const char *bytes,
                              size_t length, const struct pcs_notices *notices,
                              struct pcs_error *error);

/** The same with what @p print writes. */
enum pcs_status pcs_keep_printed(const char *folder, const char *name, pcs_print_function *print,
                                 const void *context, const struct pcs_notices *notices,
                                 struct pcs_error *error);

/** The same with the contents of the folder's file @p source, if there is one. */
enum pcs_status pcs_keep_file(const char *folder, const char *name, const char *source,
                              const struct pcs_notices *notices, struct pcs_error *error);

/** Write the table @p name and record its hash. Unless the old table has the recorded hash or the
 *  new bytes, somebody else has written it, and it is kept. Blocks. */
enum pcs_status pcs_replace_table(const char *folder, const char *name, pcs_print_function *print,
                                  const void *context, const struct pcs_notices *notices,
                                  struct pcs_error *error);

#endif
