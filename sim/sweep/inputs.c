/*
 * Copying the data files and the policy of a sweep into its folder.
 */
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/scenario/input_copy.h"
#include "sim/scenario/sweep_file/standalone.h"
#include "sim/sweep/kept.h"
#include "sim/sweep/stored_sweep.h"

constexpr size_t BYTES_MAX = 64 << 20; /* of all inputs of a sweep */
constexpr size_t SUFFIX_BYTES = 16;    /* of the temporary name of a copy */

struct keeper {
    struct pcs_file_path folder;
    struct pcs_input input;
    struct pcs_words paths, names; /* of its files; the names are those of their copies */
    struct pcs_dictionary handled; /* the paths of the inputs so far, and the copies' digests */
    struct pcs_words lacks, changes;
    size_t bytes;
    bool is_dry_run; /* the stored runs stay, and so do the records of what they read */
    struct pcs_error *error;
};

/* An empty record keeps the copy of an earlier version from standing for the input. */
static enum pcs_status omit(struct keeper *k, const char *name, const char *path, const char *why)
{
    const struct pcs_file_path record = pcs_input_record_path(k->folder.text, name);

    if (pcs_file_has_contents(record.text, "", 0))
        return PCS_OK;
    pcs_words_add(&k->lacks, "%s is not copied, because %s", path, why);
    return pcs_output_file_write(record.text, pcs_output_print_text, "", k->error);
}

/* In a project that has moved, an unchanged input keeps its record, as its runs keep their ids. */
static enum pcs_status keep(struct keeper *k, const char *name, const char *original)
{
    struct pcs_input_copy copy;
    const bool has_copy = pcs_input_copy_find(k->folder.text, name, &copy);
    const bool is_kept = has_copy && pcs_input_matches(k->input, &copy);
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary written = {};
    size_t bytes = 0, length = 0;
    struct stat file;

    for (int i = 0; i < k->paths.items_n; i++) {
        pcs_dictionary_add_text(&k->handled, k->paths.items[i]);
        bytes += stat(k->paths.items[i], &file) == 0 ? (size_t)file.st_size : 0;
    }
    if (has_copy && !is_kept && k->is_dry_run)
        return PCS_OK;
    if (!is_kept)
        copy = (struct pcs_input_copy){pcs_input_digest(k->input, original),
                                       .original = pcs_path("%s", original)};
    const bool is_new = pcs_dictionary_find(&k->handled, copy.digest.text, PCS_DIGEST_SIZE - 1) < 0;
    if (!is_kept && is_new && k->bytes + bytes > BYTES_MAX)
        return omit(k, name, k->input.path, "a sweep copies at most 64 MiB");
    pcs_dictionary_add_text(&k->handled, copy.digest.text);
    k->bytes += is_new ? bytes : 0;
    for (int i = 0, known = 0; i < k->paths.items_n; i++, known = written.n) {
        [[gnu::cleanup(pcs_free)]] char *text = pcs_file_load(k->paths.items[i], bytes, &length);
        copy.path =
            pcs_path(PCS_INPUT_COPY_PATH, k->folder.text, copy.digest.text, k->names.items[i]);
        if (strlen(strrchr(copy.path.text, '/')) + SUFFIX_BYTES > NAME_MAX)
            return omit(k, name, k->input.path, "its name is too long");
        /* Of two modules with one name, Python imports the first. */
        if (pcs_dictionary_add_text(&written, copy.path.text) < known ||
            (text && pcs_file_has_contents(copy.path.text, text, length)))
            continue;
        if (!text || !pcs_input_matches(k->input, &copy))
            return PCS_FAIL(k->error, "%s changed during the sweep", k->input.path);
        unlink(copy.path.text); /* A damaged copy may be read-only. */
        if (pcs_keep_as(copy.path.text, text, length, k->paths.items[i], k->error) != PCS_OK)
            return PCS_FAILED;
    }
    if (is_kept || k->names.items_n == 0)
        return PCS_OK;
    [[gnu::cleanup(pcs_free)]] char *record =
        pcs_text_format(PCS_INPUT_RECORD, copy.digest.text, k->names.items[0], original);
    return pcs_output_file_write(pcs_input_record_path(k->folder.text, name).text,
                                 pcs_output_print_text, record, k->error);
}

