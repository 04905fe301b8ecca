/*
 * Figures as people want to read them: in the unit that suits them, with four digits.
 */
#ifndef PCS_ANALYSIS_FIGURE_TEXT_H
#define PCS_ANALYSIS_FIGURE_TEXT_H

#define PCS_FIGURE_TEXT_SIZE 96

/** Write @p value of @p unit: "s", "bytes", "1" for a share or ratio, or any other. */
void pcs_figure_text(double value, const char *unit, char text[PCS_FIGURE_TEXT_SIZE]);

/** @return @p value with that many significant digits, for "%.10g", which then writes 1230 where
 *  "%.3g" would write 1.23e+03 */
double pcs_figure_round(double value, int digits);

/** Write a size that is only an estimate, with three digits and a decimal unit. */
void pcs_figure_rough_bytes(double bytes, char text[PCS_FIGURE_TEXT_SIZE]);

/** Write "LOW to HIGH UNIT", both in the unit that suits @p value. */
void pcs_figure_range(double low, double high, double value, const char *unit,
                      char text[PCS_FIGURE_TEXT_SIZE]);

#endif
