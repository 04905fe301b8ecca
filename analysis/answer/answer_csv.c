#include "analysis/answer/answer.h"
#include "analysis/rows.h"

struct row {
    struct pcs_answer_rule rule;
    struct pcs_caveat_text caveats;
};

static const struct pcs_column columns[] = {
    PCS_COLUMN(TEXT, row, "rule", rule.name),
    PCS_COLUMN(LOSS, row, "more_steps", rule.more_steps.mean),
    PCS_COLUMN(LOSS, row, "more_steps_low", rule.more_steps.low),
    PCS_COLUMN(LOSS, row, "more_steps_high", rule.more_steps.high),
    PCS_COLUMN(LOSS, row, "step_s", rule.step_s.mean),
    PCS_COLUMN(LOSS, row, "computing_s", rule.computing_s),
    PCS_COLUMN(LOSS, row, "waiting_s", rule.waiting_s),
    PCS_COLUMN(LOSS, row, "communication_s", rule.communication_s),
    PCS_COLUMN(LOSS, row, "on_time_share", rule.on_time.mean),
    PCS_COLUMN(LOSS, row, "age_mean_steps", rule.age_steps.mean),
    PCS_COLUMN(WHOLE, row, "age_max_steps", rule.age_max_steps),
    PCS_COLUMN(LOSS, row, "more_samples", rule.more_samples.mean),
    PCS_COLUMN(TEXT, row, "machine", rule.machine),
    PCS_COLUMN(LOSS, row, "more_samples_low", rule.more_samples.low),
    PCS_COLUMN(LOSS, row, "more_samples_high", rule.more_samples.high),
    PCS_COLUMN(WORD, row, "caveats", caveats.text),
    {.name = NULL},
};

int pcs_answer_csv(const struct pcs_answer *answer, FILE *out)
{
    int rc = pcs_rows_header(columns, out);

    for (int i = 0; i < answer->rules_n && rc == 0; i++) {
        const struct row row = {answer->rules[i], pcs_caveats_list(answer->rules[i].caveats)};
        rc = pcs_rows_write(columns, &row, out);
    }
    return rc;
}
