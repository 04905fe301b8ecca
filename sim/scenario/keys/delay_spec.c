/*
 * Delay models in scenario files: {distribution: NAME, parameter: value, ...}.
 *
 * Which parameters there are, and of what kind, stands in the table of distributions.
 */
#include "sim/scenario/keys/delay_spec.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/quantity.h"
#include "sim/scenario/data_tables.h"
#include "sim/scenario/keys/delay_selection.h"
#include "sim/scenario/keys/key.h"
#include "sim/scenario/short_forms.h"
#include "workloads/distribution.h"
#include "workloads/table.h"

/* A parameter that is being read. */
struct reader {
    const char *path; /* what the model is called in messages, such as workload.delay.of[2] */
    const struct pcs_delay_parameter *parameter;
    struct pcs_delay_spec *spec;
    struct pcs_data_cache *cache;
    struct pcs_error *error;
};

static const char *expected(const struct pcs_delay_parameter *parameter)
{
    switch (parameter->kind) {
    case PCS_PARAMETER_NUMBER:
        if (parameter->is_time)
            return parameter->is_positive ? "a time with its unit, such as 1.5ms, greater than 0"
                                          : "a time with its unit, such as 1.5ms";
        if (parameter == &pcs_correlated.parameters[0])
            return "a number from 0 to below 1";
        if (parameter->max == 1)
            return parameter->is_positive ? "a probability, above 0 and at most 1"
                                          : "a probability from 0 to 1";
        return parameter->is_positive ? "a plain number, greater than 0" : "a plain number";
    case PCS_PARAMETER_COUNT:
        return parameter->is_positive ? "a whole number, 1 or more" : "a whole number, 0 or more";
    case PCS_PARAMETER_RANK:
        return "a whole number, 0 or more, or last";
    case PCS_PARAMETER_ORDER:
        return "sampled or replayed";
    case PCS_PARAMETER_RANKS:
        return "the first and the last rank, such as 0-31";
    case PCS_PARAMETER_COPIES:
        return "shifted or aligned";
    case PCS_PARAMETER_TIMES:
        return "a list of times, such as [50ms, 100ms]";
    case PCS_PARAMETER_FILE:
        return "the name of a readable file";
    case PCS_PARAMETER_MODEL:
        return "a delay model, such as {distribution: constant, value: 1ms}";
    case PCS_PARAMETER_MODELS:
        return "a list of delay models, such as [{distribution: constant, value: 1ms}]";
    case PCS_PARAMETER_VALUE:
        return "a time with its unit, such as 1.5ms, or a delay model";
    case PCS_PARAMETER_SELECTION:
    case PCS_PARAMETER_BLOCK:
        return pcs_delay_selection_expected(parameter);
    }
    return "";
}

static int refuse(const struct reader *reader, const struct pcs_node *node, const char *wrong)
{
    const bool is_text = node->kind == PCS_NODE_SCALAR && !pcs_node_is_null(node);

    return pcs_error_at(reader->error, node->place, "%s.%s: %s%s%s%s; expected %s", reader->path,
                        reader->parameter->name, is_text ? pcs_quote(node->text).text : "",
                        is_text ? ": " : "", wrong, pcs_node_folding_hint(node),
                        expected(reader->parameter));
}

/* ---- single values ------------------------------------------------------------------------ */

/* The canonical form writes the count 10 as 1e+01, and run ids depend on that. */
static const char *read_count(const char *text, double *value)
{
    uint64_t count = 0;

    *value = strtod(text, NULL);
    if (*value >= 10 && *value < 0x1p64 && (double)(uint64_t)*value >= *value &&
        strcmp(pcs_quantity_print(*value).text, text) == 0)
        return NULL;
    const char *wrong = pcs_quantity_count(text, &count);
    *value = (double)count;
    return wrong;
}

/* The last rank of a trace is known once its file is read, so the canonical form has a number. */
static const char *read_trace_ranks(const struct pcs_delay_table *table, const char *text,
                                    double value[2])
{
    const char *last = table ? strstr(text, "last") : NULL;
    struct pcs_phrase numbers = {""};
    uint64_t first = 0, end = 0;

    if (last && strcmp(last, "last") == 0 && (last == text || last[-1] == '-'))
        pcs_phrase_add(&numbers, "%.*s%d", (int)(last - text), text, table->ranks - 1);
    const char *wrong = pcs_quantity_range(*numbers.text ? numbers.text : text, &first, &end);
    value[0] = (double)first;
    value[1] = (double)end;
    return wrong;
}

