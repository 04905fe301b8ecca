#include "sim/run/policy/decision.h"

#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/csv.h"
#include "sim/base/text/quantity.h"

#define BLANKS " \t\r"
#define DIGITS "0123456789"
#define GRACE_MAX_S 1e6
#define ANSWER_FORM "round,arrivals,grace_s,grace_from,ranks"

const char *const pcs_decision_columns[PCS_DECISION_FIELDS] = {"round",      "arrivals", "grace_s",
                                                               "grace_from", "ranks",    "time_s"};

/* ---- fields ---------------------------------------------------------------------------------- */

/* An empty field keeps @p value. */
static bool read_number(const char *field, double *value)
{
    return !*field || !pcs_csv_parse_number(field, value);
}

static bool is_whole(double number, double least, double most)
{
    return number >= least && number <= most && number == floor(number);
}

static int refuse(struct pcs_error *error, const char *const *fields, enum pcs_decision_field field,
                  const char *expected)
{
    return pcs_error_set(error, "%s is %s, expected %s", pcs_decision_columns[field],
                         pcs_quote(fields[field]).text, expected);
}

static int refuse_list(const char *field, struct pcs_error *error)
{
    return pcs_error_set(error, "ranks is %s, expected whole numbers with blanks between them",
                         pcs_quote(field).text);
}

/* @param is_listed  has a zero for each rank */
static int list_ranks(const char *field, int ranks, bool *is_listed, struct pcs_decision *d,
                      struct pcs_error *error)
{
    d->terms.drawn_n = 0;
    for (const char *at = field; *at; at += strspn(at, BLANKS)) {
        const size_t digits = strspn(at, DIGITS);
        if (digits == 0)
            return refuse_list(field, error);
        const unsigned long long rank = strtoull(at, NULL, 10);
        if (rank >= (unsigned long long)ranks)
            return pcs_error_set(error, "ranks lists %.*s, expected ranks from 0 to %d",
                                 (int)(digits < 30 ? digits : 30), at, ranks - 1);
        if (is_listed[rank])
            return pcs_error_set(error, "ranks lists %llu twice, expected distinct ranks", rank);
        is_listed[rank] = true;
        d->ranks[d->terms.drawn_n++] = (int)rank;
        at += digits;
        if (*at == '.') /* pandas saves a column of single ranks as 3.0. */
            at += 1 + strspn(at + 1, "0");
        if (*at && !strchr(BLANKS, *at))
            return refuse_list(field, error);
    }
    return 0;
}

static int read_ranks(const char *field, int ranks, struct pcs_decision *d, struct pcs_error *error)
{
    const size_t most = strlen(field) / 2 + 1;
    bool *is_listed = calloc((size_t)ranks, sizeof *is_listed);

    d->ranks = calloc(most < (size_t)ranks ? most : (size_t)ranks, sizeof *d->ranks);
    const int rc = is_listed && d->ranks ? list_ranks(field, ranks, is_listed, d, error)
                                         : pcs_error_memory(error, NULL);
    free(is_listed);
    return rc;
}

static int read_arrivals(const struct pcs_scenario *s, const char *field, struct pcoll_terms *terms,
                         struct pcs_error *error)
{
    double arrivals = pcs_arrivals_n(s);

    if (read_number(field, &arrivals) && is_whole(arrivals, 1, terms->drawn_n)) {
        terms->arrivals_n = (int)arrivals;
        return 0;
    }
    if (!*field)
        return pcs_error_set(error,
                             "arrivals is empty and so keeps the scenario's %d, but only %d ranks "
                             "are listed; expected arrivals as well",
                             pcs_arrivals_n(s), terms->drawn_n);
    return pcs_error_set(
        error, "arrivals is %s, expected a whole number from 1 to %d, the number of ranks %s",
        pcs_quote(field).text, terms->drawn_n,
        terms->drawn_n == s->ranks ? "of the run" : "that are drawn or listed");
}

static int read_grace(const struct pcs_collective_spec *c, const char *const *fields,
                      struct pcoll_terms *terms, struct pcs_error *error)
{
    const char *from = fields[PCS_DECISION_GRACE_FROM];

