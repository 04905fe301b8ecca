/*
 * pcollsim workload: what a delay model does, before it is used in a run.
 *
 * The ranks of a run draw step by step, from the streams that a run with seed 1 uses.
 */
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_sort_double.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/cli/command.h"
#include "sim/cli/figure_text.h"
#include "sim/cli/output_file.h"
#include "sim/cli/text_table.h"
#include "sim/scenario/delay_spec.h"
#include "sim/text/quantity.h"
#include "workloads/distribution.h"

#define RANKS_STANDARD 8
#define SAMPLES_MAX 100000000 /* 800 MB */

struct options {
    uint64_t ranks, samples;
    const char *work, *output;
};

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "P", .type = PCS_OPTION_COUNT,
     .offset = offsetof(struct options, ranks), .least = 1, .most = PCS_RANKS_MAX,
     .help = "ranks; default: those of the trace or the amounts, or 8"},
    {.name = "samples", .argument = "N", .type = PCS_OPTION_COUNT,
     .offset = offsetof(struct options, samples), .standard = 100000, .least = 1,
     .most = SAMPLES_MAX, .help = "draws of all ranks together"},
    {.name = "work", .argument = "TIME", .type = PCS_OPTION_TEXT,
     .offset = offsetof(struct options, work),
     .help = "work of a step, which noise needs to know"},
    {.name = "output", .letter = 'o', .argument = "FILE", .type = PCS_OPTION_TEXT,
     .offset = offsetof(struct options, output),
     .help = "write the figures as CSV too, - for stdout instead of the table"},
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

/** Check the options against the model, and find the number of ranks. @return 0, or -1 after a
 *  message */
static int check(const struct options *values, const struct pcs_delay_spec *spec, int *ranks,
                 double *work_s)
{
    const char *wrong = values->work ? pcs_quantity_seconds(values->work, work_s) : NULL;
    struct pcs_error line;

    *ranks = values->ranks > 0 ? (int)values->ranks : ranks_of(spec);
    *ranks = *ranks > 0 ? *ranks : RANKS_STANDARD;
    if (wrong) {
        pcs_usage_refuse(usage(), "--work %s: %s; expected a time with its unit, such as 10ms",
                         values->work, wrong);
    } else if (!values->work && pcs_delay_find(spec, &pcs_noise)) {
        pcs_usage_refuse(usage(), "--work is missing; noise is what the work of a step meets");
    } else if ((wrong = pcs_delay_check(spec, *ranks)) != NULL) {
        pcs_usage_refuse(usage(), "--ranks %d: %s; expected as many as the model fits", *ranks,
                         wrong);
    } else {
        const char *repeated = pcs_delay_spec_tell(spec, *ranks, 0, &line);
        if (repeated)
            fprintf(stderr, "%s\n", repeated);
        return 0;
    }
    return -1;
}

/* ---- figures ----------------------------------------------------------------------------------
 */

enum { MEAN, SLOWEST, FASTEST, DEVIATION, MEDIAN, MOST, NEARLY_ALL, FIGURES };

static const char *const names[FIGURES] = {
    [MEAN] = "mean",
    [SLOWEST] = "slowest rank",
    [FASTEST] = "fastest rank",
    [DEVIATION] = "standard deviation",
    [MEDIAN] = "median",
    [MOST] = "quantile 90 %",
    [NEARLY_ALL] = "quantile 99 %",
};

/** Draw whole steps, into @p draws, step after step. @return whether there was memory */
static bool draw(const struct pcs_delay_spec *spec, size_t ranks, size_t steps, double work_s,
                 double *draws)
{
    bool is_good = true;

    for (size_t rank = 0; is_good && rank < ranks; rank++) {
        struct pcs_delay *delay =
            pcs_delay_create(spec, 1, PCS_PURPOSE_DELAY, (int)rank, (int)ranks);
        double clock_s = 0;
        is_good = delay != NULL;
        for (size_t step = 0; is_good && step < steps; step++) {
            draws[step * ranks + rank] = pcs_delay_next(delay, clock_s, work_s);
            clock_s += work_s + draws[step * ranks + rank];
        }
        pcs_delay_destroy(delay);
    }
    return is_good;
}