static const char *read_number(const struct reader *reader, const char *text, double *value)
{
    const struct pcs_delay_parameter *parameter = reader->parameter;
    const char *wrong = NULL;

    if (parameter->kind == PCS_PARAMETER_RANK && strcmp(text, "last") == 0) {
        *value = PCS_LAST_RANK;
        return NULL;
    }
    switch (parameter->kind) {
    case PCS_PARAMETER_RANK:
    case PCS_PARAMETER_COUNT:
        wrong = read_count(text, value);
        break;
    case PCS_PARAMETER_RANKS:
        return read_trace_ranks(reader->spec->table, text, value);
    case PCS_PARAMETER_BLOCK:
        return pcs_delay_block_read(parameter, text, value);
    case PCS_PARAMETER_ORDER:
        *value = strcmp(text, "replayed") == 0;
        return *value > 0 || strcmp(text, "sampled") == 0 ? NULL : "unknown";
    default:
        wrong = parameter->is_time ? pcs_quantity_seconds(text, value)
                                   : pcs_quantity_number(text, value);
    }
    return wrong ? wrong : pcs_parameter_check(parameter, *value);
}

static int read_copies(const struct reader *reader, const struct pcs_node *node)
{
    const bool is_aligned = strcmp(node->text, "aligned") == 0;

    reader->spec->copies = is_aligned ? PCS_COPIES_ALIGNED : PCS_COPIES_SHIFTED;
    reader->spec->states_copies = true;
    return is_aligned || strcmp(node->text, "shifted") == 0 ? 0 : refuse(reader, node, "unknown");
}

static int read_file(const struct reader *reader, const struct pcs_node *node)
{
    struct pcs_delay_spec *spec = reader->spec;
    const char *wrong;

    if (node->place.source->omits_files) {
        spec->file = pcs_key_unopened_path(node);
        return 0;
    }
    char *path = pcs_text_file_find(node->place.source, node->text, &wrong);
    if (!path)
        return refuse(reader, node, wrong);
    spec->file = pcs_path_absolute(path);
    if (!spec->file || !pcs_text_is_line(spec->file)) {
        refuse(reader, node, "its folder's name is not a line of UTF-8 text");
    } else {
        const bool is_trace = spec->distribution == &pcs_trace;
        spec->table =
            pcs_data_cache_read(reader->cache, is_trace ? &pcs_trace_format : &pcs_values_format,
                                path, is_trace && strstr(reader->path, "workload.delay"),
                                &spec->borrows_table, reader->error);
    }
    free(path);
    return spec->table ? 0 : -1;
}

/* ---- lists and models --------------------------------------------------------------------- */

static int read_times(const struct reader *reader, const struct pcs_node *node)
{
    struct pcs_delay_spec *spec = reader->spec;

    spec->amounts = PCS_NEW(double, pcs_node_count(node));
    for (const struct pcs_node *child = node->children; child; child = child->next) {
        const char *wrong =
            child->kind != PCS_NODE_SCALAR || pcs_node_is_null(child)
                ? pcs_node_kind_name(child)
                : pcs_quantity_seconds(child->text, &spec->amounts[spec->amounts_n++]);
        if (wrong)
            return refuse(reader, child, wrong);
    }
    return 0;
}

static int read_models(const struct reader *reader, const struct pcs_node *node)
{
    const bool is_list = node->kind == PCS_NODE_LIST;
    struct pcs_delay_spec *spec = reader->spec;
    int rc = 0;

    spec->of = PCS_NEW(struct pcs_delay_spec, is_list ? pcs_node_count(node) : 1);
    for (node = is_list ? node->children : node; rc == 0 && node;
         node = is_list ? node->next : NULL) {
        struct pcs_phrase path = {""};
        pcs_phrase_add(&path, is_list ? "%s.%s[%d]" : "%s.%s", reader->path,
                       reader->parameter->name, spec->of_n);
        rc = node->kind == PCS_NODE_MAPPING
                 ? pcs_delay_spec_read(path.text, node, reader->cache, &spec->of[spec->of_n++],
                                       reader->error)
                 : refuse(reader, node, pcs_node_kind_name(node));
    }
    return rc;
}

static int read_selection(const struct reader *reader, const struct pcs_node *node)
{
    struct pcs_delay_spec *spec = reader->spec;
    const char *wrong = pcs_delay_selection_read(
        reader->parameter, &node,
        &spec->selections[reader->parameter - spec->distribution->parameters]);

    return wrong ? refuse(reader, node, wrong) : 0;
}

