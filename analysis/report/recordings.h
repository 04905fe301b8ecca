/*
 * The keys that recordings get from the other recordings of a report, and what the reader is told.
 */
#ifndef PCS_ANALYSIS_REPORT_RECORDINGS_H
#define PCS_ANALYSIS_REPORT_RECORDINGS_H

#include "analysis/report/report.h"
#include "sim/base/text/words.h"

/** The keys that tell workloads apart begin with this. They do not decide the pairing. */
#define PCS_OWN_TIME_KEYS "own_time."
/** Numbers the jobs of one launch that would otherwise look like repetitions. */
#define PCS_PART_KEY "part"

/**
 * Name the platforms, tell workloads apart and number the repetitions, after the runs have been
 * measured. The number of a repetition takes the place of the seed.
 */
void pcs_report_identify_recordings(struct pcs_report *report);

/** Say what the report's recordings show of their programs, and what they cannot tell. */
void pcs_report_note_recordings(const struct pcs_report *report, struct pcs_words *decisive,
                                struct pcs_words *minor);

#endif
