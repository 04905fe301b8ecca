/*
 * What a key means when a report looks for the baseline of a run. The few roles that no key has are
 * those of the other fields in analysis/report/pair_fields.h.
 */
#ifndef PCS_SCENARIO_KEYS_PAIRING_ROLE_H
#define PCS_SCENARIO_KEYS_PAIRING_ROLE_H

/** In the order in which the fields are compared. */
enum pcs_field_role {
    PCS_FIELD_JOB,       /**< must be equal */
    PCS_FIELD_GRADIENTS, /**< a number of steps in gradients per rank; preferred with servers */
    PCS_FIELD_STEPS,     /**< must be equal, but is only preferred with servers */
    PCS_FIELD_SPARSE,    /**< like a rule, but it comes before the keys that apply only with it */
    PCS_FIELD_SHARED,    /**< must be equal if both runs have it */
    PCS_FIELD_ALTERED,   /**< has no key; a kind such as local-sgd prefers a plain baseline */
    PCS_FIELD_LIMIT,     /**< is shared, but counts as a rule once a plain baseline was preferred */
    PCS_FIELD_OWN_TIMES, /**< must be comparable if both are recordings; it has no value */
    PCS_FIELD_BUCKETS,   /**< must be equal, unless there is no choice */
    PCS_FIELD_BACKWARD,  /**< must be equal if both runs have it, which depends on their buckets */
    PCS_FIELD_RULE,      /**< an equal value is preferred, and then a missing one */
    PCS_FIELD_SEED,      /**< must be equal */
    PCS_FIELD_LABEL,     /**< a varied key as the user wrote it; an equal value is preferred */
    PCS_FIELD_RESULT,    /**< baselines with equal results are no rivals; this is the last field */
};

#endif
