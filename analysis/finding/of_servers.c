/*
 * Whether the ranks of parameter servers compute as many gradients as each other and the baseline.
 */
#include <math.h>

#include "analysis/figure_text.h"
#include "analysis/finding/conditions.h"
#include "analysis/finding/goodput.h"

#define FASTEST_FACTOR 3
/* With fewer gradients per rank, the fastest rank reaches that factor by chance. */
#define FASTEST_GRADIENTS_MIN 16

enum pcs_caveat_weight pcs_check_fastest_rank(const struct pcs_evidence *e, struct pcs_string *out)
{
    const double factor = e->outcome.fastest_steps_per_s / e->outcome.median_steps_per_s;

    if (!(e->servers.is_own && e->servers.done_gradients >= FASTEST_GRADIENTS_MIN &&
          factor > FASTEST_FACTOR))
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "With %s, one rank computes %.1f times as many gradients as the median rank, "
                   "which inflates the goodput. If it hosts a server, raise collective.servers.",
                   e->name, factor);
    return PCS_CAVEAT_DECISIVE;
}

enum pcs_caveat_weight pcs_check_gradients(const struct pcs_evidence *e, struct pcs_string *out)
{
    const double own = e->servers.gradients[0], other = e->servers.gradients[1];
    const bool has_target = e->outcome.targets_n > 0;

    if (!(fabs(own - other) > PCS_UNEQUAL_GRADIENTS * other) ||
        (has_target && (e->outcome.missed_n == 0 || own > other)))
        return PCS_CAVEAT_SILENT;
    const bool trains = e->outcome.loss > 0, is_short = fmin(own, other) < PCS_FEW_GRADIENTS;
    pcs_caveat_say(
        out,
        "The gradient count per rank is %.10g with %s, but %.10g with %s. %s give %s steps: %.0f.",
        pcs_figure_round(own, 4), e->name, pcs_figure_round(other, 4), e->baseline_name,
        trains ? "The losses are not comparable. For equal work," : "For equal work,", e->name,
        e->servers.equal_steps);
    return trains || is_short ? PCS_CAVEAT_DECISIVE : PCS_CAVEAT_MINOR;
}

enum pcs_caveat_weight pcs_check_warmups(const struct pcs_evidence *e, struct pcs_string *out)
{
    const struct pcs_server_signs *signs = &e->servers;

    if (e->outcome.targets_n > 0 ||
        !(fabs(signs->warmup_gradients[0] - signs->warmup_gradients[1]) >= 1))
        return PCS_CAVEAT_SILENT;
    pcs_caveat_say(out,
                   "The warm-up's gradient count per rank is %.10g with %s, but %.10g with %s. "
                   "For equal work, give %s warmup: %.0f.",
                   pcs_figure_round(signs->warmup_gradients[0], 3), e->name,
                   pcs_figure_round(signs->warmup_gradients[1], 3), e->baseline_name, e->name,
                   signs->equal_warmup);
    return fabs(signs->warmup_bias) >= PCS_GAIN_MIN ? PCS_CAVEAT_VOIDING : PCS_CAVEAT_MINOR;
}
