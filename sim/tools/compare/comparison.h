/*
 * A comparison: the same work under several rules, on the same cluster.
 *
 * A recording is reproduced first (recorded_network.h), and the job is read (job.h). Then the
 * effort is planned, the slow ranks are found (diagnose.c), the validity test picks a machine for
 * each rule (plan.c), and every rule runs on every variant of the compute times (runs.c). The
 * promising rules run again as they would be advised (configure.c), and once more without the
 * loop's own collectives. An answer is found in what came out (findings/).
 */
#ifndef PCS_COMPARE_COMPARISON_H
#define PCS_COMPARE_COMPARISON_H

#include "sim/base/system/memory.h"
#include "sim/tools/compare/trials/recorded_network.h"
#include "sim/tools/compare/trials/variant.h"

/** What a comparison will take. It is estimated from counts, so it is repeatable. */
struct pcs_compare_forecast {
    double processor_s, memory_bytes;
    int threads;
    int message_rules; /**< rules that are simulated message by message */
    bool fits_memory;
    bool is_affordable; /**< it fits, and the messages take under about a minute */
};

/** Independent pieces of work, one for each rule. */
struct pcs_compare_tasks {
    size_t n;
    int threads; /**< so many fit into the memory at once */
    void (*work)(void *context, size_t i, const atomic_bool *stop);
    void *context;
    int sample, samples; /**< for a progress display; sample 0 is a short auxiliary run */
};

/** What the comparison may use, and who hears of its progress. Zero-initialised, the work runs on
 *  the caller's thread without a limit. */
struct pcs_compare_monitor {
    void *context;
    /** Do all tasks. @return false if they were interrupted */
    bool (*run)(void *context, const struct pcs_compare_tasks *tasks);
    /** Is called before any simulation, and again if the validity test changes the plan. */
    void (*announce)(void *context, const struct pcs_compare_forecast *forecast);
    struct pcs_memory_limit memory;
    int processors;
};

/** How one rule is simulated. */
struct pcs_compare_plan {
    enum pcs_simulator machine;
    /** Resamples only give a spread, for which the rounds machine is enough if it covers the rule.
     */
    enum pcs_simulator resample_machine;
    struct pcs_rounds_calibration *calibration;
    bool owns_calibration;
    struct pcs_rounds_validity validity; /**< has a reason if the rule failed the test */
    enum pcs_status status;              /**< of the rule's latest task */
    struct pcs_error error;
};

/** Other readings of a log. Each is a further variant, whose result the intervals reach. */
enum pcs_alternative {
    PCS_WITHOUT_WORST_STEP, /**< one step makes the answer */
    PCS_WITH_NODE_STALLS,   /**< of few nodes, a step that is slow everywhere may be a node's */
    PCS_ALTERNATIVES,
    PCS_AS_MEASURED = -1
};

struct pcs_compare_alternative {
    bool is_simulated;
    struct pcs_string headline;
    bool matters; /**< it changes the advice or its gain */
};

struct pcs_comparison {
    struct pcs_compare_request request; /**< as given, but with the fitted network */
    struct pcs_compare_request asked;   /**< as given; is empty in an auxiliary comparison */
    struct pcs_recorded_network network;
    struct pcs_compare_job job;
    struct pcs_compare_monitor monitor;
    struct pcs_compare_plan plans[PCS_COMPARE_RULES_MAX];
    uint32_t message_steps; /**< of a variant that are affordable by messages */
    int threads;
    int simulated_n;  /**< the first rules, whose samples are complete */
    int plain_advice; /**< the rule that would be advised if none were configured; or -1 */
    int unbounded;    /**< the advised rule without its max_staleness; or 0 */

    /* The variants, in this order. A log counts as one seed. */
    int seeds, resamples;
    struct pcs_compare_alternative alternatives[PCS_ALTERNATIVES];
    struct pcs_step_profile profile;
    /** The headline without the loop's collectives, as a clause; "" if that gains no more. */
    struct pcs_string after_removal;
    /** For the rule of each real run without these collectives; zeros if the loop has none. */
    struct pcs_answer_prediction freed_predictions[PCS_COMPARE_REAL_RUNS_MAX];

    /* The first variant, and what it shows about the ranks. */
    struct pcs_variant first;
    double *times; /**< of its log, at [rank * steps + step] */
    struct pcs_slow_ranks slow;
    struct pcs_stages stages;
    struct pcs_step_log repaired; /**< the latest log without its slow ranks */
    struct pcs_rounds_calibration *repaired_calibration;
    /** The slow ranks are slow in their work, so a repair leaves their delays. */
    bool keeps_delays;
    /** The share of the baseline's copies that lengthens its step, if it has several buckets. */
    double exposed_copies;

    struct pcs_answer_sample *samples; /**< see pcs_compare_samples() */
    double *counted; /**< of each rank, the share of its steps that count if late ranks skip */

    struct pcs_answer answer; /**< borrows from the comparison; lacks subject, job and command */
    struct pcs_words assumptions, warnings, remarks;
    struct pcs_timeline_step *timelines[2];
};

/**
 * Check a request and plan the work, and reproduce a measured job. Blocks. The comparison borrows
 * what the request borrows, must not be moved, and must be released whatever the result.
 *
 * @param monitor  is copied; may be NULL
 */
