#include "sim/pcoll/schedule/halving.h"

#include <stdbool.h>

#include "sim/pcoll/schedule/fold.h"

static int rank_of(const struct pcoll_group *group, int member)
{
    return group->first + member * group->stride;
}

void pcoll_halve(struct pcoll_way *way, int partner, bool keeps_lower)
{
    const int middle = way->held.first + (way->held.end - way->held.first) / 2;
    const struct pcoll_span lower = {way->held.first, middle}, upper = {middle, way->held.end};
    way->held = keeps_lower ? lower : upper;
    way->legs[way->legs_n++] = (struct pcoll_leg){.send_to = partner,
                                                  .receive_from = partner,
                                                  .send = keeps_lower ? upper : lower,
                                                  .receive = way->held,
                                                  .op = PCOLL_REDUCE};
}

void pcoll_halve_with_fold(const struct pcoll_group *group, struct pcoll_way *way)
{
    const struct pcoll_fold fold = pcoll_fold_of(group->me, group->n);
    way->legs_n +=
        pcoll_fold_in(&fold, rank_of(group, fold.partner), way->held, way->legs + way->legs_n);
    for (int level = 0; fold.core_rank != PCOLL_NOBODY && level < fold.core_log2; level++) {
        const int partner = fold.core_rank ^ (1 << level);
        pcoll_halve(way, rank_of(group, pcoll_fold_rank(&fold, partner)), fold.core_rank < partner);
    }
}

static struct pcoll_span part_of(struct pcoll_span whole, int parts, int part)
{
    const int size = (whole.end - whole.first) / parts;
    const int first = whole.first + (part + parts) % parts * size;
    return (struct pcoll_span){first, first + size};
}

void pcoll_halve_with_ring(const struct pcoll_group *group, struct pcoll_way *way)
{
    int n = group->n, me = group->me, distance = 1;
    for (; n % 2 == 0; n /= 2, me /= 2, distance *= 2)
        pcoll_halve(way, rank_of(group, group->me ^ distance), me % 2 == 0);
    if (n == 1)
        return;
    const struct pcoll_span around = way->held;
    const int next = group->me + (me + 1 < n ? 1 : 1 - n) * distance;
    const int before = group->me - (me > 0 ? 1 : 1 - n) * distance;
    way->held = part_of(around, n, me + 1);
    way->legs[way->legs_n++] = (struct pcoll_leg){.send_to = rank_of(group, next),
                                                  .receive_from = rank_of(group, before),
                                                  .send = part_of(around, n, me),
                                                  .receive = part_of(around, n, me - 1),
                                                  .op = PCOLL_REDUCE,
                                                  .steps_n = n - 1,
                                                  .around = around};
}

/* Sums go back to where their parts came from; those of a ring go on around it. */
static struct pcoll_leg back(const struct pcoll_leg *leg)
{
    struct pcoll_leg back = *leg;
    if (leg->steps_n > 0) {
        const int parts = leg->steps_n + 1, size = leg->send.end - leg->send.first;
        const int part = (leg->send.first - leg->around.first) / size;
        back.send = part_of(leg->around, parts, part + 1);
        back.receive = leg->send;
    } else {
        back.send_to = leg->receive_from;
        back.receive_from = leg->send_to;
        back.send = leg->receive;
        back.receive = leg->send;
    }
    back.op = back.receive_from == PCOLL_NOBODY ? PCOLL_NOTHING : PCOLL_COPY;
    return back;
}

void pcoll_turn_round(struct pcoll_way *way)
{
    for (int i = way->legs_n - 1; i >= 0; i--)
        way->legs[way->legs_n++] = back(&way->legs[i]);
}
