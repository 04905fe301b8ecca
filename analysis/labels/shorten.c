#include "analysis/labels/shorten.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/dictionary.h"

#define DISTRIBUTION "distribution: "
/* A number that tells two labels apart needs this much room. */
#define NUMBER_SIZE 16

/** Write the label of a value. The labels of a greater @p detail are longer.
 *  @return false if this label has all the detail that there is */
typedef bool abbreviation(const char *value, int detail, char label[PCS_LABEL_SIZE]);

/** @return 1 if all labels differ, 0 if two are equal, or -1 when out of memory */
static int are_distinct(const struct pcs_dimension *dimension)
{
    struct pcs_dictionary labels = {0};
    int number = 0, i = 0;

    while (i < dimension->levels_n &&
           (number = pcs_dictionary_add_text(&labels, dimension->levels[i].label)) == i)
        i++;
    pcs_dictionary_fini(&labels);
    return number < 0 ? -1 : i == dimension->levels_n;
}

/** Give all levels the least detail that tells them apart.
 *  @param head  the number of characters to skip at the start of each value */
static int abbreviate(struct pcs_dimension *dimension, size_t head, abbreviation *make_label)
{
    int distinct = 0;
    bool has_more = true;

    for (int detail = 0; distinct == 0 && has_more; detail++) {
        has_more = false;
        for (int i = 0; i < dimension->levels_n; i++) {
            struct pcs_level *level = &dimension->levels[i];
            if (*level->value)
                has_more |= make_label(level->value + head, detail, level->label);
        }
        distinct = are_distinct(dimension);
    }
    return distinct < 0 ? -1 : 0;
}

/* ---- paths ----------------------------------------------------------------------------------- */

static bool holds_paths(const char *name)
{
    return fnmatch("*file", name, 0) == 0 || fnmatch("*layers", name, 0) == 0 ||
           fnmatch("*preset", name, 0) == 0 || fnmatch("*schedule", name, 0) == 0 ||
           strcmp(name, "source") == 0;
}

/** Keep the name of the file and @p directories above it. */
static bool keep_end_of_path(const char *path, size_t length, int directories,
                             char label[PCS_LABEL_SIZE])
{
    size_t start = length;

    while (start > 0 && (path[start - 1] != '/' || directories-- > 0))
        start--;
    snprintf(label, PCS_LABEL_SIZE, "%.*s", (int)(length - start), path + start);
    return start > 0;
}

static bool abbreviate_path(const char *path, int detail, char label[PCS_LABEL_SIZE])
{
    return keep_end_of_path(path, strlen(path), detail, label);
}

static bool abbreviate_if_absolute(const char *value, int detail, char label[PCS_LABEL_SIZE])
{
    if (*value == '/')
        return abbreviate_path(value, detail, label);
    snprintf(label, PCS_LABEL_SIZE, "%s", value);
    return false;
}

/* ---- mappings -------------------------------------------------------------------------------- */

/** The numbers of characters that all values share at their start and at their end. */
struct margins {
    size_t head, tail;
};

static bool all_share(const struct pcs_dimension *dimension, const char *model,
                      struct margins margins)
{
    const char *model_tail = model + strlen(model) - margins.tail;

    for (int i = 0; i < dimension->levels_n; i++) {
        const char *value = dimension->levels[i].value;
        const size_t length = strlen(value);
        if (length > 0 &&
            (length <= margins.head + margins.tail || strncmp(value, model, margins.head) != 0 ||
             strcmp(value + length - margins.tail, model_tail) != 0))
            return false;
    }
    return true;
}

/** Drop the members that all mappings share. @return the characters dropped at the start */
static size_t keep_differing_members(struct pcs_dimension *dimension, const char *model)
{
    const size_t length = strlen(model);
    struct margins shared = {0, 0};

    for (size_t n = 1; n < length; n++) {
        if ((n == 1 || strncmp(model + n - 2, ", ", 2) == 0) &&
            all_share(dimension, model, (struct margins){n, 0}))
            shared.head = n;
    }
    for (size_t n = 1; n < length; n++) {
        if (strchr(",}", model[length - n]) &&
            all_share(dimension, model, (struct margins){shared.head, n}))
            shared.tail = n;
    }
    for (int i = 0; i < dimension->levels_n; i++) {
        struct pcs_level *level = &dimension->levels[i];
        if (*level->value)
            snprintf(level->label, sizeof level->label, "%.*s",
                     (int)(strlen(level->value) - shared.head - shared.tail),
                     level->value + shared.head);
    }
    return shared.head;
}

