#include "workloads/layout.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define GPUS_MAX 100000000L

static const char *const axis_names[PCS_AXES] = {"dp", "pp", "tp", "shard"};

struct pcs_job_layout pcs_job_layout_flat(int ranks)
{
    return (struct pcs_job_layout){.order = {PCS_AXIS_DP, PCS_AXIS_PP, PCS_AXIS_TP, PCS_AXIS_SHARD},
                                   .sizes = {ranks, 1, 1, 1},
                                   .logged = {ranks, 1, 1, 1},
                                   .micro_batches = 1};
}

/* Read "NAME=SIZE" and advance @p text. @return the axis, or -1 */
static int parse_axis(const char **text, long *size)
{
    const size_t length = strcspn(*text, "= ");
    const char *equals = *text + length + strspn(*text + length, " ");
    char *end;

    if (*equals != '=')
        return -1;
    *size = strtol(equals + 1, &end, 10);
    if (*size <= 0 || !strchr(", ", *end))
        return -1;
    for (int axis = 0; axis < PCS_AXES; axis++) {
        if (strlen(axis_names[axis]) == length &&
            strncasecmp(*text, axis_names[axis], length) == 0) {
            *text = end;
            return axis;
        }
    }
    return -1;
}

int pcs_job_layout_parse(const char *text, struct pcs_job_layout *layout, struct pcs_error *error)
{
    const struct pcs_quoted quoted = pcs_quote(text);
    bool is_given[PCS_AXES] = {false};
    long gpus = 1, size = 1;
    int n = 0;

    *layout = pcs_job_layout_flat(1);
    while (*(text += strspn(text, ", "))) {
        const int axis = parse_axis(&text, &size);
        if (axis < 0)
            return pcs_error_set(error,
                                 "layout %s: expected positive sizes of dp, pp, tp and shard, "
                                 "slowest-varying first, such as pp=2,dp=32,tp=2",
                                 quoted.text);
        if (is_given[axis])
            return pcs_error_set(error, "layout %s: %s is given twice", quoted.text,
                                 axis_names[axis]);
        if (size > GPUS_MAX / gpus)
            return pcs_error_set(error, "layout %s: expected at most %ld GPUs", quoted.text,
                                 GPUS_MAX);
        gpus *= size;
        is_given[axis] = true;
        layout->order[n++] = (enum pcs_axis)axis;
        layout->sizes[axis] = layout->logged[axis] = (int)size;
    }
    if (!is_given[PCS_AXIS_DP])
        return pcs_error_set(error,
                             "layout %s: dp is missing; expected the number of replicas, which "
                             "is 1 for FSDP across all GPUs",
                             quoted.text);
    for (int axis = 0; axis < PCS_AXES; axis++)
        if (!is_given[axis])
            layout->order[n++] = (enum pcs_axis)axis;
    return 0;
}

int pcs_job_layout_match(struct pcs_job_layout *layout, int ranks, struct pcs_error *error)
{
    const int replicas = layout->sizes[PCS_AXIS_DP];
    const int gpus = replicas * pcs_job_layout_replica_gpus(layout);
    const int groups = gpus / layout->sizes[PCS_AXIS_TP];

    if (ranks != gpus && ranks != groups && ranks != replicas)
        return pcs_error_set(error,
                             "--layout does not fit the %d measured ranks; expected one rank per "
                             "GPU (%d), per tensor-parallel group (%d) or per replica (%d)",
                             ranks, gpus, groups, replicas);
    if (ranks != gpus)
        layout->logged[PCS_AXIS_TP] = 1;
    if (ranks == replicas)
        layout->logged[PCS_AXIS_PP] = layout->logged[PCS_AXIS_SHARD] = 1;
    return 0;
}

int pcs_job_layout_replica_gpus(const struct pcs_job_layout *layout)
{
    return layout->sizes[PCS_AXIS_PP] * layout->sizes[PCS_AXIS_TP] * layout->sizes[PCS_AXIS_SHARD];
}

int pcs_job_layout_members(const struct pcs_job_layout *layout)
{
    return layout->logged[PCS_AXIS_PP] * layout->logged[PCS_AXIS_TP] *
           layout->logged[PCS_AXIS_SHARD];
}

int pcs_job_layout_rank(const struct pcs_job_layout *layout, int replica, int member)
{
    const int tp = layout->logged[PCS_AXIS_TP], shards = layout->logged[PCS_AXIS_SHARD];
    const int position[PCS_AXES] = {[PCS_AXIS_DP] = replica,
                                    [PCS_AXIS_PP] = member / tp / shards,
                                    [PCS_AXIS_TP] = member % tp,
                                    [PCS_AXIS_SHARD] = member / tp % shards};
    int rank = 0;

    for (int i = 0; i < PCS_AXES; i++)
        rank = rank * layout->logged[layout->order[i]] + position[layout->order[i]];
    return rank;
}

double pcs_job_layout_replica_s(const struct pcs_job_layout *layout, const double *members_s)
{
    const int stage_size = layout->logged[PCS_AXIS_TP] * layout->logged[PCS_AXIS_SHARD];
    double slowest_s = 0, sum_s = 0;

    for (int stage = 0; stage < layout->logged[PCS_AXIS_PP]; stage++) {
        double stage_s = 0;
        for (int i = 0; i < stage_size; i++)
            stage_s = fmax(stage_s, *members_s++);
        slowest_s = fmax(slowest_s, stage_s);
        sum_s += stage_s;
    }
    return slowest_s + (sum_s - slowest_s) / layout->micro_batches;
}

double pcs_job_layout_bubble(const struct pcs_job_layout *layout)
{
    return 1 + (layout->logged[PCS_AXIS_PP] - 1.0) / layout->micro_batches;
}
