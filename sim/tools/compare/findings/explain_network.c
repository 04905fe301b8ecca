/*
 * Tells what is assumed about the network.
 */
#include "sim/tools/compare/comparison.h"

#define ASK_FOR_BENCHMARK "give all_reduce_perf's benchmark output as --platform."
#define ASK_FOR_PLATFORM "name your cluster and its ranks_per_node in --platform."

/* A log or a profile gets a range instead (other_networks.c). */
static void explain_unchecked_network(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const struct pcs_time_unit unit = pcs_answer_time_unit(&c->answer);
    char step[PCS_TIME_TEXT_SIZE];

    if (c->answer.chosen > 0 &&
        (!request->whole || request->whole->source == PCS_SOURCE_RECORDING) && !request->platform &&
        !request->path)
        pcs_words_add(&c->warnings,
                      "This assumes the network %s, where a simulated step takes %s. If your "
                      "network is slower, give --platform.",
                      pcs_compare_default_platform(request),
                      pcs_time_text(&unit, c->answer.rules[0].step_s.mean, step));
}

void pcs_compare_explain_network(struct pcs_comparison *c)
{
    const struct pcs_recorded_network *network = &c->network;
    const struct pcs_import_result *whole = c->job.request->whole;

    if (!(network->real_step_s > 0) && !network->lacks_rule)
        explain_unchecked_network(c);
    if (!whole)
        return;
    const bool is_larger =
        c->job.replicas * pcs_job_layout_members(&c->job.layout) > whole->table->ranks;
    /* An assumption about the network matters most when it is extrapolated. */
    struct pcs_words *words = is_larger ? &c->warnings : &c->remarks;
    const char *assumed = pcs_compare_default_platform(c->job.request);
    const char *cure = whole->is_mpi ? ASK_FOR_PLATFORM : ASK_FOR_BENCHMARK;

    if (network->lacks_rule)
        pcs_words_add(&c->warnings,
                      "The recording's rule \"%s\" cannot be simulated, so the network is neither "
                      "fitted to the recording nor checked against it.",
                      whole->rule);
    else if (network->source == PCS_NETWORK_OUTGROWN)
        pcs_words_add(&c->warnings,
                      "The recorded gradient is too small to show the network for this one, so "
                      "the default %s is assumed; %s",
                      assumed, cure);
    else if (network->source == PCS_NETWORK_FIXED_COST && whole->hosts == 1)
        pcs_words_add(
            words, "One host shows no links between hosts, so %s is assumed. For several hosts, %s",
            assumed, cure);
    else if (network->source == PCS_NETWORK_FIXED_COST)
        pcs_words_add(
            words,
            "The gradient is too small to show a link rate, so %s is assumed. For a larger job, %s",
            assumed, cure);
    else if (network->is_bound)
        pcs_words_add(words,
                      "Communication was hidden, so the fitted rate is only a lower bound. "
                      "For the true rate, %s",
                      cure);
}
