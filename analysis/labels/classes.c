#include "analysis/labels/classes.h"

#include <stdlib.h>

#include "analysis/labels/shorten.h"
#include "sim/base/text/dictionary.h"

int pcs_classes_init(struct pcs_classes *classes, int items_n)
{
    const size_t n = (size_t)items_n;

    *classes = (struct pcs_classes){.items_n = items_n,
                                    .n = 1,
                                    .of = calloc(n, sizeof *classes->of),
                                    .first = calloc(n, sizeof *classes->first),
                                    .labels = calloc(n, sizeof *classes->labels)};
    return classes->of && classes->first && classes->labels ? 0 : -1;
}

void pcs_classes_fini(struct pcs_classes *classes)
{
    for (int i = 0; classes->labels && i < classes->items_n; i++)
        pcs_string_fini(&classes->labels[i]);
    free(classes->of);
    free(classes->first);
    free(classes->labels);
    *classes = (struct pcs_classes){0};
}

bool pcs_classes_differ_in(const struct pcs_classes *classes, const struct pcs_dimension *by)
{
    for (int i = 0; i < classes->items_n; i++) {
        if (by->level_of[i] != by->level_of[classes->first[classes->of[i]]])
            return true;
    }
    return false;
}

int pcs_classes_split(struct pcs_classes *classes, const struct pcs_dimension *by)
{
    struct pcs_dictionary pairs = {0};
    int number = 0;

    classes->n = 0;
    for (int i = 0; number >= 0 && i < classes->items_n; i++) {
        const int pair[] = {classes->of[i], by->level_of[i]};
        number = classes->of[i] = pcs_dictionary_add(&pairs, pair, sizeof pair);
        if (number == classes->n)
            classes->first[classes->n++] = i;
    }
    pcs_dictionary_fini(&pairs);
    return number < 0 ? -1 : 0;
}

int pcs_classes_finish_labels(struct pcs_classes *classes)
{
    struct pcs_string *labels = calloc((size_t)classes->n, sizeof *labels);

    if (!labels)
        return -1;
    for (int number = 0; number < classes->n; number++) {
        labels[number] = classes->labels[classes->first[number]];
        classes->labels[classes->first[number]] = (struct pcs_string){0};
    }
    int rc = pcs_labels_number_repeats(labels, sizeof *labels, classes->n);
    for (int i = 0; i < classes->items_n; i++) {
        pcs_string_set(&classes->labels[i], "%s", pcs_string_text(&labels[classes->of[i]]));
        rc = classes->labels[i].failed ? -1 : rc;
    }
    for (int number = 0; number < classes->n; number++)
        pcs_string_fini(&labels[number]);
    free(labels);
    return rc;
}
