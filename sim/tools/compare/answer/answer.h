/*
 * The answer to "what would I gain by not waiting for everyone, and what does it cost?"
 *
 * It is found once, with its sentences; terminal, page and CSV print it. All texts are UTF-8, and
 * may hold whatever stands in the names of a user's files.
 */
#ifndef PCS_COMPARE_ANSWER_ANSWER_H
#define PCS_COMPARE_ANSWER_ANSWER_H

#include <math.h>

#include "analysis/finding/caveats.h"
#include "analysis/finding/goodput.h"
#include "analysis/html/page.h"
#include "analysis/html/timelines.h"
#include "analysis/time_text.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/words.h"
#include "sim/tools/compare/answer/causes.h"
#include "sim/tools/compare/culprits/slow_ranks.h"

/** Of a rule's name, which is refused if it is longer, and of texts that hold no other name. */
#define PCS_ANSWER_TEXT_SIZE 256
#define PCS_ANSWER_CODE_SIZE 768
#define PCS_ANSWER_RULES_MAX 45
#define PCS_ANSWER_CHECKS_MAX 17

#define PCS_ANSWER_GAIN_MIN PCS_GAIN_MIN
/** The part of a greater gain that a fresher rule or a repair needs to be advised instead. */
#define PCS_ANSWER_GAIN_PART (2.0 / 3)
/** Gains on two networks agree if the throughputs differ by less than this share. */
#define PCS_ANSWER_RANGE_MIN 0.05

/** Greatest number of simulations of a rule. */
#define PCS_ANSWER_SEEDS_MAX 1000

/** What one simulation of a rule came to. Shares are of all gradients: ranks x steps. */
struct pcs_answer_sample {
    double step_s; /**< from the first step's beginning to the last round's end, by steps */
    double computing_s, communication_s; /**< of it, mean over ranks; the rest is waiting */
    double on_time;                      /**< share that counts in its own step */
    double late;                         /**< share that counts in a later one */
    double never;                        /**< share that does not count: skipped, or lost */
    double late_steps;                   /**< by how many steps they are late: sum by gradients */
    uint32_t age_max_steps;
};

enum pcs_answer_role {
    PCS_ROLE_RULE,     /**< a simulated rule */
    PCS_ROLE_EVENED,   /**< waiting for all, with the slow ranks repaired */
    PCS_ROLE_BALANCED, /**< waiting for all, with the same work spread evenly */
    PCS_ROLE_HALVED,   /**< waiting for all, with gradients of 16 instead of 32 bits */
};

/** What one rule for not waiting gives. */
struct pcs_answer_rule {
    const char *name;                    /**< exact, for the table of all figures: "quorum 80%" */
    char wait_for[PCS_ANSWER_TEXT_SIZE]; /**< in words: "all 64", "52", "half", "the first only" */
    enum pcs_answer_role role;
    int plain;           /**< the row to which this one adds settings; 0 if it is no such row */
    bool is_superseded;  /**< another configuration of the rule would be advised instead */
    int fallback;        /**< the row that is advised if this one may lose, or 0 */
    const char *machine; /**< that simulated the rule */
    bool is_named;       /**< the user named the rule, so the answer calls it by that name */
    bool averages_weights;
    bool has_only_groups;             /**< no round spans all ranks */
    char code[PCS_ANSWER_CODE_SIZE];  /**< the lines of Python that apply the rule; or "" */
    double memory_bytes;              /**< that this code can take on a rank; 0 if unknown */
    int arrivals;                     /**< ranks that a round waits for, on average */
    bool skips;                       /**< late ranks skip steps */
    uint32_t every;                   /**< steps from one round to the next */
    struct pcs_estimate more_steps;   /**< an hour, against waiting for all: 0.3 is 30 % more */
    struct pcs_estimate more_samples; /**< the same for the samples that count */
    /** By what share the throughput can be lower and higher on networks that remain possible. */
    double least_change, most_change;
    struct pcs_estimate step_s; /**< how long a step takes; the sum of the next three */
    double computing_s, waiting_s, communication_s;
    struct pcs_estimate on_time;   /**< share of the gradients that count in their own step */
    struct pcs_estimate age_steps; /**< mean over all gradients; 0 for one that is on time */
    double late_by_steps;          /**< mean over the late ones; NAN when there are none */
    double never;                  /**< share of the gradients that never count: skipped, lost */
    uint32_t age_max_steps;
    const struct pcs_timeline_step *steps; /**< of a simulation, for a picture; borrowed */
    size_t steps_n;
    pcs_caveat_set caveats;
};

