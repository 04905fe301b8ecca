#include "analysis/labels/shorten.h"

#include <fnmatch.h>
#include <string.h>

#include "sim/base/text/dictionary.h"

#define DISTRIBUTION "distribution: "

/** Write the label of a value. The labels of a greater @p detail are longer.
 *  @return false if this label has all the detail that there is */
typedef bool abbreviation(const char *value, int detail, struct pcs_string *label);

static bool are_distinct(const struct pcs_dimension *dimension)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary labels = {};
    int i = 0;

    while (i < dimension->levels_n &&
           pcs_dictionary_add_text(&labels, pcs_string_text(&dimension->levels[i].label)) == i)
        i++;
    return i == dimension->levels_n;
}

/** Give all levels the least detail that tells them apart.
 *  @param head  the number of characters to skip at the start of each value */
static void abbreviate(struct pcs_dimension *dimension, size_t head, abbreviation *make_label)
{
    bool has_more = true;

    for (int detail = 0; has_more; detail++) {
        has_more = false;
        for (int i = 0; i < dimension->levels_n; i++) {
            struct pcs_key_level *level = &dimension->levels[i];
            if (*level->value)
                has_more |= make_label(level->value + head, detail, &level->label);
        }
        if (are_distinct(dimension))
            return;
    }
}

/* ---- paths ----------------------------------------------------------------------------------- */

static bool holds_paths(const char *name)
{
    return fnmatch("*file", name, 0) == 0 || fnmatch("*layers", name, 0) == 0 ||
           fnmatch("*preset", name, 0) == 0 || fnmatch("*schedule", name, 0) == 0 ||
           strcmp(name, "source") == 0;
}

/** @return where the name of the file and @p directories above it begin */
static size_t find_end_of_path(const char *path, size_t length, int directories)
{
    size_t start = length;

    while (start > 0 && (path[start - 1] != '/' || directories-- > 0))
        start--;
    return start;
}

static bool keep_end_of_path(const char *path, size_t length, int directories,
                             struct pcs_string *label)
{
    const size_t start = find_end_of_path(path, length, directories);

    pcs_string_set(label, "%.*s", (int)(length - start), path + start);
    return start > 0;
}

static bool abbreviate_path(const char *path, int detail, struct pcs_string *label)
{
    return keep_end_of_path(path, strlen(path), detail, label);
}

static bool abbreviate_if_absolute(const char *value, int detail, struct pcs_string *label)
{
    if (*value == '/')
        return abbreviate_path(value, detail, label);
    pcs_string_set(label, "%s", value);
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
        struct pcs_key_level *level = &dimension->levels[i];
        if (*level->value)
            pcs_string_set(&level->label, "%.*s",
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
        const char *label = pcs_string_text(&dimension->levels[i].label);
        if (*dimension->levels[i].value &&
            (strncmp(label, model_label, length + 2) != 0 || strpbrk(label, ",{")))
            return false;
    }
    pcs_string_add(&dimension->name, ".%.*s", (int)length, model_label);
    for (int i = 0; i < dimension->levels_n; i++) {
        struct pcs_string *label = &dimension->levels[i].label;
        if (*dimension->levels[i].value)
            pcs_string_set(label, "%s", pcs_string_text(label) + length + 2);
    }
    return true;
}

/** "{distribution: uniform, low: 0s, high: 2ms}" becomes "uniform 0s 2ms". */
static void keep_values(const char *mapping, struct pcs_string *label)
{
    static const char marks[] = "{}[], ";

    pcs_string_set(label, "%s", "");
    for (mapping += strspn(mapping, marks); *mapping; mapping += strspn(mapping, marks)) {
        const size_t length = strcspn(mapping, marks), start = find_end_of_path(mapping, length, 0);
        if (mapping[length - 1] != ':')
            pcs_string_add(label, "%s%.*s", pcs_string_separator(label, " "), (int)(length - start),
                           mapping + start);
        mapping += length;
    }
}

static bool abbreviate_distribution(const char *mapping, int detail, struct pcs_string *label)
{
    const char *name = strstr(mapping, DISTRIBUTION);

    if (detail == 0 && name) {
        name += strlen(DISTRIBUTION);
        pcs_string_set(label, "%.*s", (int)strcspn(name, ",}"), name);
    } else if (detail <= 1) {
        keep_values(mapping, label);
    } else {
        pcs_string_set(label, "%s", mapping);
    }
    return detail <= 1;
}

/** @param members  the rest of a mapping, from the member that names the file */
static bool abbreviate_file_member(const char *members, int detail, struct pcs_string *label)
{
    const char *path = strstr(members, "file: ") + strlen("file: ");

    return keep_end_of_path(path, strcspn(path, ",}"), detail, label);
}

static void label_mappings(struct pcs_dimension *dimension, const struct pcs_key_level *model)
{
    const size_t head = keep_differing_members(dimension, model->value);

    if (name_member(dimension, pcs_string_text(&model->label))) {
        if (fnmatch("*.file", pcs_string_text(&dimension->name), 0) == 0)
            abbreviate(dimension, head, abbreviate_file_member);
    } else if (strstr(pcs_string_text(&model->label), DISTRIBUTION)) {
        abbreviate(dimension, 0, abbreviate_distribution);
    }
}

void pcs_label_drop_member(struct pcs_string *label, const char *name)
{
    const char *text = pcs_string_text(label), *member = text;

    while (strncmp(member, name, strlen(name)) != 0 || member[strlen(name)] != ':') {
        member = strstr(member, ", ");
        if (!member)
            return;
        member += 2;
    }
    const char *rest = strstr(member, ", ");
    const int before = (int)(member - text);
    pcs_string_set(label, "%.*s%s", rest || before == 0 ? before : before - 2, text,
                   rest ? rest + 2 : "");
}

/* ---- all labels ------------------------------------------------------------------------------ */

void pcs_labels_shorten(struct pcs_dimension *dimension)
{
    const struct pcs_key_level *model = NULL;

    for (int i = dimension->levels_n - 1; i >= 0; i--) {
        struct pcs_key_level *level = &dimension->levels[i];
        if (*level->value)
            model = level;
        else
            pcs_string_set(&level->label, "default");
    }
    if (model && pcs_value_is_mapping(model->value))
        label_mappings(dimension, model);
    else
        abbreviate(dimension, 0,
                   holds_paths(pcs_string_text(&dimension->name)) ? abbreviate_path
                                                                  : abbreviate_if_absolute);
}

void pcs_labels_number_repeats(struct pcs_string *labels, size_t stride, int n)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary seen = {};

    for (int i = 0; i < n; i++) {
        struct pcs_string *label = (struct pcs_string *)((char *)labels + (size_t)i * stride);
        if (pcs_dictionary_find(&seen, pcs_string_text(label), strlen(pcs_string_text(label))) >= 0)
            pcs_string_add(label, " #%d", i + 1);
        pcs_dictionary_add_text(&seen, pcs_string_text(label));
    }
}
