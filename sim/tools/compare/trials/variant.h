/*
 * One variant of the job's compute times (a seed, a log, or a resample of a log), and the
 * simulation of one rule on it. All functions block; those that simulate may run in parallel.
 */
#ifndef PCS_COMPARE_VARIANT_H
#define PCS_COMPARE_VARIANT_H

#include "sim/run/rounds/rounds.h"
#include "sim/run/simulate.h"
#include "sim/tools/compare/job/job.h"
#include "sim/tools/compare/steps/segments.h"

/** A segment has about this many compute times, which bounds the memory of a run. */
#define PCS_COMPARE_SEGMENT_TIMES (1U << 20)

struct pcs_variant {
    struct pcs_sequence_spec spec;
    struct pcs_sequence sequence;
    struct pcs_step_log log;      /**< empty if the sequence borrows the log of another variant */
    struct pcs_rounds_work drawn; /**< empty if the job replays its sequence */
    uint32_t drawn_steps;         /**< in the tables of @c drawn */
};

/** One rule on one variant. Everything is borrowed. */
struct pcs_trial {
    const struct pcs_scenario *rule;
    const struct pcs_variant *variant;
    enum pcs_simulator machine;
    const struct pcs_rounds_calibration *calibration; /**< for the rounds machine */
    const atomic_bool *stop;
    /** If this is set, the rule's models are sums of noise, whose first terms take the tables. It
     *  has the times of each GPU without noise, or is empty if GPUs do not draw their own. */
    const struct pcs_rounds_work *gpus;
};

/** A segment of a trial, in the form that the trial's machine reads. It must not be moved. */
struct pcs_trial_input {
    struct pcs_rounds_run run;
    struct pcs_scenario scenario;
    struct pcs_rounds_work work;
    struct pcs_delay_table times, pauses;
    uint32_t *barrier_steps;
};

/** Optional outputs of a simulation; zero-initialised, none is wanted. */
struct pcs_compare_observer {
    /** Is called for each rank and step, in the order of steps. A skipped step returns at 0. */
    void (*step)(void *context, const struct pcs_timeline_step *step, int64_t taken_round);
    void *context;
    uint32_t steps;  /**< only steps below this number are reported */
    double *counted; /**< [ranks]: is set to the share of each rank's steps that count */
};

/** @return whether a log gets the job's slow hosts and copies as ranks of its own. If that would
 *          take much memory, the log only refers to their factors. */
static inline bool pcs_compare_stores_slow_hosts(const struct pcs_compare_job *job)
{
    return job->slowdowns &&
           (job->replicas == pcs_compare_own_replicas(job) ||
            (double)job->replicas * job->measured.steps <= PCS_COMPARE_SEGMENT_TIMES);
}

/** @return how many steps of a rule make a block: at least 32, and all ranks meet at its end */
uint32_t pcs_compare_block_steps(const struct pcs_scenario *rule);

/** @return how many steps of each seed are simulated if the times are drawn */
uint32_t pcs_compare_drawn_steps(const struct pcs_compare_job *job);

/** @return the scenario from which one table for all rules is drawn; it borrows from the job */
struct pcs_scenario pcs_compare_drawn_scenario(const struct pcs_compare_job *job);

/**
 * The variant must be released whatever the result, and must not be moved.
 *
 * @param log  to resample; NULL takes the job's measured times or draws new ones
 */
enum pcs_status pcs_variant_init(struct pcs_variant *variant, const struct pcs_compare_job *job,
                                 const struct pcs_step_log *log,
                                 const struct pcs_sequence_spec *spec, struct pcs_error *error);
void pcs_variant_fini(struct pcs_variant *variant);

/** @return a segment with at least the first @p steps, in whole blocks of the rule */
struct pcs_segment pcs_trial_first_steps(const struct pcs_trial *trial, uint32_t steps);

/** The input must be released whatever the result. */
enum pcs_status pcs_trial_input_init(struct pcs_trial_input *input, const struct pcs_trial *trial,
                                     const struct pcs_segment *segment, struct pcs_error *error);
void pcs_trial_input_fini(struct pcs_trial_input *input);

/** @return about @p steps consecutive steps whose waiting is most like that of the whole variant */
struct pcs_segment pcs_trial_find_typical_steps(const struct pcs_trial *trial, uint32_t steps);

/** Calibrate the rounds machine on such steps. The caller owns the calibration. */
enum pcs_status pcs_trial_calibrate(const struct pcs_trial *trial, uint32_t steps,
                                    struct pcs_rounds_calibration **calibration,
                                    struct pcs_error *error);

/** Simulate once. Blocks. Message-level machines use only the scenario and the stop flag of @p run.
 */
enum pcs_status pcs_compare_measure(enum pcs_simulator machine, struct pcs_rounds_run run,
                                    const struct pcs_compare_observer *observer,
                                    struct pcs_answer_sample *sample, struct pcs_error *error);

enum pcs_status pcs_trial_run_segment(const struct pcs_trial *trial,
                                      const struct pcs_segment *segment,
                                      const struct pcs_compare_observer *observer,
                                      struct pcs_answer_sample *sample, struct pcs_error *error);

/**
 * Find the result of the whole variant by simulating about @p steps of it.
 *
 * @param counted  [ranks], zeroed: receives the share of each rank's steps that count; may be NULL
 */
enum pcs_status pcs_trial_run(const struct pcs_trial *trial, uint32_t steps, double *counted,
                              struct pcs_answer_sample *sample, struct pcs_error *error);

/* ---- the tables as files --------------------------------------------------------------------- */

/** The first line of these files and of exported scenarios, by which they are recognised. */
#define PCS_COMPARE_FILE_MARK "# Written by pcollsim compare"

#define PCS_INPUT_FILES_MAX 3

struct pcs_input_file {
    const char *purpose;                        /**< "times", "pauses" or "buckets" */
    int (*write)(const void *table, FILE *out); /**< returns 0, or -1 with errno */
    const void *table;
    char **name; /**< the member of the scenario that must name the file */
};

/** Find the tables of @p scenario that have no file yet. @return their number */
int pcs_input_files_find(struct pcs_scenario *scenario,
                         struct pcs_input_file files[PCS_INPUT_FILES_MAX]);

/**
 * Write those tables to temporary files. Blocks.
 *
 * @param paths  receives their paths, which the scenario borrows; to be removed whatever the result
 * @return 0, or -1 with @p error
 */
int pcs_input_files_create(struct pcs_scenario *scenario, struct pcs_words *paths,
                           struct pcs_error *error);
void pcs_input_files_remove(struct pcs_words *paths);

#endif
