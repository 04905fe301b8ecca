#include "platforms/benchmark/devices.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"

#define ELLIPSIS "\xE2\x80\xA6"

static int add_device(struct pcs_benchmark_devices *d, int rank, const char *host,
                      const struct pcs_benchmark_tables *t)
{
    int listed = d->ranks.n;
    const int host_number = pcs_dictionary_add_text(&d->hosts, host);
    const int entry = pcs_dictionary_add(&d->ranks, &rank, sizeof rank);

    if (entry == listed)
        *PCS_PUSH(d->host_numbers, listed) = host_number;
    if (d->host_numbers[entry] != host_number)
        return pcs_error_at(t->error, t->place,
                            "rank %d is on two hosts; expected one job (without MPI=1, nccl-tests "
                            "measures each node separately)",
                            rank);
    if (rank >= d->least_ranks)
        d->least_ranks = rank + 1;
    d->is_open = false;
    return 0;
}

struct device {
    int rank;
    const char *host; /* NULL if the line names no device */
    bool is_in_other_group;
};

/** Read a line such as "Rank 3 Group 0 Pid 17 on node1 device 3". The tests of NCCL 1 ran on one
 *  node and wrote "Rank 3 uses device 3". A prefix may name a rank too, so the last one counts. */
static struct device find_device(const struct pcs_benchmark_line *line)
{
    int i = line->words_n - 1;

    while (i >= 0 && !pcs_benchmark_word_is(line, i, "Rank"))
        i--;
    const int device = i < 0 ? -1 : pcs_benchmark_find(line, i, "device");
    const bool has_host = pcs_benchmark_word_is(line, device - 2, "on");
    if ((!has_host && !pcs_benchmark_word_is(line, device - 1, "uses")) ||
        !(pcs_benchmark_integer(line, i + 1) < PCS_BENCHMARK_RANKS_MAX))
        return (struct device){.host = NULL};
    return (struct device){.rank = (int)pcs_benchmark_integer(line, i + 1),
                           .host = has_host ? pcs_benchmark_word(line, device - 1) : "",
                           .is_in_other_group = pcs_benchmark_word_is(line, i + 2, "Group") &&
                                                !pcs_benchmark_word_is(line, i + 3, "0")};
}

static bool announces_run(const struct pcs_benchmark_line *line)
{
    return pcs_benchmark_find(line, 0, "nThread") >= 0;
}

static bool is_ellipsis(const struct pcs_benchmark_line *line)
{
    const char *last = pcs_benchmark_word(line, line->words_n - 1);

    return pcs_starts_with(last, "..") || pcs_starts_with(last, ELLIPSIS);
}

bool pcs_benchmark_is_of_devices(const struct pcs_benchmark_line *line)
{
    return announces_run(line) || find_device(line).host;
}

int pcs_benchmark_devices_read(struct pcs_benchmark_devices *d,
                               const struct pcs_benchmark_line *line,
                               const struct pcs_benchmark_tables *t)
{
    const struct device device = find_device(line);

    if (announces_run(line) || (device.host && d->is_closed))
        pcs_benchmark_devices_fini(d);
    if (device.is_in_other_group)
        return pcs_error_at(t->error, t->place,
                            "the ranks are split into groups; run without NCCL_TESTS_SPLIT");
    if (device.host)
        return add_device(d, device.rank, device.host, t);
    d->is_open |= !d->is_closed && d->least_ranks > 0 && is_ellipsis(line);
    return 0;
}

int pcs_benchmark_devices_first_missing(const struct pcs_benchmark_devices *devices)
{
    int rank = 0;

    while (pcs_dictionary_find(&devices->ranks, &rank, sizeof rank) >= 0)
        rank++;
    return rank;
}

void pcs_benchmark_devices_fini(struct pcs_benchmark_devices *devices)
{
    pcs_dictionary_fini(&devices->hosts);
    pcs_dictionary_fini(&devices->ranks);
    free(devices->host_numbers);
    *devices = (struct pcs_benchmark_devices){.host_numbers = NULL};
}
