#include "sim/cli/info/schema.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/cli/data_files.h"
#include "sim/scenario/costs.h"
#include "sim/scenario/keys/delay_spec.h"
#include "sim/scenario/keys/key_needs.h"
#include "sim/scenario/keys/names.h"
#include "workloads/distribution.h"

#define FORM(name) "{\"$ref\": \"#/definitions/" name "\"}"
#define KEY "{\"$ref\": \"#/$defs/%s\"}"
#define PROPERTIES "\"additionalProperties\": false, \"properties\": {"

/** Begin the schema of a member. A quoted text of YAML is a string of JSON too. */
static void begin(const char *name, const char *description)
{
    printf(",\n\"%s\": {\"description\": ", name);
    pcs_yaml_print_quoted(description, stdout);
}

/** A cluster may also be a file, so the presets are only examples. */
static void put_presets(void)
{
    glob_t found;

    if (pcs_shipped_files(PCS_PRESETS, "*", &found) < 0)
        return;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *name = strrchr(found.gl_pathv[i], '/') + 1;
        printf("%s\"%.*s\"%s", i > 0 ? ", " : ", \"examples\": [",
               (int)(strlen(name) - strlen(".yaml")), name, i + 1 < found.gl_pathc ? "" : "]");
    }
    globfree(&found);
}

static void add_word(struct pcs_phrase *list, const char *word)
{
    pcs_phrase_add(list, "%s\"%s\"", *list->text ? ", " : "", word);
}

static struct pcs_phrase list_words(const struct pcs_key *key)
{
    struct pcs_phrase words = {""};

    pcs_phrase_add(&words, "%s", key->names == pcs_truths ? "true, false" : "");
    for (const struct pcs_name *name = key->names; name && name->name; name++)
        add_word(&words, name->name);
    for (const struct pcs_costs_preset *row = pcs_costs_presets();
         key->type == &pcs_key_preset && row->costs.preset; row++)
        add_word(&words, row->costs.preset);
    if (key->takes_none)
        add_word(&words, "none");
    return words;
}

static void define_key(const struct pcs_key *key)
{
    const char *form = key->type->form ? key->type->form : key->type->read_tree ? "list" : "text";
    [[gnu::cleanup(pcs_free)]] char *description =
        pcs_text_format("%s. Allowed: %s. Default: %s.", key->help, pcs_key_allowed(key).text,
                        pcs_key_default(key).text);

    begin(key->path, description);
    if (key->type == &pcs_key_cluster)
        put_presets();
    if (key->min > 0 && !key->was_any_positive)
        printf(", \"minimum\": %.15g", key->min);
    if (key->max > 0)
        printf(", \"maximum\": %.15g", key->max);
    const bool has_form = key->type->allowed || key->type == &pcs_key_layers;
    const struct pcs_phrase words = list_words(key);
    if (has_form && *words.text)
        printf(", \"anyOf\": [{\"enum\": [%s]}, " FORM("%s") "]}", words.text, form);
    else
        printf(has_form ? ", \"allOf\": [" FORM("%s") "]}" : ", \"enum\": [%s]}",
               has_form ? form : words.text);
}

static void put_parameter(const struct pcs_delay_parameter *parameter)
{
    const char *const forms[PCS_PARAMETER_BLOCK + 1] = {[PCS_PARAMETER_NUMBER] =
                                                            parameter->is_time ? "time" : "number",
                                                        [PCS_PARAMETER_MODEL] = "model",
                                                        [PCS_PARAMETER_VALUE] = "model",
                                                        [PCS_PARAMETER_MODELS] = "models"};
    const char *form = parameter == &pcs_max_parameter ? "text" : forms[parameter->kind];

    begin(parameter->name, parameter->help);
    printf(", \"allOf\": [" FORM("%s") "]}", form ? form : "list");
}

/** Neighbours with one name are forms of one distribution, and share their entry. */
static void define_distribution(void)
{
    const struct pcs_distribution *const *all = pcs_distributions();
    struct pcs_phrase names = {""};

    printf("\"distribution\": {\"required\": [\"distribution\"], \"allOf\": [");
    for (int first = 0, i = 0; all[first]; first = i) {
        add_word(&names, all[first]->name);
        printf("\n{\"if\": {\"properties\": {\"distribution\": {\"const\": \"%s\"}}}, \"then\": "
               "{" PROPERTIES "\"distribution\": {}",
               all[first]->name);
        for (; all[i] && strcmp(all[i]->name, all[first]->name) == 0; i++) {
            for (const struct pcs_delay_parameter *one = all[i]->parameters; one->name; one++)
                put_parameter(one);
        }
        put_parameter(&pcs_max_parameter);
        printf("}}},");
    }
    printf("\n{\"properties\": {\"distribution\": {\"enum\": [%s]}}}]}", names.text);
}

