#include "analysis/results/scenario_values.h"

#include <math.h>
#include <strings.h>

#include "sim/base/text/quantity.h"
#include "sim/kinds/kinds.h"

/* The stored scenario comes first, because it has what a cell such as "~" stands for. */
const char *pcs_run_word(const struct pcs_run *run, const char *key)
{
    const char *text = run->stored ? pcs_yaml_text(&run->stored->keys, key, NULL) : NULL;

    if (!text)
        text = pcs_yaml_text(&run->scenario, key, NULL);
    return text && *text && strcmp(text, "~") != 0 ? text : NULL;
}

enum pcs_truth pcs_run_word_is(const struct pcs_run *run, const char *key, const char *word)
{
    const char *text = pcs_run_word(run, key);

    if (!text)
        return PCS_TRUTH_UNKNOWN;
    return strcmp(text, word) == 0 ? PCS_TRUTH_YES : PCS_TRUTH_NO;
}

enum pcs_truth pcs_run_flag(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_run_word(run, key);

    if (text && strcasecmp(text, "true") == 0)
        return PCS_TRUTH_YES;
    return text && strcasecmp(text, "false") == 0 ? PCS_TRUTH_NO : PCS_TRUTH_UNKNOWN;
}

double pcs_run_seconds(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_run_word(run, key);
    double seconds = NAN;

    if (text)
        (void)pcs_quantity_seconds(text, &seconds);
    return seconds;
}

double pcs_run_number(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_run_word(run, key);
    double number = NAN;
    uint64_t count;

    if (text && !pcs_quantity_count(text, &count))
        return (double)count;
    if (text)
        (void)pcs_quantity_number(text, &number);
    return number;
}

int pcs_run_amount(const struct pcs_run *run, const char *key, const char *otherwise, int all)
{
    const char *text = pcs_run_word(run, key);
    struct pcs_amount amount;

    text = text ? text : otherwise;
    return text && pcs_amount_read(text, &amount) ? pcs_amount_of(&amount, all) : 0;
}
