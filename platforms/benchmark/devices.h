/*
 * The list of devices with which nccl-tests and rccl-tests state the size of their job. People
 * often shorten it before they pass the output on.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_DEVICES_H
#define PCS_PLATFORMS_BENCHMARK_DEVICES_H

#include "platforms/benchmark/line.h"
#include "platforms/benchmark/tables.h"
#include "sim/base/text/dictionary.h"

/** Zero-initialised, the list is empty. */
struct pcs_benchmark_devices {
    struct pcs_dictionary hosts, ranks;
    int *host_numbers; /**< for each entry of `ranks` */
    int least_ranks;   /**< one more than the highest rank that is listed */
    bool is_open;      /**< an ellipsis follows the last device */
    bool is_closed;    /**< a table has followed, so a further device begins a new list */
};

/** @return whether the line names a device or announces a run, so that no table can go on */
bool pcs_benchmark_is_of_devices(const struct pcs_benchmark_line *line);

/** Take note of a line if it belongs to the list. @return 0, or -1 with the error of @p t */
int pcs_benchmark_devices_read(struct pcs_benchmark_devices *devices,
                               const struct pcs_benchmark_line *line,
                               const struct pcs_benchmark_tables *t);

/** @return the lowest rank that is not listed */
int pcs_benchmark_devices_first_missing(const struct pcs_benchmark_devices *devices);

/** Release the memory and leave the list empty. */
void pcs_benchmark_devices_fini(struct pcs_benchmark_devices *devices);

#endif
