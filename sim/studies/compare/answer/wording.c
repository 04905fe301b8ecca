#include "sim/studies/compare/answer/wording.h"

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
