/*
 * The description of a training job, and the scenarios that follow from it: the same work on the
 * same cluster under several rules. Reading a job simulates nothing but the allreduces of a
 * benchmark.
 */
#ifndef PCS_COMPARE_JOB_H
#define PCS_COMPARE_JOB_H

#include "analysis/report/own_times.h"
#include "sim/base/text/words.h"
#include "sim/scenario/scenario.h"
#include "sim/tools/compare/answer/answer.h"
#include "sim/tools/compare/steps/step_log.h"
#include "sim/tools/fit/benchmark_links.h"
#include "workloads/import/import.h"

#define PCS_COMPARE_PLATFORM "h100-ndr"
#define PCS_COMPARE_MPI_PLATFORM "edr-fat-tree"
/** The answer has up to two more rows: evened out, and balanced. */
#define PCS_COMPARE_RULES_MAX (PCS_ANSWER_RULES_MAX - 2)
/** The others are left for configurations of default rules, and for 16-bit gradients. */
#define PCS_COMPARE_LISTED_RULES_MAX 31
/** The workload's own recording is checked too. */
#define PCS_COMPARE_REAL_RUNS_MAX (PCS_ANSWER_CHECKS_MAX - 1)

#define PCS_COMPARE_NO_POLICY                                                                      \
    "collective.policy: compare judges fixed rules only, and starts no policy; expected no such "  \
    "key. To compare a policy with fixed rules, use `pcollsim sweep --policy FILE`"

/** What tells the loops of two runs apart. A figure that is NAN differs from no other. */
struct pcs_loop_outline {
    uint32_t steps;
    double synchronized_share; /**< of the steps, those with a collective besides the gradient's */
    double gradient_bytes;
};

struct pcs_loop_outline pcs_loop_outline_of(const struct pcs_import_result *measured);

/** Own times for the test of equal work, of the ranks that both runs have. The tables own their
 *  calls, and have no names. */
struct pcs_real_work {
    struct pcs_own_table real, measured;
};

/** Blocks. */
void pcs_real_work_init(struct pcs_real_work *work, const struct pcs_import_result *real,
                        const struct pcs_import_result *measured);
void pcs_real_work_fini(struct pcs_real_work *work);

/** A recorded real run. */
struct pcs_real_run {
    const char *name;
    char rule[PCS_ANSWER_TEXT_SIZE];
    int ranks;
    double step_s, on_time;
    struct pcs_loop_outline loop;
    bool is_unclear;           /**< its times are not those of one whole loop */
    struct pcs_real_work work; /**< is empty unless the workload was measured */
};

/** A fixed time per round, which a recording shows beyond the platform's. */
struct pcs_compare_overhead {
    double bucket_s, whole_s; /**< for one of several buckets, and for the whole gradient */
};

/** The question. Everything is borrowed; NULL and 0 select the defaults of
 * docs/reference/compare-options.md. */
struct pcs_compare_request {
    /* Exactly one of these is the workload. */
    const struct pcs_import_result *measured;
    const char *distribution; /**< as YAML flow text */
    const char *path;         /**< of a scenario file */

    /** The measured job with all its ranks, of which `measured` may be a part; or NULL. */
    const struct pcs_import_result *whole;
    const char *whole_layout; /**< replaces `layout` for that job, if `measured` is a part */

    const char *name;          /**< of the workload, for the reader; required */
    const char *platform;      /**< the section `platform` as YAML flow text */
    const char *platform_name; /**< for the reader */
    const char *gradient, *rules, *layout, *machine; /**< as users type them */
    int ranks, micro_batches, buckets, seeds;
    bool no_overlap;
    bool uses_ring; /**< as gloo does; this and the overhead come from a recording */
    struct pcs_compare_overhead overhead;
    /** The links of `platform` are fitted to this benchmark; or NULL. */
    const struct pcs_benchmark_fit *benchmark;
    bool removes_collectives;    /**< the rules run without those of the measured loop */
    const char *const *warnings; /**< further sentences for the answer; the list ends with NULL */
    const struct pcs_real_run *real_runs;
    int real_runs_n;
};

struct pcs_compare_rule {
    char name[PCS_ANSWER_TEXT_SIZE]; /**< "KIND [ARRIVALS] [KEY=VALUE]...", of `collective` */
    bool is_named;                   /**< by the user */
    struct pcs_scenario scenario; /**< its `steps` mean nothing, and measured work is not in it */
    bool is_halved;               /**< it waits for all, with gradients of 16 bits */

    /* See configure.c. Rules are given by their numbers, and 0 means none. */
    int plain;      /**< the default rule of which this is a configuration */
    int configured; /**< the configuration in which this default rule would be advised */
    bool is_superseded, gains_by_holding;
    int fallback; /**< the same configuration with overlap, or 0 */
};

/** What can be added to a default rule. */
struct pcs_rule_settings {
    bool is_bounded, holds_buckets;
};

