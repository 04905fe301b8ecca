/*
 * Metrics from rounds.csv: participation, its test against the closed form, and traffic per round.
 */
#include <math.h>
#include <stdio.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_sf_gamma.h>

#include "analysis/measure/trace_metrics.h"
#include "analysis/results/run_scenario.h"

/* The usual least expected count of a class in Pearson's test. */
#define EXPECTED_MIN 5.0
/* The breakdown omits numbers of arrivals that never occurred and are less probable than this. */
#define PROBABILITY_LISTED_MIN 1e-6

/* ---- arrivals ----------------------------------------------------------------------------- */

/** A round starts when `arrivals` of `drawn` ranks have called. */
struct quorum {
    int drawn, arrivals;
};

/** @return zeros if something else also decides when a round starts, or if that is unknown */
static struct quorum quorum_of(const struct pcs_run *run)
{
    const struct pcs_scenario *s = pcs_run_values(run);
    const struct pcs_collective_spec *c = &s->collective;
    const struct quorum quorum = {pcs_drawn_n(s), pcs_arrivals_n(s)};

    if (c->grace_s > 0 || c->policy || c->next_step == PCS_NEXT_STEP_NEWEST ||
        pcs_kind_has_groups(c->kind) || pcs_kind_has_servers(c->kind) || !run->has_folder ||
        quorum.arrivals < 1 || quorum.arrivals > quorum.drawn || quorum.drawn > run->summary.ranks)
        return (struct quorum){};
    return quorum;
}

static double log_choose(int n, int k)
{
    return gsl_sf_lnchoose((unsigned)n, (unsigned)k);
}

/* A round starts with arrival number a if that rank is drawn, k - 1 drawn ranks arrive before it,
 * and m - k arrive after it. */
double pcs_arrival_probability(const struct pcs_run *run, int arrived)
{
    const struct quorum quorum = quorum_of(run);
    const int ranks = run->summary.ranks, m = quorum.drawn, k = quorum.arrivals;

    if (m == 0)
        return NAN;
    if (arrived < k || ranks - arrived < m - k)
        return 0;
    return exp(log_choose(arrived - 1, k - 1) + log_choose(ranks - arrived, m - k) -
               log_choose(ranks, m));
}

struct chi_square {
    double statistic;
    int classes;
    double impossible; /**< rounds whose number of arrivals has probability 0 */
};

static void add_class(struct chi_square *test, double expected, double found)
{
    test->statistic += (found - expected) * (found - expected) / expected;
    test->classes++;
}

/** Neighbouring numbers of arrivals are merged until every class is large enough. */
static struct chi_square test_arrivals(const struct pcs_tally *tally, double rounds)
{
    struct chi_square test = {};
    double expected = 0, found = 0, remaining = 1;

    for (int arrived = 1; arrived <= tally->run->summary.ranks; arrived++) {
        const double probability = pcs_arrival_probability(tally->run, arrived);
        test.impossible += probability > 0 ? 0 : tally->by_arrived[arrived];
        found += tally->by_arrived[arrived];
        expected += rounds * probability;
        remaining -= probability;
        if (expected >= EXPECTED_MIN && rounds * remaining >= EXPECTED_MIN) {
            add_class(&test, expected, found);
            expected = found = 0;
        }
    }
    if (expected > 0)
        add_class(&test, expected, found);
    return test;
}

/** @return the rounds that can be compared with the closed form */
static double tested_rounds(const struct pcs_tally *tally)
{
    return pcs_run_has_all_steps(tally->run) ? tally->partial_rounds - tally->by_arrived[0] : 0;
}

static void add_closed_form(const struct pcs_tally *tally, struct pcs_metrics *metrics)
{
    const struct pcs_run *run = tally->run;
    const double rounds = tested_rounds(tally);
    const struct chi_square test = test_arrivals(tally, rounds);
    const int degrees = test.classes - 1;
    char method[64];

    pcs_metrics_add_plain(metrics, "arrived_expected", "ranks",
                          quorum_of(run).arrivals * (run->summary.ranks + 1.0) /
                              (quorum_of(run).drawn + 1.0),
                          "closed form of the kind", PCS_POOLING_COMMON);
    pcs_metrics_add_plain(metrics, "arrived_impossible", "1", test.impossible / rounds,
                          "share of rounds", PCS_POOLING_MEAN);
    if (degrees < 1)
        return;
    snprintf(method, sizeof method, "chi-square with %d degrees", degrees);
    pcs_metrics_add_plain(metrics, "arrived_chi_square", "1", test.statistic, "Pearson",
                          PCS_POOLING_NONE);
    pcs_metrics_add_plain(metrics, "arrived_degrees", "1", degrees, "classes minus 1",
                          PCS_POOLING_NONE);
    pcs_metrics_add_plain(metrics, "arrived_p_value", "1", gsl_cdf_chisq_Q(test.statistic, degrees),
                          method, PCS_POOLING_NONE);
}

