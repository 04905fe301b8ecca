/*
 * A folder's sweep.yaml names the data files from its own directory, but the cells of results.csv
 * keep the spelling that the user typed. Comments at the end of that file record it.
 */
#ifndef PCS_SWEEP_SPELLINGS_H
#define PCS_SWEEP_SPELLINGS_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/words.h"
#include "sim/scenario/sweep_file/sweep.h"

/** The values of axes that have another spelling. Zero-initialised, there are none. */
struct pcs_spellings {
    struct pcs_dictionary written; /**< as the sweep file has them */
    struct pcs_words typed;        /**< for each of them */
};

void pcs_spellings_fini(struct pcs_spellings *spellings);

/**
 * Append these comments to the standalone @p text of a sweep.
 *
 * @param spellings  of the sweep's own file
 * @return 0, or -1 with @p error
 */
int pcs_spellings_append(const struct pcs_spellings *spellings, const struct pcs_sweep *sweep,
                         struct pcs_string *text, struct pcs_error *error);

struct pcs_plan;
struct pcs_sweep_request;

/** Give the planned runs the typed values, if the request's file is a sweep.yaml. Blocks. */
void pcs_spellings_restore(struct pcs_plan *plan, const struct pcs_sweep_request *request);

#endif
