/*
 * Text files that somebody else wrote: they may be a directory, endless or unreadable.
 */
#include "sim/base/system/file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"

/* Bytes that are asked for first; most files are smaller. */
#define ROOM_FIRST 16384

char *pcs_stream_load(FILE *file, size_t bytes_max, size_t *length)
{
    char *text = NULL;
    size_t room = 0;
    bool is_good = file;

    *length = 0;
    while (is_good && *length == room && *length <= bytes_max) {
        room = room ? 2 * room : ROOM_FIRST;
        text = pcs_or_exit(realloc(text, room + 1));
        *length += fread(text + *length, 1, room - *length, file);
        is_good = !ferror(file);
    }
    const int reason = is_good ? EFBIG : errno;
    if (reason == ENOMEM)
        pcs_exit_without_memory();
    if (file)
        fclose(file);
    if (is_good && *length <= bytes_max) {
        text[*length] = '\0';
        return text;
    }
    free(text);
    errno = reason;
    return NULL;
}

char *pcs_file_load(const char *path, size_t bytes_max, size_t *length)
{
    int attempts = 0;
    char *text;

    do {
        text = pcs_stream_load(fopen(path, "re"), bytes_max, length);
    } while (!text && pcs_path_must_reopen(&attempts));
    return text;
}

bool pcs_file_has_contents(const char *path, const char *bytes, size_t length)
{
    const int file = pcs_path_is_file(path) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    char block[ROOM_FIRST];
    size_t same = 0;
    ssize_t n;

    if (file < 0)
        return false;
    while ((n = read(file, block, sizeof block)) > 0 && (size_t)n <= length - same &&
           memcmp(block, bytes + same, (size_t)n) == 0)
        same += (size_t)n;
    close(file);
    return n == 0 && same == length;
}

int pcs_file_read(const struct pcs_source *source, size_t bytes_max, char **text, size_t *length,
                  struct pcs_error *error)
{
    *text = pcs_file_load(source->name, bytes_max, length);
    return *text ? 0 : pcs_file_refuse(source, bytes_max, error);
}

int pcs_file_refuse(const struct pcs_source *source, size_t bytes_max, struct pcs_error *error)
{
    if (errno == EFBIG)
        pcs_error_in(error, source, "too large; expected a file of at most %zu bytes", bytes_max);
    else
        pcs_error_in(error, source, "cannot read: %s; expected a readable file", strerror(errno));
    return -1;
}

char *pcs_text_file_find(const struct pcs_source *source, const char *name, const char **wrong)
{
    const char *slash = source->has_places ? strrchr(source->name, '/') : NULL;
    const int folder_length = slash && *name != '/' ? (int)(slash + 1 - source->name) : 0;
    char *path = pcs_text_format("%.*s%s", folder_length, source->name, name);
    struct stat status;

    const int number = *name && (stat(path, &status) < 0 || access(path, R_OK) < 0) ? errno : 0;
    *wrong = *name ? NULL : "empty";
    if (number != 0)
        *wrong = strerror(number);
    else if (!*wrong && !S_ISREG(status.st_mode))
        *wrong = "is not a regular file";
    if (!*wrong)
        return path;
    free(path);
    errno = number;
    return NULL;
}
