/*
 * How far a long job has come, as one line that a terminal overwrites, or as occasional lines in a
 * log.
 */
#ifndef PCS_TEXT_PROGRESS_LINE_H
#define PCS_TEXT_PROGRESS_LINE_H

#include <stdio.h>

struct pcs_progress_status {
    size_t done, n; /**< pieces of work */
    double share;   /**< of all work that is done; 0 if it is not known */
    double seconds; /**< since the start */
    double shown_s; /**< the same at the previous call */
};

/**
 * Write the line if it is due: on a terminal always, and in a log after 10 s, then at intervals
 * that double up to 320 s.
 *
 * @param noun  for the pieces, such as "runs"; NULL leaves their count out
 */
void pcs_progress_line_write(const struct pcs_progress_status *status, const char *noun,
                             bool is_terminal, FILE *out);

/** Remove the line from a terminal. */
void pcs_progress_line_erase(FILE *out);

#endif
