/*
 * pcollsim workload: what a delay model does, before it is used in a run.
 *
 * The ranks of a run draw step by step, from the streams that a run with the same seed uses.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include <gsl/gsl_minmax.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/quantity.h"
#include "sim/base/text/terminal.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/output.h"
#include "sim/cli/workload/workload_output.h"
#include "sim/scenario/keys/delay_selection.h"
#include "sim/scenario/keys/delay_spec.h"
#include "sim/scenario/trace_use.h"
#include "workloads/distributions/exact/marginal.h"
#include "workloads/table.h"

#define RANKS_STANDARD 8
#define SAMPLES_STANDARD 100000
#define SAMPLES_MAX 100000000 /* 800 MB */

struct options {
    uint64_t ranks, samples;
    const char *of, *seed, *work, *output, *histogram, *draws;
    struct pcs_option_list set;
};

#define TEXT(member) .type = PCS_OPTION_TEXT, .offset = offsetof(struct options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "P", .type = PCS_OPTION_COUNT,
     .offset = offsetof(struct options, ranks), .least = 1, .most = PCS_RANKS_MAX,
     .help = "number of ranks; default: as in the scenario or the model, otherwise 8"},
    {.name = "samples", .argument = "N", .type = PCS_OPTION_COUNT,
     .offset = offsetof(struct options, samples), .least = 1,
     .most = SAMPLES_MAX, 
     .help = "total number of draws, rounded up to whole steps; default: 100000"},
    {.name = "seed", .argument = "S", TEXT(seed),
     .help = "seed of the draws; default: that of the scenario, or 1"},
    {.name = "work", .argument = "TIME", TEXT(work),
     .help = "compute time per step, for noise; default: the scenario's mean compute time"},
    {.name = "of", .argument = "compute|delay", TEXT(of),
     .help = "which model of the scenario to describe; default: delay"},
    {.name = "set", .argument = "KEY=VALUE", .type = PCS_OPTION_LIST,
     .offset = offsetof(struct options, set),
     .help = "override a key of the scenario; may be repeated"},
    {.name = "output", .letter = 'o', .argument = "FILE", TEXT(output),
     .help = "also write the figures as CSV; - prints them instead of the table"},
    {.name = "histogram", .argument = "FILE", TEXT(histogram),
     .help = "write a histogram of the draws, which the distribution `empirical` can read"},
    {.name = "draws", .argument = "FILE", TEXT(draws),
     .help = "write all draws, which the distribution `trace` can read"},
    {.name = NULL},
};
/* clang-format on */

static const struct pcs_usage *usage(void)
{
    return &pcs_command_workload.usage;
}

/** The ranks that a model is about, as far as it says. */
static int ranks_of(const struct pcs_delay_spec *spec)
{
    int ranks = spec->distribution->ranks ? spec->distribution->ranks(spec) : 0;

    for (int i = 0; ranks == 0 && i < spec->of_n; i++)
        ranks = ranks_of(&spec->of[i]);
    return ranks;
}

/** The fewest ranks that a model fits, but at least the default. */
static int least_ranks(const struct pcs_delay_spec *spec)
{
    int ranks = spec->distribution == &pcs_random_k ? (int)spec->parameters[0]
                : spec->distribution == &pcs_slow_rank
                    ? (int)spec->parameters[0] + 1
                    : (int)MIN(pcs_selection_greatest(&spec->selections[PCS_SELECTED_RANKS]),
                               PCS_RANKS_MAX) +
                          1;

    for (int i = 0; i < spec->of_n; i++) {
        const int needed = least_ranks(&spec->of[i]);
        ranks = GSL_MAX(ranks, needed);
    }
    return GSL_MIN(GSL_MAX(ranks, RANKS_STANDARD), PCS_RANKS_MAX);
}

/** Apply the options to the sample, and check them against the model. @return an exit code */
static int check(const struct options *values, struct pcs_sample *sample)
{
    const char *wrong = values->work ? pcs_quantity_seconds(values->work, &sample->work_s) : NULL;
    struct pcs_error line;

    if (values->ranks > 0)
        sample->ranks = (int)values->ranks;
    if (sample->nodes && sample->ranks > sample->nodes_n)
        return pcs_usage_refuse(
            usage(), "--ranks %d: the scenario has no nodes for so many; expected --set ranks=N",
            sample->ranks);
    if (wrong)
        return pcs_usage_refuse(usage(),
                                "--work %s: %s; expected a time with its unit, such as 10ms",
                                values->work, wrong);

    if (isnan(sample->work_s))
        return pcs_usage_refuse(usage(),
                                "--work is missing; noise depends on the compute time per step");
    if ((wrong = pcs_delay_check(sample->spec, sample->ranks)) != NULL)
        return pcs_usage_refuse(usage(), "--ranks %d: %s; expected as many as the model fits",
                                sample->ranks, wrong);
    const char *repeated = pcs_delay_spec_tell(sample->spec, sample->ranks, 0, &line);
    if (repeated)
        fprintf(stderr, "%s\n", repeated);
    return PCS_EXIT_GOOD;
}

