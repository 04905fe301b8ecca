/*
 * The names of links in results. Each model names its own; those of hosts are named here.
 */
#include <stdarg.h>

#include "platforms/model.h"

bool pcs_link_name_set(struct pcs_link_name *name, const char *link_class, const char *position,
                       ...)
{
    const int length = snprintf(name->text, sizeof name->text, "%s-", link_class);
    va_list arguments;

    va_start(arguments, position);
    vsnprintf(name->text + length, sizeof name->text - (size_t)length, position, arguments);
    va_end(arguments);
    name->link_class = link_class;
    return true;
}

struct pcs_link_name pcs_network_link_name(const struct pcs_network *network, int link)
{
    const struct pcs_link_set *sets = network->layout.links;
    const bool is_up = link % 2 == 0;
    struct pcs_link_name name;
    int set = 0;

    if (link >= network->first_limit) {
        pcs_link_name_set(&name, "node-limit", "%d", link - network->first_limit);
        return name;
    }
    while (link / 2 >= sets[set].first + sets[set].n)
        set++;
    const int i = link / 2 - sets[set].first;
    if (network->model->name_link &&
        network->model->name_link(&network->layout, set, i, is_up, &name))
        return name;
    if (set == 0)
        pcs_link_name_set(&name, is_up ? "node-up" : "node-down", "%d", i);
    else
        pcs_link_name_set(&name, is_up ? "link-up" : "link-down", "%d", link / 2);
    return name;
}

const char *pcs_link_set_prefix(const struct pcs_layout *layout, const struct pcs_link_set *set)
{
    for (const struct pcs_link_set *earlier = layout->links; earlier < set; earlier++) {
        if (earlier->kind == set->kind)
            return NULL;
    }
    return set->kind == PCS_LINK_NONE ? NULL : pcs_link_kinds[set->kind].name;
}