static int read_parameter(const struct reader *reader, const struct pcs_node *node, double *value)
{
    const bool is_model =
        reader->parameter->kind == PCS_PARAMETER_VALUE && node->kind == PCS_NODE_MAPPING;
    const enum pcs_parameter_kind kind = is_model ? PCS_PARAMETER_MODEL : reader->parameter->kind;
    const bool is_list = kind == PCS_PARAMETER_TIMES || kind == PCS_PARAMETER_MODELS;
    const enum pcs_node_kind expects = is_list                       ? PCS_NODE_LIST
                                       : kind == PCS_PARAMETER_MODEL ? PCS_NODE_MAPPING
                                                                     : PCS_NODE_SCALAR;

    if (kind == PCS_PARAMETER_SELECTION)
        return read_selection(reader, node);
    if (node->kind != expects || pcs_node_is_null(node))
        return refuse(reader, node, pcs_node_kind_name(node));
    if (is_list && !node->children)
        return refuse(reader, node, "an empty list");
    if (kind == PCS_PARAMETER_TIMES)
        return read_times(reader, node);
    if (kind == PCS_PARAMETER_MODEL || kind == PCS_PARAMETER_MODELS)
        return read_models(reader, node);
    if (kind == PCS_PARAMETER_FILE)
        return read_file(reader, node);
    if (kind == PCS_PARAMETER_COPIES)
        return read_copies(reader, node);
    const char *wrong = read_number(reader, node->text, value);
    return wrong ? refuse(reader, node, wrong) : 0;
}

/* ---- a model ------------------------------------------------------------------------------ */

bool pcs_delay_has_parameter(const struct pcs_distribution *distribution, const char *name)
{
    for (const struct pcs_distribution *const *one = pcs_distributions(); *one; one++) {
        if (distribution && *one != distribution)
            continue;
        for (const struct pcs_delay_parameter *own = (*one)->parameters; own->name; own++) {
            if (strcmp(own->name, name) == 0)
                return true;
        }
    }
    return strcmp(name, pcs_max_parameter.name) == 0;
}

/* A key of the file outweighs an override, so that a conflict is blamed on the override. */
static int weigh_form(const struct pcs_node *model, const struct pcs_distribution *form)
{
    int weight = 0;

    for (const struct pcs_node *child = model->children; child; child = child->next) {
        if (pcs_delay_has_parameter(form, child->key->text))
            weight += child->is_override ? 2 : 3;
    }
    return weight;
}

const struct pcs_distribution *pcs_delay_spec_distribution(const struct pcs_node *model)
{
    const struct pcs_node *name = pcs_node_at(model, "distribution");
    const struct pcs_distribution *best = NULL;

    for (const struct pcs_distribution *const *one = pcs_distributions(); name && *one; one++) {
        if (strcmp((*one)->name, name->text) == 0 &&
            (!best || weigh_form(model, *one) > weigh_form(model, best)))
            best = *one;
    }
    return best;
}

static int find_distribution(const char *path, const struct pcs_node *node,
                             struct pcs_delay_spec *spec, struct pcs_error *error)
{
    const struct pcs_node *name = pcs_node_at(node, "distribution");
    struct pcs_phrase known = {""};

    spec->distribution = pcs_delay_spec_distribution(node);
    if (spec->distribution)
        return 0;
    for (const struct pcs_distribution *const *one = pcs_distributions(); *one; one++) {
        if (*one != &pcs_lognormal_by_moments)
            pcs_phrase_list(&known, (*one)->name, !one[1]);
    }
    return pcs_error_at(error, (name ? name : node)->place, "%s.distribution%s%s; expected %s",
                        path, name ? ": unknown " : " is missing",
                        !name                           ? ""
                        : name->kind == PCS_NODE_SCALAR ? pcs_quote(name->text).text
                                                        : pcs_node_kind_name(name),
                        known.text);
}

static int check_names(const char *path, const struct pcs_node *node,
                       const struct pcs_distribution *distribution, struct pcs_error *error)
{
    const bool is_lognormal = strcmp(distribution->name, pcs_lognormal.name) == 0;
    const char *forms = "either median and sigma or mean and sd";

    for (const struct pcs_node *child = node->children; child; child = child->next) {
        const struct pcs_delay_parameter *parameter = distribution->parameters;
        const char *name = child->key->text;
        struct pcs_phrase known = {"distribution"};
        if (strcmp(name, "distribution") == 0 || pcs_delay_has_parameter(distribution, name))
            continue;
        if (is_lognormal && (pcs_delay_has_parameter(&pcs_lognormal, name) ||
                             pcs_delay_has_parameter(&pcs_lognormal_by_moments, name)))
            return pcs_error_at(error, child->key->place, "%s.%s conflicts with %s; expected %s",
                                path, name, parameter[!pcs_node_at(node, parameter->name)].name,
                                forms);
        if (is_lognormal)
            pcs_phrase_add(&known, ", with %s", forms);
        for (; !is_lognormal && parameter->name; parameter++)
            pcs_phrase_list(&known, parameter->name, false);
        pcs_phrase_list(&known, pcs_max_parameter.name, false);
        if (distribution == &pcs_where &&
            (isdigit((unsigned char)*name) || strcmp(name, "last") == 0))
            return pcs_error_at(error, child->key->place,
                                "%s: a comma inside { } ends a value; expected a selection with "
                                "commas in quotes or brackets, such as \"0-7,12\" or [0-7, 12]",
                                path);
        return pcs_error_at(error, child->key->place,
                            "%s: unknown key %s for the distribution %s; expected %s", path,
                            pcs_quote(name).text, distribution->name, known.text);
    }
    return 0;
}