/* ---- output ------------------------------------------------------------------------------- */

static void print_warnings(const struct pcs_delay_spec *model)
{
    for (int i = 0; i < model->of_n; i++)
        print_warnings(&model->of[i]);
    if (model->table && model->table->warnings)
        fprintf(stderr, "%s\n", model->table->warnings);
}

/** Check that no output replaces another, a file of another kind, or a data file of @p spec. */
static bool outputs_are_safe(const struct options *values, const struct pcs_delay_spec *spec)
{
    const char *const paths[] = {values->output, values->histogram, values->draws};
    static const char *const signatures[] = {
        "^figure,(seconds|exact_s)[,\n]",
        "^# seconds\nbin_lo,bin_hi,count\n",
        /* Measured traces have the same header, but are usually ordered by rank. */
        "^rank,step,seconds\n0,0,[^\n]*\n(1,0,|(0,[^\n]*\n)*[^\n]*$)",
    };
    const char *input = spec->file;

    for (int i = 0; i < 3; i++) {
        if (pcs_cli_check_output("workload", paths[i], signatures[i], &input, 1) != PCS_EXIT_GOOD ||
            pcs_cli_check_distinct("workload", paths[i], paths[(i + 1) % 3]) != PCS_EXIT_GOOD)
            return false;
    }
    for (int i = 0; i < spec->of_n; i++) {
        if (!outputs_are_safe(values, &spec->of[i]))
            return false;
    }
    return true;
}

static int write_all(const struct options *values, struct pcs_sample *sample)
{
    struct pcs_workload_figures figures;
    int code = PCS_EXIT_GOOD;

    if (values->draws)
        code = pcs_cli_write("workload", values->draws, pcs_workload_print_draws, sample);
    if (code == PCS_EXIT_GOOD && values->histogram)
        code = pcs_cli_write("workload", values->histogram, pcs_workload_print_histogram, sample);
    if (code != PCS_EXIT_GOOD)
        return code;
    pcs_workload_figures_find(sample, &figures);
    if (values->output)
        code = pcs_cli_write("workload", values->output, pcs_workload_print_csv, &figures);
    if (code != PCS_EXIT_GOOD || pcs_cli_is_stdout(values->output) ||
        pcs_cli_is_stdout(values->histogram) || pcs_cli_is_stdout(values->draws))
        return code;
    pcs_terminal_wrap(&stdout);
    return pcs_cli_write("workload", "-", pcs_workload_print_table, &figures);
}

/** Say what the figures of this sample do not show. @param path  the model's name */
static void tell_limits(const char *path, const struct pcs_sample *sample)
{
    const double memory_steps = pcs_delay_memory_steps(sample->spec);
    struct pcs_words notes = {.items = NULL};
    struct pcs_trace_use use = {.parts = NULL};

    pcs_trace_use_add_model(&use, sample->spec, sample->ranks, (uint32_t)sample->steps);
    pcs_trace_use_finish(&use, &notes);
    pcs_delay_note_selections(path, sample->spec, sample->ranks, (uint32_t)sample->steps, &notes);
    for (int i = 0; i < notes.items_n; i++)
        fprintf(stderr, "%s\n", notes.items[i]);
    pcs_words_fini(&notes);
    if (pcs_delay_stated_steps(sample->spec) > 0)
        fprintf(stderr,
                "pcollsim workload: the model selects steps, so the figures hold for a run of %zu "
                "steps only\n",
                sample->steps);
    else if (isnan(pcs_sample_average(sample, gsl_stats_mean).standard_error) && memory_steps > 0)
        fprintf(stderr,
                "pcollsim workload: the model keeps its draws for so many steps that the sampled "
                "figures depend on the seed, and have no standard error\n");
    if (pcs_delay_uses_nodes(sample->spec) && !sample->nodes)
        fprintf(stderr, "pcollsim workload: each rank has a node of its own; a scenario with "
                        "platform.ranks_per_node describes larger nodes\n");
}

/** @param run_steps  of the scenario; 0 without one */
static int draw_and_write(const struct options *values, const char *path, uint32_t run_steps,
                          struct pcs_sample *sample)
{
    int code = check(values, sample);
    uint64_t n = values->samples > 0 ? values->samples : SAMPLES_STANDARD;

    if (code != PCS_EXIT_GOOD)
        return code;
    if (values->samples == 0 && run_steps > 0 && pcs_delay_stated_steps(sample->spec) > 0)
        n = MIN((uint64_t)run_steps * (uint64_t)sample->ranks, SAMPLES_MAX);
    pcs_sample_draw(sample, n);
    tell_limits(path, sample);
    code = write_all(values, sample);
    free(sample->draws);
    return code;
}

/* ---- a model, or a scenario --------------------------------------------------------------- */

