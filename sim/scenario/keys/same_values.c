#include "sim/scenario/keys/same_values.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text/quantity.h"
#include "sim/scenario/keys/truths.h"

/* The values of a range are sums, so their last digits are only rounding. */
#define NUMBER "%.12g"

static void add_scalar(const char *path, const char *text, struct pcs_string *meaning)
{
    const struct pcs_key *key = pcs_key_find(path);
    const bool is_in_tree = !key || key->type->read_tree; /* Trees hold times and plain numbers. */
    struct pcs_amount amount;
    uint64_t count;
    double number;

    if (is_in_tree ? !pcs_quantity_number(text, &number)
                   : key->type->number && !key->type->number(text, &number))
        pcs_string_add(meaning, NUMBER, number);
    else if (is_in_tree && !pcs_quantity_seconds(text, &number))
        pcs_string_add(meaning, number == 0 ? NUMBER : NUMBER "s", number);
    else if (!is_in_tree && key->type == &pcs_key_amount && pcs_amount_read(text, &amount))
        pcs_string_add(meaning, "%d " NUMBER, amount.n, amount.share);
    else if (!is_in_tree && key->type->integer && !key->type->integer(text, &count))
        pcs_string_add(meaning, "%" PRIu64, count);
    else
        pcs_string_add(meaning, "%zu:%s", strlen(text), key ? pcs_truth_spelling(key, text) : text);
}

/** @return the member of a mapping whose name follows that of @p previous, which may be NULL */
static const struct pcs_node *next_by_name(const struct pcs_node *mapping,
                                           const struct pcs_node *previous)
{
    const struct pcs_node *next = NULL;

    for (const struct pcs_node *one = mapping->children; one; one = one->next) {
        if ((!previous || strcmp(one->key->text, previous->key->text) > 0) &&
            (!next || strcmp(one->key->text, next->key->text) < 0))
            next = one;
    }
    return next;
}

void pcs_value_add_meaning(const char *path, const struct pcs_node *value,
                           struct pcs_string *meaning)
{
    const bool is_mapping = value->kind == PCS_NODE_MAPPING;

    if (value->kind == PCS_NODE_SCALAR) {
        add_scalar(path, pcs_node_is_null(value) ? "~" : value->text, meaning);
        return;
    }
    pcs_string_add(meaning, is_mapping ? "{" : "[");
    for (const struct pcs_node *one = is_mapping ? next_by_name(value, NULL) : value->children; one;
         one = is_mapping ? next_by_name(value, one) : one->next) {
        struct pcs_phrase inner = {""};
        pcs_phrase_add(&inner, "%s.%s", path, is_mapping ? one->key->text : "");
        pcs_string_add(meaning, ",%s=", inner.text);
        pcs_value_add_meaning(inner.text, one, meaning);
    }
    pcs_string_add(meaning, "]");
}

bool pcs_values_are_same(const char *path, const struct pcs_node *a, const struct pcs_node *b)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string one = {}, other = {};

    if (pcs_node_equals(a, b))
        return true;
    pcs_value_add_meaning(path, a, &one);
    pcs_value_add_meaning(path, b, &other);
    return strcmp(pcs_string_text(&one), pcs_string_text(&other)) == 0;
}