/** If mappings differ in one member only, as "mean: 1ms" and "mean: 2ms", it becomes the name. */
static bool name_member(struct pcs_dimension *dimension, const char *model_label)
{
    const size_t length = strcspn(model_label, ":");

    if (strncmp(model_label + length, ": ", 2) != 0)
        return false;
    for (int i = 0; i < dimension->levels_n; i++) {
        const struct pcs_level *level = &dimension->levels[i];
        if (*level->value &&
            (strncmp(level->label, model_label, length + 2) != 0 || strpbrk(level->label, ",{")))
            return false;
    }
    snprintf(dimension->name, sizeof dimension->name, "%.100s.%.*s", dimension->key, (int)length,
             model_label);
    for (int i = 0; i < dimension->levels_n; i++) {
        char *label = dimension->levels[i].label;
        if (*dimension->levels[i].value)
            memmove(label, label + length + 2, strlen(label + length + 2) + 1);
    }
    return true;
}

/** "{distribution: uniform, low: 0s, high: 2ms}" becomes "uniform 0s 2ms". */
static void keep_values(const char *mapping, char label[PCS_LABEL_SIZE])
{
    static const char marks[] = "{}[], ";
    char word[PCS_LABEL_SIZE];

    *label = '\0';
    for (mapping += strspn(mapping, marks); *mapping; mapping += strspn(mapping, marks)) {
        const size_t length = strcspn(mapping, marks);
        size_t used = strlen(label);
        keep_end_of_path(mapping, length, 0, word);
        if (mapping[length - 1] != ':' && used + strlen(word) + 1 < PCS_LABEL_SIZE) {
            if (used > 0)
                label[used++] = ' ';
            memcpy(label + used, word, strlen(word) + 1);
        }
        mapping += length;
    }
}

static bool abbreviate_distribution(const char *mapping, int detail, char label[PCS_LABEL_SIZE])
{
    const char *name = strstr(mapping, DISTRIBUTION);

    if (detail == 0 && name) {
        name += strlen(DISTRIBUTION);
        snprintf(label, PCS_LABEL_SIZE, "%.*s", (int)strcspn(name, ",}"), name);
    } else if (detail <= 1) {
        keep_values(mapping, label);
    } else {
        snprintf(label, PCS_LABEL_SIZE, "%s", mapping);
    }
    return detail <= 1;
}

/** @param members  the rest of a mapping, from the member that names the file */
static bool abbreviate_file_member(const char *members, int detail, char label[PCS_LABEL_SIZE])
{
    const char *path = strstr(members, "file: ") + strlen("file: ");

    return keep_end_of_path(path, strcspn(path, ",}"), detail, label);
}

static int label_mappings(struct pcs_dimension *dimension, const struct pcs_level *model)
{
    const size_t head = keep_differing_members(dimension, model->value);

    if (name_member(dimension, model->label))
        return fnmatch("*.file", dimension->name, 0) == 0
                   ? abbreviate(dimension, head, abbreviate_file_member)
                   : 0;
    return strstr(model->label, DISTRIBUTION) ? abbreviate(dimension, 0, abbreviate_distribution)
                                              : 0;
}

/* ---- all labels ------------------------------------------------------------------------------ */

int pcs_labels_shorten(struct pcs_dimension *dimension)
{
    const struct pcs_level *model = NULL;

    for (int i = dimension->levels_n - 1; i >= 0; i--) {
        struct pcs_level *level = &dimension->levels[i];
        if (*level->value)
            model = level;
        else
            snprintf(level->label, sizeof level->label, "default");
    }
    if (model && *model->value == '{')
        return label_mappings(dimension, model);
    return abbreviate(dimension, 0,
                      holds_paths(dimension->name) ? abbreviate_path : abbreviate_if_absolute);
}

int pcs_labels_number_repeats(char *labels, size_t stride, int n)
{
    struct pcs_dictionary seen = {0};
    int number = 0;

    for (int i = 0; number >= 0 && i < n; i++) {
        char *label = labels + (size_t)i * stride;
        const size_t length = strnlen(label, PCS_LABEL_SIZE - NUMBER_SIZE);
        if (pcs_dictionary_find(&seen, label, strlen(label)) >= 0)
            snprintf(label + length, NUMBER_SIZE, " #%d", i + 1);
        number = pcs_dictionary_add(&seen, label, strlen(label));
    }
    pcs_dictionary_fini(&seen);
    return number < 0 ? -1 : 0;
}
