/*
 * The directory of `report --plots`. Files are prepared in a staging directory inside it and are
 * moved into place when all are complete.
 *
 * A hidden list records the checksum of every generated file. A later report replaces or removes
 * only files that still match that list, so edited scripts and the user's own files are never lost.
 */
#ifndef PCS_CLI_REPORT_PLOT_DIRECTORY_H
#define PCS_CLI_REPORT_PLOT_DIRECTORY_H

#include <stdio.h>

#include "sim/base/system/path.h"
#include "sim/base/text/growing_string.h"

/** The line of a script that names its data file starts like this. */
#define PCS_PLOT_DATA_LINE "csv = directory . '"
#define PCS_PDF_COMMAND "gnuplot -e \"formats='pdf'\" "

struct pcs_plot_directory {
    const char *path;
    struct pcs_file_path staging;
    bool is_new;
    struct pcs_string stale_pdfs; /**< their names, while publishing */
};

/** Create the directory if it does not exist. @return an exit code, after a message if it is bad */
int pcs_plot_directory_open(struct pcs_plot_directory *directory, const char *path);

/** Open the staged file NAME.EXTENSION. @return the stream, or NULL after a message */
FILE *pcs_plot_directory_file(const struct pcs_plot_directory *directory, const char *name,
                              const char *extension, const char *mode);

/** Move the staged files into place, or none if one would destroy a file. A message names the PDF
 *  files whose data this changes. @return an exit code */
int pcs_plot_directory_publish(struct pcs_plot_directory *directory);

/** Remove whatever was not published. */
void pcs_plot_directory_close(const struct pcs_plot_directory *directory);

#endif
