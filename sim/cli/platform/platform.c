/*
 * pcollsim platform: the SimGrid platform file of a network model, and its host file.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/platform.h"
#include "sim/base/text/terminal.h"
#include "sim/base/text/words.h"
#include "sim/cli/command.h"
#include "sim/cli/messages.h"
#include "sim/cli/output.h"
#include "sim/cli/platform/benchmark_check.h"
#include "sim/cli/platform/benchmark_notes.h"
#include "sim/cli/platform/platform_check.h"
#include "sim/cli/platform/platform_fit.h"
#include "sim/cli/platform/program_costs.h"
#include "sim/cli/platform/scenario_operand.h"
#include "sim/scenario/network/cluster_file.h"
#include "sim/scenario/network/cluster_name.h"
#include "sim/scenario/network/network_notes.h"
#include "sim/scenario/scenario.h"
#include "sim/tools/fit/benchmark_ranges.h"

/** Of --check: as many as its largest allreduce has. */
#define CHECK_RANKS "64"

/* What the files that this command writes look like. */
#define PLATFORM_SIGNATURE "^<\\?xml.*Written by pcollsim"
#define HOSTS_SIGNATURE "^((nid|node-)[0-9]+\n)+[a-z0-9-]*$"

struct platform_options {
    const char *ranks, *output, *hostfile, *fit;
    struct pcs_option_list set;
    uint64_t benchmark_ranks, benchmark_nodes;
    bool describe, check;
};

#define VALUE(member) .offset = offsetof(struct platform_options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "N", .type = PCS_OPTION_TEXT, VALUE(ranks),
     .help = "number of ranks, one on each host or GPU; required for a MODEL without --check"},
    {.name = "set", .argument = "KEY=VALUE", .type = PCS_OPTION_LIST, VALUE(set),
     .help = "set a key as in a scenario, such as platform.taper=2 or placement=random; may be repeated"},
    {.name = "output", .letter = 'o', .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(output),
     .help = "platform file to write, - for stdout; required without --describe, --check or --fit"},
    {.name = "hostfile", .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(hostfile),
     .help = "host file to write, - for stdout"},
    {.name = "describe", .type = PCS_OPTION_FLAG, VALUE(describe),
     .help = "print the hosts, links, bisection bandwidth, and nearest and farthest pair"},
    {.name = "check", .type = PCS_OPTION_FLAG, VALUE(check),
     .help = "compare the model with published measurements, or with the benchmark given as MODEL"},
    {.name = "fit", .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(fit),
     .help = "fit costs.reduce of a SCENARIO, or its links on GPUs, to a benchmark's output"},
    {.name = "benchmark-ranks", .argument = "N", .type = PCS_OPTION_COUNT, VALUE(benchmark_ranks),
     .least = 2, .most = PCS_RANKS_MAX, .help = "number of ranks on which the benchmark ran, if its output does not say"},
    {.name = "benchmark-nodes", .argument = "N", .type = PCS_OPTION_COUNT, VALUE(benchmark_nodes),
     .least = 1, .most = PCS_RANKS_MAX, .help = "number of nodes on which the benchmark ran, if its output does not say"},
    {.name = NULL},
};
/* clang-format on */

static const struct pcs_usage *usage(void)
{
    return &pcs_command_platform.usage;
}

/** A scenario that is no more than its platform. @return 0, or -1 after a message */
static int read_scenario(const struct platform_options *values, const char *model,
                         struct pcs_scenario *scenario)
{
    static const char text[] = "ranks: 1\ncollective: {kind: sync, bytes: 1GiB}\n";
    struct pcs_words overrides = {0};
    struct pcs_error error;

    pcs_words_add(&overrides, "ranks=%s", values->ranks ? values->ranks : CHECK_RANKS);
    if (*model == '{')
        pcs_words_add(&overrides, "platform=%s", model);
    else
        pcs_words_add(&overrides, "platform.%s=%s", pcs_cluster_key(model), model);
    for (int i = 0; i < values->set.items_n; i++)
        pcs_words_add(&overrides, "%s", values->set.items[i]);
    const int rc = pcs_scenario_parse("options", text, (const char *const *)overrides.items,
                                      overrides.items_n, scenario, &error);
    if (rc < 0) /* The place is an option here: what follows names its key. */
        pcs_usage_refuse(usage(), "%s", error.text + error.option_length);
    pcs_words_fini(&overrides);
    return rc;
}

static int print_platform(const void *context, FILE *out)
{
    const struct pcs_scenario *scenario = context;
    struct pcs_platform_spec spec = scenario->platform;
    char *costs = pcs_program_costs_xml(scenario);

    spec.properties = costs;
    const int rc = pcs_platform_write(&spec, scenario->ranks, out);
    free(costs);
    return rc;
}

