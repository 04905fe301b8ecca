/*
 * Reads the vectors that an MPI program had open together as one job. The vector with the most
 * bytes in total leads, and those with its rule and as many calls are merged with it.
 *
 * A program may have hundreds of vectors, so each is read again when it is needed.
 */
#include <stdlib.h>
#include <string.h>

#include "workloads/import/recordings/joint_steps.h"
#include "workloads/import/recordings/launch.h"

#define OTHERS_NAMED 4

struct program {
    struct pcs_import *import;
    struct pcs_words names;   /* of the vectors' directories */
    struct pcs_words parents; /* in which these lie, on each host; the first has the manifests */
    const char *leader;
    struct pcs_words others; /* the names of those that are not merged */
    struct pcs_joint_steps joint;
};

/* ---- finding the vectors --------------------------------------------------------------------- */

static void add_parent(struct pcs_words *parents, const char *file)
{
    const struct pcs_file_path parent = pcs_launch_parent(pcs_path_directory(file).text);

    for (int i = parents->items_n - 1; i >= 0; i--) {
        if (pcs_path_is_same(parents->items[i], parent.text))
            return;
    }
    pcs_words_add(parents, "%s", parent.text);
}

/* Manifests of several jobs give no names, and are refused when they are read as one recording. */
static int find_vectors(struct program *p, const struct pcs_recording_files *files)
{
    const struct pcs_file_path directory = pcs_path_directory(files->manifests.items[0]);
    struct pcs_launch_index own = {.directory = NULL}, *shared = p->import->options->launches;
    struct pcs_launch_keys first, other;

    if (pcs_launch_keys_read(directory.text, &first) < 0)
        return -1;
    for (int i = 1; i < files->manifests.items_n; i++) {
        if (pcs_launch_keys_read(pcs_path_directory(files->manifests.items[i]).text, &other) < 0)
            return -1;
        if (strcmp(first.launch, other.launch) != 0)
            return 0;
    }
    const int rc = pcs_launch_list(shared ? shared : &own, directory.text, &p->names);
    pcs_launch_index_fini(&own);
    add_parent(&p->parents, files->manifests.items[0]);
    for (int i = 0; p->names.items_n > 1 && i < files->ranks.items_n; i++)
        add_parent(&p->parents, files->ranks.items[i]);
    return p->parents.failed ? -1 : rc;
}

static struct pcs_file_path path_of(const struct program *p, int host, const char *name)
{
    const char *parent = p->parents.items[host];

    return strcmp(parent, ".") == 0 ? pcs_path("%s", name) : pcs_path("%s/%s", parent, name);
}

static struct pcs_words list_directories(const struct program *p, const char *name)
{
    struct pcs_words directories = {0};

    for (int i = 0; i < p->parents.items_n; i++) {
        if (i == 0 || pcs_path_has(p->parents.items[i], name))
            pcs_words_add(&directories, "%s", path_of(p, i, name).text);
    }
    return directories;
}

static int read_vector(const struct program *p, const char *name, struct pcs_import_result *vector)
{
    const struct pcs_import_options options = {.wants_calls = true, .is_one_vector = true};
    const int ranks = p->import->result->job_ranks;
    struct pcs_words paths = list_directories(p, name);
    const int rc = paths.failed
                       ? pcs_import_refuse_memory(p->import)
                       : pcs_import(&options, paths.items_n, paths.items, vector, p->import->error);

    pcs_words_fini(&paths);
    if (rc < 0 || ranks == 0 || vector->job_ranks == ranks)
        return rc;
    pcs_import_result_fini(vector);
    pcs_import_refuse(p->import,
                      pcs_path("%s/" PCS_RECORDING_MANIFEST, path_of(p, 0, name).text).text,
                      "has the launch of %s, but other ranks; expected %d", p->leader, ranks);
    return -1;
}

static int choose_leader(struct program *p)
{
    double most = -1;

    for (int i = 0; i < p->names.items_n; i++) {
        struct pcs_import_result vector;
        if (read_vector(p, p->names.items[i], &vector) < 0)
            return -1;
        const double bytes = (double)vector.gradient_bytes * (double)vector.calls_n;
        if (bytes > most) {
            most = bytes;
            p->leader = p->names.items[i];
        }
        pcs_import_result_fini(&vector);
        pcs_program_check_refusals(p->import, path_of(p, 0, p->names.items[i]).text);
    }
    return 0;
}

/* The import's own result gets the manifest and the calls of the leader. */
static int read_leader(const struct program *p)
{
    const struct pcs_import_options *given = p->import->options, for_calls = {.wants_calls = true};
    struct pcs_words paths = list_directories(p, p->leader);
    struct pcs_recording_files files;

    p->import->options = &for_calls;
    const int rc = pcs_recording_files_find(paths.items_n, paths.items, &files) && !paths.failed
                       ? pcs_recorded_run_read(p->import, &files)
                       : pcs_import_refuse_memory(p->import);
    p->import->options = given;
    pcs_recording_files_fini(&files);
    pcs_words_fini(&paths);
    return rc;
}

