/*
 * pcollsim workload import: a trace from logs and profiles.
 */
#include <inttypes.h>
#include <limits.h>
#include <string.h>

#include "analysis/number.h"
#include "sim/cli/command.h"
#include "sim/cli/import_files.h"
#include "sim/cli/output_file.h"

struct options {
    const char *output, *layers;
    struct pcs_import_values import;
};

#define TEXT(member) .type = PCS_OPTION_TEXT, .offset = offsetof(struct options, member)

/* clang-format off */
static const struct pcs_option rows[] = {
    {.name = "output", .letter = 'o', .argument = "FILE", TEXT(output),
     .help = "the trace, which {distribution: trace, file: FILE} reads; default: stdout"},
    {.name = "layers", .argument = "FILE", TEXT(layers),
     .help = "write buckets and when they are ready, for collective.layers; from PyTorch profiles"},
    PCS_IMPORT_OPTIONS(struct options, import),
    {.name = NULL},
};
/* clang-format on */

static const struct pcs_usage *usage(void)
{
    return &pcs_command_import.usage;
}

/* ---- output -----------------------------------------------------------------------------------
 */

static int print_trace(const void *context, FILE *out)
{
    const struct pcs_import_result *result = context;
    char seconds[PCS_NUMBER_SIZE];

    fputs("rank,step,seconds\n", out);
    for (int rank = 0; rank < result->table->ranks; rank++) {
        for (uint32_t step = 0; step < result->table->steps; step++) {
            pcs_number_write(seconds, pcs_trace_at(result->table, rank, step));
            fprintf(out, "%d,%" PRIu32 ",%s\n", rank, step, seconds);
        }
    }
    return 0;
}

static int print_layers(const void *context, FILE *out)
{
    const struct pcs_layers *layers = ((const struct pcs_import_result *)context)->layers;

    fprintf(out, "name,elements%s\n", layers->ready ? ",ready" : "");
    for (size_t i = 0; i < layers->n; i++) {
        fprintf(out, "bucket%zu,%" PRIu64, layers->n - i,
                layers->starts[i + 1] - layers->starts[i]);
        if (layers->ready)
            fprintf(out, ",%.4g", layers->ready[i]);
        fputc('\n', out);
    }
    return 0;
}

static void tell(const struct options *values, const struct pcs_import_result *result)
{
    const bool to_stdout = !values->output || strcmp(values->output, "-") == 0;
    FILE *out = to_stdout ? stderr : stdout;

    fputs(result->found, out);
    if (result->holds_waiting) {
        fflush(out);
        fputs("warning: ", stderr);
        pcs_import_explain_waiting(result, stderr);
    }
}

static int write_all(const struct options *values, const struct pcs_import_result *result)
{
    int code = PCS_EXIT_GOOD;

    if (values->layers && !result->layers) {
        fprintf(
            stderr,
            "%s: no sizes of buckets in the files; expected PyTorch profiles of 2024 or later\n",
            values->layers);
        return PCS_EXIT_BAD;
    }
    if (values->layers)
        code = pcs_output_file_write(usage()->name, values->layers, print_layers, result);
    if (code == PCS_EXIT_GOOD)
        code = pcs_output_file_write(usage()->name, values->output ? values->output : "-",
                                     print_trace, result);
    if (code == PCS_EXIT_GOOD)
        tell(values, result);
    return code;
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct options *values = parsed;
    struct pcs_import_result result;

    int code = pcs_import_files(usage(), &values->import, operands_n, operands, &result);
    if (code == PCS_EXIT_GOOD) {
        code = write_all(values, &result);
        pcs_import_result_fini(&result);
    }
    return code;
}

const struct pcs_command pcs_command_import = {
    .usage =
        {
            .name = "workload import",
            .synopsis = "FILES... [-o steps.csv]",
            .summary = "make a trace of your own logs and profiles",
            .details = "FILES are CSV logs (a row for each rank and step, a column or a file for "
                       "each rank, exports\n"
                       "of TensorBoard and wandb), PyTorch profiles (a .json or .json.gz for each "
                       "rank), or a\n"
                       "Horovod timeline. The trace has the time that each rank computes in each "
                       "step, free of\n"
                       "waiting for others. Ranks and steps are numbered from 0; steps that not "
                       "all ranks have are\n"
                       "left out.",
            .options = rows,
            .operands_min = 1,
            .operands_max = INT_MAX,
        },
    .values_size = sizeof(struct options),
    .run = run,
};