static int print_hosts(const void *context, FILE *out)
{
    const struct pcs_scenario *scenario = context;

    return pcs_platform_write_hostfile(&scenario->platform, scenario->placement, scenario->ranks,
                                       out);
}

static int check_outputs(const struct platform_options *values, const char *model,
                         const struct pcs_scenario *scenario)
{
    const char *const inputs[] = {model, scenario->platform.placement_file};
    const int inputs_n = sizeof inputs / sizeof *inputs;

    if (pcs_cli_check_output("platform", values->output, PLATFORM_SIGNATURE, inputs, inputs_n) ||
        pcs_cli_check_output("platform", values->hostfile, HOSTS_SIGNATURE, inputs, inputs_n))
        return PCS_EXIT_BAD;
    return pcs_cli_check_distinct("platform", values->output, values->hostfile);
}

/** @param job  the scenario file from which @p scenario is derived; NULL for a MODEL */
static int do_it(const struct platform_options *values, const char *model,
                 const struct pcs_scenario *job, const struct pcs_scenario *scenario)
{
    const char *lack = pcs_platform_lack(&scenario->platform);
    int code = check_outputs(values, model, scenario);

    if (lack && (values->output || values->hostfile)) {
        pcs_usage_refuse(usage(), "%s has no platform file, since %s", model, lack);
        return PCS_EXIT_BAD;
    }
    if (pcs_noise_key(scenario) && values->output) {
        pcs_usage_refuse(usage(), "%s has no platform file, since SimGrid has nothing like %s",
                         model, pcs_noise_key(scenario));
        return PCS_EXIT_BAD;
    }
    if (code == PCS_EXIT_GOOD && (values->output || values->hostfile || values->describe)) {
        const struct pcs_notices notices = pcs_cli_notices("platform");
        pcs_network_notes_tell(job ? job : scenario,
                               job ? PCS_NETWORK_SIMULATED : PCS_NETWORK_EXPORTED, &notices);
    }
    if (code == PCS_EXIT_GOOD && values->output)
        code = pcs_cli_write("platform", values->output, print_platform, scenario);
    if (code == PCS_EXIT_GOOD && values->hostfile)
        code = pcs_cli_write("platform", values->hostfile, print_hosts, scenario);
    pcs_terminal_wrap(&stdout);
    if (code == PCS_EXIT_GOOD && values->describe &&
        pcs_platform_describe(&scenario->platform, scenario->placement, scenario->ranks, stdout) <
            0) {
        fprintf(stderr, "pcollsim platform: cannot write: %s\n", strerror(errno));
        code = PCS_EXIT_FAILED;
    }
    if (code == PCS_EXIT_GOOD && values->describe && pcs_noise_key(scenario))
        printf("noise          %s adds delays that the times above leave out\n",
               pcs_noise_key(scenario));
    if (code == PCS_EXIT_GOOD && values->check)
        code = pcs_platform_check_run(scenario, model);
    return code;
}

/** Does what the options ask for, except --check, on the platform that suits the job. */
static int export_fitted(const struct platform_options *values, const struct pcs_benchmark_fit *fit,
                         int ranks)
{
    char platform[PCS_BENCHMARK_PLATFORM_SIZE];
    struct pcs_scenario scenario;
    struct pcs_error error;

    if (pcs_benchmark_usual_platform(fit, ranks, platform, &error) < 0) {
        fprintf(stderr, "pcollsim platform: %s\n", error.text);
        return PCS_EXIT_FAILED;
    }
    if (read_scenario(values, platform, &scenario) < 0)
        return PCS_EXIT_BAD;
    const int code = do_it(values, fit->benchmark->name, NULL, &scenario);
    pcs_scenario_fini(&scenario);
    return code;
}

