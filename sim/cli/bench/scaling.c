#include "sim/cli/bench/scaling.h"

#include <errno.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/terminal.h"
#include "sim/base/text/text_table.h"
#include "sim/cli/command.h"
#include "sim/run/results/folder.h"

#define WORDS_MAX 12

#define WORK "{distribution: lognormal, median: 400ms, sigma: 0.2}"
#define COMPARE(ranks, seeds)                                                                      \
    ranks,                                                                                         \
    {                                                                                              \
        "compare", WORK, "--ranks=" #ranks, "--seeds=" #seeds                                      \
    }
#define BUCKETS(preset, n)                                                                         \
    "--set=platform={preset: " preset "}", "--set=workload.compute=" WORK,                         \
        "--set=collective={kind: quorum, arrivals: 50%, schedule: auto, bytes: 400MB, overlap: "   \
        "true, buckets: " #n "}"
#define DOUBLING(kind) "--set=collective.kind=" kind, "--set=collective.bytes=512"
#define RUN(file, ranks, steps, ...)                                                               \
    ranks,                                                                                         \
    {                                                                                              \
        "run", file, "--force", "--set=ranks=" #ranks, "--set=steps=" #steps, __VA_ARGS__          \
    }
#define RESNET "--set=collective.layers=resnet50", "--set=collective.overlap=true"

/* The benchmark writes these jobs itself, since other builds do not ship them. */
#define LARGE_JOB                                                                                  \
    "format: 2\nranks: 256\nsteps: 4\nworkload: {compute: " WORK "}\noutput: {trace: summary}\n"
