#include "sim/run/estimate/servers.h"

#include <math.h>

#include "analysis/results/trace.h"

/* Fitted like the constants of estimate_memory.c. */
#define PAIR_BYTES 400.0 /* of a rank and a server */
#define FLOW_BYTES 850.0 /* more, if all gradients of an update travel together */
#define SMPI_PAIR_BYTES 4000.0
#define SMPI_BUFFER_BYTES 8192.0 /* the most that each end of a shard touches */
#define UPDATE_BYTES 110.0
#define CALL_BYTES 10.0
#define ROW_BYTES (1.15 * sizeof(struct pcs_step_row))
/* With fewer servers, an update is simulated within a few hundredths of a second. */
#define MANY_SERVERS 32

static double left_over(const struct pcs_scenario *s)
{
    return s->ranks - pcs_arrivals_n(s);
}

static double gradients(const struct pcs_scenario *s)
{
    return (double)s->steps * pcs_arrivals_n(s) + left_over(s);
}

struct pcs_server_traffic pcs_estimate_server_traffic(const struct pcs_scenario *s)
{
    return pcs_servers_traffic(s, gradients(s), s->steps + left_over(s));
}

double pcs_estimate_server_inboxes(const struct pcs_scenario *s, enum pcs_simulator machine)
{
    const double shard = (double)s->collective.bytes / s->collective.servers;

    return (double)s->ranks * s->collective.servers *
           (machine == PCS_ON_SMPI ? SMPI_PAIR_BYTES + 2 * fmin(shard, SMPI_BUFFER_BYTES)
                                   : PAIR_BYTES + FLOW_BYTES * pcs_arrivals_n(s) / s->ranks);
}

double pcs_estimate_server_records(const struct pcs_scenario *s, bool has_folder)
{
    const double row_bytes = has_folder && s->trace == PCS_TRACE_STEPS ? ROW_BYTES / s->sample : 0;

    return s->steps * UPDATE_BYTES + gradients(s) * (CALL_BYTES + row_bytes);
}

bool pcs_estimate_has_crowded_servers(const struct pcs_scenario *s)
{
    return pcs_kind_has_servers(s->collective.kind) && s->collective.servers >= MANY_SERVERS &&
           2 * s->collective.servers > s->ranks;
}
