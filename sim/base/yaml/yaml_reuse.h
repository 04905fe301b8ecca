/*
 * Anchors, aliases and merge keys, for the YAML reader. The finished tree has no trace of them.
 */
#ifndef PCS_TEXT_YAML_REUSE_H
#define PCS_TEXT_YAML_REUSE_H

#include "sim/base/text/dictionary.h"
#include "sim/base/yaml/yaml.h"

/** The limits of a document whose aliases are written out. */
#define PCS_YAML_BYTES_MAX ((size_t)1 << 20)
#define PCS_YAML_DEPTH_MAX 16
/** Entries of one mapping; finding a duplicate key compares each with each. */
#define PCS_YAML_ENTRIES_MAX 256

/** The anchors of one text. The reader sets the first three members, and zeroes the others. */
struct pcs_anchors {
    struct pcs_document *document;
    struct pcs_error *error;
    size_t bytes; /**< of the text, and of all copies so far */

    struct pcs_dictionary names;
    struct pcs_anchor {
        const struct pcs_node *node;
        bool is_complete;
    } *of_name;
};

/** Name a node that has just begun, in place of any earlier one. */
void pcs_anchors_begin(struct pcs_anchors *anchors, const char *name, const struct pcs_node *node);

/** Allow aliases of the node that has begun last under this name. */
void pcs_anchors_end(struct pcs_anchors *anchors, const char *name);

/** @return the node that an alias at @p place names, or NULL with the error */
const struct pcs_node *pcs_anchors_find(const struct pcs_anchors *anchors, const char *name,
                                        struct pcs_place place);

/**
 * Copy a node for an alias, unless that would exceed a limit. The copy gets the alias's @p place.
 * The nodes inside it keep their places, since their text can be corrected only there.
 *
 * @param level  the number of mappings and lists around the copy
 * @return the copy, which lives as long as the document; or NULL with the error
 */
struct pcs_node *pcs_anchors_copy(struct pcs_anchors *anchors, const struct pcs_node *node,
                                  struct pcs_place place, int level);

void pcs_anchors_fini(struct pcs_anchors *anchors);

/** @return whether a key is << without quotes */
bool pcs_yaml_is_merge_key(const struct pcs_node *key);

/**
 * Replace the merge key of a complete mapping, if it has one, by the entries that it names. The
 * mapping's own keys win, and then those of the earlier mappings in a list.
 *
 * @return 0, or -1 with @p error
 */
int pcs_yaml_merge(struct pcs_document *document, struct pcs_node *mapping,
                   struct pcs_error *error);

#endif
