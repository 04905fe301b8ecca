#include "sim/cli/validate/directory.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/app/launch/child.h"
#include "sim/app/results/result_folder.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/output.h"
#include "sim/validate/tables.h"

#define MICROBENCH "microbench"

/** A file is named after its experiment, followed by the suffix. */
struct file {
    const char *suffix, *signature;
    int (*print)(const void *experiments, FILE *out); /* NULL if gnuplot writes it */
};

static int print_sparse(const void *experiments, FILE *out)
{
    const struct pcs_experiment_list *list = experiments;
    struct pcs_error error;

    if (pcs_validate_print_sparse(list->experiments, out, &error) == 0)
        return 0;
    fprintf(stderr, "pcollsim validate: %s\n", error.text);
    return -2;
}

static const struct file figure_files[] = {
    {".csv", "^experiment,case,", pcs_validate_print_figures},
    {NULL, NULL, NULL},
};
static const struct file microbench_files[] = {
    {".csv", "^bytes,kind,seeds,", pcs_validate_print_latencies},
    {"-runs.csv", "^bytes,kind,seed,", pcs_validate_print_latency_runs},
    {".png", "PNG", NULL},
    {".svg", "<svg.*GNUPLOT", NULL},
    {NULL, NULL, NULL},
};
static const struct file sparse_files[] = {
    {".csv", "^table,kind,ranks,", print_sparse},
    {NULL, NULL, NULL},
};

static const char *name_of(const struct pcs_experiment_list *list)
{
    return list->n == 1 ? list->experiments->name : "validate";
}

static const struct file *files_of(const char *name)
{
    if (strcmp(name, MICROBENCH) == 0)
        return microbench_files;
    return strcmp(name, "ok-topk") == 0 ? sparse_files : figure_files;
}

static int join(char path[PATH_MAX], const char *directory, const char *name, const char *suffix)
{
    if (snprintf(path, PATH_MAX, "%s/%s%s", directory, name, suffix) < PATH_MAX)
        return PCS_EXIT_GOOD;
    fprintf(stderr, "pcollsim validate: the path %s is too long\n", directory);
    return PCS_EXIT_BAD;
}

static int make_directory(const char *path)
{
    if ((mkdir(path, 0777) == 0 || errno == EEXIST) && access(path, W_OK | X_OK) == 0)
        return PCS_EXIT_GOOD;
    fprintf(stderr, "pcollsim validate: cannot write to the directory %s: %s\n", path,
            strerror(errno));
    return PCS_EXIT_BAD;
}

/** With several experiments, apply @p action to a subdirectory for each. */
static int for_subdirectories(const struct pcs_validate_directory *directory,
                              const struct pcs_experiment_list *list,
                              int (*action)(const struct pcs_validate_directory *,
                                            const struct pcs_experiment_list *))
{
    int code = PCS_EXIT_GOOD;

    for (int i = 0; code == PCS_EXIT_GOOD && list->n > 1 && i < list->n; i++) {
        char path[PATH_MAX];
        const struct pcs_validate_directory own = {path, directory->replaces,
                                                   directory->keeps_runs};
        code = join(path, directory->path, list->experiments[i].name, "");
        if (code == PCS_EXIT_GOOD)
            code = action(&own, &(struct pcs_experiment_list){&list->experiments[i], 1});
    }
    return code;
}

int pcs_validate_directory_prepare(const struct pcs_validate_directory *directory,
                                   const struct pcs_experiment_list *list)
{
    if (make_directory(directory->path) != PCS_EXIT_GOOD)
        return PCS_EXIT_BAD;
    for (const struct file *file = files_of(name_of(list)); file->suffix; file++) {
        char path[PATH_MAX];
        if (join(path, directory->path, name_of(list), file->suffix) ||
            pcs_cli_check_output("validate", path, file->signature, NULL, 0))
            return PCS_EXIT_BAD;
        if (!directory->replaces && access(path, F_OK) == 0) {
            fprintf(stderr, "pcollsim validate: %s exists; --force replaces it\n", path);
            return PCS_EXIT_BAD;
        }
    }
    return for_subdirectories(directory, list, pcs_validate_directory_prepare);
}

/** The tables are the result, so a missing plot is only a warning. */
static void plot_microbench(const char *directory)
{
    char *script = pcs_data_file("analysis/plots/" MICROBENCH ".gp");
    const char *const argv[] = {"gnuplot", "-e", "csv='" MICROBENCH ".csv'; out='" MICROBENCH "'",
                                script, NULL};
    struct pcs_child_result result = {.messages = NULL};

    if (!script ||
        pcs_child_run(&(struct pcs_child){.argv = argv, .folder = directory}, &result) < 0 ||
        result.exit_code != 0)
        fprintf(stderr,
                "pcollsim validate: warning: no plot, because gnuplot is missing or failed\n%s",
                result.messages ? result.messages : "");
    pcs_child_fini(&result);
    free(script);
}

/** Simulate a run again, into a result folder named by its run id. */
static int keep_run(const char *runs, const struct pcs_scenario *scenario)
{
    struct pcs_result_folder result = {.scenario = NULL};
    char id[PCS_RUN_ID_LENGTH + 1], path[PATH_MAX];
    struct pcs_error error;

    if (pcs_scenario_run_id(scenario, id) < 0 || join(path, runs, id, ""))
        return PCS_EXIT_FAILED;
    const bool is_kept = pcs_result_folder_open(&result, path, true, scenario, &error) == PCS_OK &&
                         pcs_simulate(scenario, &result.recorder, &error) == PCS_OK &&
                         pcs_result_folder_publish(
                             &result, pcs_simulator_name(pcs_simulator_for(scenario)), &error) == 0;
    if (!is_kept)
        fprintf(stderr, "pcollsim validate: %s\n", error.text);
    pcs_result_folder_close(&result);
    return is_kept ? PCS_EXIT_GOOD : PCS_EXIT_FAILED;
}

static int keep_runs(const char *directory, const struct pcs_experiment *e)
{
    char runs[PATH_MAX];

    if (join(runs, directory, "runs", "") || make_directory(runs))
        return PCS_EXIT_FAILED;
    for (uint64_t i = 0; i < e->runs_n; i++) {
        if (!e->runs[i].is_excluded && keep_run(runs, &e->runs[i].scenario))
            return PCS_EXIT_FAILED;
    }
    return PCS_EXIT_GOOD;
}

int pcs_validate_directory_write(const struct pcs_validate_directory *directory,
                                 const struct pcs_experiment_list *list)
{
    const struct file *files = files_of(name_of(list));

    for (const struct file *file = files; file->print; file++) {
        char path[PATH_MAX];
        if (join(path, directory->path, name_of(list), file->suffix) ||
            pcs_cli_write("validate", path, file->print, list))
            return PCS_EXIT_FAILED;
    }
    if (files == microbench_files)
        plot_microbench(directory->path);
    if (list->n == 1 && directory->keeps_runs)
        return keep_runs(directory->path, list->experiments);
    return for_subdirectories(directory, list, pcs_validate_directory_write);
}
