// Fuzzes the readers of a policy's answers and of its tables. A refusal must give a cause, and name
// the file of a table. An accepted decision must be possible, and the same when it is printed and
// read again.
//
// Seeds: tests/fuzz/policy-seeds
#undef NDEBUG
#include <assert.h>
#include <math.h>
#include <string.h>

#include "sim/run/policy/plan.h"
#include "tests/fuzz/fuzz.h"

#define RANKS_MAX 12
#define ROUNDS 8
#define FILE_NAME "plan.csv"

static void check_possible(const struct pcs_scenario *s, const struct pcs_decision *d)
{
    const struct pcoll_terms *terms = &d->terms;
    bool is_listed[RANKS_MAX] = {false};

    assert(1 <= terms->arrivals_n && terms->arrivals_n <= terms->drawn_n);
    assert(d->ranks ? terms->drawn_n <= s->ranks : terms->drawn_n == pcs_drawn_n(s));
    assert(isfinite(terms->grace_s) && !signbit(terms->grace_s));
    assert((terms->grace == PCOLL_GRACE_NONE) == (terms->grace_s == 0));
    assert(isnan(d->time_s) || (isfinite(d->time_s) && d->time_s >= 0));
    for (int i = 0; d->ranks && i < terms->drawn_n; i++) {
        assert(0 <= d->ranks[i] && d->ranks[i] < s->ranks && !is_listed[d->ranks[i]]);
        is_listed[d->ranks[i]] = true;
    }
}

static void check_same(const struct pcs_decision *a, const struct pcs_decision *b)
{
    assert(a->round == b->round && !a->ranks == !b->ranks);
    assert(a->terms.drawn_n == b->terms.drawn_n && a->terms.arrivals_n == b->terms.arrivals_n);
    assert(a->terms.grace == b->terms.grace && a->terms.grace_s == b->terms.grace_s);
    for (int i = 0; a->ranks && i < a->terms.drawn_n; i++)
        assert(a->ranks[i] == b->ranks[i]);
}

static struct pcs_policy_plan *read_table(const struct pcs_scenario *s, const void *text,
                                          size_t size)
{
    struct pcs_error error = {};

    fuzz_file(FILE_NAME, text, size);
    struct pcs_policy_plan *plan = pcs_policy_plan_read(s, &error);
    assert(plan || strstr(error.text, FILE_NAME));
    return plan;
}

/* A printed row is read as a table, and then without its time as an answer. */
static void check_printed(const struct pcs_scenario *s, struct pcs_decision d)
{
    struct pcs_decision replayed, answered;
    struct pcs_error error;
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);

    if (isnan(d.time_s))
        d.time_s = d.round / 3.0;
    pcs_decision_print_header(out);
    pcs_decision_print(&d, out);
    fclose(out);
    struct pcs_policy_plan *plan = read_table(s, text, size);
    if (!plan || pcs_policy_plan_take(plan, d.round, d.time_s, &replayed, &error) < 0)
        abort();
    check_same(&d, &replayed);

    char *line = strchr(text, '\n') + 1;
    *strrchr(line, ',') = '\0';
    if (pcs_decision_read_answer(s, d.round, line, strlen(line), &answered, &error) < 0)
        abort();
    check_same(&d, &answered);
    pcs_policy_plan_destroy(plan);
    free(answered.ranks);
    free(replayed.ranks);
    free(text);
}

static void check_accepted(const struct pcs_scenario *s, uint32_t round, struct pcs_decision d)
{
    assert(d.round == round);
    check_possible(s, &d);
    check_printed(s, d);
    free(d.ranks);
}

static void try_answer(const struct pcs_scenario *s, uint32_t round, const uint8_t *data,
                       size_t size)
{
    const uint8_t *end = memchr(data, '\n', size);
    const size_t length = end ? (size_t)(end - data) : size;
    char *line = memcpy(calloc(length + 1, 1), data, length);
    struct pcs_decision decision;
    struct pcs_error error = {};

    if (pcs_decision_read_answer(s, round, line, length, &decision, &error) == 0)
        check_accepted(s, round, decision);
    else
        assert(strstr(error.text, "expected"));
    free(line);
}

/* The run reaches round r after r seconds. */
static void try_table(const struct pcs_scenario *s, const uint8_t *data, size_t size)
{
    struct pcs_policy_plan *plan = read_table(s, data, size);

    for (uint32_t round = 0; plan && round < ROUNDS; round++) {
        struct pcs_decision decision;
        struct pcs_error error = {};
        if (pcs_policy_plan_take(plan, round, round, &decision, &error) == 0)
            check_accepted(s, round, decision);
        else
            assert(strstr(error.text, FILE_NAME));
    }
    pcs_policy_plan_destroy(plan);
}

/* The size chooses the scenario, whose values the empty fields keep. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct pcs_scenario s = {
        .ranks = size % 7 == 0 ? 1 : RANKS_MAX,
        .steps = ROUNDS + size % 2,
        .policy_file = FILE_NAME,
        .collective = {.drawn = {.share = size % 2 ? 0.5 : 1},
                       .arrivals = {.share = 0.5},
                       .grace_s = size % 3 == 0 ? 0.25 : 0,
                       .grace_from = size % 5 == 0 ? PCS_GRACE_FROM_FIRST : PCS_GRACE_FROM_ENOUGH}};

    try_answer(&s, 0, data, size);
    try_answer(&s, 13, data, size);
    try_table(&s, data, size);
    return 0;
}
