/*
 * By C++'s conversions: printf() and strtod() would be most of the time of writing a trace.
 */
#include <charconv>

extern "C" {
#include "analysis/number.h"
}

static int put(char *text, double value, int digits)
{
    char *end =
        std::to_chars(text, text + PCS_NUMBER_SIZE, value, std::chars_format::general, digits).ptr;

    *end = '\0';
    return static_cast<int>(end - text);
}

int pcs_number_write(char *text, double value)
{
    /* In this range %g writes no exponent, and the loop below would find the shortest text: it can
       miss that only for powers of two, and here those have at most 15 digits. */
    if (value == 0 || (value >= 1e-4 && value < 1e15)) {
        char *end =
            std::to_chars(text, text + PCS_NUMBER_SIZE, value, std::chars_format::fixed).ptr;
        *end = '\0';
        return static_cast<int>(end - text);
    }
    for (int digits = 15; digits < 17; digits++) {
        const int length = put(text, value, digits);
        double back = 0;
        std::from_chars(text, text + length, back);
        if (back == value)
            return length;
    }
    return put(text, value, 17);
}
