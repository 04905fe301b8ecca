/*
 * pcollsim bench: what the same runs take on the built-in machine, under SMPI, and of SMPI for its
 * messages alone. Each is a process of its own, as for users, so that its start counts.
 */
#include <errno.h>
#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics_double.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/app/launch/child.h"
#include "sim/app/launch/smpirun.h"
#include "sim/app/results/folder.h"
#include "sim/cli/batch.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/text_table.h"
#include "sim/version/installed.h"

#define RANKS_MIN 64
#define REPETITIONS_MAX 20
#define ROWS_MAX 32

struct bench_options {
    uint64_t ranks, repetitions;
    bool markdown;
};

#define VALUE(member) .offset = offsetof(struct bench_options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "N", .type = PCS_OPTION_COUNT, VALUE(ranks),
     .standard = 1024, .least = RANKS_MIN, .most = PCS_RANKS_MAX,
     .help = "measure with 64, 256, ... up to N ranks; default: 1024"},
    {.name = "repetitions", .argument = "N", .type = PCS_OPTION_COUNT, VALUE(repetitions),
     .standard = 3, .least = 1, .most = REPETITIONS_MAX,
     .help = "how often each run is measured, in turn with the others; default: 3"},
    {.name = "markdown", .type = PCS_OPTION_FLAG, VALUE(markdown),
     .help = "print the page docs/performance.md"},
    {.name = NULL},
};
/* clang-format on */

enum program { BUILT_IN, SMPI, BARE, PROGRAMS };

/** What a run has taken, in each repetition. */
struct cost {
    double cpu_s[REPETITIONS_MAX], memory[REPETITIONS_MAX];
    double times[REPETITIONS_MAX]; /**< the processor time of the built-in machine */
};

struct row {
    const char *network, *kind;
    int ranks;
    struct cost costs[PROGRAMS];
};

struct bench {
    struct row rows[ROWS_MAX];
    size_t rows_n, repetitions;
    char *file, *folder;    /* the scenario; where the programs run */
    struct pcs_error error; /* of the first run that has failed; or "" */
};

/* ---- a run ------------------------------------------------------------------------------------
 */

static int load(const struct bench *bench, const struct row *row, struct pcs_scenario *scenario,
                struct pcs_error *error)
{
    char texts[3][64];
    const char *const overrides[] = {texts[0], texts[1], texts[2]};

    snprintf(texts[0], sizeof texts[0], "ranks=%d", row->ranks);
    snprintf(texts[1], sizeof texts[1], "platform={model: %s}", row->network);
    snprintf(texts[2], sizeof texts[2], "collective.kind=%s", row->kind);
    return pcs_scenario_load(bench->file, overrides, 3, scenario, error);
}

/** @param scenario  is in the folder. @return 0, or -1 with the error */
static int run_program(enum program program, const struct pcs_scenario *scenario,
                       const char *folder, const atomic_bool *stop, struct pcs_child_result *result,
                       struct pcs_error *error)
{
    char arguments[64];
    snprintf(arguments, sizeof arguments, "%u %d", scenario->steps,
             (int)scenario->collective.bytes);
    char *line = pcs_smpirun_line(scenario, pcs_installed_program("pcollsim-bare"), arguments);
    /* smpirun takes blanks in TMPDIR for ends of words; nothing is put there. */
    const char *const bare[] = {"env", "-u", "TMPDIR", "sh", "-c", line, NULL};
    const char *const ours[] = {"/proc/self/exe",
                                "run",
                                "scenario.yaml",
                                "--machine",
                                program == SMPI ? "smpi" : "built-in",
                                "-o",
                                "result",
                                "--force",
                                "-q",
                                NULL};
    const struct pcs_child child = {
        .argv = program == BARE ? bare : ours, .folder = folder, .stop = stop};

