/*
 * Decompresses with zlib's inflate(). Its gzread() cannot tell whether a file is whole: it ignores
 * a member whose first bytes are damaged or cut off, and version 1.3.2 reports a cut only once.
 */
#include "sim/base/system/gzip.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include <zlib.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"

#define INPUT_BYTES (1 << 17)
#define MAGIC_1 0x1f
#define MAGIC_2 0x8b

/* Added to the size of the window, this makes inflate() check gzip's header and trailer. */
#define GZIP_FRAMING 16

/* A gzip file is a sequence of members, and may end with padding or text. */
enum position { AT_START, IN_PLAIN_FILE, IN_MEMBER, AFTER_MEMBER, IN_PADDING, IN_TEXT };

struct pcs_gzip {
    int fd, failure; /* The failure is a value of errno, or 0. */
    enum position position;
    bool has_gzip_name, has_ended, is_cut_off;
    z_stream z;   /* It tracks the input and the output of plain files too. */
    char *whole;  /* The input of a file that was loaded at once, which has no descriptor. */
    Bytef *input; /* The buffer of any other file. Clearing it would slow down small files. */
};

/* The functions down to advance() return 0 or a value of errno. */

static int fill_input(struct pcs_gzip *file)
{
    z_stream *z = &file->z;

    z->next_in = file->input;
    while (!file->has_ended && z->avail_in < INPUT_BYTES) {
        const ssize_t n = read(file->fd, file->input + z->avail_in, INPUT_BYTES - z->avail_in);
        if (n < 0)
            return errno;
        z->avail_in += (uInt)n;
        file->has_ended = n == 0;
    }
    return 0;
}

/* The magic number itself can be cut off or damaged. A file with a name such as log.gz may still be
   plain text, as after some downloads. Bytes beyond the end of a short file count as zero. */
static int detect_format(struct pcs_gzip *file)
{
    const Bytef first = file->z.avail_in > 0 ? file->z.next_in[0] : 0,
                second = file->z.avail_in > 1 ? file->z.next_in[1] : 0;
    const bool is_gzip = file->has_gzip_name
                             ? first == MAGIC_1 || second == MAGIC_2 || first == '\0'
                             : first == MAGIC_1 && (second == MAGIC_2 || file->z.avail_in == 1);

    file->position = is_gzip ? IN_MEMBER : IN_PLAIN_FILE;
    return is_gzip && inflateInit2(&file->z, MAX_WBITS + GZIP_FRAMING) != Z_OK ? ENOMEM : 0;
}

static int copy_plain(z_stream *z)
{
    const uInt n = MIN(z->avail_in, z->avail_out);

    memcpy(z->next_out, z->next_in, n);
    z->next_in += n;
    z->avail_in -= n;
    z->next_out += n;
    z->avail_out -= n;
    return 0;
}

static int inflate_member(struct pcs_gzip *file)
{
    const int rc = inflate(&file->z, Z_NO_FLUSH);

    file->is_cut_off = rc == Z_BUF_ERROR;
    if (rc == Z_STREAM_END)
        file->position = AFTER_MEMBER;
    return rc == Z_OK || rc == Z_STREAM_END ? 0 : rc == Z_MEM_ERROR ? ENOMEM : EBADMSG;
}

/* Like gzip, this ignores zero bytes or text behind the last member. The remains of a damaged
   member are neither, because they mix zero bytes with others. */
static int follow_member(struct pcs_gzip *file)
{
    z_stream *z = &file->z;
    const enum position tail = *z->next_in == '\0' ? IN_PADDING : IN_TEXT;

    if (file->position == AFTER_MEMBER && *z->next_in == MAGIC_1) {
        file->position = IN_MEMBER;
        inflateReset(z);
        return 0;
    }
    if (file->position != AFTER_MEMBER && file->position != tail)
        return EBADMSG;
    file->position = tail;
    z->next_in++;
    z->avail_in--;
    return 0;
}

static int advance(struct pcs_gzip *file)
{
    if (file->z.avail_in == 0 && !file->has_ended)
        return fill_input(file);
    switch (file->position) {
    case AT_START:
        return detect_format(file);
    case IN_PLAIN_FILE:
        return copy_plain(&file->z);
    case IN_MEMBER:
        return inflate_member(file);
    default:
        return follow_member(file);
    }
}

static bool is_complete(const struct pcs_gzip *file)
{
    return file->has_ended && file->z.avail_in == 0 && file->position != AT_START &&
           file->position != IN_MEMBER;
}

ssize_t pcs_gzip_read(struct pcs_gzip *file, char *bytes, size_t size)
{
    z_stream *z = &file->z;

    errno = 0; /* A later failure must not be blamed on a failed search for the file. */
    z->next_out = (Bytef *)bytes;
    z->avail_out = (uInt)MIN(size, INPUT_BYTES);
    while (!file->failure && z->avail_out > 0 && !is_complete(file))
        file->failure = advance(file);
    /* The bytes before a cut are right, so a reader can name its line. Damaged ones may not be. */
    const ssize_t n = (char *)z->next_out - bytes;
    if (!file->failure || (file->is_cut_off && n > 0))
        return n;
    if (file->failure == ENOMEM)
        pcs_exit_without_memory();
    errno = file->failure;
    return -1;
}

static bool open_input(struct pcs_gzip *file, const char *path, bool is_whole)
{
    const bool is_standard = strcmp(path, "-") == 0;
    size_t length = 0;

    if (is_standard || !is_whole) {
        file->fd = is_standard ? fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 3)
                               : open(path, O_RDONLY | O_CLOEXEC);
        file->input = file->fd >= 0 ? pcs_or_exit(malloc(INPUT_BYTES)) : NULL;
        return file->input;
    }
    file->whole = pcs_file_load(path, UINT_MAX, &length);
    file->z.next_in = (Bytef *)file->whole;
    file->z.avail_in = (uInt)length;
    file->has_ended = true;
    return file->whole;
}

struct pcs_gzip *pcs_gzip_open(const char *path, bool is_whole)
{
    const char *extension = strrchr(path, '.');
    struct pcs_gzip *file = PCS_NEW(struct pcs_gzip, 1);

    if (!open_input(file, path, is_whole)) {
        free(file);
        return NULL;
    }
    file->has_gzip_name = extension && strcmp(extension, ".gz") == 0;
    return file;
}

void pcs_gzip_close(struct pcs_gzip *file)
{
    inflateEnd(&file->z);
    if (!file->whole)
        close(file->fd);
    free(file->input);
    free(file->whole);
    free(file);
}
