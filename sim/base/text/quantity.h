/*
 * Numbers with units, as people write them: "64KiB", "1.5ms", "10%".
 *
 * Every parser takes the whole text, ignores the locale, and returns NULL when it is good;
 * otherwise a constant phrase that says what is wrong ("no unit"), and the result is untouched.
 * Results are the doubles or integers nearest to what is written: "0.1ms" is exactly 1e-4.
 * As in YAML, ".5", "5." and "+5" are numbers. Refused everywhere: minus signs, hexadecimal,
 * infinities, NaN, leading zeros ("010" is 8 to some).
 */
#ifndef PCS_SCENARIO_QUANTITY_H
#define PCS_SCENARIO_QUANTITY_H

#include <stdbool.h>
#include <stdint.h>

/** Upper limit of times and plain numbers: 1e9 seconds are 31 years. */
#define PCS_QUANTITY_MAX 1e9

/** A whole number without an exponent, 0 to 2^64 - 1. Only zeros may follow a point. */
const char *pcs_quantity_count(const char *text, uint64_t *count);

/** The first and the last of some whole numbers, such as 0-31, or a single one. @p end is set to
 * the one behind the last. */
const char *pcs_quantity_range(const char *text, uint64_t *first, uint64_t *end);

/** Upper limit of sizes, up to which doubles hold every whole number. */
#define PCS_QUANTITY_BYTES_MAX 0x1p53

/** A whole number of bytes: plain, or with B, KB (1000), KiB (1024), ... up to TB and TiB. */
const char *pcs_quantity_bytes(const char *text, uint64_t *bytes);

struct pcs_typed_size {
    uint64_t bytes;
    const char *unit;     /**< as it was typed; points into the text */
    bool looks_like_bits; /**< the unit is written like Mb, but was read as bytes */
};

/**
 * The size in a command-line option. Unlike the other parsers, this one takes any number that
 * strtod() takes, and the units above or "bytes" in any case. It rounds to whole bytes.
 */
const char *pcs_quantity_typed_size(const char *text, struct pcs_typed_size *size);

/** A time: a number with ps, ns, us, ms or s; 0 needs no unit. */
const char *pcs_quantity_seconds(const char *text, double *seconds);

/** A data rate: a number with Bps, KBps, KiBps, ... (bytes) or bps, Kbps, ... (bits) a second. */
const char *pcs_quantity_rate(const char *text, double *bytes_per_second);

/** A plain number such as 0.25 or 1e-3. */
const char *pcs_quantity_number(const char *text, double *number);

/** A part of a whole: a number from 0 to 1 such as 0.01, or in percent such as 1%. */
const char *pcs_quantity_part(const char *text, double *part);

/** A number in the shortest decimal form that reads back to the same double. */
struct pcs_number_text {
    char text[32];
};

struct pcs_number_text pcs_quantity_print(double number);

#endif
