/* Measured values: a histogram or a column. */
#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"
#include "workloads/table.h"

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    (void)ranks;
    if (spec->table->max * spec->parameters[1] > PCS_DELAY_SECONDS_MAX)
        return "a time in the file is longer than 1e9 seconds";
    return spec->parameters[2] > 0 && spec->table->bins
               ? "a histogram has no order to be replayed in"
               : NULL;
}

/* Ranks start evenly spread over a column that is replayed. */
static bool start(struct pcs_sampler *sampler, struct pcs_sampler_place *place)
{
    sampler->memory.count =
        (uint64_t)sampler->spec->table->n * (uint64_t)place->rank / (uint64_t)place->ranks;
    return true;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const struct pcs_delay_table *table = sampler->spec->table;
    const double unit = sampler->spec->parameters[1];

    if (table->bins)
        return unit * pcs_histogram_quantile(table, gsl_rng_uniform(step->rng));
    if (sampler->spec->parameters[2] > 0)
        return unit * table->values[(sampler->memory.count + step->number) % table->n];
    return unit * table->values[gsl_rng_uniform_int(step->rng, table->n)];
}

const struct pcs_distribution pcs_empirical = {
    .name = "empirical",
    .help = "drawn from measured values: a histogram or a column of values",
    .parameters = {{.name = "file",
                    .kind = PCS_PARAMETER_FILE,
                    .help = "CSV: lines of bin_lo,bin_hi,count, or one value a line"},
                   {.name = "unit",
                    .is_time = true,
                    .is_positive = true,
                    .help = "unit of the file's values"},
                   {.name = "order",
                    .kind = PCS_PARAMETER_ORDER,
                    .is_optional = true,
                    .help = "sampled, or replayed in the file's order; default: sampled"}},
    .draw = draw,
    .quantile = pcs_empirical_quantile,
    .check = check,
    .start = start,
};