static void find_figures(double *draws, size_t ranks, size_t steps, double figures[FIGURES])
{
    const size_t n = ranks * steps;

    for (size_t step = 0; step < steps; step++) {
        figures[SLOWEST] += gsl_stats_max(draws + step * ranks, 1, ranks) / (double)steps;
        figures[FASTEST] += gsl_stats_min(draws + step * ranks, 1, ranks) / (double)steps;
    }
    figures[MEAN] = gsl_stats_mean(draws, 1, n);
    figures[DEVIATION] = n > 1 ? gsl_stats_sd(draws, 1, n) : 0;
    gsl_sort(draws, 1, n);
    figures[MEDIAN] = gsl_stats_quantile_from_sorted_data(draws, 1, n, 0.5);
    figures[MOST] = gsl_stats_quantile_from_sorted_data(draws, 1, n, 0.9);
    figures[NEARLY_ALL] = gsl_stats_quantile_from_sorted_data(draws, 1, n, 0.99);
}

/* ---- output -----------------------------------------------------------------------------------
 */

static int print_table(int ranks, const double *figures)
{
    static const char *const headings[] = {"figure", "value"};
    struct pcs_text_table table = {.headings = headings, .columns_n = 2, .left_n = 1};
    char text[PCS_FIGURE_TEXT_SIZE];

    pcs_figure_text(figures[SLOWEST], "s", text);
    printf("On average the slowest of %d ranks takes %s", ranks, text);
    if (figures[MEAN] > 0)
        printf(", %.3g times the mean", figures[SLOWEST] / figures[MEAN]);
    printf(".\n\n");
    for (int i = 0; i < FIGURES; i++) {
        pcs_text_table_put(&table, "%s", names[i]);
        pcs_figure_text(figures[i], "s", text);
        pcs_text_table_put(&table, "%s", text);
    }
    return pcs_text_table_write(&table, false, stdout) < 0 ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

static int print_csv(const void *figures, FILE *out)
{
    fputs("figure,seconds\n", out);
    for (int i = 0; i < FIGURES; i++)
        fprintf(out, "%s,%s\n", names[i], pcs_quantity_print(((const double *)figures)[i]).text);
    return 0;
}

static int draw_and_write(const struct options *values, const struct pcs_delay_spec *spec,
                          int ranks, double work_s)
{
    const size_t steps = (values->samples + (size_t)ranks - 1) / (size_t)ranks;
    double *draws = calloc(steps * (size_t)ranks, sizeof *draws), figures[FIGURES] = {0};
    int code = PCS_EXIT_GOOD;

    if (!draws || !draw(spec, (size_t)ranks, steps, work_s, draws)) {
        fprintf(stderr, "pcollsim workload: out of memory\n");
        code = PCS_EXIT_FAILED;
    } else {
        find_figures(draws, (size_t)ranks, steps, figures);
        if (values->output)
            code = pcs_output_file_write("workload", values->output, print_csv, figures);
        if (code == PCS_EXIT_GOOD && !(values->output && strcmp(values->output, "-") == 0))
            code = print_table(ranks, figures);
    }
    free(draws);
    return code;
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct options *values = parsed;
    struct pcs_delay_spec spec = {.distribution = NULL};
    struct pcs_error error;
    double work_s = 0;
    int ranks, code = PCS_EXIT_BAD;

    (void)operands_n;
    if (pcs_delay_spec_parse(operands[0], &spec, &error) < 0)
        fprintf(stderr, "%s\n", error.text);
    else if (check(values, &spec, &ranks, &work_s) == 0)
        code = draw_and_write(values, &spec, ranks, work_s);
    pcs_delay_spec_fini(&spec);
    return code;
}

const struct pcs_command pcs_command_workload = {
    .usage =
        {
            .name = "workload",
            .synopsis = "MODEL [--ranks P]",
            .summary = "what a delay model does: mean, slowest and fastest rank, quantiles",
            .details = "MODEL is such as '{distribution: exponential, mean: 1ms}';\n"
                       "`pcollsim info distributions` lists all.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct options),
    .run = run,
};
