#include "sim/tools/validate/measurement.h"

#include <math.h>

/** @return the agreement of the earlier rows together with one more row */
static enum pcs_agreement add_row(enum pcs_agreement earlier, double difference)
{
    if (earlier == PCS_AGREEMENT_UNKNOWN || isnan(difference))
        return PCS_AGREEMENT_UNKNOWN;
    return fabs(difference) <= PCS_EXPERIMENT_ALLOWED ? earlier : PCS_AGREEMENT_MISSED;
}

struct pcs_measurement pcs_measurement_judge(const struct pcs_experiment *e, int number)
{
    struct pcs_measurement m = {.ours = PCS_AGREEMENT_WITHIN,
                                .with_free_messages = PCS_AGREEMENT_WITHIN};

    for (const struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
        if (row->measurement != number)
            continue;
        m.rows_n++;
        m.ours = add_row(m.ours, row->difference);
        m.with_free_messages = add_row(m.with_free_messages, row->free_difference);
        if (!m.nearest || fabs(row->difference) < fabs(m.nearest->difference))
            m.nearest = row;
        if (!m.furthest || fabs(row->difference) > fabs(m.furthest->difference))
            m.furthest = row;
    }
    return m;
}

const char *pcs_measurement_tests(const struct pcs_measurement *m)
{
    if (m->ours == PCS_AGREEMENT_UNKNOWN || m->with_free_messages == PCS_AGREEMENT_UNKNOWN)
        return "";
    if (m->ours != m->with_free_messages)
        return "network";
    return m->ours == PCS_AGREEMENT_WITHIN ? "waiting" : "neither";
}