struct pcs_answer_prediction {
    double step_s, on_time;
};

/** A real run, to be shown beside its prediction. */
struct pcs_answer_check {
    const char *name; /**< of its directory */
    int rule;         /**< the row of its rule */
    double step_s, on_time;
    struct pcs_answer_prediction predicted;
    struct pcs_words differences; /**< on how its loop and its work differ from the measured ones */
    bool is_void;                 /**< its gain means nothing */
    struct pcs_string doubt; /**< a sentence on a gain that is void or not as predicted; or "" */
};

/** It owns its strings, and borrows everything else. Its lists end with NULL, or are NULL. */
struct pcs_answer {
    /* What is known: */
    struct pcs_string subject; /**< "steps.csv · 64 ranks · 1 GiB gradient · ..." */
    char **assumptions;        /**< each "WHAT: the rest" */
    const char *command;       /**< that gives the same answer again; or NULL */
    char **warnings;           /**< sentences that could reverse the advice */
    char **remarks;            /**< caveats that follow the table */
    /** The terminal's line on the simulated job, with the paths of the platform and the output. */
    struct pcs_string job;
    struct pcs_answer_check checks[PCS_ANSWER_CHECKS_MAX];
    int checks_n;
    double causes[PCS_CAUSES]; /**< shares of the lost time */
    const char *runner;        /**< a sentence on what can run the advised rule; or NULL */
    const char *no_rule;       /**< a sentence on why the job can use no rule; or NULL */
    const char *code_comment;  /**< follows the code of the advised rule */
    bool gains_by_removal; /**< a rule would gain more if the loop had no collectives of its own */
    bool suspects_stages;  /**< the slow ranks may be a pipeline stage, whose work cannot vanish */
    const char *memory_proviso; /**< follows each figure of memory; or "" */
    bool lacks_compute; /**< the times are those of a simulation that left the computation out */
    bool has_replicas;  /**< each of the `ranks` is a replica of several GPUs */
    int ranks;
    char **names;        /**< what the user calls each rank: "3" */
    const double *times; /**< compute time of rank r in step t at [r * steps + t] */
    int times_ranks;     /**< fewer than all where the others are copies */
    uint32_t times_steps;
    uint32_t timeline_step; /**< of these times, the one with which the rules' pictures begin */
    double repair_gain;     /**< of repairing the slow ranks, also if they may be a stage; or 0 */
    /** Waiting for all is the first. The evened-out row goes if it gains too little. */
    struct pcs_answer_rule rules[PCS_ANSWER_RULES_MAX];
    int rules_n;

    /* What pcs_answer_choose() finds: */
    int chosen;                          /**< rule that the headline speaks of; -1: none */
    struct pcs_string headline;          /**< "Waiting only for the first rank gives 5 % more..." */
    char emphasis[PCS_ANSWER_TEXT_SIZE]; /**< the part of the headline that a page colours */
    char interval[PCS_ANSWER_TEXT_SIZE]; /**< of the headline's number: "29 to 31 %"; or "" */
    struct pcs_string price;             /**< the second sentence */
    char turns[PCS_ANSWER_TEXT_SIZE];    /**< when the answer turns round; or "" */
    struct pcs_string repair;            /**< on a repair that is not the advice; or "" */
    char why[PCS_ANSWER_TEXT_SIZE]; /**< the causes of the waiting and a cure, in one line; or "" */
    struct pcs_string slowest;      /**< "The slowest rank is another one each time" */
    struct pcs_string slowest_why;  /**< the figures behind it */
};

/** The simulations of a rule: either several seeds, or one log followed by its resamples. */
struct pcs_answer_runs {
    const struct pcs_answer_sample *samples;
    const struct pcs_answer_sample *waiting; /**< waiting for all, with the same compute times */
    int seeds, resamples;
};

/** Add to a weighted mean, which starts zeroed. All weights must add up to 1. */
void pcs_answer_add_sample(struct pcs_answer_sample *sum, const struct pcs_answer_sample *sample,
                           double weight);

/** Fill in the figures of a rule. Its 95 % intervals need at least two seeds or two resamples. */
void pcs_answer_estimate(const struct pcs_answer_runs *runs, struct pcs_answer_rule *rule);

/** @return whether most gradients are on time, the others barely late, and none is lost */
bool pcs_answer_is_cautious(const struct pcs_answer_rule *rule);

