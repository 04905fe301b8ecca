#include "sim/scenario/keys/same_values.h"

#include <math.h>
#include <string.h>

#include "sim/base/text/quantity.h"
#include "sim/scenario/keys/key.h"

/* The values of a range are sums, and carry their rounding. */
#define TOLERANCE 1e-12

static bool is_close(double a, double b)
{
    return fabs(a - b) <= TOLERANCE * fabs(a);
}

static bool read_alike(const char *(*read)(const char *, double *), const char *a, const char *b)
{
    double one = 0, other = 0;

    return !read(a, &one) && !read(b, &other) && is_close(one, other);
}

static bool are_same_texts(const struct pcs_key *key, const char *a, const char *b)
{
    struct pcs_amount amounts[2];
    uint64_t counts[2];

    if (!key || key->type->read_tree) /* Trees hold times and plain numbers. */
        return read_alike(pcs_quantity_seconds, a, b) || read_alike(pcs_quantity_number, a, b);
    if (key->type == &pcs_key_amount)
        return pcs_amount_read(a, &amounts[0]) && pcs_amount_read(b, &amounts[1]) &&
               amounts[0].n == amounts[1].n && is_close(amounts[0].share, amounts[1].share);
    if (key->type->integer)
        return !key->type->integer(a, &counts[0]) && !key->type->integer(b, &counts[1]) &&
               counts[0] == counts[1];
    return key->type->number && read_alike(key->type->number, a, b);
}

bool pcs_values_are_same(const char *path, const struct pcs_node *a, const struct pcs_node *b)
{
    if (pcs_node_equals(a, b) || (pcs_node_is_null(a) && pcs_node_is_null(b)))
        return true;
    if (a->kind != b->kind || pcs_node_count(a) != pcs_node_count(b))
        return false;
    if (a->kind == PCS_NODE_SCALAR)
        return are_same_texts(pcs_key_find(path), a->text, b->text);
    const struct pcs_node *next = b->children;
    for (const struct pcs_node *one = a->children; one && next;
         one = one->next, next = next->next) {
        const struct pcs_node *other = one->key ? pcs_node_at(b, one->key->text) : next;
        struct pcs_phrase inner = {""};
        pcs_phrase_add(&inner, "%s.%s", path, one->key ? one->key->text : "");
        if (!other || !pcs_values_are_same(inner.text, one, other))
            return false;
    }
    return true;
}
