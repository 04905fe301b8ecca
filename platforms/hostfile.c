#include "platforms/hostfile.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"

#define FILE_BYTES_MAX ((size_t)1 << 28)
#define NAME_SIZE 257
#define BLANKS " \t\v\f"

/** The number behind the colon: digits only. @return -1 if there is none */
static long parse_slots(const char *text)
{
    char *end;
    const long slots = strtol(text, &end, 10);

    return *text >= '0' && *text <= '9' && !*end ? slots : -1;
}

/* One line of the file, and the hosts taken so far. */
struct reading {
    struct pcs_hostfile *hostfile;
    int ranks, n;
    struct pcs_place place;
    const char *line;
    long slots; /* from a slots= word of the line, or 1 */
    struct pcs_error *error;
};

static int refuse(struct reading *r, const char *at, const char *expected)
{
    r->place.column = (int)(at - r->line) + 1;
    return pcs_error_at(r->error, r->place, "%s", expected);
}

/* The brackets of a Slurm host list such as node[01-04,07]. */
struct range {
    long first, last;
    int digits;
    const char *end; /* the comma or bracket after it */
};

static bool read_range(const char *text, struct range *range)
{
    char *end;

    range->first = range->last = strtol(text, &end, 10);
    range->digits = (int)(end - text);
    if (*end == '-' && isdigit((unsigned char)end[1]))
        range->last = strtol(end + 1, &end, 10);
    range->end = end;
    return isdigit((unsigned char)*text) && range->first <= range->last && range->last < INT_MAX &&
           (*end == ',' || *end == ']') && strchr(end, ']');
}

static void add_host(struct reading *r, const char *name, long slots)
{
    for (; r->n < r->ranks && slots > 0; slots--) {
        const int i = pcs_dictionary_add_text(&r->hostfile->names, name);
        r->hostfile->hosts[r->n++] =
            (struct pcs_rank_host){pcs_dictionary_key(&r->hostfile->names, i), r->place.line};
    }
}

/* Add the hosts whose names are @p prefix followed by an expansion of @p pattern. */
static int expand(struct reading *r, const char *prefix, const char *pattern, long slots)
{
    const int plain = (int)strcspn(pattern, "[");
    struct range range = {.end = pattern + plain};
    char name[NAME_SIZE];
    const int length = snprintf(name, sizeof name, "%s%.*s", prefix, plain, pattern);

    if (length >= NAME_SIZE - 1)
        return refuse(r, pattern, "expected a host name of at most 255 characters");
    if (!*range.end) {
        add_host(r, name, slots);
        return 0;
    }
    while (*range.end != ']') {
        if (!read_range(range.end + 1, &range))
            return refuse(r, pattern + plain, "expected a host list such as node[01-04,07]");
        for (long i = range.first; i <= range.last && r->n < r->ranks && slots > 0; i++) {
            snprintf(name + length, sizeof name - (size_t)length, "%0*ld", range.digits, i);
            if (expand(r, name, strchr(range.end, ']') + 1, slots) < 0)
                return -1;
        }
    }
    return 0;
}

/* Read HOST, HOST:N (MPICH, SimGrid) or HOST*N (Slurm). */
static int read_host(struct reading *r, char *host)
{
    char *mark = strchr(host, '*') ? strchr(host, '*') : strrchr(host, ':');
    const long slots = mark ? parse_slots(mark + 1) : r->slots;

    if (mark == host)
        return refuse(r, host, "expected a host's name before the colon");
    if (mark && slots < 0)
        return refuse(r, mark + 1, "expected the number of ranks on this host");
    if (mark)
        *mark = '\0';
    return *host ? expand(r, "", host, slots) : 0;
}

/* Read the words of Open MPI after a host: slots=N, or max_slots=N if there is no other count. */
static int read_slots(struct reading *r, char *words)
{
    bool has_slots = false;

    r->slots = 1;
    for (char *rest, *key = strtok_r(words, BLANKS "=", &rest); key;
         key = strtok_r(NULL, BLANKS "=", &rest)) {
        const bool is_slots = strcasecmp(key, "slots") == 0 || strcasecmp(key, "cpu") == 0 ||
                              strcasecmp(key, "count") == 0;
        if (!is_slots && strcasecmp(key, "max_slots") != 0 && strcasecmp(key, "max-slots") != 0)
            return refuse(r, key, "expected HOST, HOST:RANKS or HOST slots=RANKS");
        const char *value = strtok_r(NULL, BLANKS "=", &rest);
        if (!value || parse_slots(value) < 0)
            return refuse(r, value ? value : key, "expected the number of ranks on this host");
        if (is_slots || !has_slots)
            r->slots = parse_slots(value);
        has_slots |= is_slots;
    }
    return 0;
}

static int read_line(struct reading *r, char *line)
{
    r->line = line;
    line[strcspn(line, "#")] = '\0';
    char *host = line + strspn(line, BLANKS), *end = host + strcspn(host, BLANKS);
    while (*end && end[-1] == ',') { /* a list with blanks after its commas */
        end += strspn(end, BLANKS);
        end += strcspn(end, BLANKS);
    }
    if (read_slots(r, end) < 0)
        return -1;
    *end = '\0';
    bool is_bracketed = false;
    for (char *c = host; c <= end; c++) {
        is_bracketed = *c == '[' || (is_bracketed && *c != ']');
        if (c < end && (*c != ',' || is_bracketed))
            continue;
        *c = '\0';
        if (read_host(r, host + strspn(host, BLANKS)) < 0)
            return -1;
        host = c + 1;
    }
    return 0;
}

static int read_lines(struct pcs_hostfile *hostfile, char *text, const struct pcs_source *source,
                      int ranks, struct pcs_error *error)
{
    struct reading r = {
        .hostfile = hostfile, .ranks = ranks, .place.source = source, .error = error};

    for (char *line = text; *line;) {
        char *end = line + strcspn(line, "\r\n");
        char *next = end + (strncmp(end, "\r\n", 2) == 0 ? 2 : *end != '\0');
        *end = '\0';
        r.place.line++;
        if (strncmp(line, "```", 3) != 0 && read_line(&r, line) < 0)
            return -1;
        line = next;
    }
    return r.n == ranks ? 0
                        : pcs_error_in(error, source, "room for %d rank%s, but %d are needed", r.n,
                                       r.n == 1 ? "" : "s", ranks);
}

int pcs_hostfile_read(const char *path, int ranks, struct pcs_hostfile *hostfile,
                      struct pcs_error *error)
{
    const struct pcs_source source = {.name = path, .has_places = true};
    size_t length;
    char *text;
    int rc;

    if (pcs_text_read(&source, FILE_BYTES_MAX, &text, &length, error) < 0)
        return -1;
    *hostfile = (struct pcs_hostfile){.hosts = PCS_NEW(struct pcs_rank_host, ranks)};
    if (strlen(text) < length)
        rc = pcs_error_in(error, &source, "a zero byte; expected a text");
    else
        rc = read_lines(hostfile, text, &source, ranks, error);
    free(text);
    if (rc < 0)
        pcs_hostfile_fini(hostfile);
    return rc;
}

void pcs_hostfile_fini(struct pcs_hostfile *hostfile)
{
    free(hostfile->hosts);
    pcs_dictionary_fini(&hostfile->names);
    *hostfile = (struct pcs_hostfile){0};
}