static inline bool pcs_answer_may_advise(const struct pcs_answer_rule *rule)
{
    return rule->role == PCS_ROLE_RULE && !rule->is_superseded && !(rule->more_samples.low < 0);
}

/** @return whether the gain depends on what is open, so that its interval is shown in its place */
static inline bool pcs_answer_has_range(const struct pcs_answer_rule *rule)
{
    return fmax(1 + rule->most_change, 1 / (1 + rule->least_change)) >= 1 + PCS_ANSWER_RANGE_MIN;
}

/** @return whether row @p i is reported at all; of the configurations only the advised one is */
static inline bool pcs_answer_lists_row(const struct pcs_answer *answer, int i)
{
    return answer->rules[i].plain == 0 || i == answer->chosen;
}

/** @return the first row with @p role, or -1 */
int pcs_answer_find_row(const struct pcs_answer *answer, enum pcs_answer_role role);

/** @return the greatest gain of an advisable rule under which every gradient counts, or 0 */
double pcs_answer_lossless_gain(const struct pcs_answer *answer);

/** @return the row to advise, or -1 to keep waiting for all */
int pcs_answer_advise(const struct pcs_answer *answer);

/** @return "rank" or "replica": what the rules count */
static inline const char *pcs_answer_unit(const struct pcs_answer *answer)
{
    return answer->has_replicas ? "replica" : "rank";
}

/** @return the row that the front table shows in the place of row @p i, or -1 for none */
int pcs_answer_row_at(const struct pcs_answer *answer, int i);

/** @return whether row @p i is in the front table, which has room for eight default rows */
bool pcs_answer_shows_row(const struct pcs_answer *answer, int i);

/**
 * Name the rules, choose one, and write the sentences.
 *
 * @param slow          the slow ranks, among those whose times are known
 * @param slow_counted  share of their gradients that count where late ranks skip steps; NAN: there
 *                      is no such rule
 */
void pcs_answer_choose(struct pcs_answer *answer, const struct pcs_slow_ranks *slow,
                       double slow_counted);

void pcs_answer_fini(struct pcs_answer *answer);

/** For a terminal: 15 lines of 80 columns, plus notes, code, real runs and further named rules.
 *  @param is_utf8  else bars are made of # */
void pcs_answer_print(const struct pcs_answer *answer, bool is_utf8, FILE *out);

/** @return the unit in which a step has three digits, so that a gain of 1 % shows */
struct pcs_time_unit pcs_answer_time_unit(const struct pcs_answer *answer);

/** What a rule gains, such as "+30 %". */
void pcs_answer_gain_text(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE]);

/** By how many steps its late gradients are late, such as "1.5 steps". */
void pcs_answer_late_text(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE]);

/** A row for each rule, with all its figures. @return 0, or -1 with errno */
int pcs_answer_csv(const struct pcs_answer *answer, FILE *out);

/** Bars are as long as if the greatest gain were this at least: one of 1 % never looks large. */
#define PCS_ANSWER_SCALE_MIN 0.1

/** A page. */
void pcs_answer_page(const struct pcs_answer *answer, FILE *out);

/** The part of the page with the compute time of each rank and step. */
void pcs_draw_times(FILE *out, const struct pcs_answer *answer);

static inline struct pcs_answer_prediction pcs_answer_predict(const struct pcs_answer *answer,
                                                              int row)
{
    return (struct pcs_answer_prediction){answer->rules[row].step_s.mean,
                                          answer->rules[row].on_time.mean};
}

/* ---- between the files that write the sentences ---------------------------------------------- */

/** Write a text that holds only numbers, our own words and at most the name of a rule. */
void pcs_answer_put(char text[PCS_ANSWER_TEXT_SIZE], const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Write "30 % more steps" or "2.5 times the steps", if @p what is "steps". */
void pcs_answer_put_more(double more, const char *what, char text[PCS_ANSWER_TEXT_SIZE]);

/** Write the same for a row's samples, or "15 to 52 % more samples per hour". */
void pcs_answer_put_row_gain(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE]);

/** Write the headline and the price of an answer that advises a repair.
 *  @param counted  as slow_counted of pcs_answer_choose() */
void pcs_answer_say_repair(struct pcs_answer *answer, const struct pcs_slow_ranks *slow,
                           double counted);

/** Write what the page says about the slowest ranks, and name a repair that is not the advice. */
void pcs_answer_say_slowest(struct pcs_answer *answer, const struct pcs_slow_ranks *slow);

#endif
