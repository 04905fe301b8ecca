/*
 * Finding the runs whose scenarios agree in some keys, in time that is linear in the runs.
 */
#ifndef PCS_ANALYSIS_REPORT_ALIKE_H
#define PCS_ANALYSIS_REPORT_ALIKE_H

#include "analysis/report/report.h"
#include "sim/base/text/dictionary.h"

/** @return whether a key of a run's scenario counts in a comparison */
typedef bool pcs_key_filter(const struct pcs_run *run, const char *path);

pcs_key_filter pcs_key_is_no_seed, pcs_key_is_any;

/** @return whether two scenarios agree in the keys that count */
bool pcs_runs_are_alike(const struct pcs_run *a, const struct pcs_run *b, pcs_key_filter *counts);

/** @return whether two runs are rows of the same results.csv */
bool pcs_runs_share_table(const struct pcs_run *a, const struct pcs_run *b);

/** Extend a signature, which is a sequence of texts that serves as the key of a dictionary. */
void pcs_signature_add(struct pcs_string *signature, const char *text);

/** Number a signature, and release it, which leaves it empty. @return as pcs_dictionary_add() */
int pcs_signature_number(struct pcs_string *signature, struct pcs_dictionary *dictionary);

/** A list of groups, which are numbered like the signatures of their runs. */
struct pcs_report_groups {
    struct pcs_report_group *items;
    int n;
};

/** Add a run to the group with a number, which may be the next one. */
void pcs_report_groups_add(struct pcs_report_groups *groups, int number, int run);

/** Divide the runs into groups that are alike. */
struct pcs_report_groups pcs_report_divide(const struct pcs_report *report, pcs_key_filter *counts);

void pcs_report_groups_fini(struct pcs_report_groups groups);

#endif
