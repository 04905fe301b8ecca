/*
 * The queue of events against a plain array, with dates that tie, crowd and lie far apart.
 */
#include <math.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/machine/built_in/events.h"
#include "tests/helpers/below.h"

constexpr int EVENTS_MAX = 1500;

struct trial {
    gsl_rng *rng;
    int n, decades;
    double now;
    struct pcs_events queue;
    struct pcs_event events[EVENTS_MAX];
    double dates[EVENTS_MAX]; /* 0 if the event is not to happen */
};

static void change_one(struct trial *t)
{
    const int i = below(t->rng, t->n);
    const double factor = below(t->rng, 2) ? 1 : gsl_rng_uniform_pos(t->rng);
    if (below(t->rng, 10) == 0) {
        t->events[i].date = t->dates[i] = 0;
        return;
    }
    t->dates[i] = t->now + factor * pow(10, -below(t->rng, t->decades));
    pcs_events_put(&t->queue, &t->events[i], t->dates[i]);
}

/* @return false if no event is left */
static bool take_earliest(struct trial *t)
{
    double earliest = INFINITY;
    for (int i = 0; i < t->n; i++)
        earliest = t->dates[i] > 0 ? fmin(earliest, t->dates[i]) : earliest;
    while (pcs_events_near_n(&t->queue) > 0) {
        const double date = pcs_events_next_date(&t->queue);
        const struct pcs_event *event = pcs_events_take(&t->queue);
        if (!event)
            continue;
        if (date != earliest || t->dates[event - t->events] != date)
            cr_fatal("an event came at %a instead of %a", date, earliest);
        t->dates[event - t->events] = 0;
        t->now = date;
        return true;
    }
    cr_assert(isinf(earliest), "the event of %a is lost", earliest);
    return false;
}

Test(events, come_in_the_order_of_their_latest_dates)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    for (int round = 0; round < 24; round++) {
        struct trial t = {.rng = rng, .n = 1 + below(rng, EVENTS_MAX), .decades = 1 + round % 12};
        for (int burst = 0; burst < 12; burst++) {
            for (int i = below(rng, t.n); i >= 0; i--)
                change_one(&t);
            for (int i = below(rng, 300); i > 0 && take_earliest(&t); i--)
                change_one(&t);
        }
        while (take_earliest(&t))
            ;
        cr_expect(not(t.queue.is_short));
        pcs_events_fini(&t.queue);
    }
    gsl_rng_free(rng);
}
