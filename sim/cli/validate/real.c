#include "sim/cli/validate/real.h"

#include <stdio.h>
#include <stdlib.h>

#include "analysis/figure_text.h"
#include "sim/base/text/terminal.h"
#include "sim/base/text/text_table.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/messages.h"
#include "sim/run/batch.h"
#include "sim/run/simulate.h"

static const char *const kinds[] = {"solo", "majority", "sync"};
#define KINDS (sizeof kinds / sizeof *kinds)

/* Of each kind the real run, then the simulated one. */
static const enum pcs_simulator machines[] = {PCS_ON_MPI, PCS_ON_BUILT_IN};
#define MACHINES (sizeof machines / sizeof *machines)

struct run {
    struct pcs_scenario scenario;
    enum pcs_status status;
    struct pcs_summary_figures figures;
    struct pcs_error error;
};

static void work(void *context, size_t i, const atomic_bool *stop)
{
    struct run *run = (struct run *)context + i;
    struct pcs_recorder recorder = {.stop = stop};

    run->status = pcs_simulate_on(machines[i % MACHINES], &run->scenario, &recorder, &run->error);
    run->figures = recorder.figures;
}

/* ---- what is said -----------------------------------------------------------------------------
 */

static void print_table(const struct run *runs)
{
    static const char *const headings[] = {"kind", "ranks on time", "simulated", "a call takes",
                                           "simulated"};
    struct pcs_text_table table = {.headings = headings, .columns_n = 5, .left_n = 1};

    for (size_t k = 0; k < KINDS; k++) {
        const struct run *pair = &runs[k * MACHINES];
        pcs_text_table_put(&table, "%s", kinds[k]);
        for (size_t m = 0; m < MACHINES; m++)
            pcs_text_table_put(&table, "%.1f", pair[m].figures.active_mean);
        for (size_t m = 0; m < MACHINES; m++) {
            char time[PCS_FIGURE_TEXT_SIZE];
            pcs_figure_text(pair[m].figures.latency_mean_s, "s", time);
            pcs_text_table_put(&table, "%s", time);
        }
    }
    pcs_text_table_write(&table, PCS_AS_TEXT, stdout);
}

static void print(const struct run *runs)
{
    const int ranks = runs[0].scenario.ranks, cores_n = pcs_processors();

    pcs_terminal_wrap(&stdout);
    printf("%d processes on %d cores; rank i comes i ms late to each step.\n\n", ranks, cores_n);
    print_table(runs);
    puts("\nComparable: which ranks are on time, and how long they wait for each other.\n"
         "Both are made by delays of milliseconds.");
    if (cores_n < ranks)
        puts("Not comparable here: how long messages take. There are fewer cores than\n"
             "processes, so a rank first waits for a core, often longer than for any message.\n"
             "It also comes later than it should, and others may be on time with it.");
    else
        puts("Not comparable: how long messages take. The simulated network differs from this\n"
             "computer's memory.");
}

/* ---- the runs ---------------------------------------------------------------------------------
 */

/** @return an exit code, after a message */
static int load(struct run *runs)
{
    char *path = pcs_data_file(PCS_SCENARIOS "/microbench.yaml");
    int code = path ? PCS_EXIT_GOOD : PCS_EXIT_BAD;

    for (size_t i = 0; i < KINDS * MACHINES && code == PCS_EXIT_GOOD; i++) {
        char kind[64];
        const char *const overrides[] = {kind};
        snprintf(kind, sizeof kind, "collective.kind=%s", kinds[i / MACHINES]);
        if (pcs_scenario_load(path, overrides, 1, &runs[i].scenario, &runs[i].error) < 0) {
            fprintf(stderr, "%s\n", runs[i].error.text);
            code = PCS_EXIT_BAD;
        }
    }
    free(path);
    return code;
}

/** One after the other: they would disturb each other. @return an exit code, after a message */
static int run_all(struct run *runs, bool is_quiet)
{
    const struct pcs_batch batch = {.n = KINDS * MACHINES,
                                    .threads = 1,
                                    .display = pcs_cli_progress("runs", is_quiet),
                                    .work = work,
                                    .context = runs};
    const int signal = pcs_batch_run(&batch);

    if (signal) {
        fprintf(stderr, "pcollsim validate: interrupted; no result\n");
        return 128 + signal;
    }
    for (size_t i = 0; i < KINDS * MACHINES; i++) {
        if (runs[i].status != PCS_OK) {
            fprintf(stderr, "pcollsim validate: %s\n", runs[i].error.text);
            return (int)runs[i].status;
        }
    }
    return PCS_EXIT_GOOD;
}

int pcs_validate_real(bool is_quiet)
{
    struct run runs[KINDS * MACHINES] = {0};
    int code = load(runs);

    if (code == PCS_EXIT_GOOD)
        code = run_all(runs, is_quiet);
    if (code == PCS_EXIT_GOOD)
        print(runs);
    for (size_t i = 0; i < KINDS * MACHINES; i++)
        pcs_scenario_fini(&runs[i].scenario);
    return code;
}