struct pcs_compare_job {
    const struct pcs_compare_request *request;
    const struct pcs_import_result *import; /**< the request's `measured`, or all zeros */
    struct pcs_job_layout layout;
    bool assumes_micro_batches;
    bool lacks_layout;          /**< a recorded job has larger replicas, but unknown ones */
    int replicas;               /**< that are simulated */
    int host_ranks;             /**< of a recording, if they replace the platform's; or 0 */
    const char *no_rule;        /**< a sentence on why the job can only wait for all; or NULL */
    struct pcs_scenario source; /**< times that are not measured are drawn from this scenario */
    struct pcs_scenario sync;   /**< the job when it waits for all, without overlap */
    uint32_t run_steps;         /**< the length of the run, if its workload selects steps; or 0 */
    uint32_t added_steps;       /**< by which run_steps exceeds the steps of the scenario */
    struct pcs_time_table measured; /**< has no steps if the times are drawn */
    /** [replicas]: the factors of slow hosts, if the times are measured; otherwise NULL. Drawn
        times already include them. */
    double *slowdowns;
    struct pcs_words settings; /**< that the options make: "key=value" */
    struct pcs_words names;    /**< what the user calls each replica */
    bool has_parts_of_rule; /**< all rules draw their steps in the parts that one of them needs */
    double mean_step_s;     /**< the mean compute time of a rank */

    /* How the gradient is sent. */
    uint64_t gradient_bytes;
    bool assumes_gradient; /**< nothing tells its size */
    double allreduce_s;    /**< of the whole gradient on an idle network; NAN if unknown */
    int buckets;           /**< overlapped; 0: as the scenario file says */
    const struct pcs_layers *layers; /**< measured buckets, or NULL; borrowed */
    double backward_share;           /**< of a step that can overlap */
    struct pcs_benchmark_links links;

    struct pcs_compare_rule rules[PCS_COMPARE_RULES_MAX]; /**< waiting for all is the first */
    int rules_n;
    struct pcs_words merged_rules; /**< a sentence for each named rule that has no row of its own */
    int real_rules[PCS_COMPARE_REAL_RUNS_MAX]; /**< the rule of each real run */
};

/** Read and check the job. Blocks. The job must be released whatever the result.
 *  @return 0, or -1 with @p error */
int pcs_compare_job_init(struct pcs_compare_job *job, const struct pcs_compare_request *request,
                         struct pcs_error *error);
void pcs_compare_job_fini(struct pcs_compare_job *job);

static inline bool pcs_compare_is_measured(const struct pcs_compare_job *job)
{
    return job->measured.steps > 0;
}

/** @return the replicas that have times of their own; any further ones are copies */
static inline int pcs_compare_own_replicas(const struct pcs_compare_job *job)
{
    const int logged = job->layout.sizes[PCS_AXIS_DP];

    return job->replicas < logged ? job->replicas : logged;
}

/** @return whether runs replay a table of times instead of drawing from their own scenario */
static inline bool pcs_compare_replays(const struct pcs_compare_job *job)
{
    return pcs_compare_is_measured(job) || pcs_job_layout_members(&job->layout) > 1;
}

/** @return whether collectives of the measured loop hold back rules that the job could use */
static inline bool pcs_compare_has_barriers(const struct pcs_compare_job *job)
{
    return job->measured.barriers && !job->no_rule;
}

/** @return sentences with the cure if SMPI has simulated no compute time, and otherwise "" */
static inline const char *pcs_compare_missing_compute(const struct pcs_compare_request *request)
{
    return request->measured
               ? pcs_string_text(&request->measured->program.remarks[PCS_REMARK_NO_COMPUTE])
               : "";
}

/** @return the preset that is assumed if the user names no platform */
static inline const char *pcs_compare_default_platform(const struct pcs_compare_request *request)
{
    return request->measured && request->measured->is_mpi ? PCS_COMPARE_MPI_PLATFORM
                                                          : PCS_COMPARE_PLATFORM;
}

/** @return the mean time that the collectives of the measured loop add to a step */
static inline double pcs_loop_cost_s(const struct pcs_compare_job *job)
{
    return job->import->loop.kept_s + job->import->loop.removed_s;
}

/** @return whether the job was recorded under FSDP2 with hybrid sharding */
static inline bool pcs_compare_is_recorded_hsdp(const struct pcs_compare_job *job)
{
    return job->import->source == PCS_SOURCE_RECORDING &&
           job->import->sharding == PCS_SHARDING_HYBRID;
}

static inline bool pcs_compare_overlaps(const struct pcs_scenario *rule)
{
    return rule->collective.overlap && rule->collective.buckets > 1;
}

/** @return about how long gloo takes to sum so many bytes, however fast the links are */
double pcs_compare_gloo_s(double bytes);

/** @return whether a measured job is given a far larger gradient than it was recorded with */
bool pcs_compare_outgrows_recording(const struct pcs_compare_job *job);

