/*
 * zlib, which reads plain files as they are, as a stdio stream.
 */
#define _GNU_SOURCE /* fopencookie */
#include "sim/base/system/stream.h"

#include <errno.h>
#include <fcntl.h>
#include <iconv.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <zlib.h>

/* Bytes that are unpacked, and handed to stdio, at a time. */
#define BUFFER_BYTES (1 << 17)

struct stream {
    gzFile file;
    bool has_started, is_utf16;
    iconv_t converter;
    char pending[4096]; /* UTF-16 that is not converted yet */
    size_t pending_n;
};

static ssize_t read_bytes(gzFile file, char *text, size_t size)
{
    int error;

    errno = 0;
    const int n = gzread(file, text, (unsigned)(size < BUFFER_BYTES ? size : BUFFER_BYTES));
    gzerror(file, &error);
    if (n > 0 && error != Z_ERRNO)
        return n;
    if (error == Z_OK || error == Z_STREAM_END)
        return 0;
    errno = error == Z_ERRNO && errno ? errno : error == Z_MEM_ERROR ? ENOMEM : EBADMSG;
    return -1;
}

static ssize_t read_utf16(struct stream *stream, char *text, size_t size)
{
    const ssize_t n = read_bytes(stream->file, stream->pending + stream->pending_n,
                                 sizeof stream->pending - stream->pending_n);
    char *from = stream->pending, *to = text;

    if (n < 0)
        return -1;
    stream->pending_n += (size_t)n;
    iconv(stream->converter, &from, &stream->pending_n, &to, &size);
    memmove(stream->pending, from, stream->pending_n);
    errno = EILSEQ;
    return to > text || stream->pending_n == 0 ? to - text : -1;
}

/* Excel's "Unicode text" and PowerShell's redirection write UTF-16 with a byte order mark. */
static ssize_t read_some(void *cookie, char *text, size_t size)
{
    struct stream *stream = cookie;

    if (!stream->has_started) {
        const ssize_t n = read_bytes(stream->file, text, size < 2 ? size : 2);
        stream->has_started = true;
        if (n < 2 || (memcmp(text, "\xff\xfe", 2) != 0 && memcmp(text, "\xfe\xff", 2) != 0))
            return n;
        stream->converter = iconv_open("UTF-8", *text == '\xff' ? "UTF-16LE" : "UTF-16BE");
        if ((intptr_t)stream->converter == -1)
            return -1;
        stream->is_utf16 = true;
    }
    return stream->is_utf16 ? read_utf16(stream, text, size) : read_bytes(stream->file, text, size);
}

static int close_file(void *cookie)
{
    struct stream *stream = cookie;

    if (stream->is_utf16)
        iconv_close(stream->converter);
    gzclose(stream->file);
    free(stream);
    return 0;
}

FILE *pcs_text_open(const char *path)
{
    const cookie_io_functions_t functions = {.read = read_some, .close = close_file};
    const int fd = strcmp(path, "-") == 0 ? fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3)
                                          : open(path, O_RDONLY | O_CLOEXEC);
    gzFile file = fd < 0 ? NULL : gzdopen(fd, "rb");

    if (!file) {
        if (fd >= 0)
            close(fd);
        return NULL;
    }
    gzbuffer(file, BUFFER_BYTES);
    struct stream *cookie = calloc(1, sizeof *cookie);
    FILE *stream = cookie ? fopencookie(cookie, "r", functions) : NULL;
    if (!stream) {
        free(cookie);
        gzclose(file);
        return NULL;
    }
    cookie->file = file;
    setvbuf(stream, NULL, _IOFBF, BUFFER_BYTES);
    return stream;
}
