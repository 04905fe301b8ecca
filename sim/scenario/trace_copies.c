#include "sim/scenario/trace_copies.h"

#include <math.h>
#include <sys/param.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/version/stored_format.h"
#include "sim/scenario/load.h"
#include "workloads/copies.h"
#include "workloads/distribution.h"
#include "workloads/table.h"

/* The method matters if the ranks' common time varies by this share of their mean. */
#define UNDECIDED_SPREAD 0.02
#define INVENTED_SPREAD 0.08
#define STANDARD_ERRORS 4

/** @return the variance over the steps of the mean time of @p n ranks */
static double variance_of_mean(const double *times_s, size_t n, size_t steps)
{
    const double mean_s = gsl_stats_mean(times_s, 1, n * steps);
    double variance = 0;

    for (size_t step = 0; step < steps; step++)
        variance += pow(gsl_stats_mean(times_s + step, steps, n) - mean_s, 2) / (double)steps;
    return variance;
}

/** @return the sd of the time that all nodes of a step share, over their mean; 0 if chance explains
 *  it. The ranks of a single node take the place of nodes, and a single rank may share all its sd.
 */
static double common_spread(const struct pcs_delay_spec *trace, int node_ranks)
{
    const size_t ranks = (size_t)pcs_trace_ranks(trace), steps = trace->table->steps;
    const size_t node = ranks > (size_t)node_ranks ? (size_t)node_ranks : 1;
    const double *times_s = pcs_trace_times(trace);
    const double of_all = variance_of_mean(times_s, ranks, steps);
    const double nodes = (double)howmany(ranks, node);
    double if_independent = 0;

    for (size_t first = 0; ranks > 1 && first < ranks; first += node) {
        const size_t n = MIN(node, ranks - first);
        if_independent +=
            variance_of_mean(times_s + first * steps, n, steps) * pow((double)n / (double)ranks, 2);
    }
    const double chance = fmin(STANDARD_ERRORS * sqrt(2 / (double)steps), (nodes - 1) / 2);
    return of_all > (1 + chance) * if_independent
               ? sqrt(of_all - if_independent) / gsl_stats_mean(times_s, 1, ranks * steps)
               : 0;
}

static bool invents_stragglers(const struct pcs_delay_spec *spec, int ranks)
{
    bool invents = spec->copies == PCS_COPIES_SHIFTED && pcs_trace_is_extended(spec, ranks) &&
                   pcs_trace_ranks(spec) > 1 && common_spread(spec, 1) > INVENTED_SPREAD;

    for (int i = 0; i < spec->of_n; i++)
        invents |= invents_stragglers(&spec->of[i], pcs_delay_inner_ranks(spec, ranks));
    return invents;
}

bool pcs_trace_copies_invent_stragglers(const struct pcs_scenario *s)
{
    const int ranks = s->ranks * pcs_drawn_gpus(s);

    return invents_stragglers(&s->compute, ranks) || invents_stragglers(&s->delay, ranks);
}

static const struct pcs_delay_spec *find_undecided(const struct pcs_delay_spec *spec, int ranks,
                                                   int node_ranks)
{
    const struct pcs_delay_spec *found = NULL;

    if (!spec->states_copies && pcs_trace_is_extended(spec, ranks)) {
        const int nodes = howmany(pcs_trace_ranks(spec), node_ranks);
        if (nodes < PCS_COPIES_RANKS_MIN && ranks > nodes * node_ranks &&
            common_spread(spec, node_ranks) > UNDECIDED_SPREAD)
            return spec;
    }
    for (int i = 0; !found && i < spec->of_n; i++)
        found = find_undecided(&spec->of[i], pcs_delay_inner_ranks(spec, ranks), node_ranks);
    return found;
}

static int choose(const struct pcs_scenario *s, const struct pcs_node *root, const char *path,
                  struct pcs_delay_spec *spec, struct pcs_error *error)
{
    const bool was_shifted = pcs_node_at(root, PCS_KEY_OF_SHIFTED_COPIES);
    const int ranks = s->ranks * pcs_drawn_gpus(s);
    const struct pcs_platform_spec platform =
        pcs_drawn_gpus(s) > 1 ? s->platform : pcs_replica_platform(s);
    const struct pcs_delay_spec *trace =
        was_shifted ? NULL : find_undecided(spec, ranks, MAX(platform.ranks_per_node, 1));

    pcs_delay_choose_copies(spec, ranks, was_shifted ? PCS_COPIES_SHIFTED : PCS_COPIES_ALIGNED);
    if (!trace)
        return 0;
    const char *cure =
        pcs_trace_ranks(trace) > 1 ? "copies: aligned if all pause together" : "more ranks";
    return pcs_error_at(error, pcs_place_of(root, path),
                        "%s: %s covers fewer than %d nodes, so it does not tell whether its slow "
                        "steps hit one node or the whole job; expected copies: shifted in the "
                        "trace if nodes stall on their own, or %s",
                        path, trace->file, PCS_COPIES_RANKS_MIN, cure);
}

int pcs_trace_copies_choose(struct pcs_scenario *scenario, const struct pcs_node *root,
                            struct pcs_error *error)
{
    return choose(scenario, root, "workload.compute", &scenario->compute, error) < 0
               ? -1
               : choose(scenario, root, "workload.delay", &scenario->delay, error);
}

static void assume(struct pcs_delay_spec *spec, const struct pcs_node *root)
{
    if (spec->distribution == &pcs_trace && !spec->states_copies)
        spec->copies =
            pcs_node_at(root, PCS_KEY_OF_SHIFTED_COPIES) ? PCS_COPIES_SHIFTED : PCS_COPIES_ALIGNED;
    for (int i = 0; i < spec->of_n; i++)
        assume(&spec->of[i], root);
}

void pcs_trace_copies_assume(struct pcs_scenario *scenario, const struct pcs_node *root)
{
    assume(&scenario->compute, root);
    assume(&scenario->delay, root);
}