static const struct {
    const char *name, *text;
} files[] = {
    {"aries.yaml", LARGE_JOB "platform: {model: aries}\ncollective: {kind: solo, bytes: 100MB}\n"},
    {"tree.yaml", LARGE_JOB "platform: {model: fat-tree, taper: 4}\nplacement: random\n"
                            "collective: {kind: majority, bytes: 100MB}\n"},
    {"lockstep.yaml", "format: 2\nranks: 64\nplatform: {model: flat}\noutput: {trace: summary}\n"
                      "collective: {kind: sync, bytes: 512, schedule: recursive-doubling, "
                      "in_place: false}\n"},
    {"servers.yaml",
     "format: 2\nranks: 64\nplatform: {model: fat-tree}\nplacement: random\n"
     "collective: {kind: parameter-server, bytes: 16MiB, servers: 8, arrivals: 100%}\n"
     "workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}\n"},
};

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): the macros join options with their values. */
static const struct command {
    const char *suite, *name;
    bool has_baseline; /* false where another build may take hours or lack the machine */
    int ranks;
    const char *words[WORDS_MAX];
} commands[] = {
    {"compare", "5 seeds", true, COMPARE(256, 5)},
    {"compare", "5 seeds", true, COMPARE(1024, 5)},
    {"compare", "5 seeds", false, COMPARE(16384, 5)},
    {"compare", "1 seed", false, COMPARE(131072, 1)},
    {"buckets", "built-in, h100-ndr, 32 buckets", true,
     RUN("bench", 16, 10, BUCKETS("h100-ndr", 32))},
    {"buckets", "built-in, h100-ndr, 256 buckets", true,
     RUN("bench", 16, 10, BUCKETS("h100-ndr", 256))},
    {"buckets", "built-in, edr-fat-tree, 32 buckets", true,
     RUN("bench", 16, 10, BUCKETS("edr-fat-tree", 32))},
    {"buckets", "built-in, edr-fat-tree, 256 buckets", true,
     RUN("bench", 16, 10, BUCKETS("edr-fat-tree", 256))},
    {"buckets", "rounds, h100-ndr, 1 bucket", false,
     RUN("bench", 1024, 1000, BUCKETS("h100-ndr", 1), "--machine=rounds")},
    {"buckets", "rounds, h100-ndr, 500 buckets", false,
     RUN("bench", 1024, 1000, BUCKETS("h100-ndr", 500), "--machine=rounds")},
    {"messages", "sync, 40 steps", true, RUN("bench", 1024, 40, DOUBLING("sync"))},
    {"messages", "solo, 40 steps", true, RUN("bench", 1024, 40, DOUBLING("solo"))},
    {"messages", "sync, 10 steps", true, RUN("bench", 4096, 10, DOUBLING("sync"))},
    {"messages", "solo, 10 steps", true, RUN("bench", 4096, 10, DOUBLING("solo"))},
    {"messages", "lockstep, 400 steps", true, RUN("lockstep.yaml", 64, 400, NULL)},
    {"messages", "lockstep, 20 steps", true, RUN("lockstep.yaml", 1024, 20, NULL)},
    {"messages", "lockstep, 3 steps", true, RUN("lockstep.yaml", 16384, 3, NULL)},
    {"congestion", "tree, majority, 4 buckets", true,
     RUN("tree.yaml", 1024, 1, "--set=collective.buckets=4", "--set=collective.overlap=true")},
    {"congestion", "tree, majority", true, RUN("tree.yaml", 4096, 1, NULL)},
    {"congestion", "tree, solo, ResNet-50", true,
     RUN("tree.yaml", 64, 1, "--set=collective.kind=solo", RESNET)},
    {"congestion", "aries, solo, ResNet-50", true, RUN("aries.yaml", 256, 1, RESNET)},
    {"congestion", "tree, majority, ring", true,
     RUN("tree.yaml", 1024, 1, "--set=collective.schedule=ring")},
    {"congestion", "full tree, 8 parameter servers", true, RUN("servers.yaml", 512, 1, NULL)},
    {"congestion",
     "tree, compare",
     false,
     1024,
     {"compare", "tree.yaml", "--ranks=1024", "--seeds=1", "--rules=solo, majority"}},
    {"smpi", "mpi, 100 MB, 4 steps", true, RUN("aries.yaml", 64, 4, "--set=collective.kind=mpi")},
    {"smpi", "solo, 100 MB, 1 step", true, RUN("aries.yaml", 1024, 1, "--machine=smpi")},
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */
#define COMMANDS countof(commands)

struct suite {
    const struct pcs_bench_scaling *request;
    struct pcs_bench_session *session;
    size_t n;
    struct row {
        const struct command *command;
        struct pcs_timing own, baseline;
    } rows[COMMANDS];
};

static bool is_selected(const struct pcs_bench_scaling *request, const struct command *command)
{
    return strcmp(command->suite, request->suite) == 0 && command->ranks <= request->ranks_max;
}

bool pcs_bench_scaling_has_cases(const struct pcs_bench_scaling *request)
{
    for (size_t i = 0; i < COMMANDS; i++) {
        if (is_selected(request, &commands[i]))
            return true;
    }
    return false;
}

static void run_command(struct suite *suite, struct row *row, bool is_baseline,
                        const atomic_bool *stop)
{
    const char *argv[WORDS_MAX + 4] = {is_baseline ? suite->request->baseline
                                                   : suite->session->program};
    char output[32];
    int n = 1;
    snprintf(output, sizeof output, "%s-%s", is_baseline ? "baseline" : "result",
             row->command->words[0]);
    for (const char *const *word = row->command->words; *word; word++)
        argv[n++] = *word;
    argv[n++] = "-o";
    argv[n] = output;
    if (!*suite->session->error.text)
        pcs_timing_add(is_baseline ? &row->baseline : &row->own, suite->session, argv, stop);
}

static void measure(void *context, size_t i, const atomic_bool *stop)
{
    struct suite *suite = context;
    struct row *row = &suite->rows[i % suite->n];
    run_command(suite, row, false, stop);
    if (suite->request->baseline && row->command->has_baseline)
        run_command(suite, row, true, stop);
}

static void put_memory(const struct pcs_timing *timing, struct pcs_text_table *table)
{
    pcs_text_table_put(table, "%.0f",
                       pcs_bench_spread_of(timing->memory_bytes, timing->n).median / 0x1p20);
}

static void put_baseline(const struct row *row, struct pcs_text_table *table)
{
    if (row->baseline.n == 0) {
        for (int column = 0; column < 4; column++)
            pcs_text_table_put(table, "-");
        return;
    }
    const struct pcs_bench_spread times = pcs_timing_ratio(&row->baseline, &row->own);
    pcs_text_table_put(table, "%.3g s",
                       pcs_bench_spread_of(row->baseline.cpu_s, row->baseline.n).median);
    pcs_text_table_put(table, "%.3g", times.median);
    pcs_text_table_put(table, "%.*f-%.*f", PCS_TWO_DIGITS(times.low), PCS_TWO_DIGITS(times.high));
    put_memory(&row->baseline, table);
}

static void print_table(const struct suite *suite)
{
    static const char *const headings[] = {"case",     "ranks",   "time",  "MiB",
                                           "baseline", "speedup", "range", "baseline MiB"};
    struct pcs_text_table table = {
        .headings = headings, .columns_n = suite->request->baseline ? 8 : 4, .left_n = 1};
    for (const struct row *row = suite->rows; row < suite->rows + suite->n; row++) {
        const struct pcs_timing *own = &row->own;
        pcs_text_table_put(&table, "%s", row->command->name);
        pcs_text_table_put(&table, "%d", row->command->ranks);
        pcs_text_table_put(&table, "%.3g s", pcs_bench_spread_of(own->cpu_s, own->n).median);
        put_memory(own, &table);
        if (suite->request->baseline)
            put_baseline(row, &table);
    }
    pcs_text_table_write(&table, suite->request->is_markdown ? PCS_AS_MARKDOWN : PCS_AS_TEXT,
                         stdout);
}

static void print_announcements(const struct suite *suite)
{
    pcs_terminal_wrap(&stdout);
    for (const struct row *row = suite->rows; row < suite->rows + suite->n; row++) {
        const struct pcs_timing *own = &row->own;
        if (own->announced_s > 0)
            printf("\n%s, %d ranks: it announced %.0f s and took %.2f times as long.\n",
                   row->command->name, row->command->ranks, own->announced_s,
                   pcs_bench_spread_of(own->cpu_s, own->n).median / own->announced_s);
    }
}

static int write_files(const char *directory)
{
    for (size_t i = 0; i < countof(files); i++) {
        FILE *out = pcs_file_in(directory, files[i].name, "we");
        const bool is_written = out && fputs(files[i].text, out) >= 0;
        if ((out && fclose(out) != 0) || !is_written) {
            fprintf(stderr, "pcollsim bench: cannot write %s/%s: %s\n", directory, files[i].name,
                    strerror(errno));
            return PCS_EXIT_FAILED;
        }
    }
    return PCS_EXIT_GOOD;
}

int pcs_bench_scaling_run(const struct pcs_bench_scaling *request,
                          struct pcs_bench_session *session)
{
    struct suite suite = {.request = request, .session = session};
    for (size_t i = 0; i < COMMANDS; i++) {
        if (is_selected(request, &commands[i]))
            suite.rows[suite.n++].command = &commands[i];
    }
    int code = write_files(session->directory);
    if (code == PCS_EXIT_GOOD)
        code = pcs_bench_measure_all(session, suite.n * session->repetitions, measure, &suite);
    if (code == PCS_EXIT_GOOD) {
        print_table(&suite);
        print_announcements(&suite);
    }
    return code;
}
