#include "sim/tools/compare/answer/wording.h"

#include <math.h>
#include <stdarg.h>

void pcs_answer_put(char text[PCS_ANSWER_TEXT_SIZE], const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, PCS_ANSWER_TEXT_SIZE, format, arguments);
    va_end(arguments);
}

void pcs_answer_put_gain(double more, char text[PCS_ANSWER_TEXT_SIZE])
{
    if (more >= 1)
        pcs_answer_put(text, "%.1f times the samples per hour", 1 + more);
    else
        pcs_answer_put(text, "%.0f %% more samples per hour", 100 * more);
}

void pcs_answer_put_row_gain(const struct pcs_answer_rule *rule, char text[PCS_ANSWER_TEXT_SIZE])
{
    const struct pcs_estimate *gain = &rule->more_samples;

    if (!pcs_answer_has_range(rule))
        pcs_answer_put_gain(gain->mean, text);
    else if (gain->high >= 1)
        pcs_answer_put(text, "%.1f to %.1f times the samples per hour", 1 + gain->low,
                       1 + gain->high);
    else
        pcs_answer_put(text, "%ld to %.0f %% more samples per hour", lround(100 * gain->low),
                       100 * gain->high);
}
