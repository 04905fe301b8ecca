#include "sim/scenario/sweep_file/sweep_range.h"

#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/quantity.h"

#define VALUES_MAX 1000000
/* The share of a step by which rounding may miss the end of a range. */
#define ROUNDING 1e-9

struct range {
    double from, to, by; /* by is the step or the factor */
    bool is_geometric;
    const char *unit; /* of the printed values */
};

typedef const char *parse_function(const char *text, double *value);

static const char *parse_bytes(const char *text, double *value)
{
    uint64_t bytes;
    const char *problem = pcs_quantity_bytes(text, &bytes);

    if (!problem)
        *value = (double)bytes;
    return problem;
}

static int read_range(const struct pcs_node *node, struct range *range, struct pcs_error *error)
{
    static const struct {
        parse_function *parse;
        const char *unit;
    } sorts[] = {{pcs_quantity_number, ""}, {parse_bytes, ""}, {pcs_quantity_seconds, "s"}};
    const struct pcs_node *from = pcs_node_at(node, "from"), *to = pcs_node_at(node, "to");
    const struct pcs_node *factor = pcs_node_at(node, "factor");
    const struct pcs_node *by = factor ? factor : pcs_node_at(node, "step");

    if (!from || !to || !by || pcs_node_count(node) != 3)
        return pcs_error_at(
            error, node->place,
            "%s: a mapping; expected a list of values, {from, to, step} or {from, to, factor}",
            node->key->text);
    range->is_geometric = factor;
    for (size_t i = 0; i < countof(sorts); i++) {
        parse_function *parse = sorts[i].parse, *parse_by = factor ? pcs_quantity_number : parse;
        range->unit = sorts[i].unit;
        if (!parse(from->text, &range->from) && !parse(to->text, &range->to) &&
            !parse_by(by->text, &range->by))
            return 0;
    }
    return pcs_error_at(error, from->place,
                        "from %s to %s by %s; expected all numbers, all sizes or all times%s",
                        pcs_quote(from->text).text, pcs_quote(to->text).text,
                        pcs_quote(by->text).text, factor ? ", and a factor without a unit" : "");
}

/** @return the number of values, or -1 with @p error */
static int count_values(const struct range *range, struct pcs_place place, struct pcs_error *error)
{
    if (range->from > range->to)
        return pcs_error_at(error, place, "from is above to; expected an ascending range");
    if (range->is_geometric && (range->by <= 1 || range->from <= 0))
        return pcs_error_at(error, place,
                            "expected a factor above 1 and a range that starts above 0");
    if (range->by <= 0)
        return pcs_error_at(error, place, "expected a step above 0");
    const double steps = range->is_geometric ? log(range->to / range->from) / log(range->by)
                                             : (range->to - range->from) / range->by;
    const double n = floor(steps + ROUNDING) + 1;
    if (n > VALUES_MAX)
        return pcs_error_at(error, place, "a range of %.0f values; expected at most %d", n,
                            VALUES_MAX);
    return (int)n;
}

static void format_value(const struct range *range, int i, char *text, size_t size)
{
    double value =
        range->is_geometric ? range->from * pow(range->by, i) : range->from + range->by * i;

    if (fabs(value) < 1e12 && value == floor(value)) { /* An integer prints much faster. */
        snprintf(text, size, "%lld%s", (long long)value, range->unit);
        return;
    }
    if (value < 1e12) { /* Round to 12 digits: 0.1 + 2 * 0.1 is meant as 0.3. */
        snprintf(text, size, "%.12g", value);
        value = strtod(text, NULL);
    }
    if (value == floor(value))
        snprintf(text, size, "%.0f%s", value, range->unit);
    else
        snprintf(text, size, "%s%s", pcs_quantity_print(value).text, range->unit);
}

const struct pcs_node *pcs_sweep_range_expand(struct pcs_document *document,
                                              const struct pcs_node *mapping,
                                              struct pcs_error *error)
{
    struct range range = {.unit = ""};
    int n =
        read_range(mapping, &range, error) < 0 ? -1 : count_values(&range, mapping->place, error);

    if (n < 0)
        return NULL;
    struct pcs_node *list = pcs_node_create(document, PCS_NODE_LIST, mapping->place, "", 0);
    for (; n > 0; n--) {
        char text[64];
        format_value(&range, n - 1, text, sizeof text);
        struct pcs_node *value =
            pcs_node_create(document, PCS_NODE_SCALAR, mapping->place, text, strlen(text));
        value->plain = true;
        value->next = list->children;
        list->children = value;
    }
    return list;
}
