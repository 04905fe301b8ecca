#ifndef _GNU_SOURCE /* for strtod_l(); SMPI defines it itself */
#define _GNU_SOURCE
#endif
#include "sim/bindings/mpi/delays/table.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <locale.h>
#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/text/quantity.h"

#define HEADER "rank,step,seconds"
#define BYTE_ORDER_MARK "\xef\xbb\xbf"
#define LINE_SIZE 256

struct reader {
    FILE *in;
    struct pcoll_table *table;
    locale_t locale; /* The program's own may have a decimal comma. */
    uint64_t line;
    unsigned char *seen; /* a bit for each rank of each step */
    uint64_t steps_room;
    uint64_t first_rank, last_rank, first_step;
};

struct row {
    uint64_t rank, step;
    double seconds;
};

/** @return false, always */
__attribute__((format(printf, 3, 4))) static bool
refuse(struct reader *r, enum pcoll_table_fault fault, const char *format, ...)
{
    va_list arguments;

    r->table->fault = fault;
    va_start(arguments, format);
    vsnprintf(r->table->cause, sizeof r->table->cause, format, arguments);
    va_end(arguments);
    return false;
}

static bool refuse_line(struct reader *r)
{
    return refuse(r, PCOLL_TABLE_OTHER_FORM, "line %" PRIu64 " is not %s " HEADER, r->line,
                  r->line == 1 ? "the header" : "of the form");
}

/** @return false at the end of the file, and after a fault */
static bool read_line(struct reader *r, char line[LINE_SIZE])
{
    size_t length = 0;
    int c;

    r->line++;
    while ((c = getc_unlocked(r->in)) != EOF && c != '\n') {
        if (c == '\0' || length == LINE_SIZE - 1)
            return refuse_line(r);
        line[length++] = (char)c;
    }
    if (c == EOF && ferror(r->in)) /* A directory may be a recording. */
        return refuse(r, errno == EISDIR ? PCOLL_TABLE_OTHER_FORM : PCOLL_TABLE_BAD, "%s",
                      strerror(errno));
    line[length > 0 && line[length - 1] == '\r' ? length - 1 : length] = '\0';
    return c != EOF || length > 0;
}

static bool parse_row(struct reader *r, char *line, struct row *row)
{
    char *step = strchr(line, ','), *seconds = step ? strchr(step + 1, ',') : NULL, *end;

    if (!seconds)
        return refuse_line(r);
    *step++ = *seconds++ = '\0';
    row->seconds = strtod_l(seconds, &end, r->locale);
    if (end == seconds || *end || strpbrk(seconds, "xX") || pcs_quantity_count(line, &row->rank) ||
        pcs_quantity_count(step, &row->step) || row->rank > INT_MAX)
        return refuse_line(r);
    if (!(row->seconds >= 0 && row->seconds <= PCS_QUANTITY_MAX))
        return refuse(r, PCOLL_TABLE_BAD,
                      "line %" PRIu64 " has the time %g; expected 0 to 1e9 seconds", r->line,
                      row->seconds);
    row->seconds = fabs(row->seconds); /* Both zeros have one digest. */
    return true;
}

static size_t bitmap_bytes(const struct reader *r, uint64_t steps)
{
    return (steps * r->table->ranks + CHAR_BIT - 1) / CHAR_BIT;
}

static bool is_seen(const struct reader *r, uint64_t cell)
{
    return r->seen[cell / CHAR_BIT] >> cell % CHAR_BIT & 1;
}

static bool make_room(struct reader *r, uint64_t step)
{
    struct pcoll_table *table = r->table;
    const uint64_t steps_max = PCOLL_TABLE_ROWS_MAX / table->ranks;

    if (step >= steps_max)
        return refuse(r, PCOLL_TABLE_BAD,
                      "line %" PRIu64 " has step %" PRIu64 ", but a table is limited to %" PRIu64
                      " rows, which are %" PRIu64 " steps of this job",
                      r->line, step, PCOLL_TABLE_ROWS_MAX, steps_max);
    const uint64_t room = MIN(MAX(2 * r->steps_room, step + 1), steps_max);
    const size_t old_bytes = bitmap_bytes(r, r->steps_room);
    double *seconds = realloc(table->seconds, room * table->kept_n * sizeof *seconds);
    if (seconds)
        table->seconds = seconds;
    unsigned char *seen = seconds ? realloc(r->seen, bitmap_bytes(r, room)) : NULL;
    if (!seen)
        return refuse(r, PCOLL_TABLE_BAD, "out of memory in line %" PRIu64, r->line);
    memset(seen + old_bytes, 0, bitmap_bytes(r, room) - old_bytes);
    r->seen = seen;
    r->steps_room = room;
    return true;
}

