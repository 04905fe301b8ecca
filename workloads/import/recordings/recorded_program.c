/*
 * Reads one loop of an MPI program as a job. The vectors with the rule of the loop's leader and as
 * many calls are merged with it.
 *
 * A program may have hundreds of vectors, so only the times of their calls are kept, and each is
 * read again when it is merged.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/recordings/joint_steps.h"
#include "workloads/import/recordings/launch.h"

/* The remarks name at most so many vectors. */
#define VECTORS_NAMED 4

/* What the steps of a loop contain of one vector. */
struct share {
    bool is_merged;
    size_t calls; /* otherwise, the calls of all ranks whose waiting counts */
};

struct program {
    struct pcs_import *import;
    struct pcs_words names;   /* of the vectors' directories */
    struct pcs_words parents; /* in which these lie, on each host; the first has the manifests */
    struct pcs_launch_index *index;
    struct pcs_loops *loops; /* of the index, with a vector for each name */
    int loop;
    const char *leader;
    struct pcs_file_path leader_path;
    struct share *shares; /* for each name */
    int merged_n;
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
static void find_vectors(struct program *p, const struct pcs_recording_files *files)
{
    const struct pcs_file_path directory = pcs_path_directory(files->manifests.items[0]);
    const struct pcs_launch_keys first = pcs_launch_keys_read(directory.text);

    for (int i = 1; i < files->manifests.items_n; i++) {
        const struct pcs_file_path other = pcs_path_directory(files->manifests.items[i]);
        if (strcmp(first.launch, pcs_launch_keys_read(other.text).launch) != 0)
            return;
    }
    pcs_launch_list(p->index, directory.text, &p->names);
    add_parent(&p->parents, files->manifests.items[0]);
    for (int i = 0; p->names.items_n > 1 && i < files->ranks.items_n; i++)
        add_parent(&p->parents, files->ranks.items[i]);
}

static struct pcs_file_path path_of(const struct program *p, int host, const char *name)
{
    const char *parent = p->parents.items[host];

    return strcmp(parent, ".") == 0 ? pcs_path("%s", name) : pcs_path("%s/%s", parent, name);
}

static struct pcs_words list_directories(const struct program *p, const char *name)
{
    struct pcs_words directories = {};

