#include "analysis/rows.h"
#include "sim/tools/compare/answer/answer.h"

struct row {
    struct pcs_answer_rule rule;
    struct pcs_caveat_text caveats;
    const char *role;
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
    PCS_COLUMN(TEXT, row, "role", role),
    {.name = NULL},
};

static const char *name_role(const struct pcs_answer *answer, int i)
{
    if (i == 0)
        return "baseline";
    if (answer->rules[i].role != PCS_ROLE_RULE)
        return "bound";
    return i == answer->chosen ? "advised" : "rule";
}

/* The rows that only some answers have come last, so that the others keep their positions. */
static int write_rows(const struct pcs_answer *answer, bool are_further, FILE *out)
{
    int rc = 0;

    for (int i = 0; i < answer->rules_n && rc == 0; i++) {
        const struct pcs_answer_rule *rule = &answer->rules[i];
        const bool is_further = rule->plain > 0 || rule->role == PCS_ROLE_HALVED;
        const struct row row = {*rule, pcs_caveats_list(rule->caveats), name_role(answer, i)};
        if (is_further == are_further && pcs_answer_lists_row(answer, i))
            rc = pcs_rows_write(columns, &row, out);
    }
    return rc;
}

int pcs_answer_csv(const struct pcs_answer *answer, FILE *out)
{
    if (pcs_rows_header(columns, out) < 0 || write_rows(answer, false, out) < 0)
        return -1;
    return write_rows(answer, true, out);
}
