#include "sim/run/store/result_files.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/compare.h"
#include "sim/scenario/data_digest.h"
#include "sim/scenario/manifest.h"
#include "sim/scenario/stored.h"

#define START_BYTES 8192

static bool has_signature(const char *folder, const struct pcs_result_file *file)
{
    FILE *in = pcs_text_open(pcs_path("%s/%s", folder, file->name).text);
    char start[START_BYTES];

    if (!in)
        return false;
    start[fread(start, 1, sizeof start - 1, in)] = '\0';
    fclose(in);
    return strstr(start, file->signature);
}

/* A manifest that cannot be read is empty, and so is not ours. */
static struct pcs_manifest read_manifest(const char *folder)
{
    struct pcs_manifest manifest;
    struct pcs_error ignored;

    (void)pcs_manifest_read(folder, &manifest, &ignored);
    return manifest;
}

bool pcs_result_files_have_manifest(const char *folder)
{
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest = read_manifest(folder);

    return manifest.is_ours;
}

static bool is_ours(const char *folder, const struct pcs_manifest *manifest,
                    const struct pcs_result_file *file)
{
    /* A host file has no signature. It comes with a platform file, or from a run under SMPI. */
    if (pcs_starts_with(file->name, PCS_HOSTS_TXT))
        return pcs_result_has_file(folder, PCS_PLATFORM_XML) ||
               strcmp(manifest->machine, "smpi") == 0;
    return (pcs_starts_with(file->name, PCS_PLATFORM_XML) &&
            pcs_yaml_find(&manifest->keys, "platform_file")) ||
           has_signature(folder, file);
}

const char *pcs_result_files_find_foreign(const char *folder)
{
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest = read_manifest(folder);
    const struct pcs_result_file *file = pcs_result_files;

    while (file->name && (!pcs_path_has(folder, file->name) || is_ours(folder, &manifest, file)))
        file++;
    return file->name;
}

struct input_check {
    const char *folder, *resolved;
    struct pcs_error *error;
};

static int check_input(void *context, const char *path)
{
    const struct input_check *check = context;

    for (const struct pcs_result_file *file = pcs_result_files; file->name; file++) {
        if (pcs_path_is_same(path, pcs_path("%s/%s", check->resolved, file->name).text))
            return pcs_error_set(check->error,
                                 "%s/%s is an input of this run and would be replaced; expected "
                                 "another output folder",
                                 check->folder, file->name);
    }
    return 0;
}

static bool is_unedited(const char *folder, const char *path)
{
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest = read_manifest(folder);

    return pcs_stored_scenario_is_unedited(&manifest, path);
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

    for (const struct pcs_result_file *file = pcs_result_files; file->name; file++) {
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
    for (const struct pcs_result_file *file = pcs_result_files; file->name; file++)
        unlink(pcs_path("%s/%s", folder, file->name).text);
    rmdir(folder);
}