    for (int i = 0; i < p->parents.items_n; i++) {
        if (i == 0 || pcs_path_has(p->parents.items[i], name))
            pcs_words_add(&directories, "%s", path_of(p, i, name).text);
    }
    return directories;
}

/* The vector must be released whatever the result. */
static int read_vector(const struct program *p, const char *name, struct pcs_import_result *vector)
{
    const struct pcs_import_options options = {.wants_calls = true, .is_one_vector = true};
    const int ranks = p->loops->vectors->ranks_n;
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words paths = list_directories(p, name);
    const int rc = pcs_import(&options, paths.items_n, paths.items, vector, p->import->error);

    if (rc < 0 || ranks == 0 || vector->job_ranks == ranks)
        return rc;
    return pcs_import_refuse(
        p->import, pcs_path("%s/" PCS_RECORDING_MANIFEST, path_of(p, 0, name).text).text,
        "has the launch of %s, but other ranks; expected %d", p->names.items[0], ranks);
}

static int find_loops(const struct program *p)
{
    struct pcs_loops *loops = p->loops;

    if (loops->n > 0)
        return 0;
    pcs_loops_fini(loops);
    loops->vectors = PCS_NEW(struct pcs_vector_use, p->names.items_n);
    for (int i = 0; i < p->names.items_n; i++) {
        [[gnu::cleanup(pcs_import_result_fini)]] struct pcs_import_result vector = {};
        if (read_vector(p, p->names.items[i], &vector) < 0)
            return -1;
        pcs_vector_use_init(&loops->vectors[loops->vectors_n++], &vector);
    }
    pcs_loops_find(loops);
    return 0;
}

/* Take the first loop that was named. Shared vectors alone stand for the first unread one. */
static void choose_loop(struct program *p, const struct pcs_words *manifests)
{
    int named = PCS_LOOP_SHARED;

    for (int i = 0; i < manifests->items_n; i++) {
        const struct pcs_launch_keys keys =
            pcs_launch_keys_read(pcs_path_directory(manifests->items[i]).text);
        const int vector = pcs_dictionary_find(&p->index->listed, &keys, sizeof keys);
        const int loop = vector < 0 ? PCS_LOOP_SHARED : p->loops->vectors[vector].loop;
        if (loop != PCS_LOOP_SHARED && (named == PCS_LOOP_SHARED || loop < named))
            named = loop;
    }
    while (p->loop + 1 < p->loops->n && pcs_launch_has_read(p->index, p->loop))
        p->loop++;
    p->loop = named == PCS_LOOP_SHARED ? p->loop : named;
    p->leader = p->names.items[p->loops->leaders[p->loop]];
    const int unread = pcs_launch_mark_read(p->index, p->loop);
    p->index->has_more_loops = named == PCS_LOOP_SHARED && unread > 0;
}

/* The import's own result gets the manifest and the calls of the leader. */
static int read_leader(const struct program *p)
{
    const struct pcs_import_options *given = p->import->options, for_calls = {.wants_calls = true};
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words paths = list_directories(p, p->leader);
    [[gnu::cleanup(pcs_recording_files_fini)]] struct pcs_recording_files files = {};

    p->import->options = &for_calls;
    const int rc = pcs_recording_files_find(paths.items_n, paths.items, &files)
                       ? pcs_recorded_run_read(p->import, &files)
                       : pcs_import_refuse(p->import, p->leader, "expected a recording");
    p->import->options = given;
    return rc;
}

/* ---- saying which vectors and calls the result covers ---------------------------------------- */

typedef bool selector(const struct program *p, int vector);

static bool is_merged(const struct program *p, int vector)
{
    return p->shares[vector].is_merged;
}

static bool is_waited_for(const struct program *p, int vector)
{
    return p->shares[vector].calls > 0;
}

static bool is_outside(const struct program *p, int vector)
{
    return pcs_loops_may_use(p->loops, p->loop, vector) && !is_merged(p, vector) &&
           !is_waited_for(p, vector);
}

static bool outlasts_loop(const struct program *p, int vector)
{
    return pcs_loops_may_use(p->loops, p->loop, vector) && !is_merged(p, vector) &&
           p->loops->vectors[vector].outlasts_loop;
}

static bool leads_other_loop(const struct program *p, int vector)
{
    return !pcs_loops_may_use(p->loops, p->loop, vector) &&
           p->loops->leaders[p->loops->vectors[vector].loop] == vector;
}

static void name_vector(const struct program *p, int vector, struct pcs_string *out)
{
    const struct pcs_vector_use *use = &p->loops->vectors[vector];
    const size_t ranks = (size_t)use->ranks_n, calls = (use->calls_n + ranks - 1) / ranks;
    const size_t counted = (p->shares[vector].calls + ranks - 1) / ranks;

    pcs_string_add(out, " %s (%s, ", p->names.items[vector], *use->rule ? use->rule : "sync");
    if (counted > 0 && counted < calls)
        pcs_string_add(out, "%zu of ", counted);
    pcs_string_add(out, "%zu call%s)", calls, calls == 1 ? "" : "s");
}

/** Write a sentence about the loop that ends with the selected vectors, if there are any. */
static void list(const struct program *p, selector *selects, const char *predicate,
                 struct pcs_string *out)
{
    int n = 0;

