/*
 * Horovod's timeline, written by rank 0: each tensor is a process. In NEGOTIATE_ALLREDUCE there is
 * an event of no length for each rank, named by its number, at the moment when rank 0 heard that
 * the rank's part is ready; then comes ALLREDUCE. Step t has the t-th allreduce of each gradient.
 * Metrics and the statistics of SyncBatchNorm are tensors too; see find_gradients().
 */
#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"
#include "workloads/import/names.h"
#include "workloads/import/profiles/events.h"

/* A tensor of at most this size is a metric, if there are larger ones. */
#define METRIC_ELEMENTS 4

struct tensor {
    int depth;          /* of what has begun and not ended */
    bool is_negotiated; /* what has begun is a negotiation */
    bool is_reduced;    /* or an allreduce */
    uint32_t step;      /* of the next allreduce */
    double elements;    /* 0: unknown */
    int element_bytes;
    double first_tick, last_tick, last_done;
    double skew_us;       /* how far apart the ranks were, summed over its allreduces */
    double log_intervals; /* the sum of the logarithms of the times between its allreduces */
    bool is_named_metric, is_gradient;
    uint32_t steps_seen, last_seen; /* training steps in which it is reduced */
};

/* A rank is ready, or the allreduce is done. */
struct moment {
    double at_us, done_us;
    uint32_t tensor, step;
    int32_t rank; /* DONE */
};

#define DONE (-1)

struct horovod {
    struct pcs_dictionary processes;
    struct tensor *tensors;
    size_t tensors_n;
    struct moment *moments;
    size_t moments_n;
    uint32_t steps;
    int ranks;
    bool is_horovod; /* there was a tensor's allreduce */
};

static struct tensor *find_tensor(struct horovod *h, int64_t process)
{
    const int i = pcs_dictionary_add(&h->processes, &process, sizeof process);

    if ((size_t)i == h->tensors_n)
        *PCS_PUSH(h->tensors, h->tensors_n) = (struct tensor){.first_tick = NAN, .last_tick = NAN};
    return &h->tensors[i];
}

static void add_moment(struct horovod *h, const struct tensor *tensor, double at_us, int rank)
{
    *PCS_PUSH(h->moments, h->moments_n) =
        (struct moment){at_us, at_us, (uint32_t)(tensor - h->tensors), tensor->step, rank};
}

static void begin(struct horovod *h, struct tensor *tensor, const char *name)
{
    if (tensor->depth++ > 0)
        return;
    tensor->is_negotiated = strcmp(name, "NEGOTIATE_ALLREDUCE") == 0;
    tensor->is_reduced = strcmp(name, "ALLREDUCE") == 0;
    h->is_horovod |= tensor->is_negotiated || tensor->is_reduced;
}

static void end(struct horovod *h, struct tensor *tensor, double at_us)
{
    tensor->depth -= tensor->depth > 0;
    if (tensor->depth > 0 || !tensor->is_reduced)
        return;
    tensor->is_reduced = false;
    add_moment(h, tensor, at_us, DONE);
    if (tensor->step++ > 0)
        tensor->log_intervals += log(fmax(at_us - tensor->last_done, 1));
    tensor->skew_us += fmax(tensor->last_tick - tensor->first_tick, 0);
    tensor->first_tick = tensor->last_tick = NAN;
    tensor->last_done = at_us;
}

static void take(void *context, const struct pcs_event *event)
{
    struct horovod *h = context;
    const bool is_tick = event->phase == 'X' && isdigit((unsigned char)event->name[0]);

    if (event->category[0] ||
        (event->phase != 'B' && event->phase != 'E' && event->phase != 'M' && !is_tick))
        return;
    struct tensor *tensor = find_tensor(h, event->process);
    if (event->shape_elements > 0) {
        tensor->elements = event->shape_elements;
        tensor->element_bytes = event->element_bytes;
    }
    if (event->phase == 'M' &&
        !pcs_log_has_word(event->name, " grad gradient gradients weight bias "))
        tensor->is_named_metric |=
            pcs_log_has_word(event->name, " loss acc accuracy metric metrics sync ");
    if (event->phase == 'B')
        begin(h, tensor, event->name);
    if (event->phase == 'E')
        end(h, tensor, event->start_us);
    if (!is_tick || !tensor->is_negotiated)
        return;
    const int rank = (int)fmin(strtod(event->name, NULL), PCS_IMPORT_RANKS_MAX);
    tensor->first_tick = fmin(tensor->first_tick, event->start_us);
    tensor->last_tick = fmax(tensor->last_tick, event->start_us);
    h->ranks = rank >= h->ranks ? rank + 1 : h->ranks;
    add_moment(h, tensor, event->start_us, rank);
}

