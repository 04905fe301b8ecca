/*
 * The type of keys whose value is a step or an ascending list of steps.
 */
#include <stdlib.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

static const char *add_step(const struct pcs_node *node, void *field)
{
    struct pcs_step_list *list = field;
    uint64_t step;

    if (node->kind != PCS_NODE_SCALAR || pcs_key_count.integer(node->text, &step) ||
        step > INT32_MAX)
        return "not the number of a step";
    if (list->n > 0 && step <= list->at[list->n - 1])
        return "not after the step before it";
    *PCS_PUSH(list->at, list->n) = (uint32_t)step;
    return NULL;
}

static void print_list(const void *field, FILE *out)
{
    const struct pcs_step_list *list = field;

    fputc('[', out);
    for (size_t i = 0; i < list->n; i++)
        fprintf(out, "%s%u", i ? ", " : "", list->at[i]);
    fputc(']', out);
}

const struct pcs_key_type pcs_key_step_list = {.allowed = "a step or an ascending list of steps",
                                               .read = add_step,
                                               .read_tree = pcs_key_read_items,
                                               .tree = PCS_NODE_LIST,
                                               .print = print_list};

static int compare_steps(const void *left, const void *right)
{
    const uint32_t a = *(const uint32_t *)left, b = *(const uint32_t *)right;

    return (a > b) - (a < b);
}

bool pcs_step_has_barrier(const struct pcs_scenario *scenario, uint32_t step)
{
    const struct pcs_step_list *list = &scenario->barrier_steps;

    return scenario->barrier ||
           (list->n > 0 && bsearch(&step, list->at, list->n, sizeof step, compare_steps));
}
