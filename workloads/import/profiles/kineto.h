/*
 * What is kept of a PyTorch profile while it is read: about 50 bytes a kernel. Times are
 * microseconds of the rank's clock.
 */
#ifndef PCS_WORKLOADS_IMPORT_KINETO_H
#define PCS_WORKLOADS_IMPORT_KINETO_H

#include <stddef.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"
#include "workloads/import/profiles/events.h"

/* At least this share of the kernels that a step has launched must be in the file. */
#define PCS_KINETO_COMPLETE 0.95

struct pcs_kineto_launch {
    double correlation, at;
    bool is_kernel, is_graph, has_kernel;
};

struct pcs_kineto_kernel {
    double launch;     /* at first the correlation */
    double start, end; /* once in order of launches, the latest end so far */
};

enum pcs_kineto_operation {
    PCS_KINETO_UNKNOWN,
    PCS_KINETO_ALLREDUCE,
    PCS_KINETO_REDUCE_SCATTER,
    PCS_KINETO_POINT_TO_POINT,
    PCS_KINETO_OTHER,
};

struct pcs_kineto_collective {
    double launch, start, end;
    double elements;   /* 0: not known */
    int element_bytes; /* 0: not known */
    struct pcs_process_group group;
    enum pcs_kineto_operation operation;
    const char *name; /* of the operation, for the user; a constant */
    bool is_named;    /* the operation comes from metadata, not from the kernel's name */
    bool is_in_graph; /* launched as part of a CUDA graph */
    bool is_gradient;
    bool is_bucket; /* the first reduction of these gradients: hybrid sharding has two */
    bool stalls;    /* computation waits for the end of this reduction */
};

struct pcs_kineto_step {
    double start, end; /* on the host */
    double number;
    size_t launched, found;          /* kernels */
    double last_launch, done, ready; /* of its last gradient collective; E and R */
    double backward;                 /* start on the device; NAN: not known */
    double buckets, elements;        /* reduced in the step; elements is NAN if a size is unknown */
    bool is_good;
    bool has_untimed; /* one of its kernels has a zero timestamp */
    bool has_time;    /* it is good and directly follows a good step */
};

struct pcs_kineto_span {
    double start, end;
};

/* Where something was computed, one behind the other, and how long until then. */
struct pcs_kineto_busy {
    double start, end, before;
};

/* A call of one of the user's Python functions. */
struct pcs_kineto_frame {
    double start, end;
    int64_t thread;
    int function; /* in `functions` */
};

/* How often a place runs a collective that joins the replicas. */
struct pcs_kineto_site {
    uint32_t steps;
    double last_step;
};

struct pcs_kineto {
    struct pcs_kineto_launch *launches;
    struct pcs_kineto_kernel *kernels;
    struct pcs_kineto_collective *collectives;
    struct pcs_kineto_step *steps, *optimizers;
    struct pcs_kineto_collective *calls;          /* of collectives, on the host */
    struct pcs_kineto_collective *gloo;           /* the work of gloo's threads */
    struct pcs_kineto_span *forwards, *backwards; /* DDP's forward passes; autograd's functions */
    struct pcs_kineto_busy *busy, *stalls;
    uint32_t *untimed; /* the correlations of kernels with a zero timestamp */
    size_t launches_n, kernels_n, collectives_n, steps_n, optimizers_n, backwards_n, busy_n;
    size_t calls_n, gloo_n, forwards_n, stalls_n, untimed_n;
    char optimizer[PCS_JSON_TEXT_MAX + 1]; /* name of the first one: a step may have several */

    /* Of a profile with stacks. */
    struct pcs_kineto_frame *frames;
    size_t frames_n;
    struct pcs_dictionary functions;
    int64_t loop_thread;

    /* Findings. */
    struct pcs_dictionary site_names;
    struct pcs_kineto_site *sites; /* in the order of their names */
    struct pcs_process_group between_replicas; /* in which the gradients are summed */
    bool has_sharded_optimizer;
    bool calls_nccl, is_gloo, has_model_parallelism;
    bool has_several_passes; /* a step reduces gradients in more than one backward pass */
    enum pcs_import_sharding sharding;
    double replica_ranks, replica_span; /* equal if the ranks of a replica are consecutive */
    size_t launched, found, untimed_steps, joined_steps;
};

/* Add an item to one of the arrays. */
#define PCS_KINETO_ADD(k, items, ...) (*PCS_PUSH((k)->items, (k)->items##_n) = __VA_ARGS__)

/* How many of the items have a lower value of this member, in the order of which they are. */
#define PCS_KINETO_BELOW(k, items, member, value)                                                  \
    pcs_import_count_below((k)->items, (k)->items##_n, sizeof *(k)->items,                         \
                           offsetof(__typeof__(*(k)->items), member), value)

/** Put everything in order, launches and kernels together. */
void pcs_kineto_arrange(struct pcs_kineto *k);

/** @return the step that contains this host time, or NULL */
struct pcs_kineto_step *pcs_kineto_step_at(const struct pcs_kineto *k, double at);

/** @return whether an autograd function runs at this host time */
bool pcs_kineto_is_in_backward(const struct pcs_kineto *k, double at);

/** @return how long computation stalls for reductions of gradients in a period */
double pcs_kineto_stalled(const struct pcs_kineto *k, double start, double end);

/** @return how long nothing is computed in a period, apart from the stalls found so far */
double pcs_kineto_idle(const struct pcs_kineto *k, double start, double end);

/** @return the collective that a kernel, a host call or a gloo event describes */
struct pcs_kineto_collective pcs_kineto_describe(const struct pcs_event *event);

/** Fill in the metadata that kernels lack from the host calls around their launches. */
void pcs_kineto_complete_from_calls(struct pcs_kineto *k);

/** Take gloo's operations as the collectives of a profile that has no others. */
void pcs_kineto_use_gloo(struct pcs_kineto *k);

/** Mark the reductions of gradients. @return NULL, or why the profile cannot be used */
const char *pcs_kineto_find_gradients(struct pcs_kineto *k);

/** Keep the steps that reduce gradients, and measure them. */
void pcs_kineto_measure_steps(struct pcs_kineto *k);

/** @return the end of all computing that was launched before @p launch */
double pcs_kineto_ready(const struct pcs_kineto *k, double launch);

/** @return how long a step's backward pass has run until @p at, without its stalls */
double pcs_kineto_backward(const struct pcs_kineto *k, const struct pcs_kineto_step *step,
                           double at);

/** Find the buckets as the last step has them, and when they are ready, on average over steps with
 *  the same. Without shapes, @p bytes is 0. @return NULL if neither is known */
struct pcs_layers *pcs_kineto_buckets(struct pcs_kineto *k, uint64_t *bytes);

/** Find the collectives between the gradients of two steps, which the time added last has waited
 *  for. */
void pcs_kineto_find_blocking(struct pcs_kineto *k, const struct pcs_kineto_step *before,
                              const struct pcs_kineto_step *step, struct pcs_import *import);

/** Keep a call of a Python function if it is the user's. */
void pcs_kineto_take_frame(struct pcs_kineto *k, const struct pcs_event *event);

/** Report the places that joined the replicas in so many steps, unless another rank has. */
void pcs_kineto_report_sites(const struct pcs_kineto *k, size_t steps,
                             struct pcs_loop_collectives *loop);

#endif