/* How much of the run a tensor's usual interval accounts for; little if it comes in bursts. */
static double coverage(const struct tensor *tensor)
{
    return tensor->step < 2 ? 0
                            : (tensor->step - 1) * exp(tensor->log_intervals / (tensor->step - 1));
}

static bool is_likelier_gradient(const struct tensor *a, const struct tensor *b)
{
    if ((a->step > 1) != (b->step > 1))
        return a->step > 1;
    if (a->is_named_metric != b->is_named_metric)
        return b->is_named_metric;
    if (a->elements != b->elements)
        return a->elements > b->elements;
    return a->step == b->step ? a->skew_us > b->skew_us : coverage(a) > coverage(b);
}

/* The largest tensor, or without sizes the most regular one, counts the steps. The other gradients
 * are reduced as often. A metric that follows them finds the ranks synchronised. */
static void find_gradients(struct horovod *h)
{
    const struct tensor *best = h->tensors;

    for (size_t i = 1; i < h->tensors_n; i++)
        best = is_likelier_gradient(&h->tensors[i], best) ? &h->tensors[i] : best;
    for (size_t i = 0; i < h->tensors_n; i++) {
        struct tensor *t = &h->tensors[i];
        const bool is_metric =
            t->is_named_metric ||
            (t->elements > 0 ? t->elements <= METRIC_ELEMENTS && t->elements < best->elements
                             : t->skew_us < 0.1 * best->skew_us);
        t->is_gradient = t == best || (!is_metric && t->step > 0 &&
                                       labs((long)t->step - (long)best->step) <= 1 &&
                                       coverage(t) >= 0.4 * coverage(best));
        if (t->is_gradient && (h->steps == 0 || t->step < h->steps))
            h->steps = t->step; /* the file may end inside a step */
    }
    for (size_t i = h->moments_n; i-- > 0;) {
        struct tensor *t = &h->tensors[h->moments[i].tensor];
        t->last_done = h->moments[i].rank == DONE ? h->moments[i].at_us : t->last_done;
        h->moments[i].done_us = t->last_done;
    }
}

/* A rank in a step; an extra one per step holds the ends of the allreduces. */
struct cell {
    double first, last; /* gradients */
    double resumed;     /* the end of the last allreduce of another tensor */
    double excluded_us;
};

static void find_steps(const struct horovod *h, struct cell *cells)
{
    for (const struct moment *m = h->moments; m < h->moments + h->moments_n; m++) {
        if (m->step >= h->steps || !h->tensors[m->tensor].is_gradient)
            continue;
        struct cell *cell = &cells[m->step * ((size_t)h->ranks + 1) +
                                   (size_t)(m->rank == DONE ? h->ranks : m->rank)];
        cell->first = cell->last > 0 ? fmin(cell->first, m->at_us) : m->at_us;
        cell->last = fmax(cell->last, m->at_us);
    }
}

/* @return the first step whose gradients are reduced after @p at_us */
static uint32_t step_at(const struct horovod *h, const struct cell *cells, double at_us)
{
    const size_t row_size = ((size_t)h->ranks + 1) * sizeof *cells;

    return (uint32_t)pcs_import_count_below(cells + h->ranks, h->steps, row_size,
                                            offsetof(struct cell, last), at_us);
}

/* Waiting for another tensor is no own time. A tensor that few steps have belongs to an evaluation,
 * and the step starts after it. */
