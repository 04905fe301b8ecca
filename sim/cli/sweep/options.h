/*
 * The options of `pcollsim sweep`.
 */
#ifndef PCS_CLI_SWEEP_OPTIONS_H
#define PCS_CLI_SWEEP_OPTIONS_H

#include "sim/base/text/words.h"
#include "sim/cli/command.h"
#include "sim/run/policy/source.h"
#include "sim/sweep/request.h"

struct pcs_sweep_options {
    struct pcs_sweep_request request;
    /* These are translated into the request. */
    struct pcs_option_list set, vary;
    const char *part_text, *machine_name, *policy, *time_limit, *memory, *engine_name, *platform;
    struct pcs_policy_source policy_source;
    struct pcs_words overrides; /**< which the request borrows; the command releases them */
    /* These select what the command does and prints. */
    const char *scenario;
    const char *hidden_folder; /**< the operand, if it names both a shipped sweep and a folder */
    bool list, collect, quiet;
};

extern const struct pcs_option pcs_sweep_option_table[];

/** Check the options and fill in the request. @return an exit code, after a message */
int pcs_sweep_options_check(struct pcs_sweep_options *options);

#endif
