/*
 * The files that rank 0 keeps up to date: recording.yaml, and buckets.csv with the moments at which
 * its buckets are ready.
 */
#ifndef PCOLL_RECORD_SUMMARY_H
#define PCOLL_RECORD_SUMMARY_H

#include "sim/bindings/mpi/record/recording.h"

/** Ready times are medians over this many initial steps. */
#define PCOLL_SUMMARY_STEPS 256

struct pcoll_summary;

/** @param keys  of pcoll_manifest_describe(); copied. @return NULL if there is no memory */
struct pcoll_summary *pcoll_summary_create(const struct pcoll_recorded *vector, const char *keys);
void pcoll_summary_destroy(struct pcoll_summary *summary);

/** @param own_ns  the rank's own time in the current step so far */
void pcoll_summary_note_bucket(struct pcoll_summary *summary, int bucket, int64_t own_ns);
void pcoll_summary_end_step(struct pcoll_summary *summary, int64_t own_ns);

/** @return the text of recording.yaml, valid until the next call with @p summary */
const char *pcoll_summary_manifest(struct pcoll_summary *summary, bool is_closed);

/** Replace both files. @return 0 or an errno value */
int pcoll_summary_write(struct pcoll_summary *summary, const char *directory, bool is_closed);

#endif