    terms->grace_s = c->grace_s;
    if (!read_number(fields[PCS_DECISION_GRACE], &terms->grace_s) ||
        terms->grace_s > fmax(GRACE_MAX_S, c->grace_s))
        return refuse(error, fields, PCS_DECISION_GRACE, "seconds from 0 to 1e6, without a unit");
    if (*from && strcmp(from, "first") != 0 && strcmp(from, "enough") != 0)
        return refuse(error, fields, PCS_DECISION_GRACE_FROM, "enough or first");
    const bool is_from_first = *from ? *from == 'f' : c->grace_from == PCS_GRACE_FROM_FIRST;
    terms->grace = is_from_first ? PCOLL_GRACE_FROM_FIRST : PCOLL_GRACE_FROM_ENOUGH;
    /* A round that needs all drawn ranks has nobody left to wait for. */
    if (terms->grace_s == 0 || terms->arrivals_n == terms->drawn_n) {
        terms->grace = PCOLL_GRACE_NONE;
        terms->grace_s = 0;
    }
    return 0;
}

int pcs_decision_read(const struct pcs_scenario *scenario,
                      const char *const fields[PCS_DECISION_FIELDS], struct pcs_decision *decision,
                      struct pcs_error *error)
{
    struct pcs_decision d = {.terms.drawn_n = pcs_drawn_n(scenario), .time_s = NAN};
    const char *ranks = fields[PCS_DECISION_RANKS];
    double round = -1;

    if (!read_number(fields[PCS_DECISION_ROUND], &round) || !is_whole(round, 0, INT32_MAX))
        return refuse(error, fields, PCS_DECISION_ROUND, "a whole number from 0");
    if (!read_number(fields[PCS_DECISION_TIME], &d.time_s))
        return refuse(error, fields, PCS_DECISION_TIME, "seconds without a unit");
    d.round = (uint32_t)round;
    if ((*ranks && read_ranks(ranks, scenario->ranks, &d, error) < 0) ||
        read_arrivals(scenario, fields[PCS_DECISION_ARRIVALS], &d.terms, error) < 0 ||
        read_grace(&scenario->collective, fields, &d.terms, error) < 0) {
        free(d.ranks);
        return -1;
    }
    *decision = d;
    return 0;
}

/* ---- answers --------------------------------------------------------------------------------- */

/* Writers of CSV in other languages add blanks, quotes or a carriage return. */
static const char *trim(char *field)
{
    char *start = field + strspn(field, BLANKS "\""), *end = start + strlen(start);

    while (end > start && strchr(BLANKS "\"", end[-1]))
        end--;
    *end = '\0';
    return start;
}

static bool begins_with_round(const char *line, uint32_t round)
{
    const char *start = line + strspn(line, BLANKS "\"");
    char *end;

    if (strspn(start, DIGITS) == 0 || strtod(start, &end) != round)
        return false;
    end += strspn(end, BLANKS "\"");
    return *end == ',';
}

int pcs_decision_read_answer(const struct pcs_scenario *scenario, uint32_t round, char *line,
                             size_t length, struct pcs_decision *decision, struct pcs_error *error)
{
    const char *fields[PCS_DECISION_FIELDS] = {"", "", "", "", "", ""};
    size_t commas = 0;

    if (memchr(line, '\0', length))
        return pcs_error_set(
            error, "the policy wrote a zero byte, expected text of the form " ANSWER_FORM);
    for (const char *at = line; *at; at++)
        commas += *at == ',';
    if (!begins_with_round(line, round))
        return pcs_error_set(error,
                             "the policy wrote %s, expected an answer that begins with \"%" PRIu32
                             ",\"; any other output belongs on stderr",
                             pcs_quote(line).text, round);
    if (commas > PCS_DECISION_RANKS)
        return pcs_error_set(error,
                             "the policy wrote %s, expected only the fields " ANSWER_FORM
                             ", with blanks between the ranks",
                             pcs_quote(line).text);
    for (size_t i = 0; i <= commas; i++) {
        char *next = line + strcspn(line, ",");
        *next = '\0';
        fields[i] = trim(line);
        line = next + 1;
    }
    return pcs_decision_read(scenario, fields, decision, error);
}

/* ---- decisions.csv --------------------------------------------------------------------------- */

void pcs_decision_print_header(FILE *out)
{
    for (int i = 0; i < PCS_DECISION_FIELDS; i++)
        fprintf(out, "%s%c", pcs_decision_columns[i], i + 1 < PCS_DECISION_FIELDS ? ',' : '\n');
}

void pcs_decision_print(const struct pcs_decision *d, FILE *out)
{
    fprintf(out, "%" PRIu32 ",%d,%s,%s,", d->round, d->terms.arrivals_n,
            pcs_quantity_print(d->terms.grace_s).text,
            d->terms.grace == PCOLL_GRACE_FROM_FIRST ? "first" : "enough");
    for (int i = 0; d->ranks && i < d->terms.drawn_n; i++)
        fprintf(out, i > 0 ? " %d" : "%d", d->ranks[i]);
    fprintf(out, ",%.9f\n", d->time_s);
}
