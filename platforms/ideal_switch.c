#include "platforms/ideal_switch.h"

#include "platforms/model.h"

void pcs_ideal_switch_remark(const struct pcs_placed_job *job, struct pcs_string *out)
{
    struct pcs_layout layout;
    struct pcs_error ignored;

    if (job->spec.model != PCS_PLATFORM_ARIES || job->spec.rendering != PCS_RENDERING_SPREAD ||
        pcs_layout_make(&job->spec, job->ranks, &layout, &ignored) < 0 || layout.nodes < 2)
        return;
    if (layout.spec.groups > 1 && pcs_job_extent(job) > PCS_EXTENT_SWITCH)
        return;
    pcs_string_add(
        out,
        "The network is one ideal switch, not a dragonfly: the job's nodes are in one "
        "group of up to %d, where only their own links can be congested. For the routers "
        "and links inside a group, set platform.rendering=minimal. To cross groups, set "
        "%splacement=round-robin-groups.",
        layout.group, layout.spec.groups > 1 ? "" : "platform.groups=4 and ");
}
