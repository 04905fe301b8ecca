/*
 * The result folder: a recorder that writes what happens into files.
 */
#ifndef PCS_RUN_RESULT_FOLDER_H
#define PCS_RUN_RESULT_FOLDER_H

#include <time.h>

#include "sim/run/results/folder.h"
#include "sim/run/results/recorder.h"
#include "sim/scenario/data_digest.h"
#include "sim/scenario/scenario.h"

struct pcs_result_folder {
    struct pcs_recorder recorder; /**< to be given to the simulation */
    struct pcs_folder folder;     /**< other files may be added; the rest is the recorder's own */
    const struct pcs_scenario *scenario;
    FILE *traces[PCS_TRACE_FILES]; /* NULL when the scenario leaves them out */
    struct pcs_rank_rows *ranks;   /* rows of steps: they stand in the order of ranks */
    int error;                     /* errno of the first row that was lost; 0: none */
    double start_s;                /* real time */

    /* For the manifest. The texts are borrowed, and may be NULL. */
    struct pcs_data_digest data; /**< of the data files when the run began */
    const char *smpirun;         /**< the command line of a run under SMPI */
    const char *platform_file;   /**< that the user gave to smpirun */
};

/**
 * Begin the folder @p path, and the traces in it.
 *
 * @param result    stays where it is until it is closed
 * @param force     an old result may be replaced
 * @param scenario  borrowed until then
 * @param error     filled unless it returns PCS_OK
 */
enum pcs_status pcs_result_folder_open(struct pcs_result_folder *result, const char *path,
                                       bool force, const struct pcs_scenario *scenario,
                                       struct pcs_error *error);

/**
 * After a simulation: write the rest, and give the folder its name.
 *
 * @param machine  what has simulated, for the manifest
 * @return 0; -1 with @p error filled
 */
int pcs_result_folder_publish(struct pcs_result_folder *result, const char *machine,
                              struct pcs_error *error);

/** Release everything, and what was not published. One of zeros stays so. */
void pcs_result_folder_close(struct pcs_result_folder *result);

/** Write summary.csv for what a recorder holds after a simulation.
 *  @param has_all_columns  also write those of training if the run trains nothing
 *  @return 0, or -1 with errno */
int pcs_result_summary(const struct pcs_scenario *scenario, const struct pcs_recorder *recorder,
                       const char *run_id, bool has_all_columns, FILE *out);

/** Write the manifest of a run that has ended. @return 0, or -1 with errno */
int pcs_result_print_manifest(const struct pcs_result_folder *result, const char *run_id,
                              const char *machine, FILE *out);

#endif
