/*
 * Console output: the lines that a training script prints, with a label before each number.
 */
#ifndef PCS_WORKLOADS_IMPORT_CONSOLE_CONSOLE_H
#define PCS_WORKLOADS_IMPORT_CONSOLE_CONSOLE_H

#include "sim/base/csv/sheet/sheet.h"

enum pcs_console_verdict {
    PCS_CONSOLE_TABLE, /**< the text starts with the rows of a table */
    PCS_CONSOLE_NO,
    PCS_CONSOLE_YES,
    PCS_CONSOLE_UNDECIDED, /**< the text consists of messages, and the times may follow it */
};

/**
 * Tell from the start of a file whether it is console output with times.
 *
 * @param text      followed by a zero byte
 * @param is_whole  the text is the whole file
 * @param column    the value of --column, or NULL
 */
enum pcs_console_verdict pcs_console_detect(const char *text, size_t length, bool is_whole,
                                            const char *column);

/** Read console output into a sheet, with a column for each label and a row for each rank and step.
 *  Blocks.
 *  @return 0; 1 with the sheet's error if no line has a time; -1 with any other error */
int pcs_console_read(struct pcs_sheet *sheet, FILE *in, const char *column);

#endif
