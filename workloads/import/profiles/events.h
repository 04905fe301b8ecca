/*
 * Events of files in Chrome's trace format: PyTorch's profiles and Horovod's timelines.
 */
#ifndef PCS_WORKLOADS_IMPORT_EVENTS_H
#define PCS_WORKLOADS_IMPORT_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "workloads/import/json.h"

/** The ranks that take part in a collective. Members that the profile does not give are 0. */
struct pcs_process_group {
    uint32_t id; /**< a hash of the group's name */
    double size;
    double first, stride; /**< the first rank, and the distance to the second */
};

/** What we need of an event and its arguments; texts are cut to their room, what is missing is 0
 *  or "". */
struct pcs_event {
    char phase; /**< X: from `start` for `length`; B, E: begin and end */
    char category[24];
    char name[PCS_JSON_TEXT_MAX + 1];
    double start_us, length_us;
    int64_t process, thread;
    uint32_t correlation;
    double elements;       /**< of a collective */
    double shape_elements; /**< of the first input tensor */
    int element_bytes;
    char collective[48]; /**< its name in the metadata */
    struct pcs_process_group group;
};

/** What stands beside the events. */
struct pcs_events_header {
    int64_t rank;  /**< -1: not said */
    int64_t ranks; /**< 0: not said */
    bool has_events;
    bool is_whole; /**< an object with its end */
};

typedef void pcs_event_function(void *context, const struct pcs_event *event);

/** Read a file, event by event. Blocks. */
void pcs_events_read(FILE *in, pcs_event_function *take, void *context,
                     struct pcs_events_header *header);

#endif
