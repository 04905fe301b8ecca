#include "analysis/results/run_scenario.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"

struct pcs_run_scenario *pcs_run_scenario_create(struct pcs_document *document,
                                                 struct pcs_node *root, const char *text)
{
    struct pcs_run_scenario *scenario = PCS_NEW(struct pcs_run_scenario, 1);

    scenario->users = 1;
    scenario->text = pcs_text_copy(text);
    scenario->knowledge = PCS_KNOWS_ALL;
    if (!pcs_inspect_whole(document, root, &scenario->values)) {
        scenario->knowledge = PCS_KNOWS_CLUSTER;
        scenario->values = pcs_inspect_part(document, pcs_inspect_parse(document, text));
    }
    return scenario;
}

struct pcs_run_scenario *pcs_run_scenario_use(struct pcs_run_scenario *scenario)
{
    if (scenario)
        scenario->users++;
    return scenario;
}

void pcs_run_scenario_release(struct pcs_run_scenario *scenario)
{
    if (!scenario || --scenario->users > 0)
        return;
    pcs_scenario_fini(&scenario->values);
    pcs_yaml_keys_fini(&scenario->keys);
    free(scenario->text);
    free(scenario);
}

static bool is_filled(const char *cell)
{
    return cell && *cell && strcmp(cell, "~") != 0;
}

/* What was stored comes first, because it is what a cell such as a preset stands for. One
   member of a mapping, such as the mean of a delay, cannot be read without the others. */
void pcs_run_read_cells(struct pcs_run *run)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    const enum pcs_knowledge knowledge = pcs_run_knowledge(run);
    const struct pcs_source source = {.name = "cell", .omits_files = true};
    const struct pcs_place place = {.source = &source};
    struct pcs_error ignored;

    if (knowledge == PCS_KNOWS_ALL)
        return;
    struct pcs_node *root = run->scenario && run->scenario->text
                                ? pcs_inspect_parse(&document, run->scenario->text)
                                : pcs_node_create(&document, PCS_NODE_MAPPING, place, "", 0);
    for (int i = 0; i < run->cells.items_n; i++) {
        const struct pcs_yaml_key *cell = &run->cells.items[i];
        const bool is_member = strchr(cell->path, '.') != strrchr(cell->path, '.');
        if (is_member || !is_filled(cell->text) || pcs_node_at(root, cell->path))
            continue;
        const struct pcs_node *value = strchr("{[", *cell->text)
                                           ? pcs_inspect_parse(&document, cell->text)
                                           : pcs_node_create(&document, PCS_NODE_SCALAR, place,
                                                             cell->text, strlen(cell->text));
        if (value)
            (void)pcs_node_put(&document, root, cell->path, value, false, &ignored);
    }
    pcs_run_scenario_release(run->scenario);
    run->scenario = PCS_NEW(struct pcs_run_scenario, 1);
    *run->scenario = (struct pcs_run_scenario){
        .values = pcs_inspect_part(&document, root), .knowledge = knowledge, .users = 1};
}

const struct pcs_scenario *pcs_run_values(const struct pcs_run *run)
{
    static const struct pcs_scenario unknown = {};

    return run->scenario ? &run->scenario->values : &unknown;
}

const char *pcs_run_cell(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_yaml_text(&run->cells, key, pcs_yaml_text(&run->expanded, key, NULL));

    return is_filled(text) ? text : NULL;
}

bool pcs_run_has_host_cost(const struct pcs_run *run, const char *key, int host_ranks)
{
    const struct pcs_scenario *s = pcs_run_values(run);
    const enum pcs_host_cost cost = pcs_host_cost_find(key);
    const int node_ranks = MAX(s->platform.ranks_per_node, 1), gpus = MAX(s->replica_gpus, 1);
    const int servers = pcs_kind_has_servers(s->collective.kind) ? s->collective.servers : 0;

    if (cost == PCS_HOST_COSTS || !pcs_run_states(run, key))
        return false;
    if (host_ranks == 0)
        host_ranks = (int)MIN((int64_t)run->summary.ranks * gpus, node_ranks);
    const double default_s = pcs_host_cost_s(cost, host_ranks, servers * MIN(gpus, node_ranks));
    return fabs(pcs_key_number_of(pcs_key_find(key), s) / default_s - 1) < 1e-9;
}

bool pcs_run_has_any_host_cost(const struct pcs_run *run, const char *key)
{
    for (int ranks = 1; ranks <= PCS_FULL_HOST_RANKS; ranks++) {
        if (pcs_run_has_host_cost(run, key, ranks))
            return true;
    }
    return false;
}

bool pcs_run_is_of_kind(const struct pcs_run *run, enum pcs_kind kind)
{
    return run->summary.kind && strcmp(run->summary.kind, pcs_kind_row(kind)->name) == 0;
}

/* Without the keys, the figures can tell: nobody misses a round, and still gradients are late. */
bool pcs_run_has_local_steps(const struct pcs_run *run)
{
    const struct pcs_summary_figures *figures = &run->summary.figures;

    return pcs_run_values(run)->collective.every > 1 || run->round_steps > 1 ||
           (figures->active_mean == run->summary.ranks && figures->staleness_mean > 0 &&
            !pcs_run_is_pipelined(run));
}
