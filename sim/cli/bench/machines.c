#include "sim/cli/bench/machines.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/run.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/installed.h"
#include "sim/cli/data_files.h"
#include "sim/run/launch/smpirun.h"
#include "sim/run/results/folder.h"

const struct pcs_bench_program_row pcs_bench_programs[PCS_BENCH_PROGRAMS] = {
    {"bare SMPI", "sync", NULL, PCS_BENCH_START_BARE, true},
    {"bare with tokens", "solo", NULL, PCS_BENCH_START_BARE, false},
    {"MPI_Allreduce", "mpi", "smpi", PCS_BENCH_START_SYNC, false},
    {"sync", "sync", "smpi", PCS_BENCH_START_SYNC, true},
    {"solo", "solo", "smpi", PCS_BENCH_START_SOLO, true},
    {"majority", "majority", "smpi", PCS_BENCH_START_SOLO, false},
    {"start-up bare", "sync", NULL, PCS_BENCH_START_BARE, false},
    {"start-up sync", "sync", "smpi", PCS_BENCH_START_SYNC, false},
    {"start-up solo", "solo", "smpi", PCS_BENCH_START_SOLO, false},
    {"built-in sync", "sync", "built-in", PCS_BENCH_START_BUILT_IN_SYNC, true},
    {"built-in solo", "solo", "built-in", PCS_BENCH_START_BUILT_IN_SOLO, true},
    {"start-up built-in sync", "sync", "built-in", PCS_BENCH_START_BUILT_IN_SYNC, false},
    {"start-up built-in solo", "solo", "built-in", PCS_BENCH_START_BUILT_IN_SOLO, false},
};

/* One run of one program. */
struct trial {
    struct pcs_bench_session *session;
    struct pcs_bench_case *of;
    enum pcs_bench_program program;
    bool is_counted;
    const atomic_bool *stop;
    struct pcs_scenario scenario;
};

static int load(struct trial *t, int bytes)
{
    const struct pcs_bench_program_row *row = &pcs_bench_programs[t->program];
    char texts[5][64];
    const char *const overrides[] = {texts[0], texts[1], texts[2], texts[3], texts[4]};
    snprintf(texts[0], sizeof texts[0], "ranks=%d", t->of->ranks);
    snprintf(texts[1], sizeof texts[1], "platform={model: %s}", t->of->network);
    snprintf(texts[2], sizeof texts[2], "collective.kind=%s", row->kind);
    snprintf(texts[3], sizeof texts[3], "collective.bytes=%d", bytes);
    snprintf(texts[4], sizeof texts[4], "steps=%d", row->start == t->program ? 1 : t->of->rounds);
    [[gnu::cleanup(pcs_free)]] char *file = pcs_data_file(PCS_SCENARIOS "/bench.yaml");
    return file ? pcs_scenario_load(file, overrides, 5, &t->scenario, &t->session->error)
                : pcs_error_set(&t->session->error, "the scenario bench.yaml is missing");
}

/* @param program  its path, which is released here */
static int run_smpirun(struct trial *t, char *program, const char *arguments)
{
    [[gnu::cleanup(pcs_free)]] char *line = pcs_smpirun_line(&t->scenario, program, arguments);
    const char *options = line ? strstr(line, " -np ") : NULL;
    const char *wrapper = t->is_counted ? " -wrapper 'valgrind --tool=callgrind'" : "";
    [[gnu::cleanup(pcs_free)]] char *wrapped =
        options ? pcs_text_format("%.*s%s%s", (int)(options - line), line, wrapper, options) : NULL;
    if (!wrapped)
        return pcs_error_set(&t->session->error, "cannot find the program for smpirun");
    /* smpirun takes blanks in TMPDIR for ends of words; nothing is put there. */
    const char *const argv[] = {"env", "-u", "TMPDIR", "sh", "-c", wrapped, NULL};
    return pcs_timing_add(&t->of->timings[t->program], t->session, argv, t->stop);
}

static int run_program(struct trial *t)
{
    const char *machine = pcs_bench_programs[t->program].machine;
    if (!machine) {
        char arguments[64];
        snprintf(arguments, sizeof arguments, "%u %d%s", t->scenario.steps,
                 (int)t->scenario.collective.bytes,
                 t->program == PCS_BENCH_TOKENS ? " tokens" : "");
        return run_smpirun(t, pcs_installed_program("pcollsim-bare"), arguments);
    }
    if (t->is_counted && strcmp(machine, "smpi") == 0)
        return run_smpirun(t, pcs_program_rank(), PCS_SCENARIO_YAML " -o result");
    const char *const argv[] = {"valgrind",
                                "--tool=callgrind",
                                t->session->program,
                                "run",
                                PCS_SCENARIO_YAML,
                                "--machine",
                                machine,
                                "-o",
                                "result",
                                "-q",
                                NULL};
    return pcs_timing_add(&t->of->timings[t->program], t->session, t->is_counted ? argv : argv + 2,
                          t->stop);
}

/* Programs that do not count their messages send those of recursive doubling, and any tokens. */
static void count_messages(struct trial *t, const char *result)
{
    const int ranks = t->of->ranks, tokens = t->program == PCS_BENCH_TOKENS ? ranks - 1 : 0;
    struct pcs_run *runs = NULL;
    int runs_n = 0;
    t->of->messages[t->program] = t->scenario.steps * (ranks * log2(ranks) + tokens);
    if (!pcs_bench_programs[t->program].machine || t->program == PCS_BENCH_MPI)
        return;
    if (pcs_runs_read(result, false, &runs, &runs_n, &t->session->error) == 0)
        t->of->messages[t->program] = runs[0].summary.figures.messages;
    for (int i = 0; i < runs_n; i++)
        pcs_run_fini(&runs[i]);
    free(runs);
}

/* Programs follow each other, then cases, then repetitions. A disturbance that lasts for a while
   therefore affects all programs that are compared. */
static void measure(void *context, size_t i, const atomic_bool *stop)
{
    struct pcs_bench_machines *bench = context;
    struct pcs_bench_session *session = bench->session;
    const size_t turn = i / PCS_BENCH_PROGRAMS;
    struct trial t = {.session = session,
                      .program = i % PCS_BENCH_PROGRAMS,
                      .is_counted = turn == bench->cases_n * session->repetitions,
                      .stop = stop};
    t.of = t.is_counted ? &bench->counted : &bench->cases[turn % bench->cases_n];
    const bool is_wanted =
        t.is_counted || bench->runs_all_programs || pcs_bench_programs[t.program].is_in_table;
    if (!is_wanted || *session->error.text || load(&t, bench->bytes) < 0)
        return;
    const struct pcs_file_path result = pcs_path("%s/result", session->directory);
    if (pcs_smpirun_check(&t.scenario, &session->error) == PCS_OK &&
        pcs_smpirun_write_files(&t.scenario, session->directory, &session->error) == 0 &&
        run_program(&t) == 0)
        count_messages(&t, result.text);
    pcs_folder_remove(result.text);
    pcs_scenario_fini(&t.scenario);
}

int pcs_bench_machines_measure(struct pcs_bench_machines *bench)
{
    const size_t turns = bench->cases_n * bench->session->repetitions + (bench->counted.ranks > 0);
    return pcs_bench_measure_all(bench->session, turns * PCS_BENCH_PROGRAMS, measure, bench);
}
