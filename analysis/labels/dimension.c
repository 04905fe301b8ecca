#include "analysis/charts/dimension.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/text/quantity.h"

static void find_levels(struct pcs_dimension *dimension, const struct pcs_report *report)
{
    for (int g = 0; g < report->groups_n; g++) {
        const char *value = pcs_report_common_value(report, &report->groups[g], dimension->key);
        int i = 0;
        value = value ? value : "";
        while (i < dimension->levels_n && strcmp(dimension->levels[i].value, value) != 0)
            i++;
        if (i == dimension->levels_n)
            dimension->levels[dimension->levels_n++].value = value;
        dimension->level_of[g] = i;
        dimension->has_unset |= !*value;
    }
}

/* ---- labels ------------------------------------------------------------------------------- */

/** @return whether all values that are set have the same first @p head and last @p tail characters
 *  as @p model, and something in between */
static bool all_share(const struct pcs_dimension *dimension, const char *model, size_t head,
                      size_t tail)
{
    for (int i = 0; i < dimension->levels_n; i++) {
        const char *value = dimension->levels[i].value;
        const size_t length = strlen(value);
        if (length > 0 && (length <= head + tail || strncmp(value, model, head) != 0 ||
                           strcmp(value + length - tail, model + strlen(model) - tail) != 0))
            return false;
    }
    return true;
}

/** Drop the directory that all paths share, or the members that all mappings share. */
static void shorten_labels(struct pcs_dimension *dimension, const char *model)
{
    const size_t length = strlen(model);
    const bool is_mapping = *model == '{';
    size_t head = 0, tail = 0;

    for (size_t n = 1; n < length; n++) {
        const bool is_boundary =
            is_mapping ? n == 1 || strncmp(model + n - 2, ", ", 2) == 0 : model[n - 1] == '/';
        head = is_boundary && all_share(dimension, model, n, 0) ? n : head;
    }
    for (size_t n = 1; is_mapping && n < length; n++)
        tail = strchr(",}", model[length - n]) && all_share(dimension, model, head, n) ? n : tail;
    for (int i = 0; i < dimension->levels_n; i++) {
        struct pcs_level *level = &dimension->levels[i];
        if (*level->value)
            snprintf(level->label, sizeof level->label, "%.*s",
                     (int)(strlen(level->value) - head - tail), level->value + head);
        else
            strcpy(level->label, "default");
    }
}

/** If mappings differ in one member only, as "mean: 1ms" and "mean: 2ms", it becomes the name. */
static void name_member(struct pcs_dimension *dimension, const char *model_label)
{
    const size_t length = strcspn(model_label, ":");

    if (strncmp(model_label + length, ": ", 2) != 0)
        return;
    for (int i = 0; i < dimension->levels_n; i++) {
        const struct pcs_level *level = &dimension->levels[i];
        if (*level->value &&
            (strncmp(level->label, model_label, length + 2) != 0 || strpbrk(level->label, ",{")))
            return;
    }
    snprintf(dimension->name, sizeof dimension->name, "%.100s.%.*s", dimension->key, (int)length,
             model_label);
    for (int i = 0; i < dimension->levels_n; i++) {
        char *label = dimension->levels[i].label;
        if (*dimension->levels[i].value)
            memmove(label, label + length + 2, strlen(label + length + 2) + 1);
    }
}

void pcs_label_bytes(double bytes, char label[PCS_LABEL_SIZE])
{
    static const struct {
        double bytes;
        const char *name;
    } units[] = {{0x1p30, "GiB"}, {1e9, "GB"}, {0x1p20, "MiB"}, {1e6, "MB"},
                 {0x1p10, "KiB"}, {1e3, "KB"}, {1, "B"}};
    size_t i = 0;

    while (i + 1 < sizeof units / sizeof *units && (bytes < 1 || fmod(bytes, units[i].bytes) > 0))
        i++;
    snprintf(label, PCS_LABEL_SIZE, "%.0f %s", bytes / units[i].bytes, units[i].name);
}