/** Handles a MODEL that is the output of a benchmark. */
static int run_benchmark(const struct platform_options *values, const char *path)
{
    const struct pcs_benchmark_job job = {.ranks = (int)values->benchmark_ranks,
                                          .nodes = (int)values->benchmark_nodes};
    struct platform_options fitted = *values;
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit;
    struct pcs_scenario scenario;
    struct pcs_error error;
    char measured_ranks[16];

    if (pcs_benchmark_load(path, job, &benchmark, &fit, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
        return PCS_EXIT_BAD;
    }
    snprintf(measured_ranks, sizeof measured_ranks, "%d", benchmark.job.ranks);
    fitted.ranks = values->ranks ? values->ranks : measured_ranks;
    fitted.check = false;
    if (read_scenario(&fitted, fit.platform, &scenario) < 0)
        return PCS_EXIT_BAD;
    const int ranks = scenario.ranks;
    pcs_scenario_fini(&scenario);
    if (pcs_benchmark_check_size(&fit, ranks, &error) < 0)
        return pcs_usage_refuse(usage(), "%s", error.text);
    const int code = values->output || values->hostfile || values->describe
                         ? export_fitted(&fitted, &fit, ranks)
                         : PCS_EXIT_GOOD;
    if (code == PCS_EXIT_GOOD && !values->check)
        pcs_platform_print_benchmark_notes(&benchmark, PCS_BENCHMARK_USUAL_BYTES);
    return code == PCS_EXIT_GOOD && values->check
               ? pcs_platform_check_benchmark(&fit, ranks, &values->set)
               : code;
}

static int run_model(const struct platform_options *values, const char *typed)
{
    char *model = pcs_cluster_name(typed);
    struct pcs_scenario scenario;
    int code = PCS_EXIT_BAD;

    if (read_scenario(values, model, &scenario) == 0) {
        code = do_it(values, model, NULL, &scenario);
        pcs_scenario_fini(&scenario);
    }
    free(model);
    return code;
}

static int run_scenario(const struct platform_options *values, const char *operand)
{
    struct pcs_scenario job;

    if (values->check || values->benchmark_ranks || values->benchmark_nodes)
        return pcs_usage_refuse(usage(), "%s is a scenario; expected a MODEL with --%s", operand,
                                values->check             ? "check"
                                : values->benchmark_ranks ? "benchmark-ranks"
                                                          : "benchmark-nodes");
    if (!values->output && !values->describe)
        return pcs_usage_refuse(usage(), "--output is missing");
    if (pcs_platform_operand_load(operand, values->ranks, &values->set, &job) < 0)
        return PCS_EXIT_BAD;
    const struct pcs_scenario exported = pcs_platform_operand_exported(&job);
    const int code = pcs_platform_operand_check_export(operand, &job) < 0
                         ? PCS_EXIT_BAD
                         : do_it(values, operand, &job, &exported);
    pcs_scenario_fini(&job);
    return code;
}

static int run_fit(const struct platform_options *values, const char *operand)
{
    struct pcs_scenario job;

    if (values->output || values->hostfile || values->describe || values->check)
        return pcs_usage_refuse(usage(), "--fit only prints a line for the scenario; expected no "
                                         "--output, --hostfile, --describe or --check");
    if (pcs_platform_operand_load(operand, values->ranks, &values->set, &job) < 0)
        return PCS_EXIT_BAD;
    const int code =
        pcs_platform_fit_run(&job, values->fit,
                             (struct pcs_benchmark_job){.ranks = (int)values->benchmark_ranks,
                                                        .nodes = (int)values->benchmark_nodes});
    pcs_scenario_fini(&job);
    return code;
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct platform_options *values = parsed;

    (void)operands_n;
    if (values->fit)
        return run_fit(values, operands[0]);
    if (pcs_platform_operand_is_scenario(operands[0], !values->ranks && !values->check))
        return run_scenario(values, operands[0]);
    if ((!values->ranks && !values->check) ||
        (!values->output && !values->describe && !values->check))
        return pcs_usage_refuse(usage(), "--%s is missing", values->ranks ? "output" : "ranks");
    if (pcs_benchmark_is_file(operands[0]))
        return run_benchmark(values, operands[0]);
    if (strpbrk(operands[0], "./") && pcs_cluster_is_other_file(operands[0]))
        return pcs_usage_refuse(usage(),
                                "%s: unknown kind of file; expected a YAML spec file, or the "
                                "output of " PCS_BENCHMARK_TOOLS,
                                operands[0]);
    if (values->benchmark_ranks || values->benchmark_nodes)
        return pcs_usage_refuse(usage(),
                                "%s is not the output of a benchmark; expected no "
                                "--benchmark-ranks or --benchmark-nodes",
                                operands[0]);
    return run_model(values, operands[0]);
}

const struct pcs_command pcs_command_platform = {
    .usage =
        {
            .name = "platform",
            .synopsis = "MODEL --ranks N -o FILE [--hostfile FILE] [OPTION]...\n"
                        "  or:  pcollsim platform SCENARIO -o FILE [--hostfile FILE] [OPTION]...\n"
                        "  or:  pcollsim platform SCENARIO --fit FILE --benchmark-nodes N",
            .summary = "describe or check a network, or write its files for SimGrid",
            .details = "MODEL is one of:\n"
                       "  aries, fat-tree or flat (see `pcollsim info platform.model`);\n"
                       "  a preset such as daint-like (see `pcollsim info presets`);\n"
                       "  a spec file with the keys of `platform:`, named *.yaml or with a slash;\n"
                       "  those keys themselves, such as '{model: fat-tree, taper: 2}';\n"
                       "  a file with the output of " PCS_BENCHMARK_TOOLS ".\n"
                       "\n"
                       "SCENARIO is a scenario file, a result folder or a shipped name. Its\n"
                       "network is written with its ranks, placement, seed and costs, for plain\n"
                "smpirun.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct platform_options),
    .run = run,
};
