/*
 * The verdicts on keys from all scenarios of a command, and the notices made from them.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_VERDICTS_H
#define PCS_SCENARIO_KEYS_KEY_VERDICTS_H

#include "sim/base/text/dictionary.h"
#include "sim/base/text/notice.h"

/** A key, with its value if that is a word: each placement of a sweep is judged separately. */
struct pcs_judged_setting {
    char text[64];
};

struct pcs_phrase;

/** Zero-initialised, it holds no verdict. */
struct pcs_key_verdicts {
    struct pcs_dictionary effective; /**< settings that affect some scenario */
    struct pcs_dictionary known;     /**< identifies the notes, so that none is added twice */
    struct pcs_key_note *notes;
    int notes_n;
};

bool pcs_key_verdicts_is_effective(const struct pcs_key_verdicts *verdicts,
                                   const struct pcs_judged_setting *setting);

/**
 * Keep a note unless there is one with the same @p id.
 *
 * @param text  why @p setting has no effect, or a whole notice if @p setting is empty
 */
void pcs_key_verdicts_add_note(struct pcs_key_verdicts *verdicts, const struct pcs_phrase *id,
                               const struct pcs_judged_setting *setting,
                               const struct pcs_phrase *text);

/** Give all notes with one cause another. */
void pcs_key_verdicts_reword(struct pcs_key_verdicts *verdicts, const char *cause,
                             const char *other);

/** Send the notes, except those about effective settings. Equal causes share one sentence. */
void pcs_key_verdicts_send(const struct pcs_key_verdicts *verdicts,
                           const struct pcs_notices *notices);

void pcs_key_verdicts_fini(struct pcs_key_verdicts *verdicts);

#endif