/* ---- contributions and traffic ------------------------------------------------------------ */

static void add_shares(const struct pcs_tally *tally, struct pcs_metrics *metrics)
{
    static const char method[] = "share of ranks and rounds";
    double active = 0, stale = 0, null = 0;

    for (size_t i = 0; i < tally->rounds.n; i++) {
        const struct pcs_round_row *row = &tally->rounds.items[i].row;
        if (!pcs_tally_is_measured(tally, row->round))
            continue;
        active += row->active;
        stale += row->stale;
        null += row->null;
    }
    const double all = active + stale + null;
    pcs_metrics_add_plain(metrics, "active_share", "1", active / all, method, PCS_POOLING_MEAN);
    pcs_metrics_add_plain(metrics, "stale_share", "1", stale / all, method, PCS_POOLING_MEAN);
    pcs_metrics_add_plain(metrics, "null_share", "1", null / all, method, PCS_POOLING_MEAN);
}

void pcs_add_round_metrics(const struct pcs_tally *tally, struct pcs_metrics *metrics)
{
    const struct pcs_run *run = tally->run;
    const size_t empty_n = pcs_run_is_pipelined(run) && tally->rounds.n > 0;
    const double rank_rounds =
        run->summary.ranks * (double)(tally->rounds.n - empty_n) / run->buckets;

    if (pcs_run_has_all_steps(run))
        pcs_metrics_add(metrics, "arrived_mean", "ranks", pcs_tally_mean(tally, PCS_SERIES_ARRIVED),
                        pcs_tally_interval(tally, PCS_SERIES_ARRIVED));
    if (quorum_of(run).drawn > 0 && tested_rounds(tally) > 0)
        add_closed_form(tally, metrics);
    pcs_metrics_add(metrics, "fresh_mean", "ranks", pcs_tally_mean(tally, PCS_SERIES_FRESH),
                    pcs_tally_interval(tally, PCS_SERIES_FRESH));
    add_shares(tally, metrics);
    pcs_metrics_add_plain(metrics, "bytes_per_rank_round", "bytes",
                          tally->figures.bytes_sent / rank_rounds, "whole run", PCS_POOLING_MEAN);
    pcs_metrics_add_plain(metrics, "messages_per_rank_round", "messages",
                          tally->figures.messages / rank_rounds, "whole run", PCS_POOLING_MEAN);
}

/* ---- breakdowns --------------------------------------------------------------------------- */

/** The buckets of a round are added up. */
static void add_traffic_parts(const struct pcs_round_table *rounds, struct pcs_metrics *metrics)
{
    for (size_t i = 0; i < rounds->n;) {
        const uint32_t round = rounds->items[i].row.round;
        double bytes = 0, messages = 0;
        for (; i < rounds->n && rounds->items[i].row.round == round; i++) {
            bytes += pcs_known_or_nan(rounds->items[i].row.bytes);
            messages += pcs_known_or_nan(rounds->items[i].row.messages);
        }
        pcs_metrics_add_part(metrics, "bytes_sent", "round", round, "bytes", bytes);
        pcs_metrics_add_part(metrics, "messages", "round", round, "messages", messages);
    }
}

void pcs_add_round_parts(const struct pcs_tally *tally, struct pcs_metrics *metrics)
{
    const size_t ranks = (size_t)tally->run->summary.ranks;
    const double rounds = tested_rounds(tally);

    for (size_t n = 1; rounds > 0 && n <= ranks; n++) {
        const double probability = pcs_arrival_probability(tally->run, (int)n);
        if (tally->by_arrived[n] > 0 || probability >= PROBABILITY_LISTED_MIN) {
            pcs_metrics_add_part(metrics, "arrived_share", "arrived", n, "1",
                                 tally->by_arrived[n] / rounds);
            pcs_metrics_add_part(metrics, "arrived_expected", "arrived", n, "1", probability);
        }
    }
    for (size_t n = 0; n <= ranks; n++) {
        if (tally->by_fresh[n] > 0)
            pcs_metrics_add_part(metrics, "fresh_share", "fresh", n, "1",
                                 tally->by_fresh[n] / tally->partial_rounds);
    }
    add_traffic_parts(&tally->rounds, metrics);
}
