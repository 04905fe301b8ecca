#include "analysis/answer/answer.h"
#include "analysis/rows.h"

static const struct pcs_column columns[] = {
    PCS_COLUMN(TEXT, pcs_answer_rule, "rule", name),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_steps", more_steps.mean),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_steps_low", more_steps.low),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_steps_high", more_steps.high),
    PCS_COLUMN(LOSS, pcs_answer_rule, "step_s", step_s.mean),
    PCS_COLUMN(LOSS, pcs_answer_rule, "computing_s", computing_s),
    PCS_COLUMN(LOSS, pcs_answer_rule, "waiting_s", waiting_s),
    PCS_COLUMN(LOSS, pcs_answer_rule, "communication_s", communication_s),
    PCS_COLUMN(LOSS, pcs_answer_rule, "on_time_share", on_time.mean),
    PCS_COLUMN(LOSS, pcs_answer_rule, "age_mean_steps", age_steps.mean),
    PCS_COLUMN(WHOLE, pcs_answer_rule, "age_max_steps", age_max_steps),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_samples", more_samples.mean),
    PCS_COLUMN(TEXT, pcs_answer_rule, "machine", machine),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_samples_low", more_samples.low),
    PCS_COLUMN(LOSS, pcs_answer_rule, "more_samples_high", more_samples.high),
    {.name = NULL},
};

int pcs_answer_csv(const struct pcs_answer *answer, FILE *out)
{
    int rc = pcs_rows_header(columns, out);

    for (int i = 0; i < answer->rules_n && rc == 0; i++)
        rc = pcs_rows_write(columns, &answer->rules[i], out);
    return rc;
}
