/*
 * The options of `pcollsim sweep`.
 */
#ifndef PCS_CLI_SWEEP_OPTIONS_H
#define PCS_CLI_SWEEP_OPTIONS_H

#include "sim/cli/command.h"
#include "sim/sweep/lock.h"

enum pcs_sweep_engine { PCS_ENGINE_LOCAL, PCS_ENGINE_HOSTS, PCS_ENGINE_SLURM, PCS_ENGINES };

struct pcs_sweep_options {
    /* As given on the command line. */
    struct pcs_option_list set;
    const char *output, *part_text, *scenario, *machine_name, *time_limit, *memory, *engine_name;
    const char *hosts, *partition, *account, *time;
    uint64_t jobs, chunk, throttle;
    bool retry, redo_stale, keep_runs, list, collect, dry_run, wait, yes, quiet;

    /* Derived from them. */
    const char *path; /**< of the sweep file */
    struct pcs_sweep_part part;
    enum pcs_sweep_engine engine;
    enum pcs_simulator machine; /**< if machine_name is given */
    double time_limit_s;        /**< 0: none */
    uint64_t memory_bytes;      /**< 0: no limit */
};

extern const struct pcs_option pcs_sweep_option_table[];

/** Check the options and fill in the derived members. @return an exit code, after a message */
int pcs_sweep_options_check(struct pcs_sweep_options *options);

/** Apply --set to the sweep, and take missing Slurm options from its file. @return as above */
int pcs_sweep_options_merge(struct pcs_sweep_options *options, struct pcs_sweep *sweep);

/** Parse the argument of --time-limit, which may be NULL. @return as above */
int pcs_sweep_time_limit_option(const struct pcs_usage *usage, const char *text, double *seconds);

#endif