    int rc = line ? pcs_child_run(&child, result) : -1;
    if (rc < 0)
        pcs_error_set(error, "cannot run it: %s", strerror(errno));
    else if (result->exit_code != 0)
        rc = pcs_error_set(error, "no result: %.400s", result->messages);
    free(line);
    return rc;
}

/** The programs of a row follow each other, the rows too, and then all again: what disturbs the
 *  machine for a while disturbs all that are compared. */
static void measure(void *context, size_t i, const atomic_bool *stop)
{
    struct bench *bench = context;
    const enum program program = i % PROGRAMS;
    const size_t repetition = i / PROGRAMS / bench->rows_n;
    struct row *row = &bench->rows[i / PROGRAMS % bench->rows_n];
    struct pcs_child_result result = {.messages = NULL};
    struct pcs_scenario scenario = {.name = NULL};
    struct pcs_error error;

    if (*bench->error.text)
        return;
    if (load(bench, row, &scenario, &error) < 0 ||
        pcs_smpirun_write_files(&scenario, bench->folder, &error) < 0 ||
        run_program(program, &scenario, bench->folder, stop, &result, &error) < 0)
        bench->error = error;
    row->costs[program].cpu_s[repetition] = result.cpu_s;
    row->costs[program].memory[repetition] = result.memory;
    pcs_child_fini(&result);
    pcs_scenario_fini(&scenario);
}

/* ---- the answer -------------------------------------------------------------------------------
 */

/* For "%.*f": 9.1, 13. */
#define TWO_DIGITS(value) (value) < 9.95, (value)

/** Compare, and put the repetitions in order of size: what is least, most and in the middle. */
static void sort(struct bench *bench)
{
    const size_t n = bench->repetitions;

    for (struct row *row = bench->rows; row < bench->rows + bench->rows_n; row++) {
        /* What the others are compared with comes last. */
        for (int p = PROGRAMS - 1; p >= BUILT_IN; p--) {
            struct cost *cost = &row->costs[p];
            for (size_t i = 0; i < n; i++)
                cost->times[i] = cost->cpu_s[i] / row->costs[BUILT_IN].cpu_s[i];
            gsl_sort(cost->times, 1, n);
            gsl_sort(cost->cpu_s, 1, n);
            gsl_sort(cost->memory, 1, n);
        }
    }
}

static double median_of(const struct bench *bench, const double *sorted)
{
    return gsl_stats_median_from_sorted_data(sorted, 1, bench->repetitions);
}

static void print_sentence(const struct bench *bench, enum program program, const char *who)
{
    double low = INFINITY, high = 0;

    for (size_t i = 0; i < bench->rows_n; i++) {
        const double median = median_of(bench, bench->rows[i].costs[program].times);
        low = fmin(low, median);
        high = fmax(high, median);
    }
    printf("%s %.*f to %.*f times the processor time of the built-in machine.\n", who,
           TWO_DIGITS(low), TWO_DIGITS(high));
}

static void put_row(const struct bench *bench, const struct row *row, struct pcs_text_table *table)
{
    pcs_text_table_put(table, "%s", row->network);
    pcs_text_table_put(table, "%s", row->kind);
    pcs_text_table_put(table, "%d", row->ranks);
    pcs_text_table_put(table, "%.2g s", median_of(bench, row->costs[BUILT_IN].cpu_s));
    pcs_text_table_put(table, "%.0f",
                       median_of(bench, row->costs[BUILT_IN].memory) / row->ranks / 1024);
    for (enum program p = SMPI; p < PROGRAMS; p++) {
        const double *times = row->costs[p].times;
        pcs_text_table_put(table, "%.*f", TWO_DIGITS(median_of(bench, times)));
        pcs_text_table_put(table, "%.*f-%.*f", TWO_DIGITS(times[0]),
                           TWO_DIGITS(times[bench->repetitions - 1]));
    }
}

