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

/** Run a command of Slurm, and pass on its output if it fails. */
static enum pcs_status call(const char *name, struct pcs_words *words, const char *directory,
                            struct pcs_child_result *result, const struct pcs_notices *notices,
                            struct pcs_error *error)
{
    if (pcs_sweep_call(words, directory, result, error) != PCS_OK)
        return PCS_FAILED;
    if (result->exit_code == 0)
        return PCS_OK;
    pcs_notify_verbatim(notices, "%s", result->messages);
    pcs_child_fini(result);
    return PCS_FAIL(error, "%s failed", name);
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
static enum pcs_status query(unsigned long job, bool *is_running, const struct pcs_notices *notices,
                             struct pcs_error *error)
{
    static const char *const command[] = {"squeue", "--me", "--noheader", "--format=%F"};
    struct pcs_words words = {0};
    struct pcs_child_result result;

    for (size_t i = 0; i < sizeof command / sizeof *command; i++)
        pcs_words_add(&words, "%s", command[i]);
    if (call("squeue", &words, NULL, &result, notices, error) != PCS_OK)
        return PCS_FAILED;
    *is_running = false;
    for (char *lines = result.messages; lines && !*is_running;)
        *is_running = next_job_id(&lines) == job;
    pcs_child_fini(&result);
    return PCS_OK;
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

static void make_command(const struct pcs_plan *plan, struct pcs_sweep_request request,
                         struct pcs_words *words)
{
    static const char *const fixed[] = {
        "sbatch",     "--parsable",         "--job-name=pcollsim-sweep",
        "--ntasks=1", "--output=slurm.log", "--open-mode=append"};
    const int parts = pcs_sweep_count_parts(plan, &request, INT_MAX);

    request.jobs = request.jobs ? request.jobs : 1;
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        pcs_words_add(words, "%s", fixed[i]);
    add_array(words, plan, parts, request.throttle);
    pcs_words_add(words, "--cpus-per-task=%" PRIu64, request.jobs);
    if (request.partition)
        pcs_words_add(words, "--partition=%s", request.partition);
    if (request.account)
        pcs_words_add(words, "--account=%s", request.account);
    if (request.time)
        pcs_words_add(words, "--time=%s", request.time);
    if (request.memory_bytes)
        pcs_words_add(words, "--mem=%" PRIu64 "K", (request.memory_bytes + 1023) / 1024);
    pcs_sweep_add_part_command(words, "--wrap=", &request, "SLURM_ARRAY_TASK_ID", parts);
}

static int print_job(const void *job, FILE *out)
{
    return fprintf(out, "%lu\n", *(const unsigned long *)job) < 0 ? -1 : 0;
}

static enum pcs_status submit(const struct pcs_plan *plan, const struct pcs_sweep_request *request,
                              const char *job_file, unsigned long *job, struct pcs_error *error)
{
    struct pcs_words words = {0};
    struct pcs_child_result result;

    make_command(plan, *request, &words);
    if (call("sbatch", &words, request->folder, &result, &request->notices, error) != PCS_OK)
        return PCS_FAILED;
    char *lines = result.messages;
    *job = next_job_id(&lines);
    pcs_child_fini(&result);
    if (*job == 0)
        return PCS_FAIL(error, "sbatch printed no job id");
    pcs_notify(&request->notices, "submitted Slurm job %lu; its messages go to %s/slurm.log", *job,
               request->folder);
    return pcs_output_file_write(job_file, print_job, job, error);
}

enum pcs_status pcs_sweep_run_on_slurm(const struct pcs_plan *plan,
                                       const struct pcs_sweep_request *request, bool *is_running,
                                       struct pcs_error *error)
{
    const struct pcs_file_path job_file = pcs_path("%s/slurm-job", request->folder);
    enum pcs_status status = pcs_output_file_check(job_file.text, "^[0-9]+\n?$", NULL, 0, error);
    char text[32];

    pcs_path_read_start(job_file.text, text, sizeof text);
    unsigned long job = strtoul(text, NULL, 10);
    *is_running = false;
    if (status == PCS_OK && job)
        status = query(job, is_running, &request->notices, error);
    if (status == PCS_OK && *is_running)
        pcs_notify(&request->notices, "Slurm job %lu is still working in %s; nothing is submitted",
                   job, request->folder);
    else if (status == PCS_OK)
        status = submit(plan, request, job_file.text, &job, error);
    *is_running = status == PCS_OK;
    for (unsigned pause_s = 1; status == PCS_OK && request->wait && *is_running;
         pause_s += pause_s < POLL_SECONDS_MAX) {
        sleep(pause_s);
        status = query(job, is_running, &request->notices, error);
    }
    return status;
}
