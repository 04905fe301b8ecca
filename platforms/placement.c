/*
 * How a placement puts the ranks on the hosts of a model.
 *
 * All hosts are put in an order; then each takes ranks_per_node ranks, one after the other.
 */
#include <errno.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>

#include "platforms/hostfile.h"
#include "platforms/model.h"
#include "platforms/named.h"
#include "sim/base/text/allocate.h"

void pcs_hosts_shuffle(uint64_t seed, enum pcs_purpose purpose, int *numbers, int n)
{
    gsl_rng *stream = pcs_or_exit(pcs_stream_create(seed, purpose, 0));

    for (int i = 0; i < n; i++)
        numbers[i] = i;
    gsl_ran_shuffle(stream, numbers, (size_t)n, sizeof *numbers);
    gsl_rng_free(stream);
}

/** The first host of each unit, then the second of each: the last unit may be smaller. */
static void deal(int *hosts, int hosts_n, int unit)
{
    int n = 0;

    for (int place = 0; place < unit; place++)
        for (int host = place; host < hosts_n; host += unit)
            hosts[n++] = host;
}

/** By the placement file. @return 0, or -1 with @p error */
static int read_file(const struct pcs_layout *layout, int ranks, int *of_rank,
                     struct pcs_error *error)
{
    const char *prefix = pcs_model_find(&layout->spec)->host_prefix;
    struct pcs_hostfile hostfile;
    char pattern[32];

    if (!layout->spec.placement_file)
        return pcs_error_about(error, "placement_file",
                               "missing; expected the name of a host file");
    if (pcs_hostfile_read(layout->spec.placement_file, ranks, &hostfile, error) < 0)
        return pcs_error_blame_key(error, "placement_file");
    int rank = 0;
    snprintf(pattern, sizeof pattern, "%s#", prefix);
    while (rank < ranks && pcs_name_matches(hostfile.hosts[rank].name, pattern, &of_rank[rank]) &&
           of_rank[rank] < layout->hosts)
        rank++;
    const bool needs_groups =
        rank < ranks && of_rank[rank] >= layout->hosts && layout->spec.model == PCS_PLATFORM_ARIES;
    if (rank < ranks)
        pcs_error_about(
            error, "placement_file", "line %d: the model has no host '%s'; expected %s0 to %s%d%s",
            hostfile.hosts[rank].line, hostfile.hosts[rank].name, prefix, prefix, layout->hosts - 1,
            needs_groups ? ", or a larger machine through platform.groups" : "");
    pcs_hostfile_fini(&hostfile);
    return rank < ranks ? -1 : 0;
}

int *pcs_placement_hosts(const struct pcs_layout *layout, enum pcs_placement placement, int ranks,
                         struct pcs_error *error)
{
    const int unit = placement == PCS_PLACEMENT_ROUTERS  ? layout->router
                     : placement == PCS_PLACEMENT_GROUPS ? layout->group
                                                         : layout->hosts;
    int *of_rank = PCS_NEW(int, ranks);

    if (placement == PCS_PLACEMENT_FILE) {
        if (read_file(layout, ranks, of_rank, error) == 0)
            return of_rank;
        free(of_rank);
        return NULL;
    }
    int *hosts = PCS_NEW(int, layout->hosts);
    deal(hosts, layout->hosts, unit);
    if (placement == PCS_PLACEMENT_RANDOM)
        pcs_hosts_shuffle(layout->spec.seed, PCS_PURPOSE_PLACEMENT, hosts, layout->hosts);
    for (int rank = 0; rank < ranks; rank++)
        of_rank[rank] = hosts[rank / layout->spec.ranks_per_node];
    free(hosts);
    return of_rank;
}

/** With a layout. @return NULL with errno */
static int *place(const struct pcs_platform_spec *spec, enum pcs_placement placement, int ranks,
                  struct pcs_layout *layout)
{
    struct pcs_error error;
    int *hosts = pcs_layout_make(spec, ranks, layout, &error) < 0
                     ? NULL
                     : pcs_placement_hosts(layout, placement, ranks, &error);

    if (!hosts)
        errno = EINVAL;
    return hosts;
}

int *pcs_placement_places(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                          int ranks)
{
    const int on_host = pcs_host_places(spec);
    struct pcs_layout layout;
    int *places = place(spec, placement, ranks, &layout);

    if (!places)
        return NULL;
    int *taken = PCS_NEW(int, layout.hosts);
    for (int rank = 0; rank < ranks; rank++) {
        const int host = places[rank];
        /* A file may put several on one GPU. */
        places[rank] = host * on_host + taken[host]++ % on_host;
    }
    free(taken);
    return places;
}

int pcs_platform_write_hostfile(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                                int ranks, FILE *out)
{
    struct pcs_layout layout;
    int *hosts = place(spec, placement, ranks, &layout);

    if (!hosts)
        return -1;
    for (int rank = 0; rank < ranks; rank++)
        fprintf(out, "%s%d\n", pcs_model_find(spec)->host_prefix, hosts[rank]);
    free(hosts);
    return fflush(out) != 0 || ferror(out) ? -1 : 0;
}