/** @return the section that starts with this row of the table, or "" */
static struct pcs_phrase section_at(const struct pcs_key *key)
{
    const int length = (int)strcspn(key->path, ".");
    struct pcs_phrase section = {""};

    if (key->path[length] && strncmp(key->path, key[-1].path, (size_t)length + 1) != 0)
        pcs_phrase_add(&section, "%.*s", length, key->path);
    return section;
}

/** The section `platform` may be just a name. */
static void define_section(const char *section, const struct pcs_key *first)
{
    const size_t length = strlen(section) + 1;
    const bool may_be_name = strcmp(section, "platform") == 0;

    printf(",\n\"%s\": {\"type\": [\"object\"%s]", section, may_be_name ? ", \"string\"" : "");
    if (may_be_name)
        put_presets();
    for (const struct pcs_key *key = first;
         key->path && strncmp(key->path, first->path, length) == 0; key++)
        printf(",%s\n\"%s\": " KEY, key > first ? "" : PROPERTIES, key->path + length, key->path);
    printf("}}");
}

/** A path may lead into a mapping, and its ending may be the name of any parameter there. */
static void put_inner_paths(void)
{
    printf("\"patternProperties\": {\"^(");
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const char *dot = strchr(key->path, '.');
        if (key->type->tree == PCS_NODE_MAPPING)
            printf("(%.*s[.])?%s[.].+|", (int)(dot - key->path), key->path, dot + 1);
    }
    for (const struct pcs_distribution *const *one = pcs_distributions(); *one; one++) {
        for (const struct pcs_delay_parameter *own = (*one)->parameters; own->name; own++)
            printf("%s|", own->name);
    }
    printf("distribution|max|gradient)$\": {}}, ");
}

/** @return whether the last word of a key means that key in every scenario */
static bool has_own_ending(const struct pcs_key *key, const char *ending)
{
    bool is_shared = pcs_key_is_section(ending) || pcs_delay_has_parameter(nullptr, ending);

    for (const struct pcs_key *other = pcs_keys(); other->path; other++) {
        const char *dot = strchr(other->path, '.');
        is_shared |= other != key && strcmp(dot ? dot + 1 : other->path, ending) == 0;
    }
    return !is_shared || key == pcs_key_find_short(ending);
}

/** Outside a scenario, the keys of sections may stand by their paths or their endings too.
 *  @param before, after  surround the schema of each value */
static void define_keys(const char *name, const char *before, const char *after)
{
    const bool has_paths = strcmp(name, "scenario") != 0;

    printf(",\n\"%s\": {\"type\": \"object\", ", name);
    if (has_paths)
        put_inner_paths();
    printf(PROPERTIES "\"format\": %s" FORM("format") "%s", before, after);
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const struct pcs_phrase section = section_at(key);
        const char *dot = strchr(key->path, '.');
        const char *names[] = {section.text, !dot || has_paths ? key->path : "",
                               dot && has_paths && has_own_ending(key, dot + 1) ? dot + 1 : ""};
        for (int i = 0; i < 3; i++) {
            if (*names[i])
                printf(",\n\"%s\": %s" KEY "%s", names[i], before, i ? key->path : names[i], after);
        }
    }
    printf("}}");
}

void pcs_schema_print(void)
{
    static const char fixed[] = {
#embed "schema.json"
        , '\0'};

    printf("%.*s,\n\"$defs\": {\n", (int)(strrchr(fixed, '}') - fixed), fixed);
    define_distribution();
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const struct pcs_phrase section = section_at(key);
        if (*section.text)
            define_section(section.text, key);
        define_key(key);
    }
    define_keys("scenario", "", "");
    define_keys("set", "", "");
    define_keys("axes",
                "{\"if\": {\"type\": \"array\"}, \"else\": " FORM(
                    "range") ", \"items\": "
                             "{\"if\": {\"type\": \"null\"}, \"else\": ",
                "}}");
    printf("}}\n");
}
