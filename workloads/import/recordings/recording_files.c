/*
 * Finds the files of a recording. Hosts without a shared file system each write a directory, and
 * users name these directories, their parent, or the files in them.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "workloads/import/internal.h"

/* A recording is searched for this many levels below a directory, as in hosts/h0/times. */
#define DEPTH_MAX 3

int pcs_recording_rank_of(const char *path)
{
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;

    if (!pcs_starts_with(name, "rank-"))
        return -1;
    const char *number = name + strlen("rank-");
    const size_t digits = strspn(number, "0123456789");
    return digits > 0 && digits < 8 && strcmp(number + digits, ".csv") == 0
               ? (int)strtol(number, NULL, 10)
               : -1;
}

static struct pcs_file_path join(const char *directory, const char *name)
{
    return pcs_path("%s%s%s", directory, directory[strlen(directory) - 1] == '/' ? "" : "/", name);
}

static int count_files(const struct pcs_recording_files *files)
{
    return files->manifests.items_n + files->ranks.items_n;
}

struct search {
    struct pcs_recording_files *files;
    int depth;
    bool has_other_logs; /* The directory holds times of ranks under other names. */
};

static int take_file(void *context, const char *directory, const char *name)
{
    struct search *search = context;
    const struct pcs_file_path path = join(directory, name);

    if (strcmp(name, PCS_RECORDING_MANIFEST) == 0)
        pcs_words_add(&search->files->manifests, "%s", path.text);
    else if (pcs_recording_rank_of(name) >= 0)
        pcs_words_add(&search->files->ranks, "%s", path.text);
    else if ((strstr(name, "rank") || strstr(name, "trace")) && !pcs_path_is_directory(path.text))
        search->has_other_logs = true;
    return 0;
}

static void search_directory(struct pcs_recording_files *files, const char *directory, int depth);

static int enter(void *context, const char *directory, const char *name)
{
    const struct search *search = context;
    const struct pcs_file_path path = join(directory, name);

    if (*name != '.' && !pcs_starts_with(name, "earlier-") && pcs_path_is_directory(path.text))
        search_directory(search->files, path.text, search->depth - 1);
    return 0;
}

static void visit(const char *directory, int (*take)(void *, const char *, const char *),
                  struct search *search)
{
    if (pcs_path_visit(directory, take, search) < 0 && errno == ENOMEM)
        pcs_exit_without_memory();
}

static void search_directory(struct pcs_recording_files *files, const char *directory, int depth)
{
    const int before = count_files(files);
    struct search search = {.files = files, .depth = depth};

    visit(directory, take_file, &search);
    if (depth > 0 && !search.has_other_logs && count_files(files) == before)
        visit(directory, enter, &search);
}

static bool has_directory(const struct pcs_words *directories, const char *path)
{
    for (int i = directories->items_n - 1; i >= 0; i--)
        if (strcmp(directories->items[i], path) == 0 ||
            pcs_path_is_same(directories->items[i], path))
            return true;
    return false;
}

/* @return whether a file that was named may belong to a recording, as with a shell pattern */
static bool is_part(const char *path, int operands_n)
{
    const char *slash = strrchr(path, '/'), *name = slash ? slash + 1 : path;

    return pcs_recording_rank_of(name) >= 0 || strcmp(name, PCS_RECORDING_MANIFEST) == 0 ||
           strcmp(name, PCS_RECORDING_BUCKETS) == 0 || strcmp(name, PCS_RECORDING_REFUSAL) == 0 ||
           (operands_n > 1 && pcs_starts_with(name, "compare."));
}

bool pcs_recording_files_find(int operands_n, char *const *operands,
                              struct pcs_recording_files *files)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words directories = {};
    bool is_recording = true;
    int named_ranks = 0;

    for (int i = 0; i < operands_n && is_recording; i++) {
        if (pcs_path_is_directory(operands[i]))
            continue;
        const struct pcs_file_path directory = pcs_path_directory(operands[i]);
        is_recording = is_part(operands[i], operands_n);
        named_ranks += pcs_recording_rank_of(operands[i]) >= 0;
        if (is_recording && !has_directory(&directories, directory.text)) {
            pcs_words_add(&directories, "%s", directory.text);
            search_directory(files, directory.text, 0);
        }
    }
    /* Some of the ranks' files are read as ordinary logs. */
    is_recording &= named_ranks == 0 || named_ranks >= files->ranks.items_n;
    for (int i = 0; i < operands_n && is_recording; i++) {
        /* A shell pattern also names the subdirectories of the recording. */
        if (!pcs_path_is_directory(operands[i]) || has_directory(&directories, operands[i]) ||
            has_directory(&directories, pcs_path("%s/..", operands[i]).text))
            continue;
        const int before = count_files(files);
        pcs_words_add(&directories, "%s", operands[i]);
        search_directory(files, operands[i], DEPTH_MAX);
        is_recording = count_files(files) > before;
    }
    return is_recording && files->manifests.items_n > 0;
}

void pcs_recording_files_fini(struct pcs_recording_files *files)
{
    pcs_words_fini(&files->manifests);
    pcs_words_fini(&files->ranks);
}