static void exclude_other_tensors(struct horovod *h, struct cell *cells)
{
    for (const struct moment *m = h->moments; m < h->moments + h->moments_n; m++) {
        struct tensor *tensor = &h->tensors[m->tensor];
        const uint32_t step = step_at(h, cells, m->done_us);
        tensor->steps_seen += step != tensor->last_seen;
        tensor->last_seen = step;
    }
    for (const struct moment *m = h->moments; m < h->moments + h->moments_n; m++) {
        const struct tensor *tensor = &h->tensors[m->tensor];
        const uint32_t step = step_at(h, cells, m->done_us);
        if (tensor->is_gradient || m->rank == DONE || step == 0 || step == h->steps)
            continue;
        struct cell *row = cells + step * ((size_t)h->ranks + 1), *cell = &row[m->rank];
        if (m->done_us > (tensor->step > h->steps + 1 ? cell->last : cell->first))
            continue; /* it overlaps the backward pass */
        const double from = 2 * tensor->steps_seen < h->steps ? row[-1].last : m->at_us;
        cell->excluded_us += fmax(m->done_us - fmax(fmax(from, row[-1].last), cell->resumed), 0);
        cell->resumed = fmax(cell->resumed, m->done_us);
    }
}

static int add_times(struct horovod *h, struct cell *cells, const char *file,
                     struct pcs_import *import)
{
    find_steps(h, cells);
    exclude_other_tensors(h, cells);
    for (uint32_t step = 1; step < h->steps; step++) {
        const struct cell *row = cells + step * ((size_t)h->ranks + 1);
        const double from = row[-1].last;
        for (int rank = 0; rank < h->ranks; rank++) {
            char name[16];
            if (!(row[rank].last > from)) /* its tensors were in the cache */
                continue;
            snprintf(name, sizeof name, "%d", rank);
            const struct pcs_import_time time = {
                .step = step,
                .seconds = (row[rank].last - from - row[rank].excluded_us) / 1e6,
                .rank = pcs_import_rank(import, name),
                .file = file};
            if (time.rank < 0)
                return -1;
            pcs_import_add(import, &time);
        }
        import->steps_s += (row[h->ranks].last - from) / 1e6;
        import->steps_n++;
    }
    for (const struct tensor *t = h->tensors; t < h->tensors + h->tensors_n; t++)
        import->result->gradient_bytes +=
            t->is_gradient ? (uint64_t)t->elements * (uint64_t)t->element_bytes : 0;
    return 0;
}

static int add_steps(struct horovod *h, const char *file, struct pcs_import *import)
{
    const size_t before = import->times_n;

    if (!h->is_horovod)
        return pcs_import_refuse(import, file,
                                 "neither a PyTorch profile nor a Horovod timeline, expected one "
                                 "of them, or CSV");
    find_gradients(h);
    if ((size_t)h->ranks > h->moments_n || h->steps * (size_t)h->ranks > PCS_IMPORT_TIMES_MAX)
        return pcs_import_refuse(
            import, file,
            "%d ranks by %u steps, expected events of every rank and at most %zu times", h->ranks,
            h->steps, PCS_IMPORT_TIMES_MAX);
    if (h->steps < 2)
        return pcs_import_refuse(import, file,
                                 "a timeline of %u step%s, expected two at least, as the first "
                                 "one's start is not known",
                                 h->steps, h->steps == 1 ? "" : "s");
    struct cell *steps = PCS_NEW(struct cell, h->steps * ((size_t)h->ranks + 1));
    const int rc = add_times(h, steps, file, import);
    free(steps);
    if (rc == 0 && import->times_n == before)
        return pcs_import_refuse(import, file,
                                 "only the first step says when ranks were ready, the others' "
                                 "tensors were in the cache, expected a run with "
                                 "HOROVOD_CACHE_CAPACITY=0");
    fprintf(import->found,
            "%s: Horovod timeline; own time is from the end of a step's last allreduce until the "
            "rank has all tensors of the next step ready\n",
            file);
    return rc;
}

int pcs_horovod_read(struct pcs_import *import, const char *file, FILE *in)
{
    struct horovod h = {0};
    struct pcs_events_header header;

    pcs_events_read(in, take, &h, &header);
    const int rc = add_steps(&h, file, import);
    pcs_dictionary_fini(&h.processes);
    free(h.tensors);
    free(h.moments);
    return rc;
}