enum pcs_status pcs_compare_init(struct pcs_comparison *c,
                                 const struct pcs_compare_request *request,
                                 const struct pcs_compare_monitor *monitor,
                                 struct pcs_error *error);

/** Simulate, and fill in the answer. Blocks. */
enum pcs_status pcs_compare_run(struct pcs_comparison *c, struct pcs_error *error);

void pcs_compare_fini(struct pcs_comparison *c);

/* ---- between the files of this directory ----------------------------------------------------- */

/** Run a further comparison, of which only the request and the network are set, with one seed. */
enum pcs_status pcs_compare_run_beside(const struct pcs_comparison *c, struct pcs_comparison *other,
                                       struct pcs_error *error);

/** Give the rows their ranges over the networks that a log or a profile leaves open. Blocks. */
enum pcs_status pcs_compare_try_other_networks(struct pcs_comparison *c, struct pcs_error *error);

/** The rows of samples that follow those of the rules. */
enum { PCS_SAMPLES_EVENED = PCS_COMPARE_RULES_MAX, PCS_SAMPLES_BALANCED, PCS_SAMPLE_ROWS };

/** @return a row's sample for each variant */
static inline struct pcs_answer_sample *pcs_compare_samples(const struct pcs_comparison *c, int row)
{
    return &c->samples[row * (c->seeds + c->resamples + PCS_ALTERNATIVES)];
}

static inline int pcs_compare_count_alternatives(const struct pcs_comparison *c)
{
    return c->alternatives[PCS_WITHOUT_WORST_STEP].is_simulated +
           c->alternatives[PCS_WITH_NODE_STALLS].is_simulated;
}

/** @return a rule on the first variant and on its own machine */
static inline struct pcs_trial pcs_compare_trial(const struct pcs_comparison *c, int rule)
{
    return (struct pcs_trial){.rule = &c->job.rules[rule].scenario,
                              .variant = &c->first,
                              .machine = c->plans[rule].machine,
                              .calibration = c->plans[rule].calibration};
}

/** Read the job, and choose the machines that need no validity test and the number of variants, or
 *  refuse the work. */
enum pcs_status pcs_compare_plan(struct pcs_comparison *c, struct pcs_error *error);

/** @return how many steps of a variant are simulated */
uint32_t pcs_compare_steps(const struct pcs_comparison *c, enum pcs_simulator machine,
                           bool is_resample);

/** @return the same for a rule on its own machine, and for a variant that is not a resample */
uint32_t pcs_compare_rule_steps(const struct pcs_comparison *c, int rule);

/** @return how many steps the validity test simulates */
uint32_t pcs_compare_test_steps(const struct pcs_comparison *c);

/** Set message_steps and threads for the present machines. @return what the work then takes */
struct pcs_compare_forecast pcs_compare_fit(struct pcs_comparison *c);

/** Calibrate the rounds machine, test its validity, and move rules to messages if affordable.
 *  Rules that are added later are planned first, and follow the baseline's machine if they must. */
enum pcs_status pcs_compare_choose_machines(struct pcs_comparison *c, struct pcs_error *error);

/** Choose the machines of the rules from simulated_n on, and simulate them on all variants. */
enum pcs_status pcs_compare_run_new_rules(struct pcs_comparison *c, struct pcs_error *error);

/** Run a task for each rule; it leaves its status in the rule's plan. @return the first failure */
enum pcs_status pcs_compare_for_each_rule(struct pcs_comparison *c, struct pcs_compare_tasks tasks,
                                          struct pcs_error *error);

/** Find the slow ranks and stages in the first variant, and give the answer the causes of the
 *  waiting between replicas. */
void pcs_compare_diagnose(struct pcs_comparison *c);

/** Set `repaired` from a log of the job. */
void pcs_compare_repair(struct pcs_comparison *c, const struct pcs_step_log *log);

/** Begin the answer with what the ranks and the rules that are simulated so far show. */
void pcs_compare_begin_answer(struct pcs_comparison *c);

/** @param reading  an alternative whose variant is taken instead of all others, or PCS_AS_MEASURED
 */
void pcs_compare_fill_rows(const struct pcs_comparison *c, enum pcs_alternative reading,
                           struct pcs_answer *answer);

/** Simulate the rules that could be advised with the settings that they would get. */
enum pcs_status pcs_compare_configure(struct pcs_comparison *c, struct pcs_error *error);

enum pcs_status pcs_compare_conclude(struct pcs_comparison *c, struct pcs_error *error);

/** Put each real run beside its prediction. */
void pcs_compare_add_checks(struct pcs_comparison *c);

/** Give the baseline and the advised rule of a concluded comparison their pictures. */
enum pcs_status pcs_compare_record_timelines(struct pcs_comparison *c, struct pcs_error *error);

/** Name the caveats of each row of a chosen answer, and word those that its reader needs. */
void pcs_compare_add_caveats(struct pcs_comparison *c);

/** Add the assumptions and the warnings of a concluded comparison. */
void pcs_compare_explain(struct pcs_comparison *c);

/** Warn where a sweep of the same scenario would measure something else. */
void pcs_compare_explain_scenario(struct pcs_comparison *c);

/** Add what a real job needs in order to get the gain, and what could undo it. */
void pcs_compare_explain_delivery(struct pcs_comparison *c);

/** @return whether gloo would be noticeably slower than the simulated network */
bool pcs_compare_needs_nccl(const struct pcs_comparison *c);

#endif