/** Begin an input, and compare it with the copy of the folder that this sweep repeats. */
static void begin(struct keeper *k, enum pcs_input_kind kind, const char *path,
                  const char *directory, const char *name)
{
    struct pcs_input_copy copy;

    k->input = (struct pcs_input){kind, path, k->input.cache};
    pcs_words_fini(&k->paths);
    pcs_words_fini(&k->names);
    if (pcs_input_copy_find(directory, name, &copy) &&
        !pcs_path_is_same(directory, k->folder.text) && !pcs_input_matches(k->input, &copy))
        pcs_words_add(&k->changes, "%s is not as the sweep in %s read it", path, directory);
}

/* The platform is visited as DIRECTORY/./NAME, so only its relative names contain that dot. */
static int add_platform_file(void *keeper, const char *path)
{
    struct keeper *k = keeper;
    const char *name = strstr(path, "/./");

    if (name && !strstr(name, "/../") && pcs_path_is_file(path)) {
        pcs_words_add(&k->paths, "%.*s%s", (int)(name - path), path, name + strlen("/."));
        pcs_words_add(&k->names, "%s", name + strlen("/./"));
    }
    return 0;
}

/** @param lines  as in struct pcs_seed_files */
static enum pcs_status keep_data_file(struct keeper *k, const char *lines)
{
    [[gnu::cleanup(pcs_free)]] char *text = pcs_text_copy(lines);
    char *path = text;
    const enum pcs_input_kind kind = (enum pcs_input_kind)strtol(strsep(&path, "\n"), nullptr, 10);
    const char *directory = strsep(&path, "\n"), *written = strsep(&path, "\n");
    const char *numbers = strsep(&path, "\n"), *original = strsep(&path, "\n");
    const struct pcs_file_path own = pcs_path("%s%s", written, numbers);
    const struct pcs_file_path stored =
        pcs_path("%s%s", pcs_sweep_stored_name(k->folder.text, directory, written).text, numbers);
    const char *slash = strrchr(path, '/');
    struct pcs_file_path split = pcs_path("%.*s/.%s", (int)(slash - path), path, slash);

    begin(k, kind, path, directory, own.text);
    if (kind == PCS_INPUT_PLATFORM) {
        pcs_data_files_visit(&(struct pcs_scenario){.platform.file = split.text}, add_platform_file,
                             k);
    } else {
        pcs_words_add(&k->paths, "%s", path);
        pcs_words_add(&k->names, "%s", slash + 1);
    }
    const enum pcs_status status = keep(k, stored.text, original);
    /* A sweep.yaml of the user's stays as it is, and may name the file in another way. */
    const bool has_two_names =
        pcs_path_is_same(directory, k->folder.text) && strcmp(own.text, stored.text) != 0;
    return status == PCS_OK && has_two_names ? keep(k, own.text, original) : status;
}

static void tell(const struct pcs_notices *notices, const char *effect, struct pcs_words *causes)
{
    if (causes->items_n > 0)
        pcs_notify(notices, "%s: %s%s", effect, causes->items[0],
                   causes->items_n > 1 ? pcs_path(" (and %d more)", causes->items_n - 1).text : "");
    pcs_words_fini(causes);
}

enum pcs_status pcs_inputs_keep(const struct pcs_plan *plan,
                                const struct pcs_sweep_request *request, struct pcs_error *error)
{
    struct keeper k = {
        .input.cache = plan->sweep->cache, .is_dry_run = request->dry_run, .error = error};
    enum pcs_status status = PCS_OK;

    if (!realpath(request->folder, k.folder.text))
        return PCS_FAIL_SYSTEM(error, "%s", request->folder);
    if (plan->has_policy && plan->sweep->policy_file) {
        begin(&k, PCS_INPUT_POLICY, plan->sweep->policy_file,
              pcs_path_directory(request->path).text, PCS_POLICY_INPUT);
        pcs_dictionary_add_text(&k.handled, k.input.path);
        pcs_policy_files_find(k.input.path, &k.paths, &k.names);
        status = keep(&k, PCS_POLICY_INPUT, PCS_POLICY_INPUT);
    }
    for (int i = 0; status == PCS_OK && i < plan->inputs.n; i++)
        status = keep_data_file(&k, pcs_dictionary_key(&plan->inputs, i));
    for (int i = 0; status == PCS_OK && i < plan->read_files.n; i++) {
        const char *path = pcs_dictionary_key(&plan->read_files, i);
        if (pcs_dictionary_find(&k.handled, path, strlen(path)) < 0)
            status = omit(&k, path, path, "only a platform or cluster file names it");
    }
    tell(&request->notices, "warning: the figures can differ", &k.changes);
    tell(&request->notices, "note: the sweep folder does not stand alone", &k.lacks);
    pcs_words_fini(&k.paths);
    pcs_words_fini(&k.names);
    pcs_dictionary_fini(&k.handled);
    return status;
}
