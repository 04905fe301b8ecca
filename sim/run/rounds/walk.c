#include "sim/run/rounds/walk.h"

#include <math.h>
#include <stdlib.h>

#include "sim/pcoll/core/wire.h"
#include "sim/pcoll/net/payload.h"

/* @return NULL when there is no memory */
static struct pcoll_schedule *create_schedule(const struct pcs_exchange *x, int rank)
{
    struct pcoll_schedule *schedule;
    return pcoll_spec_schedule(&x->spec, rank, x->ranks, &schedule) == PCOLL_OK ? schedule : NULL;
}

static size_t bytes_of(const struct pcs_exchange *x, size_t elements)
{
    return elements * pcoll_type_bytes(x->spec.type);
}

static double message_s(const struct pcs_exchange *x, int from, int to, size_t elements)
{
    if (from == PCOLL_NOBODY || to == PCOLL_NOBODY || !x->network)
        return 0;
    return pcs_network_message_s(x->network, x->places[from], x->places[to],
                                 sizeof(struct pcoll_header) + bytes_of(x, elements));
}

static double step_s(const struct pcs_exchange *x, int rank, const struct pcoll_step *step)
{
    const size_t reduced = step->op == PCOLL_COPY ? 0 : bytes_of(x, step->receive_n);
    return fmax(message_s(x, rank, step->send_to, step->send_n),
                message_s(x, step->receive_from, rank, step->receive_n)) +
           x->costs.reduce_s_per_byte * (double)reduced +
           (x->costs.blocks_go_on ? 0 : x->costs.notice_s);
}

static struct pcs_walk walk_rank(const struct pcs_exchange *x,
                                 const struct pcoll_schedule *schedule)
{
    struct pcs_walk walk = {.total_s = x->costs.round_s + x->costs.take_s_per_byte *
                                                              (double)bytes_of(x, x->spec.count),
                            .steps = schedule->steps_n};
    for (int i = 0; i < schedule->legs_n; i++) {
        const struct pcoll_leg *leg = &schedule->legs[i];
        const struct pcoll_step step = pcoll_schedule_step(schedule, leg->first_step);
        const double leg_s = leg->steps_n * step_s(x, schedule->rank, &step);
        walk.total_s += leg_s;
        if (leg->steps_n > 1)
            walk.ring_s += leg_s;
        if (leg->send_to == PCOLL_NOBODY || leg->receive_from == PCOLL_NOBODY)
            walk.fold_s += leg_s;
    }
    return walk;
}

/* If any rank is folded away, rank 0 is. Its schedule then is short, and the partner to which it
   hands its part has the longest. */
static int find_longest_rank(const struct pcoll_schedule *of_rank_0)
{
    for (int i = 0; i < of_rank_0->legs_n; i++) {
        if (of_rank_0->legs[i].receive_from == PCOLL_NOBODY)
            return of_rank_0->legs[i].send_to;
    }
    return 0;
}

bool pcs_exchange_walk(const struct pcs_exchange *exchange, struct pcs_walk *walk)
{
    const struct pcoll_schedule_table *table = exchange->spec.table;
    struct pcoll_schedule *first = create_schedule(exchange, 0);
    struct pcoll_schedule *longest =
        first ? create_schedule(exchange, table ? table->busiest_rank : find_longest_rank(first))
              : NULL;
    pcoll_schedule_destroy(first);
    if (!longest)
        return false;
    *walk = walk_rank(exchange, longest);
    pcoll_schedule_destroy(longest);
    return true;
}

/* Add the bytes that one rank sends to each link on their route. */
static void load_links(const struct pcs_exchange *x, const struct pcoll_schedule *schedule,
                       const int *places, double *loads)
{
    for (int i = 0; i < schedule->legs_n; i++) {
        const struct pcoll_leg *leg = &schedule->legs[i];
        if (leg->send_to == PCOLL_NOBODY)
            continue;
        const int from = places[schedule->rank], to = places[leg->send_to];
        const size_t bytes = bytes_of(x, pcoll_schedule_step(schedule, leg->first_step).send_n);
        struct pcs_message_costs costs;
        struct pcs_route route;
        pcs_network_costs(x->network, pcs_network_way(x->network, from, to), bytes, &costs);
        pcs_network_shared_route(x->network, from, to, &route);
        for (int hop = 0; hop < route.links_n; hop++)
            loads[route.links[hop]] += leg->steps_n * (double)bytes / costs.bandwidth_factor;
    }
}

double pcs_exchange_bottleneck_s(const struct pcs_exchange *exchange, int groups,
                                 const atomic_bool *stop)
{
    int links_n;
    const struct pcs_link *links = pcs_network_links(exchange->network, &links_n);
    double *loads = calloc((size_t)links_n, sizeof *loads);
    bool is_good = loads;
    for (int rank = 0; is_good && rank < exchange->ranks; rank++) {
        struct pcoll_schedule *schedule = create_schedule(exchange, rank);
        is_good = schedule && !(stop && *stop);
        for (int group = 0; is_good && group < groups; group++)
            load_links(exchange, schedule, exchange->places + group * exchange->ranks, loads);
        pcoll_schedule_destroy(schedule);
    }
    double longest_s = is_good ? 0 : -1;
    for (int i = 0; is_good && i < links_n; i++) {
        if (links[i].is_shared)
            longest_s = fmax(longest_s, loads[i] / links[i].bytes_per_s);
    }
    free(loads);
    return longest_s;
}