/* ---- numbers ------------------------------------------------------------------------------ */

static bool read_number(const char *text, enum pcs_scale scale, double *number)
{
    uint64_t bytes;
    char *end;

    switch (scale) {
    case PCS_SCALE_PLAIN:
    case PCS_SCALE_PERCENT:
        *number = strtod(text, &end);
        return end > text && isfinite(*number) &&
               strcmp(end, scale == PCS_SCALE_PERCENT ? "%" : "") == 0;
    case PCS_SCALE_BYTES:
        if (pcs_quantity_bytes(text, &bytes))
            return false;
        *number = (double)bytes;
        return true;
    case PCS_SCALE_SECONDS:
        return !pcs_quantity_seconds(text, number);
    case PCS_SCALE_RATE:
        return !pcs_quantity_rate(text, number);
    case PCS_SCALE_NAMES:
        break;
    }
    return false;
}

static bool fits_scale(struct pcs_dimension *dimension, enum pcs_scale scale)
{
    for (int i = 0; i < dimension->levels_n; i++) {
        struct pcs_level *level = &dimension->levels[i];
        level->number = NAN;
        if (*level->value && !read_number(level->label, scale, &level->number))
            return false;
    }
    return true;
}

/** A key may be unset because it does not apply to a kind. If one kind has it both set and unset,
 *  the unset runs have a default value, whose place on a numeric axis is unknown. */
static bool has_unknown_default(const struct pcs_dimension *dimension,
                                const struct pcs_report *report)
{
    for (int unset = 0; unset < report->groups_n; unset++) {
        if (*dimension->levels[dimension->level_of[unset]].value)
            continue;
        const char *kind = pcs_report_common(report, &report->groups[unset]).kind;
        for (int g = 0; g < report->groups_n; g++) {
            if (dimension->level_of[g] != dimension->level_of[unset] &&
                strcmp(pcs_report_common(report, &report->groups[g]).kind, kind) == 0)
                return true;
        }
    }
    return false;
}

static enum pcs_scale find_scale(struct pcs_dimension *dimension, const struct pcs_report *report)
{
    const int first = strstr(dimension->name, "bytes") ? PCS_SCALE_BYTES : PCS_SCALE_PLAIN;

    if (strcmp(dimension->key, "run_id") == 0 || has_unknown_default(dimension, report))
        return PCS_SCALE_NAMES;
    for (int scale = first; scale <= PCS_SCALE_RATE; scale++) {
        if (fits_scale(dimension, (enum pcs_scale)scale))
            return (enum pcs_scale)scale;
    }
    return PCS_SCALE_NAMES;
}

int pcs_dimension_init(struct pcs_dimension *dimension, const struct pcs_report *report,
                       const char *key)
{
    const size_t n = (size_t)report->groups_n;

    *dimension = (struct pcs_dimension){.key = key,
                                        .levels = calloc(n, sizeof(struct pcs_level)),
                                        .level_of = calloc(n, sizeof(int))};
    if (!dimension->levels || !dimension->level_of)
        return -1;
    snprintf(dimension->name, sizeof dimension->name, "%s", key);
    find_levels(dimension, report);
    for (int i = 0; i < dimension->levels_n; i++) {
        const struct pcs_level *model = &dimension->levels[i];
        if (!*model->value)
            continue;
        shorten_labels(dimension, model->value);
        if (*model->value == '{')
            name_member(dimension, model->label);
        dimension->scale = find_scale(dimension, report);
        break;
    }
    for (int i = 0; dimension->scale == PCS_SCALE_BYTES && i < dimension->levels_n; i++) {
        if (*dimension->levels[i].value)
            pcs_label_bytes(dimension->levels[i].number, dimension->levels[i].label);
    }
    return 0;
}

void pcs_dimension_fini(struct pcs_dimension *dimension)
{
    free(dimension->levels);
    free(dimension->level_of);
}
