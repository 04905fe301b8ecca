/*
 * Keys that apply only to some values of another key, their parent, as a taper does to some
 * presets. The dependence is found in the runs, so it needs no list of keys. The kind is no parent:
 * a key that does not apply to a kind gives a level line.
 */
#ifndef PCS_ANALYSIS_CHARTS_DEPENDENT_KEYS_H
#define PCS_ANALYSIS_CHARTS_DEPENDENT_KEYS_H

#include "analysis/report/settings.h"

/** @return whether one kind has a key both set and unset, which no numeric axis can show */
bool pcs_key_is_partly_set(const struct pcs_dimension *key, const struct pcs_classes *kinds);

/** @return the number of the parent of key @p k, or else @p k; -1 when out of memory */
int pcs_key_find_parent(const struct pcs_settings *settings, int k, int groups_n);

/** Move each parent before its dependent keys, so that labels name it.
 *  @return 0, or -1 when out of memory */
int pcs_keys_put_parents_first(struct pcs_settings *settings, const struct pcs_report *report);

/**
 * Give a parent a level for each combination with its dependent keys, which then follow from it.
 *
 * @param joined  a second instance of @p plain, whose parents come first
 * @param named   a key that is named even if it follows from its parent already, or -1
 * @return 0, or -1 when out of memory
 */
int pcs_keys_join(struct pcs_settings *joined, const struct pcs_settings *plain, int named);

#endif
