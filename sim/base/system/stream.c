/*
 * A plain or compressed file as a stdio stream.
 */
#define _GNU_SOURCE /* fopencookie */
#include "sim/base/system/stream.h"

#include <errno.h>
#include <iconv.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/gzip.h"
#include "sim/base/text/allocate.h"

#define MARK "\xef\xbb\xbf"
#define MARK_BYTES 3

struct stream {
    struct pcs_gzip *file;
    bool has_started, is_utf16;
    char last; /* the byte that was handed on last */
    iconv_t converter;
    char pending[4096]; /* UTF-16 that is not converted yet */
    size_t pending_n;
    char buffer[BUFSIZ]; /* of stdio, which would read single bytes if it could not allocate one */
};

static ssize_t read_utf16(struct stream *stream, char *text, size_t size)
{
    const ssize_t n = pcs_gzip_read(stream->file, stream->pending + stream->pending_n,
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
static ssize_t read_start(struct stream *stream, char *text, size_t size)
{
    const ssize_t n = pcs_gzip_read(stream->file, text, 2);

    stream->has_started = true;
    if (n < 2 || (memcmp(text, "\xff\xfe", 2) != 0 && memcmp(text, "\xfe\xff", 2) != 0))
        return n;
    stream->converter = iconv_open("UTF-8", "UTF-16");
    if ((intptr_t)stream->converter == -1 && errno == ENOMEM)
        pcs_exit_without_memory();
    if ((intptr_t)stream->converter == -1)
        return -1;
    stream->is_utf16 = true;
    memcpy(stream->pending, text, stream->pending_n = 2);
    return read_utf16(stream, text, size);
}

/** Read UTF-8 that does not end inside a byte order mark. */
static ssize_t read_utf8(struct stream *stream, char *text, size_t size)
{
    const size_t most = size - (MARK_BYTES - 1);
    ssize_t n = !stream->has_started ? read_start(stream, text, most)
                : stream->is_utf16   ? read_utf16(stream, text, most)
                                     : pcs_gzip_read(stream->file, text, most);

    for (ssize_t part = 1; !stream->is_utf16 && part < MARK_BYTES; part++) {
        if (n >= part && memcmp(text + n - part, MARK, (size_t)part) == 0)
            n += pcs_gzip_read(stream->file, text + n, 1) > 0;
    }
    return n;
}

/** Files that were joined have further marks at the starts of lines. @return the bytes left */
static ssize_t drop_marks(struct stream *stream, char *text, ssize_t n)
{
    for (char *mark = text; (mark = memchr(mark, *MARK, (size_t)(text + n - mark)));) {
        const char before = mark > text ? mark[-1] : stream->last;
        if (text + n - mark < MARK_BYTES || memcmp(mark, MARK, MARK_BYTES) != 0 ||
            (before != '\n' && before != '\r')) {
            mark++;
            continue;
        }
        n -= MARK_BYTES;
        memmove(mark, mark + MARK_BYTES, (size_t)(text + n - mark));
    }
    if (n > 0)
        stream->last = text[n - 1];
    return n;
}

/* stdio always asks for a whole buffer. */
static ssize_t read_some(void *cookie, char *text, size_t size)
{
    ssize_t n;

    while ((n = read_utf8(cookie, text, size)) > 0 && (n = drop_marks(cookie, text, n)) == 0)
        continue;
    return n;
}

static int close_file(void *cookie)
{
    struct stream *stream = cookie;

    if (stream->is_utf16)
        iconv_close(stream->converter);
    pcs_gzip_close(stream->file);
    free(stream);
    return 0;
}

static FILE *open_stream(const char *path, bool is_whole)
{
    const cookie_io_functions_t functions = {.read = read_some, .close = close_file};
    struct pcs_gzip *file = pcs_gzip_open(path, is_whole);

    if (!file)
        return NULL;
    struct stream *cookie = PCS_NEW(struct stream, 1);
    FILE *stream = pcs_or_exit(fopencookie(cookie, "r", functions));
    cookie->file = file;
    cookie->last = '\n';
    setvbuf(stream, cookie->buffer, _IOFBF, sizeof cookie->buffer);
    return stream;
}

FILE *pcs_text_open(const char *path)
{
    return open_stream(path, false);
}

FILE *pcs_text_open_whole(const char *path)
{
    return open_stream(path, true);
}

int pcs_text_read(const struct pcs_source *source, size_t bytes_max, char **text, size_t *length,
                  struct pcs_error *error)
{
    *text = pcs_stream_load(pcs_text_open(source->name), bytes_max, length);
    return *text ? 0 : pcs_file_refuse(source, bytes_max, error);
}

const char *pcs_text_describe_error(int error)
{
    return error == EBADMSG ? "damaged or cut off, expected a whole gzip file" : strerror(error);
}

bool pcs_text_skip_rest(FILE *in)
{
    char rest[4096];

    while (fread(rest, 1, sizeof rest, in) > 0)
        continue;
    return !ferror(in);
}
