#include "workloads/import/suspects.h"

#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>

/* The chance that any rank is named although all are equally likely to stand out. */
#define SIGNIFICANCE 0.002
#define STEPS_MIN 4
#define NAMES_SHOWN 4

bool pcs_outliers_init(struct pcs_outliers *outliers, struct pcs_import *import, int ranks)
{
    *outliers = (struct pcs_outliers){calloc((size_t)ranks, sizeof *outliers->ranks), ranks, 0};
    import->lacks_memory |= !outliers->ranks;
    return outliers->ranks;
}

void pcs_outliers_fini(struct pcs_outliers *outliers)
{
    free(outliers->ranks);
    outliers->ranks = NULL;
}

/* @param share  of the counted steps, in which an average rank stands out */
static bool exceeds_chance(const struct pcs_outliers *outliers, double steps, double share)
{
    if (steps <= share * outliers->steps)
        return false;
    if (steps == outliers->steps) /* Standing out every time is enough, also in a short log. */
        return steps >= STEPS_MIN;
    return gsl_cdf_binomial_Q((unsigned)steps - 1, share, (unsigned)outliers->steps) *
               outliers->ranks_n <
           SIGNIFICANCE;
}

static void format_names(struct pcs_import *import, struct pcs_suspects *suspects,
                         const char *const *names)
{
    const int shown = suspects->n <= NAMES_SHOWN ? suspects->n : NAMES_SHOWN - 1;
    struct pcs_string text = {0};

    pcs_string_add(&text, "%s", shown == 0 ? "a changing rank" : shown == 1 ? "rank" : "ranks");
    for (int i = 0; i < shown; i++) {
        const char *separator = i == 0 ? " " : i + 1 == suspects->n ? " and " : ", ";
        pcs_string_add(&text, "%s%s", separator, names[i]);
    }
    if (shown < suspects->n)
        pcs_string_add(&text, " and %d more", suspects->n - shown);
    suspects->text = pcs_import_keep(import, &text);
}

struct pcs_suspects pcs_outliers_find_suspects(const struct pcs_outliers *outliers,
                                               struct pcs_import *import, const int *ranks)
{
    struct pcs_rank_outliers all = {0}, named = {0};
    struct pcs_suspects suspects = {0};
    const char *names[NAMES_SHOWN] = {NULL};
    double most_s = 0;

    for (int i = 0; i < outliers->ranks_n; i++) {
        all.steps += outliers->ranks[i].steps;
        all.seconds += outliers->ranks[i].seconds;
        most_s = fmax(most_s, outliers->ranks[i].seconds);
    }
    for (int i = 0; i < outliers->ranks_n; i++) {
        const struct pcs_rank_outliers *rank = &outliers->ranks[i];
        if (rank->seconds < 0.2 * most_s ||
            !exceeds_chance(outliers, rank->steps, all.steps / outliers->steps / outliers->ranks_n))
            continue;
        if (suspects.n < NAMES_SHOWN)
            names[suspects.n] = pcs_dictionary_key(&import->ranks, ranks ? ranks[i] : i);
        suspects.n++;
        named.steps += rank->steps;
        named.seconds += rank->seconds;
    }
    suspects.mean_s = suspects.n > 0 ? named.seconds / named.steps : all.seconds / all.steps;
    format_names(import, &suspects, names);
    return suspects;
}

struct pcs_duration_text pcs_import_format_duration(double seconds)
{
    struct pcs_duration_text duration;
    const double digit_s = seconds >= 0.01 ? pow(10, floor(log10(seconds)) - 1) : 0.001;
    const double rounded_s = seconds < 0.001 ? seconds : round(seconds / digit_s) * digit_s;

    if (rounded_s < 0.9995)
        snprintf(duration.text, sizeof duration.text, "%.*g ms", seconds < 0.001 ? 1 : 3,
                 1000 * rounded_s);
    else
        snprintf(duration.text, sizeof duration.text, "%.6g s", rounded_s);
    return duration;
}