    for (int v = 0; v < p->loops->vectors_n; v++) {
        if (!selects(p, v) || ++n > VECTORS_NAMED)
            continue;
        if (n == 1)
            pcs_string_add(out, "%s %s:", p->leader_path.text, predicate);
        else
            pcs_string_add(out, ",");
        name_vector(p, v, out);
    }
    if (n > VECTORS_NAMED)
        pcs_string_add(out, " and %d more", n - VECTORS_NAMED);
    if (n > 0)
        pcs_string_add(out, ".");
}

static void remark_on_doubt(const struct program *p, bool is_distorted, struct pcs_string *out)
{
    list(p, outlasts_loop,
         "covers only a part of its loop, because other vectors make steps without it", out);
    if (out->length > 0)
        pcs_string_add(out, " Open new vectors for each phase of the program.");
    else if (is_distorted)
        pcs_string_add(out,
                       "The times of %s cannot be separated from those of the program's other "
                       "loops. Run each loop in one piece, with a barrier before it.",
                       p->leader_path.text);
}

static void add_remarks(const struct program *p, bool is_distorted)
{
    struct pcs_string *remarks = p->import->result->program.remarks;

    if (p->merged_n > 1)
        pcs_string_add(&remarks[PCS_REMARK_MERGED_VECTORS],
                       "%s stands for %d vectors that were used together, with the waiting in all "
                       "of them.%s",
                       p->leader_path.text, p->merged_n,
                       p->import->options->wants_calls
                           ? ""
                           : " A rule must apply to all, and one that skips steps needs them as "
                             "the buckets of one vector.");
    list(p, is_waited_for, "includes the waiting in vectors that are not its gradient",
         &remarks[PCS_REMARK_OTHER_VECTORS]);
    list(p, is_outside,
         "leaves out vectors that are not its gradient and have no call between its steps",
         &remarks[PCS_REMARK_OUTSIDE_VECTORS]);
    list(p, leads_other_loop, "is only one loop of its program. The others are recorded beside it",
         &remarks[PCS_REMARK_OTHER_LOOPS]);
    remark_on_doubt(p, is_distorted, &remarks[PCS_REMARK_UNCLEAR_LOOP]);
}

/* ---- joining them ---------------------------------------------------------------------------- */

static int merge_if_alike(struct program *p, int number)
{
    [[gnu::cleanup(pcs_import_result_fini)]] struct pcs_import_result vector = {};
    struct pcs_import_result *job = p->import->result;

    if (read_vector(p, p->names.items[number], &vector) < 0)
        return -1;
    if (!pcs_joint_steps_fit(&p->joint, &vector))
        return 0;
    job->program.step_vectors++;
    job->program.step_bytes += vector.gradient_bytes;
    if (strcmp(vector.rule, job->rule) != 0)
        return 0;
    job->gradient_bytes += vector.gradient_bytes;
    job->is_closed &= vector.is_closed;
    p->shares[number].is_merged = true;
    p->merged_n++;
    pcs_joint_steps_merge(&p->joint, &vector);
    return 0;
}

static int merge_vectors(struct program *p)
{
    struct pcs_import_result *job = p->import->result;
    const int leader = p->loops->leaders[p->loop];

    job->program.step_vectors = p->merged_n = 1;
    job->program.step_bytes = job->gradient_bytes;
    p->shares[leader].is_merged = true;
    pcs_joint_steps_init(&p->joint, job);
    pcs_joint_steps_mark_turns(&p->joint, p->loops, p->loop);
    pcs_joint_steps_merge(&p->joint, job);
    for (int i = 0; i < p->names.items_n; i++) {
        if (i != leader && p->loops->vectors[i].loop == p->loop && merge_if_alike(p, i) < 0)
            return -1;
    }
    return 0;
}

static void add_others(struct program *p)
{
    for (int i = 0; i < p->names.items_n; i++) {
        const struct pcs_vector_use *vector = &p->loops->vectors[i];
        const char *name = p->names.items[i];
        if (!pcs_loops_may_use(p->loops, p->loop, i))
            continue;
        pcs_program_check_refusals(p->import, path_of(p, 0, name).text);
        if (p->shares[i].is_merged)
            continue;
        const struct pcs_joint_waits waits = pcs_joint_steps_add_waits(&p->joint, vector);
        p->shares[i].calls = waits.calls;
        if (waits.steps > 0 && !*vector->rule)
            pcs_loop_add_site(&p->import->result->loop, pcs_path("the vector %s", name).text,
                              waits.steps);
    }
}

static int join_vectors(struct program *p, const struct pcs_recording_files *files)
{
    struct pcs_recorded_program *program = &p->import->result->program;

    if (find_loops(p) < 0)
        return -1;
    p->shares = PCS_NEW(struct share, p->names.items_n);
    choose_loop(p, &files->manifests);
    if (read_leader(p) < 0 || merge_vectors(p) < 0)
        return -1;
    add_others(p);
    p->leader_path = path_of(p, 0, p->leader);
    pcs_string_add(&program->leader, "%s", p->leader_path.text);
    program->loops_n = p->loops->n;
    const bool is_distorted = pcs_joint_steps_cut_turns(&p->joint);
    if (pcs_joint_steps_finish(&p->joint, p->import) < 0)
        return -1;
    add_remarks(p, is_distorted);
    pcs_program_check_loop(p->import, p->leader_path.text);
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
    [[gnu::cleanup(pcs_launch_index_fini)]] struct pcs_launch_index own = {};
    struct pcs_launch_index *index = import->options->launches ? import->options->launches : &own;
    struct program p = {.import = import, .index = index, .loops = &index->loops};

    if (import->options->is_one_vector)
        return pcs_recorded_run_read(import, files);
    find_vectors(&p, files);
    const int rc = p.names.items_n > 1 ? join_vectors(&p, files) : read_alone(import, files);
    pcs_joint_steps_fini(&p.joint);
    pcs_words_fini(&p.names);
    pcs_words_fini(&p.parents);
    free(p.shares);
    if (rc == 0 && !import->options->wants_calls && pcs_recorded_rule_skips(import->result))
        pcs_recorded_calls_count_rounds(import);
    return rc;
}
