/*
 * The lines of console output that hold times, kept until the whole file shows which are steps.
 */
#ifndef PCS_WORKLOADS_IMPORT_CONSOLE_LINES_H
#define PCS_WORKLOADS_IMPORT_CONSOLE_LINES_H

#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/text/growing_string.h"
#include "workloads/import/console/labels.h"

/** The most labels in the lines with times. Further ones are dropped, unless they are needed. */
#define PCS_CONSOLE_LABELS_MAX 256

struct pcs_console_cell {
    size_t text; /**< its position in `texts` */
    int label;
    int offset; /**< in the line, from 1 */
};

/** A line, or the part of a line that is about one rank. */
struct pcs_console_record {
    size_t first; /**< of its cells */
    int n, line;
    int shape; /**< equal for records with the same words before their values */
    int epoch; /**< how many lines such as "Epoch 2/5" have announced another epoch before it */
    bool has_step, has_rank;
    int row, next; /**< for console.c: the record that starts its row, and the row's next one */
};

struct pcs_console_lines {
    struct pcs_vocabulary vocabulary;
    struct pcs_console_record *records;
    struct pcs_console_cell *cells;
    struct pcs_string texts; /**< of the cells, each followed by a zero byte */
    size_t cells_n;
    int records_n;
    struct pcs_dictionary shapes;
};

/**
 * Read a file to its end, and note in the sheet which lines were left out. Blocks.
 *
 * @param lines  zeroed but for the vocabulary's `column`; release it also after an error
 * @return 0, or -1 with the sheet's error
 */
int pcs_console_lines_read(struct pcs_console_lines *lines, struct pcs_sheet *sheet, FILE *in);
void pcs_console_lines_fini(struct pcs_console_lines *lines);

#endif
