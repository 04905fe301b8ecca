/*
 * Two places are looked at: a build folder has everything beside the program, data by a link to the
 * source tree (CMakeLists.txt makes it); an installation has the folders of its prefix.
 */
#include "sim/base/version/installed.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"

/* The path without links and dots, if there is such a file; else as it is, for the message. */
static char *tidy(char *path)
{
    char *real = pcs_path_absolute(path);
    if (!real)
        return path;
    free(path);
    return real;
}

static char *join(const char *folder, const char *between, const char *name)
{
    return tidy(pcs_text_format("%s/%s%s", folder, between, name));
}

static char *find(const char *in_build, const char *in_prefix, const char *name)
{
    char self[PATH_MAX];
    const ssize_t length = readlink("/proc/self/exe", self, sizeof self - 1);
    if (length < 0)
        return NULL;
    self[length] = '\0';
    *strrchr(self, '/') = '\0';
    char *path = join(self, in_build, name);
    if (access(path, F_OK) == 0)
        return path;
    free(path);
    return join(self, in_prefix, name);
}

char *pcs_installed_program(const char *name)
{
    return find("", "../libexec/pcollsim/", name);
}

char *pcs_installed_data(const char *name)
{
    const char *folder = getenv("PCOLLSIM_DATA");
    if (folder && *folder)
        return join(folder, "", name);
    return find("pcollsim-data/", "../share/pcollsim/", name);
}

char *pcs_installed_data_of_rank(const char *program)
{
    char directory[PATH_MAX];
    if (!realpath(program, directory))
        return NULL;
    *strrchr(directory, '/') = '\0';
    char *path = join(directory, "pcollsim-data", "");
    if (access(path, F_OK) == 0)
        return path;
    free(path);
    return join(directory, "../../share/pcollsim", "");
}

void pcs_installed_yaml(const char *folder, const char *name, glob_t *found)
{
    struct pcs_string pattern = {0};

    memset(found, 0, sizeof *found);
    for (; *folder; folder++) /* its path is no pattern */
        pcs_string_add(&pattern, strchr("*?[\\", *folder) ? "\\%c" : "%c", *folder);
    pcs_string_add(&pattern, "/%s.yaml", name);
    errno = 0; /* glob() takes a directory that it cannot open for an empty one. */
    if (glob(pcs_string_text(&pattern), 0, NULL, found) != 0 && errno == ENOMEM)
        pcs_exit_without_memory();
    pcs_string_fini(&pattern);
}
