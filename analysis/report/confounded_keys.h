/*
 * Numbers of the network or of the costs that do not change alone. A preset sets many keys at once,
 * and a curve over one of them would blame it for the effect of the others.
 */
#ifndef PCS_ANALYSIS_REPORT_CONFOUNDED_KEYS_H
#define PCS_ANALYSIS_REPORT_CONFOUNDED_KEYS_H

#include "analysis/report/settings.h"

/** @return "platform" or "costs" if a key is that section or lies in it; otherwise NULL. Each
 *  section always has the same address, so callers may compare the results as pointers. */
const char *pcs_key_machine_section(const char *key);

/** Mark the confounded keys, and move them behind the other keys of both sections, so that labels
 *  prefer those. */
void pcs_settings_find_confounded(struct pcs_settings *settings, const struct pcs_report *report);

#endif
