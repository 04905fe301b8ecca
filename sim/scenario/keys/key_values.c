/*
 * Comparing the values of keys. The table of keys drives it, so new keys are covered as well.
 */
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/memory_stream.h"
#include "sim/scenario/costs.h"
#include "sim/scenario/keys/key.h"

static const char *field_of(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    return (const char *)scenario + key->offset;
}

bool pcs_key_is_zero(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    for (size_t i = 0; i < key->size; i++) {
        if (field_of(key, scenario)[i])
            return false;
    }
    return true;
}

static bool is_set_by_costs(const struct pcs_key *key, const char *preset)
{
    for (const struct pcs_costs_preset *row = pcs_costs_presets(); preset && row->costs.preset;
         row++) {
        if (strcmp(row->costs.preset, preset) == 0)
            return !pcs_key_is_zero(key, &(struct pcs_scenario){.costs = row->costs});
    }
    return false;
}

bool pcs_key_has_default(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    char value[PCS_KIND_SETTING_SIZE];

    for (size_t i = 0; i < countof(key->special); i++) {
        if (key->special[i].value && pcs_scenario_meets(scenario, key->special[i].when))
            return true;
    }
    return key->standard || pcs_key_of_kind(key, scenario->collective.kind, value) ||
           is_set_by_costs(key, scenario->costs.preset);
}

static char *print_value(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    char *text = NULL;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);

    pcs_key_print(key, scenario, out);
    fclose(out);
    return text;
}

/* Numbers and words compare as bytes. Other types hold pointers or padding, and compare as text. */
static bool is_equal(const struct pcs_key *key, const struct pcs_scenario *a,
                     const struct pcs_scenario *b)
{
    if (memcmp(field_of(key, a), field_of(key, b), key->size) == 0)
        return true;
    if (!key->type->print || pcs_key_is_zero(key, a) || pcs_key_is_zero(key, b))
        return false;
    char *first = print_value(key, a), *second = print_value(key, b);
    const bool is_same = strcmp(first, second) == 0;
    free(first);
    free(second);
    return is_same;
}

const char *pcs_scenario_difference(const struct pcs_scenario *a, const struct pcs_scenario *b)
{
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        /* A key that is never printed is a shorthand, which loading has turned into other keys. */
        if (key->is_printed != PCS_NEVER && !is_equal(key, a, b))
            return key->path;
    }
    return NULL;
}

int pcs_key_read_items(const struct pcs_key *key, const struct pcs_node *node, void *field,
                       struct pcs_error *error)
{
    for (const struct pcs_node *item = node->children; item; item = item->next) {
        const char *wrong = key->type->read(item, field);
        if (wrong)
            return pcs_error_at(error, item->place, "%s: %s; expected %s", key->path, wrong,
                                key->type->allowed);
    }
    return 0;
}
