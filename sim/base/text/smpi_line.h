/*
 * The command line that smpirun builds: smpimain PROGRAM OPTION... PLATFORM ARGUMENT...
 *
 * libpcoll borrows this file, so it depends only on the C library.
 */
#ifndef PCS_TEXT_SMPI_LINE_H
#define PCS_TEXT_SMPI_LINE_H

#include <stddef.h>

struct pcs_smpi_line {
    const char *program, *platform; /**< these point into the words, or are NULL */
    char
        *options; /**< what follows each --cfg=, joined by blanks, to free(); NULL without memory */
};

/** @param words  @p length bytes, in which a zero ends each word */
struct pcs_smpi_line pcs_smpi_line_parse(const char *words, size_t length);

/** @return the words of this process for pcs_smpi_line_parse(), to free(); or NULL */
char *pcs_smpi_line_read(size_t *length);

/** Advance @p options to the next option. As in SimGrid, blanks and commas separate them.
 *  @return its length, or 0 at the end */
size_t pcs_smpi_option_next(const char **options);

/** @return the last value of the option @p name, which ends at a separator; or NULL */
const char *pcs_smpi_option_find(const char *options, const char *name);

#endif
