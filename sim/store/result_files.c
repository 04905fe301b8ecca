#include "sim/store/result_files.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include <sha2.h>

#include "sim/store/data_digest.h"
#include "sim/text/path.h"

#define START_BYTES 8192

static const struct result_file {
    const char *name;
    const char *signature; /* stands near the start of the file in all releases */
} files[] = {
    {PCS_MANIFEST, ""},
    {"scenario.yaml", ""},
    {"summary.csv", "run_id"},
    {"steps.csv", "arrive_s"},
    {"rounds.csv", "initiator"},
    /* Readers prefer a compressed trace, so it must not outlive its run. */
    {"steps.csv.gz", ""},
    {"rounds.csv.gz", ""},
    {"model_syncs.csv", "start_s"},
    {"sparse.csv", "words_sent"},
    {"training.csv", "weights_norm"},
    {"platform.xml", "Written by pcollsim"},
    {"hosts.txt", ""},
    {NULL, NULL},
};

static bool contains(const char *folder, const char *name, const char *text)
{
    char start[START_BYTES];

    return pcs_path_read_start(pcs_path("%s/%s", folder, name).text, start, sizeof start) &&
           strstr(start, text);
}

bool pcs_result_files_have_manifest(const char *folder)
{
    return contains(folder, PCS_MANIFEST, "\nsimgrid: '") &&
           contains(folder, PCS_MANIFEST, "run_id: '");
}

static bool is_ours(const char *folder, const struct result_file *file)
{
    /* A host file has no signature. It comes with a platform file, or from a run under SMPI. */
    if (strcmp(file->name, "hosts.txt") == 0)
        return pcs_path_has(folder, "platform.xml") ||
               !contains(folder, PCS_MANIFEST, "\nmachine:") ||
               contains(folder, PCS_MANIFEST, "\nmachine: smpi");
    /* Under plain smpirun it is a copy of whichever file was used. */
    if (strcmp(file->name, "platform.xml") == 0 &&
        contains(folder, PCS_MANIFEST, "\nplatform_file:"))
        return true;
    return contains(folder, file->name, file->signature);
}

const char *pcs_result_files_find_foreign(const char *folder)
{
    for (const struct result_file *file = files; file->name; file++) {
        if (pcs_path_has(folder, file->name) && !is_ours(folder, file))
            return file->name;
    }
    return NULL;
}

struct input_check {
    const char *folder, *resolved;
    struct pcs_error *error;
};

static int check_input(void *context, const char *path)
{
    const struct input_check *check = context;

    for (const struct result_file *file = files; file->name; file++) {
        if (pcs_path_is_same(path, pcs_path("%s/%s", check->resolved, file->name).text))
            return pcs_error_set(check->error,
                                 "%s/%s is an input of this run and would be replaced; expected "
                                 "another output folder",
                                 check->folder, file->name);
    }
    return 0;
}

/* The run id in the manifest is the hash of scenario.yaml as it was written. */
static bool is_unedited(const char *folder, const char *path)
{
    char hash[SHA256_DIGEST_STRING_LENGTH];

    if (!SHA256File(path, hash))
        return false;
    hash[PCS_RUN_ID_LENGTH] = '\0';
    return contains(folder, PCS_MANIFEST, hash);
}

int pcs_result_files_check_inputs(const char *folder, const struct pcs_scenario *scenario,
                                  const char *path, bool has_overrides, struct pcs_error *error)
{
    size_t existing;
    const struct pcs_file_path target = pcs_path_resolve(folder, &existing);
    struct input_check check = {folder, target.text, error};

    if (path && check_input(&check, path) < 0 && (has_overrides || !is_unedited(target.text, path)))
        return -1;
    return pcs_data_files_visit(scenario, check_input, &check);
}

struct move {
    const char *to;
    int error; /* errno of the last entry that stayed behind */
};

static int move_other(void *context, const char *from, const char *name)
{
    struct move *move = context;

    for (const struct result_file *file = files; file->name; file++) {
        if (strcmp(name, file->name) == 0)
            return 0;
    }
    if (pcs_path_has(move->to, name))
        move->error = EEXIST;
    else if (rename(pcs_path("%s/%s", from, name).text, pcs_path("%s/%s", move->to, name).text) < 0)
        move->error = errno;
    return 0;
}

int pcs_result_files_move_others(const char *from, const char *to)
{
    struct move move = {to, 0};

    if (pcs_path_visit(from, move_other, &move) < 0)
        return -1;
    errno = move.error;
    return move.error ? -1 : 0;
}

void pcs_result_files_remove(const char *folder)
{
    for (const struct result_file *file = files; file->name; file++)
        unlink(pcs_path("%s/%s", folder, file->name).text);
    rmdir(folder);
}
