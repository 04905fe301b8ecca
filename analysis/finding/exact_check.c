#include "analysis/finding/exact_check.h"

#include <math.h>

#define LONG_S 60

struct unit {
    double size;
    const char *name;
};

/* Two digits, in the first of the descending units that the value reaches, or in that of size 1. */
static void add_rounded(double value, const struct unit *unit, struct pcs_string *out)
{
    while (unit->size > 1 && value < unit->size)
        unit++;
    const double n = value / unit->size;
    const double grain = n < 100 ? 1 : pow(10, floor(log10(n)) - 1);
    if (n < 9.95 && unit->size > 1)
        pcs_string_add(out, "%.1f%s", n, unit->name);
    else
        pcs_string_add(out, "%.0f%s", round(n / grain) * grain, unit->name);
}

void pcs_rough_time_add(double seconds, struct pcs_string *out)
{
    static const struct unit units[] = {{86400, " days"}, {3600, " h"}, {60, " min"}, {1, " s"}};

    pcs_string_add(out, "%s", seconds < 1 ? "less than " : "roughly ");
    add_rounded(fmax(seconds, 1), units, out);
}

void pcs_exact_check_advise(const struct pcs_exact_check *check, struct pcs_string *out)
{
    static const struct unit counts[] = {{1e9, " billion"}, {1e6, " million"}, {1, ""}};

    pcs_string_add(out, "Check it with --machine built-in, which simulates ");
    if (!(check->processor_s > 0)) {
        pcs_string_add(out, "every message. If the job is large, try a few steps first.");
        return;
    }
    pcs_string_add(out, "about ");
    add_rounded(check->messages, counts, out);
    pcs_string_add(out, " messages in ");
    pcs_rough_time_add(check->processor_s, out);
    pcs_string_add(out, " of processor time.");
    if (check->processor_s < LONG_S || check->steps < 2)
        return;
    pcs_string_add(out, " Try fewer steps first; each takes ");
    pcs_rough_time_add(check->processor_s / check->steps, out);
    pcs_string_add(out, ".");
}
