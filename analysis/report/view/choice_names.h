/*
 * How a headline names some rows of one kind, or their references: "solo (buckets=4)".
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_CHOICE_NAMES_H
#define PCS_ANALYSIS_REPORT_VIEW_CHOICE_NAMES_H

#include "analysis/report/settings.h"
#include "analysis/report/speedup_basis.h"

/** Set the first four members and zero the rest. It borrows its texts from the report. */
struct pcs_choice_name {
    const struct pcs_report *report;
    const struct pcs_settings *settings;
    const struct pcs_speedup_basis *basis;
    bool is_of_references;

    struct pcs_named_key {
        const char *key;
        const char *value; /**< "" if it is not set, and NULL if it differs between the rows */
        bool is_essential; /**< it makes the comparison unusual, so even a short name has it */
    } *keys;
    int keys_n;
    const struct pcs_verdict_row *last;
};

/** Add the varied choices that change the figure of a row or of its reference, and the keys that
 *  alter a baseline. Rows come in the verdict's order. */
void pcs_choice_name_add(struct pcs_choice_name *name, const struct pcs_verdict_row *row);

/**
 * Append the name to @p out, and release it.
 *
 * @param is_short  "tuned" replaces the choices
 * @return whether the name leaves some value open
 */
bool pcs_choice_name_finish(struct pcs_choice_name *name, bool is_short, struct pcs_string *out);

#endif
