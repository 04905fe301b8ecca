/*
 * The options that the launcher in PCOLLSIM_SMPIRUN adds to smpirun's command line.
 *
 * Options that change times are part of a run's id, which is needed before the run starts. So the
 * launcher first starts one rank that only reports its options. Every run then checks that it got
 * the same ones (launch/smpi_settings.h).
 */
#ifndef PCS_RUN_LAUNCHER_OPTIONS_H
#define PCS_RUN_LAUNCHER_OPTIONS_H

#include <stdatomic.h>

#include "sim/scenario/scenario.h"

/** Zero-initialised, the launcher has not been asked yet. Only one thread may use it. */
struct pcs_launcher_options {
    double time_limit_s;     /**< for the launcher's answer; 0 means no limit */
    const atomic_bool *stop; /**< ends the wait for that answer; if NULL, a signal does */
    int signal;              /**< the signal that ended the wait, or 0 */
    bool was_asked;
    bool is_known;          /**< false if the launcher failed, which its runs will then explain */
    struct pcs_words words; /**< see pcs_simgrid_options_add() */
};

/**
 * Enter the launcher's options into platform.simgrid_options of a scenario that will run on the
 * machine smpi. A scenario that states other options is left as it is, and is refused later.
 * The first call starts the launcher, if there is one, and blocks.
 */
enum pcs_status pcs_launcher_options_adopt(struct pcs_launcher_options *launcher,
                                           struct pcs_scenario *scenario, struct pcs_error *error);

void pcs_launcher_options_fini(struct pcs_launcher_options *launcher);

#endif
