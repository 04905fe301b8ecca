/*
 * Lists the files of an import. A directory stands for the files in it and in its subdirectories.
 */
#define _GNU_SOURCE /* versionsort */
#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"
#include "workloads/import/names.h"

#define DEPTH_MAX 4
#define ENTRIES_MAX (4 * PCS_IMPORT_RANKS_MAX)
#define EXTENSIONS " csv tsv tab psv txt dat log out json jsonl ndjson gz xlsx parquet "

struct pcs_import_file *pcs_import_add_file(struct pcs_import *import, const char *directory,
                                            const char *name)
{
    const bool needs_slash = *directory && directory[strlen(directory) - 1] != '/';
    struct pcs_import_file *file = PCS_PUSH(import->files, import->files_n);

    file->path = pcs_text_format("%s%s%s", directory, needs_slash ? "/" : "", name);
    file->is_optional = *directory;
    return file;
}

const char *pcs_import_first_file(const struct pcs_import *import)
{
    int i = 0;

    while (i + 1 < import->files_n && !import->files[i].is_read)
        i++;
    return import->files[i].path;
}

static int is_visible(const struct dirent *entry)
{
    return !strchr(".~", entry->d_name[0]) && entry->d_name[strlen(entry->d_name) - 1] != '~';
}

/* Besides the usual extensions, names such as times.3 and rank3 qualify. */
static bool may_be_log(const char *name)
{
    const char *dot = strrchr(name, '.');

    return (dot && pcs_log_has_word(dot, EXTENSIONS)) ||
           strchr("0123456789", name[strlen(name) - 1]);
}

static int add_directory(struct pcs_import *import, const char *directory, int depth,
                         int *entries_seen)
{
    struct dirent **entries;
    const int n = scandir(directory, &entries, is_visible, versionsort);
    int rc = 0;

    if (n < 0)
        return pcs_error_system(import->error, errno, "%s", directory);
    *entries_seen += n;
    if (*entries_seen > ENTRIES_MAX)
        rc = pcs_import_refuse(import, directory, "too many files, expected at most %d",
                               ENTRIES_MAX);
    for (int i = 0; i < n && rc == 0; i++) {
        struct pcs_import_file *file = pcs_import_add_file(import, directory, entries[i]->d_name);
        struct stat status = {};
        if ((stat(file->path, &status) < 0 || S_ISREG(status.st_mode)) &&
            may_be_log(entries[i]->d_name))
            continue;
        [[gnu::cleanup(pcs_free)]] char *path = import->files[--import->files_n].path;
        if (S_ISDIR(status.st_mode) && depth < DEPTH_MAX)
            rc = add_directory(import, path, depth + 1, entries_seen);
    }
    for (int i = 0; i < n; i++)
        free(entries[i]);
    free(entries);
    return rc;
}

int pcs_import_list_files(struct pcs_import *import, int operands_n, char *const *operands)
{
    int entries_seen = 0;

    for (int i = 0; i < operands_n; i++) {
        const int before = import->files_n;
        struct stat status;
        if (stat(operands[i], &status) < 0 || !S_ISDIR(status.st_mode)) {
            pcs_import_add_file(import, "", operands[i]);
        } else if (add_directory(import, operands[i], 1, &entries_seen) < 0) {
            return -1;
        } else if (import->files_n == before) {
            return pcs_import_refuse(import, operands[i],
                                     "no logs or profiles in the directory, expected files such as "
                                     "rank0.csv or rank0.json");
        }
    }
    return 0;
}
