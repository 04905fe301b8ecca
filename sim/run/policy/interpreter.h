/*
 * What the first line of a policy's script says about its failure. These functions read the file.
 */
#ifndef PCS_RUN_POLICY_INTERPRETER_H
#define PCS_RUN_POLICY_INTERPRETER_H

#include "sim/base/text/growing_string.h"

#define PCS_POLICY_CRLF_FAULT                                                                      \
    "its first line ends with a carriage return, as on Windows; expected Unix line ends (LF), "    \
    "which dos2unix writes"

/** @return whether a carriage return would become a part of the interpreter's name */
bool pcs_policy_has_broken_first_line(const char *path);

/** For a script that gave no answer, append "; " and a likely cause with its cure, if any. */
void pcs_policy_advise(const char *path, bool has_failed_import, struct pcs_string *text);

#endif
