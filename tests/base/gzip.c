/*
 * A gzip file is read whole, or reading fails. Nothing here depends on the version of zlib.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <zlib.h>

#include "sim/base/system/stream.h"

#define TEXT "rank,step,compute_ms\n0,0,100\n1,0,101\n0,1,102\n1,1,103\n"
#define FILE_NAME "file.gz"
#define ROOM (1 << 20)

struct bytes {
    unsigned char at[ROOM];
    size_t n;
};

static struct bytes *create(void)
{
    struct bytes *bytes = calloc(1, sizeof *bytes);

    if (!bytes)
        abort();
    return bytes;
}

/* The writer flushes halfway, so that one cut ends the data at a block's boundary. */
static void add_member(struct bytes *file, const void *text, size_t length, int level)
{
    z_stream z = {.next_in = (Bytef *)text,
                  .avail_in = (uInt)(length / 2),
                  .next_out = file->at + file->n,
                  .avail_out = (uInt)(ROOM - file->n)};

    cr_assert(eq(int, deflateInit2(&z, level, Z_DEFLATED, 31, 8, Z_DEFAULT_STRATEGY), Z_OK));
    cr_assert(eq(int, deflate(&z, Z_SYNC_FLUSH), Z_OK));
    z.avail_in = (uInt)(length - length / 2);
    cr_assert(eq(int, deflate(&z, Z_FINISH), Z_STREAM_END));
    file->n += z.total_out;
    deflateEnd(&z);
}

/** @return 1 if the first @p n bytes are read as @p text, 0 if as another text, -1 if refused */
static int read_as(const struct bytes *file, size_t n, const void *text, size_t length)
{
    FILE *out = fopen(FILE_NAME, "w");

    if (!out || fwrite(file->at, 1, n, out) != n || fclose(out) != 0)
        abort();
    FILE *in = pcs_text_open(FILE_NAME);
    if (!in)
        abort();
    struct bytes *found = create();
    found->n = fread(found->at, 1, ROOM, in);
    int outcome = found->n == length && memcmp(found->at, text, length) == 0;
    if (ferror(in)) {
        outcome = -1;
        clearerr(in);
        errno = 0;
        cr_expect(not(pcs_text_skip_rest(in)), "The error must repeat itself.");
        cr_expect(eq(int, errno, EBADMSG));
    }
    fclose(in);
    free(found);
    return outcome;
}

static int read_as_text(const struct bytes *file, size_t n, const char *text)
{
    return read_as(file, n, text, strlen(text));
}

/* A cut between two members leaves a whole file, which no reader can tell from the original. */
Test(gzip, every_cut_inside_a_member_is_refused)
{
    static const char *const texts[] = {TEXT, TEXT, TEXT TEXT};
    struct bytes *file = create();

    for (int member = 0; member < 3; member++) {
        const size_t start = file->n;
        add_member(file, TEXT, member == 1 ? 0 : strlen(TEXT), member == 0 ? 6 : 0);
        for (size_t n = start + (member > 0); n < file->n; n++)
            cr_expect(eq(int, read_as_text(file, n, ""), -1), "%zu bytes", n);
        cr_expect(eq(int, read_as_text(file, file->n, texts[member]), 1));
    }
    free(file);
}

/* Some bits, such as those of the time, carry no data. */
Test(gzip, no_changed_bit_changes_the_text)
{
    struct bytes *file = create();

    add_member(file, TEXT, strlen(TEXT), 6);
    add_member(file, TEXT, strlen(TEXT), 0);
    for (size_t bit = 0; bit < 8 * file->n; bit++) {
        file->at[bit / 8] ^= 1 << bit % 8;
        cr_expect(ne(int, read_as_text(file, file->n, TEXT TEXT), 0), "bit %zu", bit);
        file->at[bit / 8] ^= 1 << bit % 8;
    }
    free(file);
}

/* A member that is zero in all its bytes cannot be told from padding. */
Test(gzip, a_member_whose_start_was_overwritten_is_refused)
{
    struct bytes *file = create();

    for (int filler = 0; filler <= 'x'; filler += 'x') {
        file->n = 0;
        add_member(file, TEXT, strlen(TEXT), 6);
        const size_t start = file->n;
        add_member(file, "0,2,104\n", 8, 6);
        for (size_t at = start; at < file->n - 4; at++) {
            file->at[at] = (unsigned char)filler;
            cr_expect(eq(int, read_as_text(file, file->n, TEXT), -1), "byte %zu", at);
        }
    }
    free(file);
}

Test(gzip, padding_is_ignored_unless_a_member_follows)
{
    struct bytes *file = create();

    add_member(file, TEXT, strlen(TEXT), 6);
    const size_t end = file->n;
    memcpy(file->at + end, "\u280b\r\n", 6);
    cr_expect(eq(int, read_as_text(file, end + 5, TEXT), 1));
    memset(file->at + end, 0, 6);
    file->n = ROOM / 2;
    cr_expect(eq(int, read_as_text(file, file->n, TEXT), 1));
    add_member(file, TEXT, strlen(TEXT), 6);
    cr_expect(eq(int, read_as_text(file, file->n, TEXT), -1));
    free(file);
}

/* The first member ends at every byte around 128 KiB, where the reader refills its buffers. */
Test(gzip, large_files_are_read_whole)
{
    struct bytes *text = create(), *file = create();

    for (int line = 0; text->n < 300000; line++)
        text->n += (size_t)sprintf((char *)text->at + text->n, "%d\n", line * 7919 % 100003);
    cr_expect(eq(int, read_as(text, text->n, text->at, text->n), 1));
    for (size_t first = 131000; first < 131080; first++) {
        file->n = 0;
        add_member(file, text->at, first, 0);
        const size_t boundary = file->n;
        add_member(file, text->at + first, text->n - first, 1);
        cr_expect(eq(int, read_as(file, file->n, text->at, text->n), 1), "%zu", first);
        cr_expect(eq(int, read_as(file, boundary + 1, text->at, first), -1), "%zu", first);
        cr_expect(eq(int, read_as(file, file->n - 1, text->at, text->n), -1), "%zu", first);
    }
    free(text);
    free(file);
}
