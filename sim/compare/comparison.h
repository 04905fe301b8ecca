/*
 * A comparison: the same work under several rules, on the same cluster.
 *
 * The work is read first (work.c), then the rules (rules.c). All are simulated (runs.c), and an
 * answer is found in what came out (conclude.c).
 */
#ifndef PCS_CLI_COMPARE_COMPARISON_H
#define PCS_CLI_COMPARE_COMPARISON_H

#include <stdatomic.h>

#include "analysis/answer/answer.h"
#include "sim/cli/figure_text.h"
#include "sim/cli/import_files.h"
#include "sim/cli/words.h"
#include "sim/scenario/scenario.h"

/** Where late ranks make all their steps, each so many one waits for all. */
#define PCS_COMPARE_MEETING 32

/** Values of the command's options; NULL where one is not given. */
struct pcs_compare_values {
    const char *ranks, *platform, *gradient, *rules, *output;
    uint64_t seeds;
    struct pcs_import_values import;
};

struct pcs_compare_rule {
    char name[PCS_ANSWER_TEXT_SIZE]; /**< "KIND [ARRIVALS] [KEY=VALUE]...", of `collective` */
    struct pcs_scenario scenario; /**< its `steps` mean nothing, and measured work is not in it */
};

/** The answer can have one more: waiting for all, evened out. */
#define PCS_COMPARE_RULES_MAX (PCS_ANSWER_RULES_MAX - 1)

/** What is kept of a simulation besides its figures. */
struct pcs_compare_run {
    struct pcs_timeline_step *steps; /**< the first ones of all ranks, for a picture */
    size_t steps_n;
    double *times;          /**< compute time of rank r in step t at [r * steps + t] */
    double *counted;        /**< of each rank, the share of its steps that count */
    struct pcs_error error; /**< "" if it is good */
};

struct pcs_comparison {
    const struct pcs_compare_values *values;
    char *command; /**< that the user gave */
    /* The work. */
    char work[PCS_ANSWER_TEXT_SIZE];     /**< for people: "steps.csv" */
    const char *platform;                /**< likewise */
    char gradient[PCS_FIGURE_TEXT_SIZE]; /**< likewise */
    struct pcs_import_result measured;   /**< without a table if it is not measured */
    struct pcs_words names;              /**< what the user calls each rank */
    char *path;                          /**< of a scenario file; or NULL */
    struct pcs_words settings;           /**< that the options make: "key=value" */
    /* Waiting for all is the first. */
    struct pcs_compare_rule rules[PCS_COMPARE_RULES_MAX];
    int rules_n;
    /* The simulations. Those of a rule stand together, one for each seed. */
    int seeds;
    uint32_t steps; /**< at least, of each */
    struct pcs_answer_sample *samples;
    struct pcs_compare_run *runs;
};

/** Read the workload that the operands name. Blocks. @return an exit code, after a message */
int pcs_compare_read_work(struct pcs_comparison *c, int operands_n, char **operands);

/** Read the rules for that work. @return an exit code, after a message */
int pcs_compare_read_rules(struct pcs_comparison *c);

/** Give the ranks their names, and say on stderr what was measured, and what becomes of it. */
void pcs_compare_tell_work(struct pcs_comparison *c);

/** Simulate each rule with each seed, on all processors. Blocks. @return an exit code, after a
 *  message */
int pcs_compare_simulate(struct pcs_comparison *c);

/** Simulate once. Blocks. The run has an error if it fails. */
void pcs_compare_measure(const struct pcs_scenario *scenario, const atomic_bool *stop,
                         struct pcs_answer_sample *sample, struct pcs_compare_run *run);

/** Release what the simulations left. */
void pcs_compare_forget(struct pcs_comparison *c);

/**
 * Find the answer in the simulations, from which it borrows.
 *
 * @param assumptions  what it rests on; appended, and borrowed by the answer
 * @return 0, or -1 when there is no memory
 */
int pcs_compare_conclude(const struct pcs_comparison *c, struct pcs_words *assumptions,
                         struct pcs_answer *answer);

#endif
