/*
 * The file `content-ids` of a sweep folder. Releases up to 1.1.0 stored no content ids, so their
 * runs get one here when they are first recognised. From then on they can move like any others.
 *
 * A line is the run's label, a blank, and its content id.
 */
#ifndef PCS_SWEEP_CONTENT_IDS_H
#define PCS_SWEEP_CONTENT_IDS_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/words.h"
#include "sim/run/store/stored_run.h"

/** "ID MACHINE DATA", with a dash for what was not recorded. */
struct pcs_run_label {
    char text[48];
};

struct pcs_run_label pcs_run_label(const struct pcs_stored_run *run);

struct pcs_content_ids {
    struct pcs_dictionary labels;
    struct pcs_words ids; /**< of each label */
};

/** Blocks. Release @p known whatever the result. @return 0, or -1 with errno */
int pcs_content_ids_read(struct pcs_content_ids *known, const char *folder);
void pcs_content_ids_fini(struct pcs_content_ids *known);

/** @return the content id of a run, or NULL */
const char *pcs_content_ids_find(const struct pcs_content_ids *known,
                                 const struct pcs_stored_run *run);

/** Add a run, unless it is known. A lack of memory makes pcs_content_ids_write() fail. */
void pcs_content_ids_add(struct pcs_content_ids *known, const char *label, const char *id);

enum pcs_status pcs_content_ids_write(const struct pcs_content_ids *known, const char *folder,
                                      struct pcs_error *error);

#endif
