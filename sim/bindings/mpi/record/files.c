#include "sim/bindings/mpi/record/files.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "sim/bindings/mpi/errors.h"

struct pcoll_path pcoll_path(const char *format, ...)
{
    struct pcoll_path path;
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(path.text, sizeof path.text, format, arguments);
    va_end(arguments);
    return path;
}

/* A write beyond RLIMIT_FSIZE sends SIGXFSZ to the calling thread, which therefore discards it. */
static int write_all(int file, const char *data, size_t size)
{
    sigset_t too_large, before;
    int cause = 0;
    sigemptyset(&too_large);
    sigaddset(&too_large, SIGXFSZ);
    pthread_sigmask(SIG_BLOCK, &too_large, &before);
    for (size_t done = 0; done < size && cause == 0;) {
        const ssize_t written = write(file, data + done, size - done);
        if (written > 0)
            done += (size_t)written;
        else if (written == 0 || errno != EINTR)
            cause = written == 0 ? EIO : errno;
    }
    if (cause == EFBIG)
        sigtimedwait(&too_large, NULL, &(struct timespec){});
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    return cause;
}

/* A network file system may report a full disk only here. */
static int close_file(int file, int cause)
{
    return close(file) != 0 && cause == 0 ? errno : cause;
}

int pcoll_file_create(const char *path, const void *data, size_t size)
{
    const int file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (file < 0)
        return errno;
    const int cause = close_file(file, write_all(file, data, size));
    if (cause != 0)
        unlink(path);
    return cause;
}

int pcoll_file_append(const char *path, const void *data, size_t size)
{
    const int file = open(path, O_WRONLY | O_APPEND | O_CLOEXEC);
    if (file < 0)
        return errno;
    const off_t end = lseek(file, 0, SEEK_END);
    const int cause = write_all(file, data, size);
    while (cause != 0 && end >= 0 && ftruncate(file, end) != 0 && errno == EINTR) {
    }
    return close_file(file, cause);
}

int pcoll_file_replace(const char *path, const void *data, size_t size)
{
    unsigned token; /* Processes on other hosts or in containers can have our process id. */
    if (getentropy(&token, sizeof token) != 0)
        return errno;
    const struct pcoll_path draft = pcoll_path("%s.%08x.new", path, token);
    int cause = pcoll_file_create(draft.text, data, size);
    if (cause == 0 && rename(draft.text, path) != 0) {
        cause = errno;
        unlink(draft.text);
    }
    return cause;
}

/* An empty file needs no space for data, so even a full disk can tell which rank is the first. */
void pcoll_warn_once(const char *directory, const char *marker, const char *format, ...)
{
    if (pcoll_file_create(pcoll_path("%s/%s", directory, marker).text, "", 0) == EEXIST)
        return;
    char line[2 * PCOLL_DETAIL_SIZE] = "libpcoll: warning: ";
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(line + strlen(line), sizeof line - strlen(line), format, arguments);
    va_end(arguments);
    const size_t length = strlen(line);
    line[length] = '\n';
    write_all(STDERR_FILENO, line, length + 1);
}
