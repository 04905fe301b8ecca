/*
 * The files of a recording. None stays open, because all ranks share one limit on descriptors under
 * SMPI. Functions that return an int return 0 or an errno value, and a limit on the size of files
 * gives EFBIG instead of ending the process.
 */
#ifndef PCOLL_RECORD_FILES_H
#define PCOLL_RECORD_FILES_H

#include <limits.h>
#include <stddef.h>

#define PCOLL_MANIFEST_FILE "recording.yaml"
#define PCOLL_BUCKETS_FILE "buckets.csv"
#define PCOLL_FAILURE_FILE "write-failed"
#define PCOLL_REFUSAL_FILE "call-refused"

/** The longest name of a directory, which leaves room for its number and for any of its files. */
#define PCOLL_DIRECTORY_MAX (PATH_MAX - 64)

struct pcoll_path {
    char text[PATH_MAX];
};

struct pcoll_path pcoll_path(const char *format, ...) __attribute__((format(printf, 1, 2)));

/** Create a file that does not exist yet. A failure leaves no file. */
int pcoll_file_create(const char *path, const void *data, size_t size);

/** Append to a file that exists. A failure leaves the file as it was. */
int pcoll_file_append(const char *path, const void *data, size_t size);

/** Create or replace a file at once, so that a killed job leaves either of the two versions. */
int pcoll_file_replace(const char *path, const void *data, size_t size);

/** Print a warning, unless another rank has already created the empty file @p marker. */
void pcoll_warn_once(const char *directory, const char *marker, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
