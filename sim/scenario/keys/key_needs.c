#include "sim/scenario/keys/key_needs.h"

#include <string.h>

#include "sim/scenario/keys/names.h"

/** @return the values of @p deciding that make the key apply; none if it makes no difference */
static uint64_t find_values(const struct pcs_key *key, const struct pcs_key *deciding,
                            const struct pcs_scenario *scenario)
{
    struct pcs_scenario changed = *scenario;
    bool matters = !pcs_key_applies(key, scenario);
    uint64_t values = 0;

    for (int i = 0; deciding->names[i].name; i++) {
        pcs_key_set_integer(deciding, (uint64_t)deciding->names[i].value, &changed);
        if (pcs_key_applies(key, &changed))
            values |= UINT64_C(1) << i;
        else
            matters = true;
    }
    return matters ? values : 0;
}

static struct pcs_key_needs find_needs(const struct pcs_key *key,
                                       const struct pcs_scenario *scenario)
{
    struct pcs_key_needs needs = {};

    for (const struct pcs_key *other = pcs_keys(); other->path; other++) {
        const uint64_t values =
            other->decides && other->names ? find_values(key, other, scenario) : 0;
        if (values)
            needs.any[needs.n++] = (struct pcs_key_need){other, values};
    }
    return needs;
}

struct pcs_key_needs pcs_key_needs(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    static const struct pcs_scenario first = {};

    if (!scenario)
        return find_needs(key, &first);
    /* No single key gives both synthetic gradients and their distribution, so name the former. */
    if (key->applies == PCS_IF_STUDENT_T && !pcs_scenario_meets(scenario, PCS_IF_SYNTHETIC))
        return pcs_key_needs(&(struct pcs_key){.applies = PCS_IF_SYNTHETIC}, scenario);
    const struct pcs_key_needs needs = find_needs(key, scenario);
    return needs.n > 0 ? needs : find_needs(key, &first);
}

struct pcs_phrase pcs_key_needs_text(const struct pcs_key_needs *needs, int first)
{
    struct pcs_phrase phrase = {""};

    for (int i = first; i < needs->n; i++) {
        const struct pcs_key_need *need = &needs->any[i];
        const struct pcs_name *name = need->key->names;
        struct pcs_phrase values = {""};
        for (uint64_t rest = need->values; rest; rest >>= 1, name++) {
            if (rest & 1)
                pcs_phrase_list(&values, name->name, rest == 1);
        }
        pcs_phrase_add(&phrase, "%s%s: %s", i > first ? ", or " : "", need->key->path, values.text);
    }
    return phrase;
}

struct pcs_phrase pcs_key_when(const struct pcs_key *key)
{
    const struct pcs_key_needs needs = pcs_key_needs(key, nullptr);

    return pcs_key_needs_text(&needs, 0);
}

struct pcs_phrase pcs_key_default(const struct pcs_key *key)
{
    struct pcs_scenario scenario = {};
    const char *standard = key->derived ? key->derived : key->standard ? key->standard : "required";
    struct pcs_phrase phrase = {""};
    char value[PCS_KIND_SETTING_SIZE];

    pcs_phrase_add(&phrase, "%s", standard);
    for (int i = 0; !key->derived && i < 2 && key->special[i].value; i++)
        pcs_phrase_add(&phrase, "; %s with %s", key->special[i].value,
                       pcs_key_when(&(struct pcs_key){.applies = key->special[i].when}).text);
    for (int kind = 0; kind < PCS_KINDS_N; kind++) {
        scenario.collective.kind = (enum pcs_kind)kind;
        if (pcs_key_applies(key, &scenario) &&
            pcs_key_of_kind(key, scenario.collective.kind, value) && strcmp(value, standard) != 0)
            pcs_phrase_add(&phrase, "; %s for %s", value, pcs_kind_name(scenario.collective.kind));
    }
    return phrase;
}