/** Write the name of a default rule with further settings. */
void pcs_compare_name_configuration(const char *plain, struct pcs_rule_settings settings,
                                    char name[PCS_ANSWER_TEXT_SIZE]);

/** @return the number of the rule with that name, which is added if it is new; -1 with @p error */
int pcs_compare_add_configuration(struct pcs_compare_job *job, int plain,
                                  struct pcs_rule_settings settings, struct pcs_error *error);

/** Add waiting for all with half the bytes. @return its number, or -1 with @p error */
int pcs_compare_add_halved(struct pcs_compare_job *job, struct pcs_error *error);

/** @return what the answer calls the cluster */
const char *pcs_compare_platform_name(const struct pcs_compare_request *request);

/** Choose aligned copies for each trace that @p scenario extends without stating a method. */
void pcs_compare_align_traces(struct pcs_scenario *scenario);

/** @return the steps of the longest trace that the job's draws extend by @p method; 0 if none */
uint32_t pcs_compare_copied_steps(const struct pcs_compare_job *job, enum pcs_copy_method method);

/**
 * Copy a rule as people type it: "Quorum 90 %  grace = 5 ms" is "quorum 90% grace=5ms".
 *
 * @return 0, or -1 with @p error
 */
int pcs_rule_name_read(const char *text, size_t length, char name[PCS_ANSWER_TEXT_SIZE],
                       struct pcs_error *error);

/** @return the value that @p rule gives to @p key, not terminated; or NULL */
const char *pcs_rule_name_value(const char *rule, const char *key);

/** With fewer nodes, a step's median cannot separate a node's stalls from those of the job. */
#define PCS_COMPARE_NODES_MIN 4

/** @return how many replicas shared a node according to a recording; 0 if that is unknown */
int pcs_compare_recorded_node(const struct pcs_compare_job *job);

/** @return how many nodes were measured, if they are too few and are copied to further nodes; else
 *          0. Unless a recording tells, the nodes are taken to be those of the platform. */
int pcs_compare_few_nodes(const struct pcs_compare_job *job);

/** Move the job's `sync` and its settings to the hosts of a recording, unless the platform states
 *  its ranks per node. @return 0, or -1 with @p error */
int pcs_compare_keep_recorded_hosts(struct pcs_compare_job *job, struct pcs_error *error);

/** The max_staleness of an advised rule whose queue would otherwise be too large. */
#define PCS_COMPARE_STALENESS 2

/** @return whether pcoll_torch.attach() can run the rule as it is simulated */
bool pcs_compare_is_attachable(const struct pcs_compare_job *job, int rule);

/** @return whether it is a default rule that attach() can run, so that settings may be added */
bool pcs_compare_is_configurable(const struct pcs_compare_job *job, int rule);

/** @return whether the queue of a default rule could take too much memory */
bool pcs_compare_needs_bound(const struct pcs_compare_job *job);

/** @return whether the job is simulated without overlap, although DDP would cut it into buckets */
bool pcs_compare_lacks_overlap(const struct pcs_compare_job *job);

/** @return whether the input tells which part of each step lies before the backward pass */
bool pcs_compare_knows_stalls(const struct pcs_compare_job *job);

/** @return the most memory that attach() takes on a rank that can be @p lag rounds behind */
double pcs_compare_memory_bytes(const struct pcs_compare_job *job, uint32_t lag);

/** Give @p row the code that applies the rule and the memory that this takes, if there is such
 *  code. @param needs_nccl  gloo would not deliver the simulated gain */
void pcs_compare_write_code(const struct pcs_compare_job *job, int rule, bool needs_nccl,
                            struct pcs_answer_rule *row);

/** @return a sentence on what can run a rule that has no code */
const char *pcs_compare_name_runner(const struct pcs_compare_job *job, int rule);

/** @return whether only pcoll_torch.attach() can apply a rule, as with a trainer or HSDP */
bool pcs_compare_needs_attach(const struct pcs_compare_job *job);

/** @return the size of the gradient that a rank holds under pcoll_torch */
double pcs_compare_rank_bytes(const struct pcs_compare_job *job);

/* The steps of pcs_compare_job_init(), which return as it does. */

/** Load a scenario from the job's settings. */
int pcs_compare_load(const struct pcs_compare_job *job, struct pcs_scenario *scenario,
                     struct pcs_error *error);
/** Add the setting for the gradient's size. */
int pcs_compare_set_gradient(struct pcs_compare_job *job, struct pcs_error *error);
/** Set run_steps, after the source has been loaded. */
int pcs_compare_find_run_steps(struct pcs_compare_job *job, struct pcs_error *error);
/** Decide how the gradient is sent. */
int pcs_compare_choose_buckets(struct pcs_compare_job *job, struct pcs_error *error);
/** Give a rule's scenario one bucket for each of @p layers, scaled to its gradient. */
void pcs_compare_apply_layers(const struct pcs_layers *layers, struct pcs_scenario *scenario);
int pcs_compare_read_rules(struct pcs_compare_job *job, struct pcs_error *error);

#endif