/* The output function of SplitMix64. Recordings store the digest, so this must not change. */
static uint64_t mix(uint64_t bits)
{
    bits += UINT64_C(0x9e3779b97f4a7c15);
    bits = (bits ^ bits >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    bits = (bits ^ bits >> 27) * UINT64_C(0x94d049bb133111eb);
    return bits ^ bits >> 31;
}

static bool add_row(struct reader *r, struct row row)
{
    struct pcoll_table *table = r->table;
    uint64_t bits;

    r->first_rank = MIN(r->first_rank, row.rank);
    r->last_rank = MAX(r->last_rank, row.rank);
    r->first_step = MIN(r->first_step, row.step);
    if (row.rank >= table->ranks) /* The refusal comes when all ranks have been counted. */
        return true;
    if (row.step >= r->steps_room && !make_room(r, row.step))
        return false;
    const uint64_t cell = row.step * table->ranks + row.rank;
    if (is_seen(r, cell))
        return refuse(r, PCOLL_TABLE_BAD,
                      "line %" PRIu64 " repeats rank %" PRIu64 ", step %" PRIu64, r->line, row.rank,
                      row.step);
    r->seen[cell / CHAR_BIT] |= (unsigned char)(1U << cell % CHAR_BIT);
    table->steps = MAX(table->steps, row.step + 1);
    if (row.rank >= table->first_kept && row.rank - table->first_kept < table->kept_n)
        table->seconds[row.step * table->kept_n + row.rank - table->first_kept] = row.seconds;
    memcpy(&bits, &row.seconds, sizeof bits);
    table->digest += mix(mix(row.rank << 32 | row.step) ^ bits);
    return true;
}

static bool check_complete(struct reader *r)
{
    const uint64_t ranks = r->table->ranks;

    if (r->first_rank == UINT64_MAX)
        return refuse(r, PCOLL_TABLE_OTHER_RANKS, "the table is empty");
    if (r->first_rank > 0 || r->first_step > 0)
        return refuse(r, PCOLL_TABLE_OTHER_FORM, "the %s are not counted from 0",
                      r->first_rank > 0 ? "ranks" : "steps");
    if (r->last_rank + 1 != ranks)
        return refuse(r, PCOLL_TABLE_OTHER_RANKS,
                      "the table has %" PRIu64 " rank%s, but the job has %" PRIu64,
                      r->last_rank + 1, r->last_rank > 0 ? "s" : "", ranks);
    for (uint64_t cell = 0; cell < r->table->steps * ranks; cell++) {
        if (!is_seen(r, cell))
            return refuse(r, PCOLL_TABLE_OTHER_FORM,
                          "the row of rank %" PRIu64 ", step %" PRIu64 " is missing", cell % ranks,
                          cell / ranks);
    }
    return true;
}

static bool read_rows(struct reader *r)
{
    char line[LINE_SIZE] = "";
    struct row row = {};

    if (!r->locale)
        return refuse(r, PCOLL_TABLE_BAD, "out of memory");
    while (read_line(r, line)) {
        if (r->line == 1 && strcmp(line, HEADER) != 0 && strcmp(line, BYTE_ORDER_MARK HEADER) != 0)
            return refuse_line(r);
        if (r->line > 1 && *line && !(parse_row(r, line, &row) && add_row(r, row)))
            return false;
    }
    return r->table->fault == PCOLL_TABLE_GOOD && check_complete(r);
}

void pcoll_table_read(FILE *in, struct pcoll_table *table)
{
    struct reader r = {.in = in,
                       .table = table,
                       .locale = newlocale(LC_ALL_MASK, "C", (locale_t)0),
                       .first_rank = UINT64_MAX,
                       .first_step = UINT64_MAX};

    if (!read_rows(&r)) {
        free(table->seconds);
        table->seconds = NULL;
    }
    if (r.locale)
        freelocale(r.locale);
    free(r.seen);
}
