#include "sim/tools/validate/details.h"

#include <math.h>
#include <string.h>

#include "analysis/sparse_words.h"
#include "sim/base/text/allocate.h"
#include "workloads/distribution.h"

struct sparse_step {
    double figures[PCS_SPARSE_FIGURES];
    bool has_rows, is_exact;
};

struct sums {
    const struct pcs_scenario *scenario;
    double rounds, round_s;
    double *initiated; /* the number of rounds that each rank started */
    struct sparse_step *steps;
};

static void add_round(struct sums *sums, const struct pcs_round_row *row)
{
    const struct pcs_scenario *s = sums->scenario;

    if (row->round < s->warmup || row->round >= s->steps)
        return;
    sums->rounds++;
    sums->round_s += row->end_s - row->start_s;
    sums->initiated[row->initiator < 0 ? s->ranks - 1 : row->initiator]++;
}

static void add_phase(struct sums *sums, const struct pcs_phase_row *row)
{
    const bool is_bookkeeping =
        strcmp(row->phase, "sizes") == 0 || strcmp(row->phase, "boundaries") == 0;
    const bool is_selection = strcmp(row->phase, "select") == 0;
    struct sparse_step *step = &sums->steps[row->step];
    double *figures = step->figures;

    step->has_rows = true;
    step->is_exact = step->is_exact || strcmp(row->phase, "threshold") == 0;
    if (row->rank == PCS_ALL_RANKS) {
        figures[is_bookkeeping ? PCS_SPARSE_BOOKKEEPING : PCS_SPARSE_WORDS] += (double)row->cost;
        return;
    }
    figures[is_selection ? PCS_SPARSE_SELECT_S : PCS_SPARSE_COMMUNICATION_S] +=
        row->seconds / sums->scenario->ranks;
    figures[PCS_SPARSE_SELECTED] = fmax(figures[PCS_SPARSE_SELECTED], (double)row->selected);
    figures[PCS_SPARSE_GATHERED] = (double)row->gathered;
}

static void add_row(void *context, const struct pcs_trace_row *row)
{
    if (row->file == PCS_FILE_ROUNDS)
        add_round(context, &row->round);
    else
        add_phase(context, &row->phase);
}

/** Ranks up to the initiator wait for the end of the round. Later ones wait for what is left of it,
 *  but at least for the cost of a call. */
static double skewed_latency_s(const struct pcs_scenario *s, double round_s, int initiator)
{
    const double bytes = (double)s->collective.bytes;
    const double call_s = s->costs.call_s + s->costs.copy_in_s_per_byte * bytes;
    const double out_s =
        s->collective.kind == PCS_KIND_MPI ? 0 : s->costs.copy_out_s_per_byte * bytes;
    double sum = 0;

    if (strcmp(s->delay.distribution->name, "linear-skew") != 0)
        return NAN;
    for (int rank = 0; rank < s->ranks; rank++) {
        const double rest_s = round_s + (initiator - rank) * s->delay.parameters[0];
        sum += rank <= initiator ? rest_s : fmax(call_s, rest_s);
    }
    return sum / s->ranks + out_s;
}

/** The formulas of docs/algorithms/sparse.md, for the number of elements that the step really
 * selected. */
static void set_bounds(const struct pcs_scenario *s, double *figures)
{
    const enum pcs_kind kind = s->collective.kind;
    const double share = (s->ranks - 1.0) / s->ranks, k = figures[PCS_SPARSE_SELECTED];
    const double most = kind == PCS_KIND_OKTOPK ? fmax(k, figures[PCS_SPARSE_GATHERED]) : k;
    const double high =
        pcs_sparse_words_bound(kind, s->ranks, most, (double)s->collective.bytes / sizeof(float));

    figures[PCS_SPARSE_WORDS_HIGH] = high;
    figures[PCS_SPARSE_WORDS_LOW] = kind == PCS_KIND_TOPKDSA  ? 4 * k * share
                                    : kind == PCS_KIND_OKTOPK ? 2 * k * share
                                                              : high;
}

static void take_means(struct sums *sums, struct pcs_run_details *details)
{
    const struct pcs_scenario *s = sums->scenario;
    double counted = 0;

    *details = (struct pcs_run_details){.round_s = sums->round_s / sums->rounds};
    for (int rank = 0; rank < s->ranks; rank++) {
        const double share = sums->initiated[rank] / sums->rounds;
        details->initiator += share * rank;
        details->closed_form_s += share * skewed_latency_s(s, details->round_s, rank);
    }
    for (struct sparse_step *step = sums->steps + s->warmup; step < sums->steps + s->steps;
         step++) {
        if (!step->has_rows || step->is_exact)
            continue;
        set_bounds(s, step->figures);
        counted++;
        for (int i = 0; i < PCS_SPARSE_FIGURES; i++)
            details->sparse[i] += step->figures[i];
    }
    for (int i = 0; i < PCS_SPARSE_FIGURES; i++)
        details->sparse[i] /= counted;
}

void pcs_execute_with_details(struct pcs_execution *execution, const atomic_bool *stop,
                              struct pcs_run_details *details)
{
    const struct pcs_scenario *scenario = execution->scenario;
    [[gnu::cleanup(pcs_free)]] double *initiated = PCS_NEW(double, scenario->ranks);
    [[gnu::cleanup(pcs_free)]] struct sparse_step *steps =
        PCS_NEW(struct sparse_step, scenario->steps);
    struct sums sums = {.scenario = scenario, .initiated = initiated, .steps = steps};

    execution->outcome =
        (struct pcs_recorder){.context = &sums,
                              .row = add_row,
                              .wants = {[PCS_FILE_ROUNDS] = true, [PCS_FILE_PHASES] = true}};
    pcs_execute(execution, stop);
    execution->outcome.context = NULL;
    take_means(&sums, details);
}
