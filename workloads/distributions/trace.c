/* Measured times of each rank and step, replayed. */
#include "workloads/distribution.h"
#include "workloads/distributions/aligned.h"
#include "workloads/table.h"

int pcs_trace_ranks(const struct pcs_delay_spec *spec)
{
    const double *p = spec->parameters;

    return p[2] > 0 ? (int)(p[2] - p[1]) : spec->table->ranks;
}

const double *pcs_trace_times(const struct pcs_delay_spec *spec)
{
    return &spec->table->values[(size_t)spec->parameters[1] * spec->table->steps];
}

bool pcs_trace_is_extended(const struct pcs_delay_spec *spec, int ranks)
{
    return spec->distribution == &pcs_trace && pcs_trace_ranks(spec) < ranks;
}

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    (void)ranks;
    if (spec->parameters[2] > spec->table->ranks)
        return "the trace has fewer ranks";
    return spec->table->max > PCS_DELAY_SECONDS_MAX
               ? "a time in the file is longer than 1e9 seconds"
               : NULL;
}

/* Measured ranks are repeated in groups, which keeps what they did together; each copy goes through
 * the steps from one of its own on. Traces that a run adds up keep together, too. */
static bool start(struct pcs_sampler *sampler, struct pcs_sampler_place *place)
{
    const int copy = place->rank / pcs_trace_ranks(sampler->spec);

    if (sampler->spec->copies != PCS_COPIES_SHIFTED) {
        sampler->memory.object = copy > 0 ? pcs_aligned_open(sampler->spec, place->seed) : NULL;
        return copy == 0 || sampler->memory.object;
    }
    if (copy == 0) /* as measured */
        return true;
    gsl_rng *rng = pcs_stream_create(place->seed, PCS_PURPOSE_TRACE_COPIES, (uint32_t)copy);
    if (!rng)
        return false;
    sampler->memory.count = (uint64_t)(gsl_rng_uniform(rng) * sampler->spec->table->steps);
    gsl_rng_free(rng);
    return true;
}

static void end(struct pcs_sampler *sampler)
{
    if (sampler->spec->copies != PCS_COPIES_SHIFTED && sampler->memory.object)
        pcs_aligned_close(sampler->memory.object);
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const struct pcs_delay_spec *spec = sampler->spec;
    const bool is_aligned = spec->copies != PCS_COPIES_SHIFTED;

    if (is_aligned && sampler->memory.object)
        return pcs_aligned_time_s(sampler->memory.object, step->rank, step->number);
    const int rank = (int)spec->parameters[1] + step->rank % pcs_trace_ranks(spec);
    const uint64_t shift = is_aligned ? 0 : sampler->memory.count;
    return pcs_trace_at(spec->table, rank, (uint32_t)((shift + step->number) % spec->table->steps));
}

const struct pcs_distribution pcs_trace = {
    .name = "trace",
    .help = "measured times, replayed",
    .parameters =
        {{.name = "file", .kind = PCS_PARAMETER_FILE, .help = "CSV: lines of rank,step,seconds"},
         {.name = "ranks",
          .kind = PCS_PARAMETER_RANKS,
          .is_optional = true,
          .help = "which of its ranks, such as 0-31; default: all"},
         {.name = "copies",
          .kind = PCS_PARAMETER_COPIES,
          .is_optional = true,
          .help = "how further ranks copy the trace: aligned or shifted; default: aligned"}},
    .draw = draw,
    .ties = PCS_TIED_TO_RANK | PCS_TIED_TO_STEP,
    .check = check,
    .ranks = pcs_trace_ranks,
    .start = start,
    .end = end,
    .create_cache = pcs_aligned_cache_create,
    .destroy_cache = pcs_aligned_cache_destroy,
};
