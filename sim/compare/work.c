/*
 * What is the same under all rules: how long ranks compute, the network, the gradient.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/cli/command.h"
#include "sim/compare/comparison.h"
#include "sim/cli/data_files.h"
#include "sim/scenario/cluster.h"

/* Where the user says nothing. */
#define RANKS 64
#define PLATFORM "h100-ndr"
#define GRADIENT "400MB"

/* Fewer measured ones say little. */
#define STEPS_FEW 20

/* While scenarios are read: `every` divides it, whatever it is, up to 16, or 500. */
#define STEPS_READ 36036000

/* ---- the workload ---------------------------------------------------------------------------- */

/* A name without a folder and an extension is that of a scenario that comes with the program, if
 * there is no such file. */
static bool is_scenario(const char *operand)
{
    const char *dot = strrchr(operand, '.');

    return (dot && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0)) ||
           (!strpbrk(operand, "./") && access(operand, F_OK) != 0);
}

static int read_measured(struct pcs_comparison *c, int files_n, char **files)
{
    const struct pcs_import_values *import = &c->values->import;
    const char *slash = strrchr(files[0], '/');
    const int code =
        pcs_import_files(&pcs_command_compare.usage, import, files_n, files, &c->measured);

    if (code != PCS_EXIT_GOOD)
        return code;
    if (c->measured.holds_waiting ||
        (c->measured.table->ranks == 1 && !import->times_are_compute)) {
        fputs("These times cannot tell what not waiting gains:\n", stdout);
        pcs_import_explain_waiting(&c->measured, stdout);
        return PCS_EXIT_BAD;
    }
    const int length = snprintf(c->work, sizeof c->work, "%.200s", slash ? slash + 1 : files[0]);
    if (files_n > 1)
        snprintf(c->work + length, sizeof c->work - (size_t)length, " and %d more", files_n - 1);
    return PCS_EXIT_GOOD;
}

static int read_workload(struct pcs_comparison *c, int operands_n, char **operands)
{
    const struct pcs_import_values *import = &c->values->import;
    const bool is_distribution = operands[0][0] == '{';

    if (!is_distribution && !is_scenario(operands[0]))
        return read_measured(c, operands_n, operands);
    if (operands_n > 1 || import->only_ranks || import->unit || import->column) {
        pcs_usage_refuse(&pcs_command_compare.usage,
                         "%s: no measured times; expected it alone, without --only-ranks, --unit "
                         "and --column",
                         operands[0]);
        return PCS_EXIT_BAD;
    }
    snprintf(c->work, sizeof c->work, "%s", operands[0]);
    if (is_distribution)
        pcs_words_add(&c->settings, "workload.compute=%s", operands[0]);
    else
        c->path = pcs_input_file(PCS_SCENARIOS, operands[0]);
    return is_distribution || c->path ? PCS_EXIT_GOOD : PCS_EXIT_BAD;
}

/* ---- options --------------------------------------------------------------------------------- */

static void add_settings(struct pcs_comparison *c)
{
    const struct pcs_compare_values *values = c->values;
    const char *gradient = values->gradient;

    if (!c->path) {
        pcs_words_add(&c->settings, "ranks=%d",
                      c->measured.table ? c->measured.table->ranks : RANKS);
        pcs_words_add(&c->settings, "platform={preset: " PLATFORM "}");
        pcs_words_add(&c->settings, "collective.bytes=" GRADIENT);
    }
    if (values->ranks)
        pcs_words_add(&c->settings, "ranks=%s", values->ranks);
    if (values->platform)
        pcs_words_add(&c->settings, "platform={%s: \"%s\"}", pcs_cluster_key(values->platform),
                      values->platform);
    if (gradient)
        pcs_words_add(&c->settings, "collective.%s=%s",
                      isdigit((unsigned char)*gradient) ? "bytes" : "layers", gradient);
    else if (c->measured.layers)
        pcs_words_add(&c->settings, "collective.elements=%llu",
                      (unsigned long long)pcs_layers_elements(c->measured.layers));
    pcs_words_add(&c->settings, "barrier=false");
    pcs_words_add(&c->settings, "steps=%d", STEPS_READ);
    pcs_words_add(&c->settings, "collective.kind=sync");
    c->platform = values->platform ? values->platform
                  : c->path        ? "the scenario's platform"
                                   : PLATFORM;
}

/* ---- what was read --------------------------------------------------------------------------- */

/* As in the files; copies go on counting. */
static void name_ranks(struct pcs_comparison *c, int ranks)
{
    int next = 0;

    for (char **name = c->measured.names; name && *name; name++) {
        pcs_words_add(&c->names, "%s", *name);
        next = isdigit((unsigned char)**name) ? atoi(*name) + 1 : c->names.items_n;
    }
    while (c->names.items_n < ranks && !c->names.failed)
        pcs_words_add(&c->names, "%d", next++);
}

/* What was found in the files, and what becomes of it. */
static void tell_measured(const struct pcs_comparison *c, int ranks)
{
    const struct pcs_delay_table *table = c->measured.table;
    const struct pcs_trace_spread spread = pcs_trace_spread(table);

    fputs(c->measured.found, stderr);
    if (table->steps < STEPS_FEW)
        fprintf(stderr, "warning: %u step%s few; some hundred say more\n", table->steps,
                table->steps == 1 ? " is" : "s are");
    if (spread.odd_share > 0.5 && table->steps > 3)
        fprintf(stderr,
                "warning: step %u of %u holds %.0f %% of all waiting. If it is no usual one, such "
                "as\nthe first or one with a checkpoint, leave it out: it makes the answer\n",
                spread.odd_step + 1, table->steps, 100 * spread.odd_share);
    if (ranks < table->ranks)
        fprintf(stderr, "the first %d of them are taken\n", ranks);
    if (ranks <= table->ranks)
        return;
    fprintf(stderr, "%d rank%s for %d: each copy goes through the steps from a random one on\n",
            table->ranks, table->ranks == 1 ? " stands" : "s stand", ranks);
    if (spread.ranks > spread.steps && spread.ranks > spread.rest)
        fputs("warning: above all, some ranks are always slower than others. These are copied, "
              "too:\nwhether there are as many in a larger job, the files do not say\n",
              stderr);
}

int pcs_compare_read_work(struct pcs_comparison *c, int operands_n, char **operands)
{
    const int code = read_workload(c, operands_n, operands);

    if (code == PCS_EXIT_GOOD)
        add_settings(c);
    return code;
}

void pcs_compare_tell_work(struct pcs_comparison *c)
{
    const int ranks = c->rules[0].scenario.ranks;

    name_ranks(c, ranks);
    if (c->measured.table)
        tell_measured(c, ranks);
}
