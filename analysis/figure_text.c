/*
 * Scaled units of figures.
 */
#include "analysis/figure_text.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct scale {
    double above; /**< used from this value on; 0 ends a list */
    double one;   /**< this much of the base unit is 1 */
    const char *unit;
};

static const struct scale second_scales[] = {
    {1, 1, "s"}, {1e-3, 1e-3, "ms"}, {1e-6, 1e-6, "us"}, {0, 1e-9, "ns"}};
static const struct scale byte_scales[] = {{0x1p40, 0x1p40, "TiB"},
                                           {0x1p30, 0x1p30, "GiB"},
                                           {0x1p20, 0x1p20, "MiB"},
                                           {0x1p10, 0x1p10, "KiB"},
                                           {0, 1, "B"}};

/* Where they fit exactly: 400 MB, not 381.5 MiB. */
static const struct scale decimal_scales[] = {{1e9, 1e9, "GB"}, {0, 1e6, "MB"}};

/** @return how to show @p value; its unit is "" for a plain number */
static struct scale scale_of(double value, const char *unit)
{
    const struct scale *scale;

    if (strcmp(unit, "s") == 0)
        scale = second_scales;
    else if (strcmp(unit, "bytes") == 0)
        scale = value > 0 && fmod(value, 1e6) == 0 ? decimal_scales : byte_scales;
    else
        return (struct scale){.one = 1, .unit = strcmp(unit, "1") == 0 ? "" : unit};
    while (scale->above > 0 && fabs(value) < 0.99995 * scale->above) /* 1 ms, not 1000 us */
        scale++;
    return *scale;
}

double pcs_figure_round(double value, int digits)
{
    char text[PCS_FIGURE_TEXT_SIZE];

    snprintf(text, sizeof text, "%.*g", digits, value);
    return strtod(text, NULL);
}

void pcs_figure_text(double value, const char *unit, char text[PCS_FIGURE_TEXT_SIZE])
{
    struct scale scale = scale_of(value, unit);

    snprintf(text, PCS_FIGURE_TEXT_SIZE, "%.10g%s%s", pcs_figure_round(value / scale.one, 4),
             *scale.unit ? " " : "", scale.unit);
}

void pcs_figure_rough_bytes(double bytes, char text[PCS_FIGURE_TEXT_SIZE])
{
    static const struct scale scales[] = {
        {1e12, 1e12, "TB"}, {1e9, 1e9, "GB"}, {1e6, 1e6, "MB"}, {1e3, 1e3, "kB"}, {0, 1, "B"}};
    const struct scale *scale = scales;

    while (bytes < 0.9995 * scale->above)
        scale++;
    snprintf(text, PCS_FIGURE_TEXT_SIZE, "%.3g %s", bytes / scale->one, scale->unit);
}

void pcs_figure_range(double low, double high, double value, const char *unit,
                      char text[PCS_FIGURE_TEXT_SIZE])
{
    struct scale scale = scale_of(value, unit);

    snprintf(text, PCS_FIGURE_TEXT_SIZE, "%.10g to %.10g%s%s", pcs_figure_round(low / scale.one, 4),
             pcs_figure_round(high / scale.one, 4), *scale.unit ? " " : "", scale.unit);
}
