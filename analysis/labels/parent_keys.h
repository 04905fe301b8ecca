/*
 * Keys that apply only to some values of another key, their parent, as a taper does to some
 * presets. The dependence is found in the runs, so it needs no list of keys. The first of the keys
 * is always the kind, which does not count as a parent.
 */
#ifndef PCS_ANALYSIS_LABELS_PARENT_KEYS_H
#define PCS_ANALYSIS_LABELS_PARENT_KEYS_H

#include "analysis/labels/classes.h"

/** @return whether a word, such as "preset", is the key that says what its section describes */
bool pcs_key_is_selector(const char *word, size_t length);

/** @return whether one kind has a key both set and unset, which no numeric axis can show */
bool pcs_key_is_partly_set(const struct pcs_dimension *key, const struct pcs_classes *kinds);

/** @return the number of the parent of key @p k, or else @p k */
int pcs_key_find_parent(const struct pcs_dimension *keys, int keys_n, int k, int groups_n);

/** Move each parent before its dependent keys, so that labels name it. */
void pcs_keys_put_parents_first(struct pcs_dimension *keys, int keys_n, int groups_n);

#endif
