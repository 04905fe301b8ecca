#include "sim/sweep/slurm_job.h"

#include <stdlib.h>

#include <sha2.h>

#include "sim/base/system/output_file.h"

#define ID_FILE "%s/slurm-job"
#define PLAN_FILE "%s/slurm-plan"

constexpr size_t TEXT_SIZE = 128; /* of either file */

static void hash_word(SHA2_CTX *sha, const char *word)
{
    SHA256Update(sha, (const uint8_t *)word, strlen(word) + 1);
}

struct pcs_slurm_job pcs_slurm_job_for(const struct pcs_plan *plan,
                                       const struct pcs_sweep_request *request)
{
    struct pcs_slurm_job job = {.repeats = {request->retry ? 'r' : '-',
                                            request->redo_stale ? 's' : '-',
                                            request->keep_runs ? 'k' : '-'}};
    char digest[SHA256_DIGEST_STRING_LENGTH], folder[PATH_MAX];
    SHA2_CTX sha;

    SHA256Init(&sha);
    /* A copy of the folder gets nothing from the job of the original. */
    hash_word(&sha, realpath(request->folder, folder) ? folder : request->folder);
    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        hash_word(&sha, run->id);
        hash_word(&sha, run->content_id);
        hash_word(&sha, pcs_simulator_name(run->machine));
    }
    memcpy(job.plan, SHA256End(&sha, digest), PCS_RUN_ID_LENGTH);
    return job;
}

bool pcs_slurm_job_covers(const struct pcs_slurm_job *job, const struct pcs_slurm_job *wanted)
{
    for (int i = 0; wanted->repeats[i]; i++) {
        if (wanted->repeats[i] != '-' && wanted->repeats[i] != job->repeats[i])
            return false;
    }
    return strcmp(job->plan, wanted->plan) == 0;
}

enum pcs_status pcs_slurm_job_read(struct pcs_slurm_job *job, const char *folder,
                                   struct pcs_error *error)
{
    const struct pcs_file_path id = pcs_path(ID_FILE, folder), plan = pcs_path(PLAN_FILE, folder);
    char text[TEXT_SIZE], *rest;

    *job = (struct pcs_slurm_job){.id = 0};
    if (pcs_output_file_check(id.text, "^[0-9]+\n?$", NULL, 0, error) != PCS_OK ||
        pcs_output_file_check(plan.text, "^[0-9]+ [0-9a-f]{16} ", NULL, 0, error) != PCS_OK)
        return PCS_BAD_INPUT;
    pcs_path_read_start(id.text, text, sizeof text);
    job->id = strtoul(text, NULL, 10);
    pcs_path_read_start(plan.text, text, sizeof text);
    if (strtoul(text, &rest, 10) == job->id)
        sscanf(rest, "%16s %3s %63s", job->plan, job->repeats, job->cluster);
    return PCS_OK;
}

enum pcs_status pcs_slurm_job_write(const struct pcs_slurm_job *job, const char *folder,
                                    struct pcs_error *error)
{
    char id[TEXT_SIZE], plan[TEXT_SIZE];

    snprintf(id, sizeof id, "%lu\n", job->id);
    snprintf(plan, sizeof plan, "%lu %s %s %s\n", job->id, job->plan, job->repeats, job->cluster);
    const enum pcs_status status =
        pcs_output_file_write(pcs_path(ID_FILE, folder).text, pcs_output_print_text, id, error);
    if (status != PCS_OK)
        return status;
    return pcs_output_file_write(pcs_path(PLAN_FILE, folder).text, pcs_output_print_text, plan,
                                 error);
}
