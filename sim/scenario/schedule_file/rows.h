/*
 * The rows of a schedule file, and the stages through which they pass.
 *
 * Functions that return an int return 0, or -1 with the error of the rows.
 */
#ifndef PCS_SCHEDULE_FILE_ROWS_H
#define PCS_SCHEDULE_FILE_ROWS_H

#include "sim/scenario/schedule_file/schedule_file.h"

#define PCS_NO_ROW (-1)

struct pcs_schedule_row {
    int rank, line;
    int send_to, receive_from; /**< a rank, or PCOLL_NOBODY */
    struct pcoll_span send, receive;
    enum pcoll_step_op op;
    /* Set by pcs_schedule_rows_match(). Each is the index of a row, or PCS_NO_ROW. */
    int source; /**< sends what this row receives */
    int target; /**< receives what this row sends */
    int room;   /**< receives this rank's previous message to send_to, and so makes room */
};

struct pcs_schedule_rows {
    /* Set by the caller, who zeroes the other members. */
    const char *file;
    struct pcs_error *error;
    int ranks; /**< 0: reading sets it */

    int blocks, n;
    struct pcs_schedule_row *at; /**< rank after rank, each in the order of the file */
    int *first;                  /**< the index of each rank's first row, and then n */
    int *order;                  /**< all rows, in an order in which they can end */
};

/** Read the file and check each row by itself. Release the rows also after an error. */
int pcs_schedule_rows_read(struct pcs_schedule_rows *rows);
void pcs_schedule_rows_fini(struct pcs_schedule_rows *rows);

/** Pair the k-th message that one rank sends to another with the k-th one received from it. */
int pcs_schedule_rows_match(struct pcs_schedule_rows *rows);

/** Find `order` for matched rows, or report a deadlock. */
int pcs_schedule_rows_order(struct pcs_schedule_rows *rows);

/** Execute ordered rows, and report a missing or doubled contribution. */
int pcs_schedule_rows_check_sums(const struct pcs_schedule_rows *rows);

/** Report a fault at @p line, or of the whole file if that is 0. @return -1 */
int pcs_schedule_rows_refuse(const struct pcs_schedule_rows *rows, int line, const char *format,
                             ...) __attribute__((format(printf, 3, 4)));

#endif
