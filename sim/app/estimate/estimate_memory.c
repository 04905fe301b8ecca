/*
 * The constants are fitted to the peak resident memory of runs on x86-64 with SimGrid 3.32.
 * benchmarks/estimate.sh compares them with the program at hand.
 */
#include <math.h>

#include "sim/app/estimate/estimate.h"
#include "sim/app/rank/mapping.h"
#include "sim/text/text_table.h"

#define LATENCY_BYTES 12.0 /* per step of a rank, kept for the quantiles */
#define RECORD_BYTES 100.0 /* per recent call of a rank */
#define RECENT_CALLS 16
#define ENTRY_BYTES 140.0 /* per element of a sparse gradient, with its residual */
#define VECTORS 5         /* of a rank with real payloads: its own, the engine's, and in flight */

static const struct footprint {
    double program, rank, helper;
    double channel; /* per rank, bucket and doubling of the ranks */
} footprints[PCS_SIMULATORS] = {
    [PCS_ON_BUILT_IN] = {6e6, 10.5e3, 5e3, 350},
    [PCS_ON_SMPI] = {37e6, 85e3, 13.5e3, 1350},
    [PCS_ON_MPI] = {6e6, 20e6, 0, 350},
    [PCS_ON_ROUNDS] = {10e6, 1e3, 0, 0},
};

enum item { PROGRAM, RANKS, COLLECTIVES, PAYLOADS, RECORDS, GRADIENTS, TRAINING, ALL, ITEMS };

static double payloads(const struct pcs_scenario *s, enum pcs_simulator machine)
{
    const double bytes = (double)s->collective.bytes;

    if (pcs_kind_is_sparse(s->collective.kind))
        return s->collective.kind == PCS_KIND_DENSE ? 4 * bytes * s->ranks : 0;
    if (s->collective.payload == PCS_PAYLOAD_REAL || machine == PCS_ON_MPI)
        return VECTORS * bytes * s->ranks;
    return s->collective.kind == PCS_KIND_MPI ? bytes : 0;
}

static double records(const struct pcs_scenario *s, enum pcs_simulator machine, bool has_folder)
{
    const double row = has_folder && s->trace == PCS_TRACE_STEPS
                           ? (double)sizeof(struct pcs_step_row) / s->sample
                           : 0;
    const double per_bucket = s->steps * row + fmin(s->steps, RECENT_CALLS) * RECORD_BYTES;
    const int buckets = machine == PCS_ON_ROUNDS ? 1 : s->collective.buckets;

    return s->ranks * (s->steps * LATENCY_BYTES + buckets * per_bucket);
}

static double gradients(const struct pcs_scenario *s)
{
    const double bytes = (double)s->collective.bytes;

    if (!pcs_kind_is_sparse(s->collective.kind) && s->sparse.partial == PCS_SPARSITY_NONE)
        return 0;
    if (s->train.model != PCS_TRAIN_NONE) /* Gradient, residual and sum are dense. */
        return 3 * bytes * s->ranks;
    const double share = fmin(1, s->sparse.density * fmax(1, s->gradients.support));
    return s->ranks * share * bytes / sizeof(float) * ENTRY_BYTES;
}

/* Each rank has weights, a gradient, a copy for measuring the drift, and perhaps a velocity. */
static double training(const struct pcs_scenario *s)
{
    const double vectors = s->train.momentum > 0 ? 4 : 3;

    if (s->train.model == PCS_TRAIN_NONE)
        return 0;
    return pcs_train_data_bytes(&s->train) +
           s->ranks * vectors * (double)pcs_train_elements(&s->train) * sizeof(double);
}

static void estimate(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                     bool has_folder, double bytes[ITEMS])
{
    const struct pcs_scenario s = pcs_scaled_scenario(scenario);
    const struct footprint *footprint = &footprints[machine];
    const bool has_helper = !pcs_kind_waits_for_all(s.collective.kind) || s.collective.buckets > 1;

    bytes[PROGRAM] = footprint->program;
    bytes[RANKS] = s.ranks * (footprint->rank + (has_helper ? footprint->helper : 0));
    bytes[COLLECTIVES] = footprint->channel * s.ranks * s.collective.buckets * log2(2.0 * s.ranks);
    bytes[PAYLOADS] = payloads(&s, machine);
    bytes[RECORDS] = records(&s, machine, has_folder);
    bytes[GRADIENTS] = gradients(&s);
    bytes[TRAINING] = training(&s);
    bytes[ALL] = 0;
    for (int i = 0; i < ALL; i++)
        bytes[ALL] += bytes[i];
}

double pcs_estimate_memory(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                           bool has_folder)
{
    double bytes[ITEMS];

    estimate(scenario, machine, has_folder, bytes);
    return bytes[ALL];
}

int pcs_estimate_print_memory(const struct pcs_scenario *scenario, enum pcs_simulator machine,
                              FILE *out)
{
    static const char *const names[ITEMS] = {
        "program",          "ranks and helpers", "inboxes",          "vectors and blocks",
        "calls and rounds", "sparse gradients",  "data and weights", "all"};
    static const char *const headings[] = {"memory", "MiB", "KiB/rank"};
    struct pcs_text_table table = {.headings = headings, .columns_n = 3, .left_n = 1};
    double bytes[ITEMS];

    estimate(scenario, machine, true, bytes);
    for (int i = 0; i < ITEMS; i++) {
        if (bytes[i] == 0)
            continue;
        pcs_text_table_put(&table, "%s", names[i]);
        pcs_text_table_put(&table, "%.1f", bytes[i] / 0x1p20);
        pcs_text_table_put(&table, "%.1f", bytes[i] / 0x1p10 / scenario->ranks);
    }
    return pcs_text_table_write(&table, false, out);
}