static int read_parameters(const char *path, const struct pcs_node *node,
                           struct pcs_data_cache *cache, struct pcs_delay_spec *spec,
                           struct pcs_error *error)
{
    const struct pcs_delay_parameter *parameter = spec->distribution->parameters;

    for (int i = 0; parameter[i].name; i++) {
        const struct reader reader = {path, &parameter[i], spec, cache, error};
        const struct pcs_node *value = pcs_node_at(node, parameter[i].name);
        if (parameter[i].kind != PCS_PARAMETER_COPIES) /* its slot holds the end of the ranks */
            spec->parameters[i] = parameter[i].standard;
        if (!value && !parameter[i].is_optional)
            return pcs_error_at(error, node->place, "%s.%s is missing; expected %s", path,
                                parameter[i].name, expected(&parameter[i]));
        if (value && read_parameter(&reader, value, &spec->parameters[i]) < 0)
            return -1;
    }
    const struct pcs_node *max = pcs_node_at(node, pcs_max_parameter.name);
    if (max && strcmp(max->text, "none") != 0 &&
        read_parameter(&(struct reader){path, &pcs_max_parameter, spec, cache, error}, max,
                       &spec->max_s) < 0)
        return -1;
    if (node->place.source->omits_files)
        return 0;
    pcs_delay_spec_add_cache(spec);
    const char *wrong = pcs_delay_check(spec, 0);
    if (!wrong)
        return 0;
    return pcs_error_at(error, node->place, "%s: %s; expected parameters that fit together", path,
                        wrong);
}

int pcs_delay_spec_read(const char *path, const struct pcs_node *node, struct pcs_data_cache *cache,
                        struct pcs_delay_spec *spec, struct pcs_error *error)
{
    memset(spec, 0, sizeof *spec);
    if (find_distribution(path, node, spec, error) == 0 &&
        check_names(path, node, spec->distribution, error) == 0 &&
        read_parameters(path, node, cache, spec, error) == 0)
        return 0;
    pcs_delay_spec_fini(spec);
    return -1;
}

int pcs_delay_spec_parse_for_seed(const char *text, uint64_t seed, struct pcs_delay_spec *spec,
                                  struct pcs_error *error)
{
    struct pcs_document document = {NULL};
    struct pcs_node *root = pcs_document_parse(&document, "SPEC", text, error);
    struct pcs_seed_files files = {.seed = seed};
    int rc = -1;

    if (root)
        pcs_short_forms_expand_model(&document, &root);
    if (root &&
        pcs_node_expect(root, PCS_NODE_MAPPING,
                        "a delay model such as {distribution: constant, value: 1ms}", error) == 0) {
        if (pcs_seed_files_expand(&files, &document, root, NULL, error) == 0)
            rc = pcs_delay_spec_read("model", root, NULL, spec, error);
    }
    pcs_seed_files_fini(&files);
    pcs_document_fini(&document);
    return rc;
}

int pcs_delay_spec_parse(const char *text, struct pcs_delay_spec *spec, struct pcs_error *error)
{
    return pcs_delay_spec_parse_for_seed(text, 1, spec, error);
}

/* ---- in a run ----------------------------------------------------------------------------- */

/* The first trace of which a run of this size repeats ranks or steps. */
static const struct pcs_delay_spec *find_repeated(const struct pcs_delay_spec *spec, int ranks,
                                                  uint32_t steps)
{
    const struct pcs_delay_spec *found = NULL;

    if (spec->distribution == &pcs_trace &&
        (pcs_trace_ranks(spec) < ranks || spec->table->steps < steps))
        return spec;
    for (int i = 0; !found && i < spec->of_n; i++)
        found = find_repeated(&spec->of[i], pcs_delay_inner_ranks(spec, ranks), steps);
    return found;
}

const char *pcs_delay_spec_tell(const struct pcs_delay_spec *spec, int ranks, uint32_t steps,
                                struct pcs_error *line)
{
    const struct pcs_delay_spec *trace = find_repeated(spec, ranks, steps);

    if (!trace)
        return NULL;
    pcs_error_set(line,
                  "%s: %d rank%s with %u steps, repeated for more: each copy of the ranks %s, "
                  "and the first step follows the last",
                  trace->file, pcs_trace_ranks(trace), pcs_trace_ranks(trace) == 1 ? "" : "s",
                  trace->table->steps,
                  trace->copies != PCS_COPIES_SHIFTED ? "replays their deviations from other steps"
                                                      : "starts at a random step");
    return line->text;
}
