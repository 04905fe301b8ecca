/*
 * What the text of one cell is: a number in any usual style, a missing value, or a label.
 */
#ifndef PCS_TEXT_SHEET_CELL_H
#define PCS_TEXT_SHEET_CELL_H

#include <stdint.h>

struct pcs_cell_number {
    double value;    /**< a single mark is read as a decimal mark */
    uint64_t digits; /**< without the marks; valid if is_plain */
    int decimals;
    char decimal_mark, thousands_mark; /**< 0: none */
    bool is_plain;                     /**< the value is exactly digits / 10^decimals */
    bool has_unit;
    int unit; /**< 10^unit seconds */
};

/** Read "0.41", "0,41", "1,234.5", "1 234", "4.1e-1" or "412 ms".
 *  @return whether the whole text is a finite number */
bool pcs_cell_read_number(const char *text, struct pcs_cell_number *number);

/** @return whether a number with these digits, such as 1.512, may also mean 1512 */
bool pcs_cell_is_ambiguous(uint64_t digits, int decimals);

/** @return digits / 10^decimals, for at most 15 decimals */
double pcs_cell_value(uint64_t digits, int decimals);

/** Read s, ms, us, ns or their longer names. @param exponent  the unit is 10^exponent seconds */
bool pcs_cell_read_unit(const char *text, int *exponent);

bool pcs_cell_is_missing(const char *text);
bool pcs_cell_is_summary(const char *text);

/** @return whether the text starts with an error value of a spreadsheet, such as #DIV/0! */
bool pcs_cell_is_error(const char *text);

#endif
