/*
 * The ids under which earlier releases stored the runs of a sweep. A run id is the hash of a
 * scenario's canonical form, so these releases differ in that form and in their defaults.
 */
#ifndef PCS_MIGRATE_FORMER_IDS_H
#define PCS_MIGRATE_FORMER_IDS_H

struct pcs_former_ids {
    int model; /**< that the canonical form names, as in PCS_MODEL_RELEASE; 0 before 2.0.0 */
    const char *format;     /**< of a sweep that states none, if the model is 0; or NULL */
    bool has_candidates;    /**< a quorum has the keys `candidates` and `trigger` */
    bool lacks_mixed_radix; /**< `auto` always chooses two-level on GPUs */
};

/** The newest comes first. A row of zeros ends the table. */
extern const struct pcs_former_ids pcs_former_ids[];

/** @param ids  NULL for today's */
static inline bool pcs_former_ids_are_before_2(const struct pcs_former_ids *ids)
{
    return ids && ids->model == 0;
}

/** @param text  today's canonical form, which is changed
 *  @return that of these releases, to free() */
char *pcs_former_canonical_form(const struct pcs_former_ids *ids, char *text);

#endif