static const char notes[] =
    "- Each run is a process of its own, and its start counts: ten steps of\n"
    "  `workloads/scenarios/bench.yaml`, 64 KiB, ranks that arrive one by one.\n"
    "- *built-in*: processor time there. *x*: how many times as much SMPI takes, measured in "
    "turn;\n"
    "  median and range. These ratios say more about other computers than times do.\n"
    "- *bare*: recursive doubling with `MPI_Sendrecv` under SMPI and nothing else, the least that\n"
    "  a simulation of these messages takes there.\n"
    "- *KiB a rank*: the most memory of the process there, libraries in it.\n";

static int print_answer(const struct bench *bench, bool is_markdown)
{
    static const char *const headings[] = {"network", "kind",  "ranks",  "built-in", "KiB a rank",
                                           "SMPI x",  "range", "bare x", "range"};
    struct pcs_text_table table = {
        .headings = headings, .columns_n = sizeof headings / sizeof *headings, .left_n = 2};

    if (is_markdown)
        puts("# Performance\n");
    print_sentence(bench, SMPI, "SMPI takes");
    print_sentence(bench, BARE, "SMPI's messages alone take");
    putchar('\n');
    for (size_t i = 0; i < bench->rows_n; i++)
        put_row(bench, &bench->rows[i], &table);
    if (pcs_text_table_write(&table, is_markdown, stdout) < 0)
        return PCS_EXIT_FAILED;
    if (is_markdown)
        printf("\nMade by\n\n    pcollsim bench --ranks %d --repetitions %zu --markdown\n\n%s",
               bench->rows[bench->rows_n - 1].ranks, bench->repetitions, notes);
    return PCS_EXIT_GOOD;
}

/* ---- the command ------------------------------------------------------------------------------
 */

static void add_rows(struct bench *bench, uint64_t ranks_max)
{
    static const char *const networks[] = {"flat", "aries"}, *const kinds[] = {"sync", "solo"};

    for (int n = 0; n < 2; n++)
        for (uint64_t ranks = RANKS_MIN; ranks <= ranks_max; ranks *= 4)
            for (int k = 0; k < 2; k++)
                bench->rows[bench->rows_n++] =
                    (struct row){.network = networks[n], .kind = kinds[k], .ranks = (int)ranks};
}

/** @return an exit code, after a message */
static int measure_all(struct bench *bench)
{
    const struct pcs_batch batch = {.n = bench->rows_n * PROGRAMS * bench->repetitions,
                                    .threads = 1,
                                    .what = "runs",
                                    .work = measure,
                                    .context = bench};
    const int signal = pcs_batch_run(&batch);

    if (signal)
        fprintf(stderr, "pcollsim bench: interrupted; no result\n");
    return signal ? 128 + signal : *bench->error.text ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct bench_options *values = parsed;
    struct bench bench = {.repetitions = values->repetitions,
                          .file = pcs_data_file(PCS_SCENARIOS "/bench.yaml")};
    int code = PCS_EXIT_FAILED;

    (void)operands_n;
    (void)operands;
    add_rows(&bench, values->ranks);
    bench.folder = bench.file ? pcs_temporary_folder(&bench.error) : NULL;
    if (bench.folder) {
        code = measure_all(&bench);
        pcs_folder_remove(bench.folder);
    }
    if (code == PCS_EXIT_FAILED && *bench.error.text)
        fprintf(stderr, "pcollsim bench: %s\n", bench.error.text);
    if (code == PCS_EXIT_GOOD) {
        sort(&bench);
        code = print_answer(&bench, values->markdown);
    }
    free(bench.folder);
    free(bench.file);
    return code;
}

const struct pcs_command pcs_command_bench = {
    .usage =
        {
            .name = "bench",
            .synopsis = "[--ranks N] [--repetitions N] [--markdown]",
            .summary = "processor time and memory, beside SimGrid's SMPI",
            .details =
                "Runs sync and solo on two networks, on the built-in machine and under SMPI, and\n"
                "SMPI's messages alone, in turn. Prints how many times as much SMPI takes.",
            .options = options,
        },
    .values_size = sizeof(struct bench_options),
    .run = run,
};
