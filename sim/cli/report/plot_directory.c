#include "sim/cli/report/plot_directory.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <zlib.h>

#include "sim/cli/command.h"

#define LIST ".pcollsim-plots"

struct path {
    char text[PATH_MAX + NAME_MAX + 2];
};

/** A line of the list: "CHECKSUM NAME". It is empty for anything but a readable, regular file. */
struct entry {
    char text[NAME_MAX + 32];
};

static struct path join(const char *directory, const char *name)
{
    struct path path;

    snprintf(path.text, sizeof path.text, "%s/%s", directory, name);
    return path;
}

static int cannot_write(const char *path, int code)
{
    fprintf(stderr, "pcollsim report: cannot write %s: %s\n", path, strerror(errno));
    return code;
}

int pcs_plot_directory_open(struct pcs_plot_directory *directory, const char *path)
{
    *directory = (struct pcs_plot_directory){.path = path, .is_new = mkdir(path, 0777) == 0};
    if (!directory->is_new && errno != EEXIST)
        return cannot_write(path, PCS_EXIT_BAD);
    snprintf(directory->staging, sizeof directory->staging, "%s/.staging-XXXXXX", path);
    return mkdtemp(directory->staging) ? PCS_EXIT_GOOD : cannot_write(path, PCS_EXIT_BAD);
}

FILE *pcs_plot_directory_file(const struct pcs_plot_directory *directory, const char *name,
                              const char *extension, const char *mode)
{
    char file[NAME_MAX];

    snprintf(file, sizeof file, "%s.%s", name, extension);
    FILE *out = fopen(join(directory->staging, file).text, mode);
    if (!out)
        cannot_write(join(directory->path, file).text, PCS_EXIT_FAILED);
    return out;
}

/* ---- the list of generated files ---------------------------------------------------------- */

static struct entry entry_of(const char *directory, const char *name)
{
    const struct path path = join(directory, name);
    struct entry entry = {""};
    unsigned char block[BUFSIZ];
    unsigned long checksum = 0;
    struct stat status;
    size_t n;

    FILE *in =
        lstat(path.text, &status) == 0 && S_ISREG(status.st_mode) ? fopen(path.text, "re") : NULL;
    if (!in)
        return entry;
    while ((n = fread(block, 1, sizeof block, in)) > 0)
        checksum = crc32_z(checksum, block, n);
    if (!ferror(in))
        snprintf(entry.text, sizeof entry.text, "%08lx %s", checksum, name);
    fclose(in);
    return entry;
}

/** @return whether an earlier report wrote this file and nobody has changed it since */
static bool is_generated(const struct pcs_plot_directory *directory, const char *name)
{
    FILE *list = fopen(join(directory->path, LIST).text, "re");
    struct entry line;
    bool is_found = false;

    while (list && !is_found && fgets(line.text, sizeof line.text, list)) {
        line.text[strcspn(line.text, "\n")] = '\0';
        const char *space = strchr(line.text, ' ');
        is_found = space && strcmp(space + 1, name) == 0 &&
                   strcmp(line.text, entry_of(directory->path, name).text) == 0;
    }
    if (list)
        fclose(list);
    return is_found;
}

/* ---- publishing --------------------------------------------------------------------------- */

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

/** Visit the files in @p path until a visit fails. @return an exit code */
static int for_each_file(const struct pcs_plot_directory *directory, const char *path,
                         int (*visit)(const struct pcs_plot_directory *directory, const char *name))
{
    struct dirent **entries = NULL;
    const int n = scandir(path, &entries, is_visible, alphasort);
    int code = n < 0 ? cannot_write(path, PCS_EXIT_FAILED) : PCS_EXIT_GOOD;

    for (int i = 0; i < n; i++) {
        code = code == PCS_EXIT_GOOD ? visit(directory, entries[i]->d_name) : code;
        free(entries[i]);
    }
    free(entries);
    return code;
}

static int check_and_list(const struct pcs_plot_directory *directory, const char *name)
{
    const struct entry staged = entry_of(directory->staging, name);
    const struct path target = join(directory->path, name);
    struct stat status;

    if (lstat(target.text, &status) == 0 && !is_generated(directory, name) &&
        strcmp(staged.text, entry_of(directory->path, name).text) != 0) {
        fprintf(stderr,
                "pcollsim report: %s was edited, or was not written by --plots, so it is not "
                "replaced; move it or choose another directory\n",
                target.text);
        return PCS_EXIT_BAD;
    }
    FILE *list = fopen(join(directory->staging, LIST).text, "ae");
    if (list)
        fprintf(list, "%s\n", staged.text);
    return list && fclose(list) == 0 ? PCS_EXIT_GOOD
                                     : cannot_write(directory->path, PCS_EXIT_FAILED);
}

/** A plot of other runs would be mistaken for one of this report. */
static int remove_if_outdated(const struct pcs_plot_directory *directory, const char *name)
{
    if (access(join(directory->staging, name).text, F_OK) != 0 && is_generated(directory, name))
        unlink(join(directory->path, name).text);
    return PCS_EXIT_GOOD;
}

static int move_into_place(const struct pcs_plot_directory *directory, const char *name)
{
    const struct path target = join(directory->path, name);

    if (rename(join(directory->staging, name).text, target.text) < 0)
        return cannot_write(target.text, PCS_EXIT_FAILED);
    return PCS_EXIT_GOOD;
}

int pcs_plot_directory_publish(const struct pcs_plot_directory *directory)
{
    int code = for_each_file(directory, directory->staging, check_and_list);

    if (code == PCS_EXIT_GOOD)
        code = for_each_file(directory, directory->path, remove_if_outdated);
    if (code == PCS_EXIT_GOOD)
        code = for_each_file(directory, directory->staging, move_into_place);
    return code == PCS_EXIT_GOOD ? move_into_place(directory, LIST) : code;
}

static int remove_staged(const struct pcs_plot_directory *directory, const char *name)
{
    unlink(join(directory->staging, name).text);
    return PCS_EXIT_GOOD;
}

void pcs_plot_directory_close(const struct pcs_plot_directory *directory)
{
    for_each_file(directory, directory->staging, remove_staged);
    remove_staged(directory, LIST);
    rmdir(directory->staging);
    if (directory->is_new)
        rmdir(directory->path); /* This fails, as intended, if the plots were published. */
}
