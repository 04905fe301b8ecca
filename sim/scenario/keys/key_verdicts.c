#include "sim/scenario/keys/key_verdicts.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

struct pcs_key_note {
    struct pcs_judged_setting
        setting; /**< the ineffective one; empty if the text is a whole notice */
    struct pcs_phrase text;
};

bool pcs_key_verdicts_is_effective(const struct pcs_key_verdicts *verdicts,
                                   const struct pcs_judged_setting *setting)
{
    return pcs_dictionary_find(&verdicts->effective, setting->text, strlen(setting->text)) >= 0;
}

void pcs_key_verdicts_add_note(struct pcs_key_verdicts *verdicts, const struct pcs_phrase *id,
                               const struct pcs_judged_setting *setting,
                               const struct pcs_phrase *text)
{
    const int known_n = verdicts->known.n;

    if (pcs_dictionary_add_text(&verdicts->known, id->text) == known_n)
        *PCS_PUSH(verdicts->notes, verdicts->notes_n) = (struct pcs_key_note){*setting, *text};
}

void pcs_key_verdicts_reword(struct pcs_key_verdicts *verdicts, const char *cause,
                             const char *other)
{
    for (int i = 0; i < verdicts->notes_n; i++) {
        struct pcs_phrase *text = &verdicts->notes[i].text;
        if (strcmp(text->text, cause) == 0)
            snprintf(text->text, sizeof text->text, "%s", other);
    }
}

static bool shares_cause(const struct pcs_key_verdicts *verdicts, int i, int first)
{
    return !pcs_key_verdicts_is_effective(verdicts, &verdicts->notes[i].setting) &&
           strcmp(verdicts->notes[i].text.text, verdicts->notes[first].text.text) == 0;
}

/** Send one sentence for all settings with the cause of a note, if this note is their first. */
static void send_cause(const struct pcs_key_verdicts *verdicts, int first,
                       const struct pcs_notices *notices)
{
    struct pcs_phrase settings = {""};
    int last = -1;

    for (int i = 0; i < verdicts->notes_n; i++) {
        if (!shares_cause(verdicts, i, first))
            continue;
        if (last < 0 && i != first)
            return;
        last = i;
    }
    for (int i = first; i <= last; i++) {
        if (shares_cause(verdicts, i, first))
            pcs_phrase_add(&settings, "%s%s",
                           i == first  ? ""
                           : i == last ? " and "
                                       : ", ",
                           verdicts->notes[i].setting.text);
    }
    if (last >= 0)
        pcs_notify(notices, "%s %s no effect on this job, because %s", settings.text,
                   last == first ? "has" : "have", verdicts->notes[first].text.text);
}

void pcs_key_verdicts_send(const struct pcs_key_verdicts *verdicts,
                           const struct pcs_notices *notices)
{
    for (int i = 0; i < verdicts->notes_n; i++) {
        if (*verdicts->notes[i].setting.text)
            send_cause(verdicts, i, notices);
        else
            pcs_notify(notices, "%s", verdicts->notes[i].text.text);
    }
}

void pcs_key_verdicts_fini(struct pcs_key_verdicts *verdicts)
{
    pcs_dictionary_fini(&verdicts->effective);
    pcs_dictionary_fini(&verdicts->known);
    free(verdicts->notes);
    *verdicts = (struct pcs_key_verdicts){.notes = NULL};
}
