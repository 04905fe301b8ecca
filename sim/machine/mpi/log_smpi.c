#include "sim/machine/mpi/log_smpi.h"

#include <string.h>

#include <xbt/log.h>

/** @return NULL if there is no such category, or if the user has given it a threshold */
static xbt_log_category_t find_inheriting(xbt_log_category_t parent, const char *name)
{
    xbt_log_category_t child = parent ? parent->firstChild : NULL;

    while (child && strcmp(child->name, name) != 0)
        child = child->nextSibling;
    return child && child->isThreshInherited ? child : NULL;
}

/* The category is found by its name, because only the root belongs to SimGrid's interface. */
void pcs_smpi_silence_cancellations(void)
{
    xbt_log_category_t smpi = find_inheriting(&_XBT_LOGV(XBT_LOG_ROOT_CAT), "smpi");
    xbt_log_category_t requests = find_inheriting(smpi, "smpi_request");

    if (requests && requests->threshold == xbt_log_priority_info)
        xbt_log_threshold_set(requests, xbt_log_priority_warning);
}

void pcs_smpi_silence_collectives(bool is_silent)
{
    xbt_log_category_t smpi = find_inheriting(&_XBT_LOGV(XBT_LOG_ROOT_CAT), "smpi");
    xbt_log_category_t collectives = find_inheriting(smpi, "smpi_colls");

    /* Unlike xbt_log_threshold_set(), an assignment leaves the category marked as inheriting. */
    if (collectives && smpi->threshold == xbt_log_priority_info)
        collectives->threshold = is_silent ? xbt_log_priority_warning : xbt_log_priority_info;
}
