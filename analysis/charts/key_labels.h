/*
 * The values of varied keys in the labels of a plot, such as "edr-fat-tree, taper = 2".
 */
#ifndef PCS_ANALYSIS_CHARTS_KEY_LABELS_H
#define PCS_ANALYSIS_CHARTS_KEY_LABELS_H

#include "analysis/report/settings.h"

/** @return whether a key is a parameter that only some kinds have */
bool pcs_chart_is_of_kind(const struct pcs_dimension *key);

/** @return whether a key is such a parameter, or each of its values belongs to one of several
 * kinds. Panels for its values would keep the kinds apart. */
bool pcs_chart_divides_kinds(const struct pcs_settings *settings, const struct pcs_dimension *key);

/** Divide classes of groups by a key, and add its values to their labels. */
void pcs_chart_split(struct pcs_classes *classes, const struct pcs_settings *settings,
                     const struct pcs_dimension *by);

/** @return whether a value is a number or a flag, which means nothing without its key */
bool pcs_chart_value_needs_key(const char *value);

/** @return whether a key lies inside a varied section, and not all its levels have that value */
bool pcs_chart_member_varies(const struct pcs_dimension *section,
                             const struct pcs_yaml_key *member);

/** Label whole sections as if their keys had been varied one by one, and the kinds that lack a key.
 *  @param kinds  the groups, split by their kind */
void pcs_chart_label_sections(struct pcs_settings *settings, const struct pcs_classes *kinds);

#endif
