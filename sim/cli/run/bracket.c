#include "sim/cli/run/bracket.h"

#include <math.h>
#include <string.h>

#include "analysis/figure_text.h"
#include "analysis/summary.h"
#include "sim/base/text/terminal.h"
#include "sim/base/text/text_table.h"
#include "sim/cli/command.h"
#include "sim/cli/messages.h"
#include "sim/run/batch.h"
#include "sim/run/estimate/cost.h"
#include "sim/run/estimate/estimate.h"
#include "sim/run/simulate.h"

#define RENDERINGS PCS_BRACKET_RUNS

struct bracket {
    const struct pcs_execution *how;
    struct pcs_batch_share share;
    struct pcs_summary_row rows[RENDERINGS];
    enum pcs_status status[RENDERINGS];
    struct pcs_error errors[RENDERINGS];
};

static bool is_tree(const struct pcs_scenario *scenario)
{
    return scenario->platform.model == PCS_PLATFORM_FAT_TREE;
}

bool pcs_bracket_applies(const struct pcs_scenario *scenario)
{
    return is_tree(scenario) || scenario->platform.model == PCS_PLATFORM_ARIES;
}

/* The runs are in the order of enum pcs_routing and of enum pcs_platform_rendering. */
static const char *const *headings_of(const struct pcs_scenario *scenario)
{
    static const char *const of_tree[] = {"figure", "static", "adaptive", "adaptive / static"};
    static const char *const of_aries[] = {"figure", "spread", "minimal", "minimal / spread"};

    return is_tree(scenario) ? of_tree : of_aries;
}

static void choose_routing(struct pcs_scenario *scenario, size_t run)
{
    if (is_tree(scenario))
        scenario->platform.routing = (enum pcs_routing)run;
    else
        scenario->platform.rendering = (enum pcs_platform_rendering)run;
}

struct pcs_file_path pcs_bracket_folder(const struct pcs_scenario *scenario, const char *folder,
                                        size_t run)
{
    size_t length = strlen(folder);

    while (length > 1 && folder[length - 1] == '/')
        length--;
    return pcs_path("%.*s-%s", (int)length, folder, headings_of(scenario)[1 + run]);
}

static void simulate(void *context, size_t i, const atomic_bool *stop)
{
    struct bracket *bracket = context;
    struct pcs_execution execution = *bracket->how;
    struct pcs_scenario scenario = *execution.scenario;
    struct pcs_file_path folder;

    choose_routing(&scenario, i);
    execution.scenario = &scenario;
    execution.share = &bracket->share;
    execution.announced_runs *= i == 0 ? RENDERINGS : 0;
    execution.weight = 1.0 / RENDERINGS;
    if (execution.folder) {
        folder = pcs_bracket_folder(&scenario, execution.folder, i);
        execution.folder = folder.text;
    }
    pcs_execute(&execution, stop);
    bracket->status[i] = execution.status;
    bracket->errors[i] = execution.error;
    bracket->rows[i].figures = execution.outcome.figures;
}

void pcs_bracket_add_notes(const struct pcs_scenario *scenario, struct pcs_network_notes *notes)
{
    struct pcs_scenario rendered = *scenario;
    struct pcs_error ignored; /* The run reports it. */

    for (size_t i = 0; i < RENDERINGS; i++) {
        choose_routing(&rendered, i);
        const struct pcs_platform_spec spec = pcs_replica_platform(&rendered);
        if (pcs_platform_check(&spec, rendered.placement, rendered.ranks, &ignored) == 0)
            pcs_network_notes_add(notes, &rendered, PCS_NETWORK_SIMULATED);
    }
}

static void put_row(struct pcs_text_table *table, const char *name, const char *unit,
                    const double values[RENDERINGS])
{
    if (isnan(values[0]) || isnan(values[1]))
        return;
    pcs_text_table_put(table, "%s", name);
    for (size_t i = 0; i < RENDERINGS; i++) {
        char text[PCS_FIGURE_TEXT_SIZE];
        pcs_figure_text(values[i], unit, text);
        pcs_text_table_put(table, "%s", text);
    }
    if (values[0] > 0)
        pcs_text_table_put(table, "%.3g", values[1] / values[0]);
    else
        pcs_text_table_put(table, "-");
}

static void print_main_figures(const struct bracket *bracket)
{
    const struct pcs_summary_figures *a = &bracket->rows[0].figures, *b = &bracket->rows[1].figures;
    struct pcs_text_table table = {.headings = headings_of(bracket->how->scenario),
                                   .columns_n = 4,
                                   .left_n = 1,
                                   .is_spaced = true};

    put_row(&table, "step time", "s", (double[]){pcs_job_step_s(a), pcs_job_step_s(b)});
    put_row(&table, "call latency", "s", (double[]){a->latency_mean_s, b->latency_mean_s});
    put_row(&table, "mean staleness", "steps", (double[]){a->staleness_mean, b->staleness_mean});
    pcs_text_table_write(&table, PCS_AS_TEXT, stdout);
}

static void print(const struct bracket *bracket)
{
    struct pcs_text_table table = {
        .headings = headings_of(bracket->how->scenario), .columns_n = 4, .left_n = 1};
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];

    pcs_summary_columns(bracket->how->scenario->train.model != PCS_TRAIN_NONE, columns);
    for (const struct pcs_column *column = columns; column->name; column++) {
        double values[RENDERINGS];
        if (!column->unit)
            continue;
        for (size_t i = 0; i < RENDERINGS; i++)
            values[i] = pcs_summary_value(&bracket->rows[i], column);
        put_row(&table, column->name, column->unit, values);
    }
    pcs_terminal_wrap(&stdout);
    printf("The %s differ only in their routing, and a real network can be slower\n"
           "than both (docs/evidence/network-models.md).\n"
           "Distrust a conclusion that holds in one column only.\n\n",
           is_tree(bracket->how->scenario) ? "trees" : "renderings");
    print_main_figures(bracket);
    puts("\nThe columns of summary.csv follow; `pcollsim info figures` explains them.");
    pcs_text_table_write(&table, PCS_AS_TEXT, stdout);
}

int pcs_bracket_run(const struct pcs_execution *how, bool is_quiet)
{
    struct bracket bracket = {.how = how};
    const double bytes = pcs_estimate_memory(how->scenario, how->machine, how->folder).most;
    const bool fit_together =
        RENDERINGS * bytes * PCS_MEMORY_MARGIN <= pcs_memory_available().bytes;
    const struct pcs_batch batch = {
        .n = RENDERINGS,
        .threads = fit_together ? 0 : 1,
        .address_bytes = pcs_estimate_address_bytes(how->scenario, how->machine, how->folder),
        .display = pcs_cli_progress("runs", is_quiet),
        .share = &bracket.share,
        .work = simulate,
        .context = &bracket};
    const int signal = pcs_batch_run(&batch);

    if (signal) {
        fprintf(stderr, "pcollsim run: interrupted; no result\n");
        return 128 + signal;
    }
    for (size_t i = 0; i < RENDERINGS; i++) {
        if (bracket.status[i] != PCS_OK) {
            fprintf(stderr, "pcollsim run: %s\n", bracket.errors[i].text);
            return (int)bracket.status[i];
        }
    }
    print(&bracket);
    return PCS_EXIT_GOOD;
}
