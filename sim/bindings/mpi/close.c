/*
 * Closing vectors. A rank leaves all of them before it waits for any, because the other ranks may
 * still be making steps with each.
 */
#include <stdlib.h>

#include "sim/bindings/mpi/registry.h"
#include "sim/machine/mpi/host.h"
#include "sim/pcoll/draws.h"

static bool is_partly_posted(const struct pcoll *p)
{
    return p->posted_n > 0 && p->posted_n < p->buckets_n;
}

int pcoll_leave(struct pcoll *p)
{
    const int status = is_partly_posted(p) ? PCOLL_ERR_NOT_POSTED : pcoll_begin_call(p);
    if (status != PCOLL_SUCCESS)
        return status;
    pcoll_recording_flush(p->recording);
    pcoll_delays_close(&p->delays, pcoll_vector_next_step(p));
    pcoll_engine_leave(p->engine);
    return PCOLL_SUCCESS;
}

int pcoll_release(struct pcoll *p)
{
    pcoll_registry_remove(p);
    const int status = pcoll_engine_finish(p->engine);
    pcoll_recording_close(p->recording, status == PCOLL_SUCCESS);
    pcs_mpi_host_destroy(p->host);
    pcoll_draws_destroy(p->draws);
    free(p->buckets);
    return status;
}

static int finish_closing(struct pcoll **sums)
{
    struct pcoll *p = *sums;
    int status = PCOLL_SUCCESS;
    if (p && !p->is_finalized) {
        status = pcoll_end_call(p, pcoll_engine_end(p->engine));
        if (status != PCOLL_SUCCESS)
            return status; /* the other ranks cannot finish either */
        status = pcoll_release(p);
    }
    free(p);
    *sums = NULL;
    return status;
}

static int check_closable(int n, struct pcoll *const sums[])
{
    if (n < 0 || (n > 0 && !sums))
        return PCOLL_ERR_ARGUMENT;
    for (int i = 0; i < n; i++) {
        if (sums[i] && is_partly_posted(sums[i]))
            return pcoll_report_refusal(sums[i], "pcoll_close", PCOLL_ERR_NOT_POSTED);
        for (int earlier = 0; sums[i] && earlier < i; earlier++)
            if (sums[earlier] == sums[i])
                return pcoll_report_refusal(sums[i], "pcoll_close_all", PCOLL_ERR_ARGUMENT);
    }
    return PCOLL_SUCCESS;
}

PUBLIC int pcoll_close_all(int n, struct pcoll *sums[])
{
    int status = check_closable(n, sums);
    for (int i = 0; i < n && status == PCOLL_SUCCESS; i++)
        if (sums[i] && !sums[i]->is_finalized)
            status = pcoll_leave(sums[i]);
    for (int i = 0; i < n && status == PCOLL_SUCCESS; i++)
        status = finish_closing(&sums[i]);
    return status;
}

PUBLIC int pcoll_close(struct pcoll **sums)
{
    return pcoll_close_all(sums ? 1 : 0, sums);
}
