/*
 * The file `slurm-job` in the sweep folder holds the id of the last array job, so that a later
 * command follows that job instead of submitting the runs again.
 */
#define _GNU_SOURCE /* strsep */
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/sweep/remote.h"
#include "sim/text/output_file.h"

#define POLL_SECONDS_MAX 30

/** Run a command of Slurm, and print its output if it fails. @return an exit code */
static int call(const char *name, struct pcs_words *words, const char *directory,
                struct pcs_child_result *result)
{
    if (pcs_sweep_call(words, directory, result) != PCS_EXIT_GOOD)
        return PCS_EXIT_FAILED;
    if (result->exit_code == 0)
        return PCS_EXIT_GOOD;
    fprintf(stderr, "%spcollsim sweep: %s failed\n", result->messages, name);
    pcs_child_fini(result);
    return PCS_EXIT_FAILED;
}

/** @return the id in the next line that reads "ID" or "ID;CLUSTER"; 0 if there is none */
static unsigned long next_job_id(char **lines)
{
    for (char *line, *end; (line = strsep(lines, "\n"));) {
        const unsigned long id = strtoul(line, &end, 10);
        if (id > 0 && (*end == '\0' || *end == ';'))
            return id;
    }
    return 0;
}

/* All of the user's jobs are listed, because asking for one that has ended is an error. */
static int query(unsigned long job, bool *is_running)
{
    static const char *const command[] = {"squeue", "--me", "--noheader", "--format=%F"};
    struct pcs_words words = {0};
    struct pcs_child_result result;

    for (size_t i = 0; i < sizeof command / sizeof *command; i++)
        pcs_words_add(&words, "%s", command[i]);
    if (call("squeue", &words, NULL, &result) != PCS_EXIT_GOOD)
        return PCS_EXIT_FAILED;
    *is_running = false;
    for (char *lines = result.messages; lines && !*is_running;)
        *is_running = next_job_id(&lines) == job;
    pcs_child_fini(&result);
    return PCS_EXIT_GOOD;
}

/** Append the parts that have work, such as --array=1-3,7-8%2. */
static void add_array(struct pcs_words *words, const struct pcs_plan *plan, int parts,
                      uint64_t throttle)
{
    char *list = NULL;
    size_t length;
    FILE *out = open_memstream(&list, &length);

    words->failed |= !out;
    if (!out)
        return;
    for (struct pcs_sweep_part part = {1, parts}; part.i <= parts; part.i++) {
        const int first = part.i;
        while (part.i <= parts && pcs_sweep_part_has_work(plan, part))
            part.i++;
        if (part.i > first)
            fprintf(out, "%s%d-%d", ftell(out) > 0 ? "," : "", first, part.i - 1);
    }
    if (throttle)
        fprintf(out, "%%%" PRIu64, throttle);
    if (fclose(out) == 0)
        pcs_words_add(words, "--array=%s", list);
    else
        words->failed = true;
    free(list);
}

static void make_command(const struct pcs_plan *plan, struct pcs_sweep_options options,
                         struct pcs_words *words)
{
    static const char *const fixed[] = {
        "sbatch",     "--parsable",         "--job-name=pcollsim-sweep",
        "--ntasks=1", "--output=slurm.log", "--open-mode=append"};
    const int parts = pcs_sweep_count_parts(plan, options.chunk, INT_MAX);

    options.jobs = options.jobs ? options.jobs : 1;
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        pcs_words_add(words, "%s", fixed[i]);
    add_array(words, plan, parts, options.throttle);
    pcs_words_add(words, "--cpus-per-task=%" PRIu64, options.jobs);
    if (options.partition)
        pcs_words_add(words, "--partition=%s", options.partition);
    if (options.account)
        pcs_words_add(words, "--account=%s", options.account);
    if (options.time)
        pcs_words_add(words, "--time=%s", options.time);
    if (options.memory_bytes)
        pcs_words_add(words, "--mem=%" PRIu64 "K", (options.memory_bytes + 1023) / 1024);
    pcs_sweep_add_part_command(words, "--wrap=", &options, "SLURM_ARRAY_TASK_ID", parts);
}

static int print_job(const void *job, FILE *out)
{
    return fprintf(out, "%lu\n", *(const unsigned long *)job) < 0 ? -1 : 0;
}

static int submit(const struct pcs_plan *plan, const struct pcs_sweep_options *options,
                  const char *job_file, unsigned long *job)
{
    struct pcs_words words = {0};
    struct pcs_child_result result;

    make_command(plan, *options, &words);
    if (call("sbatch", &words, options->output, &result) != PCS_EXIT_GOOD)
        return PCS_EXIT_FAILED;
    char *lines = result.messages;
    *job = next_job_id(&lines);
    pcs_child_fini(&result);
    if (*job == 0) {
        fprintf(stderr, "pcollsim sweep: sbatch printed no job id\n");
        return PCS_EXIT_FAILED;
    }
    fprintf(stderr, "pcollsim sweep: submitted Slurm job %lu; its messages go to %s/slurm.log\n",
            *job, options->output);
    return pcs_output_file_write("sweep", job_file, print_job, job);
}

int pcs_sweep_run_on_slurm(const struct pcs_plan *plan, const struct pcs_sweep_options *options,
                           bool *is_running)
{
    const struct pcs_file_path job_file = pcs_path("%s/slurm-job", options->output);
    int code = pcs_output_file_check("sweep", job_file.text, "^[0-9]+\n?$", NULL, 0);
    char text[32];

    pcs_path_read_start(job_file.text, text, sizeof text);
    unsigned long job = strtoul(text, NULL, 10);
    *is_running = false;
    if (code == PCS_EXIT_GOOD && job)
        code = query(job, is_running);
    if (code == PCS_EXIT_GOOD && *is_running)
        fprintf(stderr,
                "pcollsim sweep: Slurm job %lu is still working in %s; nothing is submitted\n", job,
                options->output);
    else if (code == PCS_EXIT_GOOD)
        code = submit(plan, options, job_file.text, &job);
    *is_running = code == PCS_EXIT_GOOD;
    for (unsigned pause_s = 1; code == PCS_EXIT_GOOD && options->wait && *is_running;
         pause_s += pause_s < POLL_SECONDS_MAX) {
        sleep(pause_s);
        code = query(job, is_running);
    }
    return code;
}
