#include "analysis/report/view/network_remarks.h"

#include <math.h>

#include "analysis/results/scenario_values.h"
#include "platforms/ideal_switch.h"

/* No key of a scenario allows more. */
#define COUNT_MAX 4096

/** @return the value of a key that is one of @p names, or -1 if it is unknown */
static int read_choice(const struct pcs_run *run, const char *key, const struct pcs_name *names)
{
    while (names->name && pcs_run_word_is(run, key, names->name) != PCS_TRUTH_YES)
        names++;
    return names->name ? names->value : -1;
}

/** @return 0 if the key is missing, which selects its default */
static int read_count(const struct pcs_run *run, const char *key)
{
    return (int)fmin(fmax(pcs_run_number(run, key), 0), COUNT_MAX);
}

static void remark_on_switch(const struct pcs_run *run, int links, struct pcs_string *text)
{
    const int placement = read_choice(run, "placement", pcs_placements);
    const int replica_gpus = read_count(run, "replica_gpus");
    const struct pcs_placed_job job = {
        .spec = {.model = PCS_PLATFORM_ARIES,
                 .rendering = PCS_RENDERING_SPREAD,
                 .links = (enum pcs_link_class)links,
                 .groups = read_count(run, "platform.groups"),
                 .chassis = read_count(run, "platform.chassis"),
                 .routers = read_count(run, "platform.routers"),
                 .nodes = read_count(run, "platform.nodes"),
                 .blue_links = 1,
                 .ranks_per_node = read_count(run, "platform.ranks_per_node") /
                                   (replica_gpus > 1 ? replica_gpus : 1),
                 .seed = run->summary.seed},
        /* Without its file, a placement leaves open which groups the job uses. */
        .placement = placement < 0 ? PCS_PLACEMENT_FILE : (enum pcs_placement)placement,
        .ranks = run->summary.ranks};

    if (pcs_run_word_is(run, "platform.model", "aries") == PCS_TRUTH_YES &&
        pcs_run_word_is(run, "platform.rendering", "spread") == PCS_TRUTH_YES &&
        (run->has_folder || run->stored))
        pcs_ideal_switch_remark(&job, text);
}

static void remark_on_links(const struct pcs_run *run, struct pcs_string *text)
{
    const int links = read_choice(run, "platform.links", pcs_link_classes);

    if (links < 0 || run->is_real)
        return;
    const struct pcs_platform_spec spec = {.links = (enum pcs_link_class)links};
    if (pcs_run_revision(run) < pcs_platform_revision(&spec) && !run->is_unfinished)
        pcs_string_add(text,
                       "The links of the class %s have been corrected since these results were "
                       "stored (docs/maintainers/upgrading.md). Repeat the runs; in a sweep, use "
                       "--redo-stale.",
                       pcs_link_classes[links].name);
    else
        remark_on_switch(run, links, text);
}

static void remark_on_swing(const struct pcs_run *run, struct pcs_string *text)
{
    const int ranks = run->summary.ranks;
    const bool was_folded = ranks % 2 == 0 && (ranks & (ranks - 1)) != 0;

    if (was_folded && pcs_run_word_is(run, "collective.schedule", "swing") == PCS_TRUTH_YES &&
        pcs_run_revision(run) == 0 && !run->is_unfinished && !run->is_real)
        pcs_string_add(
            text,
            "%sSwing on this number of ranks has been corrected since these results "
            "were stored (docs/maintainers/upgrading.md). Repeat the runs; in a sweep, use "
            "--redo-stale.",
            text->length > 0 ? " " : "");
}

/* A stored scenario has these keys only if they add a delay. */
void pcs_network_remarks_add(const struct pcs_run *run, struct pcs_string *text)
{
    remark_on_links(run, text);
    remark_on_swing(run, text);
    if (pcs_run_word(run, "platform.message_delay.distribution") ||
        pcs_run_word(run, "platform.message_delay_per_mb.distribution"))
        pcs_string_add(
            text,
            "%sThe network has noise: messages are delayed at random, as the "
            "scenario describes. That model has not been validated against a measured network.",
            text->length > 0 ? " " : "");
}
