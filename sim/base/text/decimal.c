#include "sim/base/text/decimal.h"

#include <stddef.h>

#define DIGITS_MAX 19 /* Any number of this length fits into 64 bits. */
#define PLACES_MAX 22

/** Append the leading digits of @p text to @p number, which may wrap around. @return their end */
static const char *append_digits(const char *text, uint64_t *number)
{
    uint64_t sum = *number;

    for (; *text >= '0' && *text <= '9'; text++)
        sum = 10 * sum + (uint64_t)(*text - '0');
    *number = sum;
    return text;
}

bool pcs_decimal_read_whole(const char *text, uint64_t *value)
{
    uint64_t number = 0;
    const char *end = append_digits(text, &number);

    if (*end || end == text || end - text > DIGITS_MAX)
        return false;
    *value = number;
    return true;
}

#ifdef __SIZEOF_INT128__
/** @return @p digits / 10^places, correctly rounded; @p digits must not be 0 */
static double shift_point(uint64_t digits, ptrdiff_t places)
{
    static const uint64_t powers_of_five[PLACES_MAX + 1] = {1,
                                                            5,
                                                            25,
                                                            125,
                                                            625,
                                                            3125,
                                                            15625,
                                                            78125,
                                                            390625,
                                                            1953125,
                                                            9765625,
                                                            48828125,
                                                            244140625,
                                                            1220703125,
                                                            6103515625,
                                                            30517578125,
                                                            152587890625,
                                                            762939453125,
                                                            3814697265625,
                                                            19073486328125,
                                                            95367431640625,
                                                            476837158203125,
                                                            2384185791015625};
    __extension__ typedef unsigned __int128 uint128;
    const uint64_t divisor = powers_of_five[places];
    /* These shifts give the quotient 62 or 63 bits, of which a double keeps 53. */
    const int first = __builtin_clzll(digits), second = 63 - __builtin_clzll(divisor);
    const uint128 dividend = (uint128)(digits << first) << second;
    const uint64_t quotient = (uint64_t)(dividend / (2 * divisor));
    /* A remainder sets the lowest bit, so that the only rounding does not see a false tie. */
    const bool has_remainder = (uint128)quotient * (2 * divisor) != dividend;
    const double scale = (double)(1ULL << first) * (double)(1LL << second) * (double)(1 << places);

    return 2 * (double)(int64_t)(quotient | has_remainder) / scale;
}

bool pcs_decimal_read(const char *text, double *value)
{
    uint64_t digits = 0;
    const char *point = append_digits(text, &digits), *fraction = point + (*point == '.');
    const char *end = append_digits(fraction, &digits), *first = text;

    if (*end || point == text || end - fraction > PLACES_MAX)
        return false;
    while (*first == '0' || *first == '.')
        first++;
    if (end - first - (first < point && *point == '.') > DIGITS_MAX)
        return false;
    *value = digits > 0 ? shift_point(digits, end - fraction) : 0;
    return true;
}
#else
bool pcs_decimal_read(const char *text, double *value)
{
    (void)text;
    (void)value;
    return false;
}
#endif
