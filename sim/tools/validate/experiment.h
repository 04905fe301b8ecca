/*
 * A published experiment: files of one name in workloads/paper, and what our runs give.
 *
 *   NAME.yaml  the runs: a sweep file
 *   NAME.csv   the published figures; each line says which runs it is to be compared with
 *   NAME.md    title, source, numbered notes
 *
 * docs/maintainers/contributing.md describes the columns of NAME.csv.
 */
#ifndef PCS_VALIDATE_EXPERIMENT_H
#define PCS_VALIDATE_EXPERIMENT_H

#include "analysis/summary.h"
#include "sim/base/csv/csv.h"
#include "sim/base/text/words.h"
#include "sim/run/simulate.h"
#include "sim/scenario/sweep_file/sweep.h"
#include "sim/tools/validate/details.h"

/** Columns of NAME.csv; behind them those that are called like a key that varies. */
enum pcs_published_column {
    PCS_PUBLISHED_CASE,
    PCS_PUBLISHED_KIND,
    PCS_PUBLISHED_FIGURE,
    PCS_PUBLISHED_VALUE,
    PCS_PUBLISHED_USE,
    PCS_PUBLISHED_WHY,
    PCS_PUBLISHED_REQUIRED,
    PCS_PUBLISHED_THAN = PCS_PUBLISHED_REQUIRED,
    PCS_PUBLISHED_ALLOWED,
    PCS_PUBLISHED_ERROR,
    PCS_PUBLISHED_COMMUNICATION,
    PCS_PUBLISHED_SELECT,
    PCS_PUBLISHED_COUNTS_AS,
    PCS_PUBLISHED_KEYS,
};

/** The values of the column `use` for measurements, from the strongest evidence to the weakest. */
#define PCS_PUBLISHED_USES "prediction", "revised", "implied", "input", "unsure"

/** Its value for a figure from another simulator, which is no measurement. */
#define PCS_USE_SIMULATED "simulated"

/** @return whether figures of this use test the model, so that they must agree with it */
bool pcs_use_is_tested(const char *use);

/** A line of NAME.csv. */
struct pcs_published_row {
    char *texts[PCS_READ_COLUMNS_MAX]; /**< by column; "" where there is none; owned */
    int figure;                        /**< number of what is compared */
    double published;                  /**< NAN: nothing is */
    double allowed;                    /**< difference of a prediction, relative */
    double ours, difference;           /**< likewise; NAN until all runs are done */
    double free_ours, free_difference; /**< the same with free messages; NAN unless it is tested */
    int measurement; /**< its number in the experiment, from 1; 0 if nothing is published */
};

struct pcs_experiment_run {
    uint64_t index; /**< of its combination in the sweep */
    bool is_excluded;
    struct pcs_scenario scenario;
    enum pcs_status status;
    struct pcs_error error; /**< of a status that is not PCS_OK */
    struct pcs_summary_figures figures;
    struct pcs_run_details details;
    bool has_free_figures; /**< It was also simulated with free messages. */
    struct pcs_summary_figures free_figures;
};

struct pcs_experiment {
    char *name, *notes;
    char *stem; /**< the path of its files without the extension */
    struct pcs_sweep sweep;
    struct pcs_words overrides; /**< of pcs_experiment_set(); the sweep borrows them */
    /** In the sweep's order; the seeds of a combination are adjacent. */
    struct pcs_experiment_run *runs;
    uint64_t runs_n, seeds;
    struct pcs_published_row *rows;
    int rows_n;
    int measurements_n; /**< set by pcs_experiment_compare() */
};

struct pcs_experiment_list {
    struct pcs_experiment *experiments;
    int n;
};

/** Allowed difference of a prediction where its row says nothing, relative. */
#define PCS_EXPERIMENT_ALLOWED 0.10

/**
 * Read and check the files of an experiment. Blocks.
 *
 * @param path  of NAME.yaml
 * @param seeds runs of each combination; 0 for as many as NAME.yaml says
 * @param e     stays where it is until pcs_experiment_fini(), which is to be called after failure
 *              too
 * @return 0, or -1 with @p error
 */
int pcs_experiment_read(const char *path, uint64_t seeds, struct pcs_experiment *e,
                        struct pcs_error *error);
void pcs_experiment_fini(struct pcs_experiment *e);

void pcs_published_row_fini(struct pcs_published_row *row);

/** @return whether run number @p run is among those that a row is compared with */
bool pcs_experiment_row_has_run(const struct pcs_experiment *e, const struct pcs_published_row *row,
                                uint64_t run);

/** @return whether a tested figure depends on run number @p run, also as its baseline */
bool pcs_experiment_run_is_tested(const struct pcs_experiment *e, uint64_t run);

/** Fill our figures and their differences in all rows from the runs, and number the measurements.
 */
void pcs_experiment_compare(struct pcs_experiment *e);

#endif
