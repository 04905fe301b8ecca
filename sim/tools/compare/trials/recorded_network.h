/*
 * Reproduces a measured job before anything is predicted for it. Without a stated platform, the
 * network is fitted so that the simulated step of a recording equals the recorded one.
 */
#ifndef PCS_COMPARE_RECORDED_NETWORK_H
#define PCS_COMPARE_RECORDED_NETWORK_H

#include "sim/tools/compare/job/job.h"

enum pcs_network_source {
    PCS_NETWORK_GIVEN,      /**< stated by the user, or the default for lack of a recording */
    PCS_NETWORK_LINK_RATE,  /**< the rate of the links between hosts was fitted */
    PCS_NETWORK_FIXED_COST, /**< a fixed time per round was fitted, on the default platform */
    PCS_NETWORK_LOGGED,     /**< the time of an allreduce was fitted to files without hosts */
    PCS_NETWORK_OUTGROWN,   /**< the default, because the recorded gradient is far too small */
};

struct pcs_recorded_network {
    enum pcs_network_source source;
    bool is_bound;        /**< communication was hidden, so the links may be much faster */
    bool lacks_rule;      /**< the rule of the recording could not be simulated */
    bool misses_step;     /**< the measured step is not reproduced, so no gain is given */
    int buckets;          /**< in which that rule sends the gradient */
    bool lacks_memory;    /**< an allocation failed, so the other members mean nothing */
    double exposed_share; /**< of the recorded step that the fit had to explain */
    /** The measured job, and its simulation on the network in use; 0 if that was not simulated. */
    double real_step_s, simulated_step_s;
    char platform[PCS_ANSWER_TEXT_SIZE], name[PCS_ANSWER_TEXT_SIZE];
};

/**
 * Find the network, and enter a fitted one into @p request, which then borrows from @p network.
 * Blocks. Unless a platform is stated, it fails if the simulation misses the measured step.
 */
enum pcs_status pcs_recorded_network_find(struct pcs_recorded_network *network,
                                          struct pcs_compare_request *request,
                                          struct pcs_error *error);

static inline bool pcs_recorded_network_is_fitted(const struct pcs_recorded_network *network)
{
    return network->source == PCS_NETWORK_LINK_RATE || network->source == PCS_NETWORK_FIXED_COST ||
           network->source == PCS_NETWORK_LOGGED;
}

/** Widen the interval of a gain by the error that a fitted network showed on real links. */
void pcs_recorded_network_widen(const struct pcs_recorded_network *network,
                                struct pcs_estimate *gain);

#endif