/* ---- joining them ---------------------------------------------------------------------------- */

static int merge_if_alike(struct program *p, const char *name)
{
    struct pcs_import_result vector, *job = p->import->result;
    int rc = 0;

    if (read_vector(p, name, &vector) < 0)
        return -1;
    const bool fits = pcs_joint_steps_fit(&p->joint, &vector);
    if (fits) {
        job->program.step_vectors++;
        job->program.step_bytes += vector.gradient_bytes;
    }
    if (fits && strcmp(vector.rule, job->rule) == 0) {
        job->gradient_bytes += vector.gradient_bytes;
        job->is_closed &= vector.is_closed;
        rc = pcs_joint_steps_merge(&p->joint, &vector);
    } else {
        pcs_words_add(&p->others, "%s", name);
    }
    pcs_import_result_fini(&vector);
    return rc < 0 || p->others.failed ? pcs_import_refuse_memory(p->import) : 0;
}

static int add_others(struct program *p, const char *leader)
{
    struct pcs_import_result vector, *job = p->import->result;
    struct pcs_string *remark = &job->program.remarks[PCS_REMARK_OTHER_VECTORS];

    for (int i = 0; i < p->others.items_n; i++) {
        const char *name = p->others.items[i];
        if (read_vector(p, name, &vector) < 0)
            return -1;
        const uint32_t steps = pcs_joint_steps_add_waits(&p->joint, &vector);
        if (steps > 0 && !*vector.rule)
            pcs_loop_add_site(&job->loop, pcs_path("the vector %s", name).text, steps);
        if (i == 0)
            pcs_string_add(remark,
                           "%s includes the waiting in vectors that are not its gradient:", leader);
        const size_t calls = vector.calls_n / (size_t)vector.job_ranks;
        if (i < OTHERS_NAMED)
            pcs_string_add(remark, "%s %s (%s, %zu call%s)", i > 0 ? "," : "", name,
                           *vector.rule ? vector.rule : "sync", calls, calls == 1 ? "" : "s");
        pcs_import_result_fini(&vector);
    }
    if (p->others.items_n > OTHERS_NAMED)
        pcs_string_add(remark, " and %d more", p->others.items_n - OTHERS_NAMED);
    if (p->others.items_n > 0)
        pcs_string_add(remark, ".");
    return 0;
}

static int join_vectors(struct program *p)
{
    struct pcs_recorded_program *program = &p->import->result->program;

    if (choose_leader(p) < 0 || read_leader(p) < 0)
        return -1;
    const struct pcs_file_path leader = path_of(p, 0, p->leader);
    pcs_string_add(&program->leader, "%s", leader.text);
    program->step_vectors = 1;
    program->step_bytes = p->import->result->gradient_bytes;
    if (program->leader.failed || pcs_joint_steps_init(&p->joint, p->import->result) < 0)
        return pcs_import_refuse_memory(p->import);
    for (int i = 0; i < p->names.items_n; i++) {
        if (p->names.items[i] != p->leader && merge_if_alike(p, p->names.items[i]) < 0)
            return -1;
    }
    const int merged_n = p->names.items_n - p->others.items_n;
    if (merged_n > 1)
        pcs_string_add(&program->remarks[PCS_REMARK_MERGED_VECTORS],
                       "%s stands for %d vectors that were open together, with the waiting in all "
                       "of them.%s",
                       leader.text, merged_n,
                       p->import->options->wants_calls
                           ? ""
                           : " A rule must apply to all, and one that skips steps needs them as "
                             "the buckets of one vector.");
    if (add_others(p, leader.text) < 0)
        return -1;
    if (pcs_joint_steps_finish(&p->joint, p->import) < 0)
        return pcs_import_refuse_memory(p->import);
    pcs_program_check_loop(p->import, leader.text);
    return 0;
}

static int read_alone(struct pcs_import *import, const struct pcs_recording_files *files)
{
    const struct pcs_file_path directory = pcs_path_directory(files->manifests.items[0]);

    if (pcs_recorded_run_read(import, files) < 0)
        return -1;
    if (import->result->is_mpi) {
        pcs_program_check_refusals(import, directory.text);
        pcs_program_check_loop(import, directory.text);
    }
    return 0;
}

int pcs_recorded_program_read(struct pcs_import *import, const struct pcs_recording_files *files)
{
    struct program p = {.import = import};

    if (import->options->is_one_vector)
        return pcs_recorded_run_read(import, files);
    const int rc = find_vectors(&p, files) < 0 ? pcs_import_refuse_memory(import)
                   : p.names.items_n > 1       ? join_vectors(&p)
                                               : read_alone(import, files);
    pcs_joint_steps_fini(&p.joint);
    pcs_words_fini(&p.names);
    pcs_words_fini(&p.parents);
    pcs_words_fini(&p.others);
    if (rc < 0 || import->options->wants_calls || !pcs_recorded_rule_skips(import->result))
        return rc;
    return pcs_recorded_calls_count_rounds(import);
}