static int refuse_seed(const struct options *values)
{
    return pcs_usage_refuse(usage(), "--seed %s; expected a whole number", values->seed);
}

/** --seed is the last override, because it may also choose the scenario's data files. */
static int load(const struct options *values, const char *path, struct pcs_scenario *scenario,
                struct pcs_error *error)
{
    struct pcs_words set = {.items = NULL};

    for (int i = 0; i < values->set.items_n; i++)
        pcs_words_add(&set, "%s", values->set.items[i]);
    if (values->seed)
        pcs_words_add(&set, "seed=%s", values->seed);
    const int rc =
        pcs_scenario_load(path, (const char *const *)set.items, set.items_n, scenario, error);
    pcs_words_fini(&set);
    return rc;
}

static int describe_model(const struct options *values, const char *text)
{
    struct pcs_delay_spec spec = {.distribution = NULL};
    struct pcs_sample sample = {.spec = &spec, .purpose = PCS_PURPOSE_DELAY, .seed = 1};
    struct pcs_error error;
    int code = PCS_EXIT_BAD;

    if (values->of || values->set.items_n > 0)
        return pcs_usage_refuse(usage(), "--%s is for scenario files", values->of ? "of" : "set");
    if (values->seed && pcs_quantity_count(values->seed, &sample.seed))
        return refuse_seed(values);
    if (pcs_delay_spec_parse_for_seed(text, sample.seed, &spec, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
    } else if (pcs_delay_has_wide_normal(&spec)) {
        fputs("SPEC: model: " PCS_WIDE_NORMAL_FAULT "\n", stderr);
    } else if (outputs_are_safe(values, &spec)) {
        print_warnings(&spec);
        sample.ranks = ranks_of(&spec) > 0 ? ranks_of(&spec) : least_ranks(&spec);
        sample.work_s = pcs_delay_find(&spec, &pcs_noise) ? NAN : 0;
        code = draw_and_write(values, "model", 0, &sample);
    }
    pcs_delay_spec_fini(&spec);
    return code;
}

static int describe_scenario(const struct options *values, const char *path)
{
    const bool is_compute = values->of && strcmp(values->of, "compute") == 0;
    struct pcs_scenario scenario;
    struct pcs_error error;

    if (values->of && !is_compute && strcmp(values->of, "delay") != 0)
        return pcs_usage_refuse(usage(), "--of %s; expected compute or delay", values->of);
    if (values->seed && pcs_quantity_count(values->seed, &(uint64_t){0}))
        return refuse_seed(values);
    if (load(values, path, &scenario, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
        return PCS_EXIT_BAD;
    }
    if (scenario.data_notes)
        fputs(scenario.data_notes, stderr);
    struct pcs_sample sample = {.spec = is_compute ? &scenario.compute : &scenario.delay,
                                .purpose = is_compute ? PCS_PURPOSE_COMPUTE : PCS_PURPOSE_DELAY,
                                .seed = scenario.seed,
                                .ranks = scenario.ranks * pcs_drawn_gpus(&scenario),
                                .nodes = scenario.drawn_nodes,
                                .nodes_n = scenario.drawn_nodes_n};
    if (!is_compute && pcs_delay_find(sample.spec, &pcs_noise))
        sample.work_s = pcs_marginal_moments(&scenario.compute, sample.ranks, 0).mean;
    if (!values->of && sample.spec->distribution == &pcs_constant &&
        scenario.compute.distribution != &pcs_constant)
        fputs("pcollsim workload: workload.delay is constant; --of compute describes "
              "workload.compute\n",
              stderr);
    const bool is_safe =
        outputs_are_safe(values, &scenario.compute) && outputs_are_safe(values, &scenario.delay);
    const int code =
        is_safe ? draw_and_write(values, is_compute ? "workload.compute" : "workload.delay",
                                 scenario.steps, &sample)
                : PCS_EXIT_BAD;
    pcs_scenario_fini(&scenario);
    return code;
}

static int run(void *parsed, int operands_n, char **operands)
{
    (void)operands_n;
    if (strpbrk(operands[0], "{:") && access(operands[0], F_OK) != 0)
        return describe_model(parsed, operands[0]);
    char *path = pcs_input_file(PCS_SCENARIOS, operands[0]);
    const int code = path ? describe_scenario(parsed, path) : PCS_EXIT_BAD;
    free(path);
    return code;
}

const struct pcs_command pcs_command_workload = {
    .usage =
        {
            .name = "workload",
            .synopsis = "MODEL|SCENARIO [--ranks P] [-o FILE] [OPTION]...",
            .summary = "describe a delay model: its mean, extremes and quantiles",
            .details = "MODEL is a delay model such as '{distribution: exponential, mean: 1ms}';\n"
                       "`pcollsim info distributions` lists all. SCENARIO is a scenario file.\n"
                       "Each figure is estimated from random draws, and is also computed exactly\n"
                       "where the model allows it. See docs/reference/delay-models.md.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct options),
    .run = run,
};
