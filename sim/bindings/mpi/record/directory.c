/*
 * Hosts may or may not share the directory, so every rank looks at it before any rank writes to it.
 * Of two jobs that choose the same one, the job that creates recording.yaml keeps it.
 *
 * Functions that return an int return 0 or an errno value, where EEXIST means "try the next one".
 */
#include "sim/bindings/mpi/record/directory.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/bindings/mpi/job.h"

struct pcoll_path pcoll_directory_normalize(const char *name)
{
    struct pcoll_path here, resolved;
    const bool is_relative = *name != '/' && getcwd(here.text, sizeof here.text);
    struct pcoll_path path =
        is_relative ? pcoll_path("%s/%s", here.text, name) : pcoll_path("%s", name);
    char *end = path.text + strlen(path.text);
    while (end > path.text + 1 && (end[-1] == '/' || (end[-1] == '.' && end[-2] == '/')))
        *--end = '\0';
    const bool is_parent = fnmatch("*/..", path.text, 0) == 0;
    return is_parent && realpath(path.text, resolved.text) ? resolved : path;
}

static struct pcoll_path numbered(const struct pcoll_path *base, int number)
{
    return number == 1 ? *base : pcoll_path("%s-%d", base->text, number);
}

static bool belongs_to_recording(const char *name)
{
    return strcmp(name, PCOLL_MANIFEST_FILE) == 0 || strcmp(name, PCOLL_BUCKETS_FILE) == 0 ||
           strcmp(name, PCOLL_FAILURE_FILE) == 0 || strcmp(name, PCOLL_REFUSAL_FILE) == 0 ||
           fnmatch("rank-[0-9]*.*", name, 0) == 0;
}

/* DIR itself must be usable. A later name may be that of a file or of somebody else's directory. */
static int check_free(const struct pcoll_path *base, int number)
{
    if (strlen(base->text) > PCOLL_DIRECTORY_MAX)
        return ENAMETOOLONG;
    DIR *directory = opendir(numbered(base, number).text);
    if (!directory && errno == ENOENT)
        return 0;
    if (!directory)
        return number > 1 && (errno == ENOTDIR || errno == EACCES) ? EEXIST : errno;
    const struct dirent *entry = readdir(directory);
    while (entry && !belongs_to_recording(entry->d_name))
        entry = readdir(directory);
    const int cause = entry ? EEXIST : 0;
    closedir(directory);
    return cause;
}

static int make_directories(struct pcoll_path path)
{
    int cause = 0;
    for (char *slash = strchr(path.text + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        if (cause == 0 && access(path.text, F_OK) != 0 && mkdir(path.text, 0777) != 0)
            cause = errno == EEXIST ? 0 : errno;
        *slash = '/';
    }
    return cause != 0 || mkdir(path.text, 0777) == 0 || errno == EEXIST ? cause : errno;
}

static int create(const struct pcoll_path *directory, const struct pcoll_path *file,
                  const char *text)
{
    const int cause = make_directories(*directory);
    return cause != 0 ? cause : pcoll_file_create(file->text, text, strlen(text));
}

struct failure {
    int rank, cause;
};

/* @return the failure of the first rank that has one */
static struct failure agree(struct pcoll_host *host, int cause)
{
    const int64_t mine = (int64_t)pcoll_host_rank(host) << 32 | cause;
    const int64_t first = pcoll_job_least(host, cause != 0 ? mine : INT64_MAX);
    return first == INT64_MAX ? (struct failure){}
                              : (struct failure){(int)(first >> 32), (int)(first & INT32_MAX)};
}

/* A failure leaves no files. */
static struct failure create_files(struct pcoll_host *host, const struct pcoll_path *directory,
                                   const char *manifest, const char *header)
{
    const int rank = pcoll_host_rank(host);
    const struct pcoll_path first = pcoll_path("%s/" PCOLL_MANIFEST_FILE, directory->text);
    const struct pcoll_path own = pcoll_path("%s/rank-%d.csv", directory->text, rank);
    struct failure failure = agree(host, rank == 0 ? create(directory, &first, manifest) : 0);
    if (failure.cause != 0)
        return failure;
    const int cause = create(directory, &own, header);
    failure = agree(host, cause);
    if (failure.cause != 0 && cause == 0)
        unlink(own.text);
    if (failure.cause != 0 && rank == 0)
        unlink(first.text);
    return failure;
}

bool pcoll_directory_claim(struct pcoll_host *host, struct pcoll_path *directory,
                           const char *manifest, const char *header, char why[PCOLL_DETAIL_SIZE])
{
    const struct pcoll_path base = *directory;
    struct failure failure = {.cause = EEXIST};
    for (int number = 1; failure.cause == EEXIST; number++) {
        while (pcoll_host_rank(host) == 0 && check_free(&base, number) == EEXIST)
            number++;
        pcoll_job_broadcast(host, 0, &number, sizeof number);
        *directory = numbered(&base, number);
        failure = agree(host, check_free(&base, number));
        if (failure.cause == 0)
            failure = create_files(host, directory, manifest, header);
    }
    if (failure.cause != 0)
        snprintf(why, PCOLL_DETAIL_SIZE,
                 "rank %d cannot record in %s: %s; set PCOLL_RECORD to a directory that all "
                 "ranks can write to, or unset it",
                 failure.rank, directory->text, strerror(failure.cause));
    return failure.cause == 0;
}
