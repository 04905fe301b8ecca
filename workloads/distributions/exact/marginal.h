/*
 * The exact distribution of one draw of a delay model. If the model depends on the step number or
 * on the clock, the step is chosen at random. Whatever has no closed form is NAN or unknown.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_EXACT_MARGINAL_H
#define PCS_WORKLOADS_DISTRIBUTIONS_EXACT_MARGINAL_H

#include "workloads/distributions/exact/mixture.h"

/** What the draws of a model depend on. */
enum pcs_dependence {
    PCS_ON_CHANCE = 1, /**< the rank's own random numbers */
    PCS_ON_RANK = 2,
    PCS_ON_STEP = 4,
    PCS_ON_SUBSET = 8, /**< the ranks that random-k has chosen */
    PCS_ON_CLOCK = 16,
    PCS_ON_OTHER_RANKS = 32, /**< in a way that has no closed form */
};

/** @return how many of the elementary models in @p spec depend on any of @p dependences */
int pcs_marginal_count(const struct pcs_delay_spec *spec, int ranks, unsigned dependences);

/** What is known about a draw. */
struct pcs_draw_context {
    int ranks, rank;
    double work_s; /**< per step, for noise; steps follow each other without waiting */
    enum { PCS_SUBSET_UNKNOWN, PCS_IN_SUBSET, PCS_NOT_IN_SUBSET } subset;
};

/** @return the finished distribution of one rank's draw, for pcs_mixture_fini() */
struct pcs_mixture pcs_marginal_of_rank(const struct pcs_delay_spec *spec,
                                        const struct pcs_draw_context *context);

/** The same for a rank that is chosen at random. */
struct pcs_mixture pcs_marginal(const struct pcs_delay_spec *spec, int ranks, double work_s);

/** Its moments, which are also known for sums of continuous models. */
struct pcs_moments pcs_marginal_moments(const struct pcs_delay_spec *spec, int ranks,
                                        double work_s);

#endif
