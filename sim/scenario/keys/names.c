/*
 * The words that scenario files use for the values of enums, with a sentence each for `info`, and
 * what else is a fixed property of such a value.
 */
#include "sim/scenario/keys/names.h"

#include <string.h>

const struct pcs_name pcs_truths[] = {
    {false, "false", "no"}, {true, "true", "yes"}, {0, NULL, NULL}};

const struct pcs_name pcs_limits[] = {
    {PCS_LIMIT_AUTO, "auto", "the best one, which is found before the first step"}, {0, NULL, NULL}};

const struct pcs_name pcs_no_limit[] = {{0, "none", "no limit"}, {0, NULL, NULL}};

#define KIND(id, name, carrier, start, traits, settings, help) {PCS_KIND_##id, name, help},
const struct pcs_name pcs_kinds[] = {PCS_KIND_TABLE(KIND){0, NULL, NULL}};

const struct pcs_name pcs_grace_froms[] = {
    {PCS_GRACE_FROM_ENOUGH, "enough", "when `arrivals` ranks have arrived"},
    {PCS_GRACE_FROM_FIRST, "first", "when the first rank has arrived"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_averages[] = {
    {PCS_AVERAGE_GRADIENTS, "gradients",
     "a round averages the gradients of its steps, followed by one update"},
    {PCS_AVERAGE_WEIGHTS, "weights",
     "each rank updates its weights in every step, and a round averages them"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_next_steps[] = {
    {PCS_NEXT_STEP_OWN, "own", "the step after its own last one"},
    {PCS_NEXT_STEP_NEWEST, "newest",
     "the step that the other ranks have reached; it skips those in between"},
    {0, NULL, NULL},
};

#define SCHEDULE_NAME(id, builder, name, summary) {PCS_SCHEDULE_##id, name, summary},
#define SMPI_SCHEDULE_NAME(id, name, summary)                                                      \
    {PCS_SCHEDULE_SMPI_##id, PCS_SMPI_SCHEDULE_PREFIX name, "kind mpi: " summary},
const struct pcs_name pcs_schedules[] = {
    PCOLL_SCHEDULES(SCHEDULE_NAME) /* Each row ends with a comma. */
    {PCS_SCHEDULE_AUTO, "auto",
     "two-level or mixed-radix on GPUs; else recursive-doubling below 16 KiB, then rabenseifner"},
    PCS_SMPI_SCHEDULES(SMPI_SCHEDULE_NAME) /* So does each of these. */
    {0, NULL, NULL},
};

const struct pcs_name pcs_types[] = {
    {PCS_FLOAT32, "float32", "4 bytes"},
    {PCS_FLOAT64, "float64", "8 bytes"},
    {PCS_INT64, "int64", "8 bytes; sums are exact"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_payloads[] = {
    {PCS_PAYLOAD_PHANTOM, "phantom", "full size on the wire, no values"},
    {PCS_PAYLOAD_REAL, "real", "values are stored and summed"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_late_policies[] = {
    {PCS_LATE_ACCUMULATE, "accumulate", "added to the rank's contribution to the next round"},
    {PCS_LATE_REPLACE, "replace", "only the newest is kept"},
    {PCS_LATE_DROP, "drop", "discarded"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_results[] = {
    {PCS_RESULT_LATEST, "latest", "the newest completed round"},
    {PCS_RESULT_CUMULATIVE, "cumulative", "all rounds completed since this rank's last return"},
    {PCS_RESULT_IN_ORDER, "in-order", "call t returns exactly the sum of round t"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_workload_units[] = {
    {PCS_PER_GPU, "gpu", "each GPU draws its own time, and a replica waits for its slowest GPU"},
    {PCS_PER_REPLICA, "replica", "the times are those of whole replicas"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_traces[] = {
    {PCS_TRACE_STEPS, "steps",
     "a row for each rank and step, a row for each round, and the summary"},
    {PCS_TRACE_ROUNDS, "rounds", "a row for each round, and the summary"},
    {PCS_TRACE_SUMMARY, "summary", "one row for the run"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_progress_modes[] = {
    {PCS_PROGRESS_OWN, "own", "the helper has a core of its own"},
    {PCS_PROGRESS_SHARED, "shared", "the helper takes its time from the rank's compute"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_sparsities[] = {
    {PCS_SPARSITY_NONE, "none", "all elements"},
    {PCS_SPARSITY_TOPKA, "topka", "each rank's top-k, gathered; a late rank keeps its residual"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_nudgings[] = {
    {PCS_NUDGING_NONE, "none", "thresholds are not adjusted"},
    {PCS_NUDGING_VGG, "vgg", "as the published code does for VGG-16"},
    {PCS_NUDGING_LSTM, "lstm", "as the published code does for LSTM"},
    {PCS_NUDGING_BERT, "bert", "as the published code does for BERT"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_gradient_value_models[] = {
    {PCS_GRADIENT_NORMAL, "normal", "the standard normal distribution"},
    {PCS_GRADIENT_LAPLACE, "laplace",
     "the Laplace distribution, with exponential tails on both sides"},
    {PCS_GRADIENT_STUDENT_T, "student-t", "heavy tails, set by gradients.freedom"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_train_models[] = {
    {PCS_TRAIN_NONE, "none", "nothing is trained"},
    {PCS_TRAIN_HYPERPLANE, "hyperplane", "linear regression, mean squared error"},
    {PCS_TRAIN_SOFTMAX, "softmax", "multinomial logistic regression, cross-entropy"},
    {PCS_TRAIN_PERCEPTRON, "perceptron", "one hidden layer, softmax, cross-entropy"},
    {0, NULL, NULL},
};

const struct pcs_name pcs_train_activations[] = {
    {PCS_TRAIN_TANH, "tanh", "hyperbolic tangent"},
    {PCS_TRAIN_RELU, "relu", "rectified linear unit: max(0, x)"},
    {0, NULL, NULL},
};

const char *pcs_name_of(const struct pcs_name *names, int value)
{
    for (; names->name; names++) {
        if (names->value == value)
            return names->name;
    }
    return NULL;
}

const struct pcs_name *pcs_name_find(const struct pcs_name *names, const char *text)
{
    for (; names->name; names++) {
        if (strcmp(names->name, text) == 0)
            return names;
    }
    return NULL;
}
