/*
 * Turns the schedule of each compact rank into steps, with their routes and costs.
 */
#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/array.h"
#include "sim/machine/built_in/turns.h"
#include "sim/pcoll/net/costs.h"
#include "sim/run/compact/ranks.h"

constexpr int PLACE_BITS = 12;

struct planner {
    struct pcs_compact *all;
    int *known;                     /* a recent shape for each hash */
    struct pcs_steps *first, *last; /* of the rank; the last is NULL before its first step */
    char *next, *end;               /* the room for further steps */
};

static int find_shape(struct planner *p, const struct pcs_shape *shape)
{
    struct pcs_compact *all = p->all;
    uint64_t words[sizeof *shape / sizeof(uint64_t)], hash = 0;
    memcpy(words, shape, sizeof words);
    for (size_t i = 0; i < countof(words); i++)
        hash = (hash << 7 | hash >> 57) + words[i];
    int *known = &p->known[hash * 0x9E3779B97F4A7C15U >> (64 - PLACE_BITS)];
    if (all->shapes_n > 0 && memcmp((const char *)&all->shapes[*known], words, sizeof words) == 0)
        return *known;
    pcs_compact_check(all, PCS_GROW(all->shapes, all->shapes_n) < 0 ? PCOLL_EMEMORY : PCOLL_OK);
    memcpy(&all->shapes[all->shapes_n], words, sizeof words);
    return *known = all->shapes_n++;
}

/* The steps of a rank are contiguous, so they move along to new room. */
static void make_room(struct planner *p)
{
    const size_t used = (size_t)(p->next - (char *)p->first);
    const size_t room = 2 * used + (1 << 16);
    char *memory = pcs_compact_allocate(p->all, room);
    p->first = memcpy(memory, p->first, used);
    p->next = memory + used;
    p->end = memory + room;
}

static void add_step(struct planner *p, const struct pcoll_step *step, int shape)
{
    const struct pcs_course *course = p->all->machine.traffic.course;
    struct pcs_steps *last = p->last;
    if (last && last->shape == shape && last->to == step->send_to &&
        last->from == step->receive_from) {
        last->n++;
        return;
    }
    if ((size_t)(p->end - p->next) < p->all->machine.traffic.course_bytes)
        make_room(p);
    p->last = (void *)p->next;
    *p->last = (struct pcs_steps){step->send_to, step->receive_from, shape, 1};
    memcpy(p->last->wires, course->wires, (size_t)course->wires_n * sizeof(int));
    p->next = (char *)(p->last->wires + course->wires_n);
}

static void plan_rank(struct planner *p, int rank)
{
    struct pcs_compact *all = p->all;
    struct pcs_machine *machine = &all->machine;
    struct pcs_compact_rest *rest = &all->rests[rank];
    struct pcoll_leg legs[PCOLL_LEGS_MAX];
    const struct pcoll_schedule_of of = {rank, all->ranks_n, all->spec.node_ranks, all->spec.count};
    const struct pcoll_schedule schedule = pcoll_schedule_sketch(all->spec.schedule, &of, legs);
    const size_t element = pcs_type_size(all->simulation->scaled.collective.type);
    p->first = (void *)p->next;
    p->last = nullptr;
    for (int i = 0; i < schedule.steps_n; i++) {
        const struct pcoll_step step = pcoll_schedule_step(&schedule, i);
        const bool sends = step.send_to != PCOLL_NOBODY;
        const size_t bytes = sizeof(struct pcoll_header) + step.send_n * element;
        const size_t added = step.receive_n * element;
        if (i == legs[step.leg].first_step)
            pcs_mail_plan(machine, machine->traffic.course, rank, sends ? step.send_to : rank);
        const struct pcs_shape shape = {
            .flow = pcs_mail_terms(machine, machine->traffic.course, PCOLL_PORT_COLLECTIVES, bytes),
            .send_s = pcs_mail_send_s(machine, bytes),
            .receive_s = pcs_mail_receive_s(machine, sizeof(struct pcoll_header) + added),
            .add_s = pcoll_add_s(all->costs.reduce_s_per_byte, step.op, added),
            .op = (uint8_t)step.op,
            .sends = sends,
            .receives = step.receive_from != PCOLL_NOBODY,
            .counts_ranks = pcoll_step_counts_ranks(&step),
            .is_last = i + 1 == schedule.steps_n,
            .is_buffered = pcs_mail_is_buffered(machine, bytes),
            .awaits_departure = pcs_mail_awaits_departure(machine, bytes),
            .is_asked_early = !pcoll_schedule_receives_late(&schedule, step.leg)};
        add_step(p, &step, find_shape(p, &shape));
        rest->blocks_n += sends;
        rest->bytes += sends ? bytes : 0;
    }
    rest->first_steps = p->first;
}

void pcs_compact_plan(struct pcs_compact *all)
{
    struct planner p = {all, .known = pcs_compact_allocate(all, sizeof(int) << PLACE_BITS)};
    p.next = p.end = (char *)p.known; /* There is no room yet. */
    const struct pcs_kernel *kernel = &all->machine.traffic.kernel;
    for (int rank = 0; rank < all->ranks_n && !pcs_kernel_is_to_stop(kernel); rank++)
        plan_rank(&p, rank);
}
