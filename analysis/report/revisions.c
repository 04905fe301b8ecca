#include "analysis/report/revisions.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "analysis/report/alike.h"
#include "analysis/results/scenario_values.h"
#include "sim/base/version/stored_format.h"

static bool is_known_for_all(const struct pcs_report *report, const char *key)
{
    for (int i = 0; i < report->runs_n; i++) {
        if (!pcs_run_word(&report->runs[i], key))
            return false;
    }
    return true;
}

/** Divide the runs so that those of two groups are never paired or averaged. --by averages over
 *  all other keys, but a correction of large jobs still does not concern the small ones. */
static int divide_by_job(const struct pcs_report *report, struct pcs_report_groups *jobs)
{
    const char *const by = report->options.by;
    const char *keys[] = {"platform.model", "placement",
                          is_known_for_all(report, "platform.links") ? "platform.links"
                                                                     : "platform.preset"};
    struct pcs_dictionary known = {0};
    struct pcs_signature signature = {0};
    int rc = 0;

    for (size_t k = 0; k < sizeof keys / sizeof *keys; k++)
        keys[k] = !by && is_known_for_all(report, keys[k]) ? keys[k] : NULL;
    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        const struct pcs_run *run = &report->runs[i];
        const int ranks = run->summary.ranks;
        char size[64];
        snprintf(size, sizeof size, "%d %" PRIu64,
                 by && strcmp(by, "ranks") != 0 ? pcs_rounds_revision(ranks) : ranks,
                 by ? 0 : run->summary.bytes);
        pcs_signature_add(&signature, size);
        for (size_t k = 0; k < sizeof keys / sizeof *keys; k++)
            pcs_signature_add(&signature, keys[k] ? pcs_run_word(run, keys[k]) : "");
        rc = pcs_report_groups_add(jobs, pcs_signature_number(&signature, &known), i);
    }
    pcs_signature_fini(&signature);
    pcs_dictionary_fini(&known);
    return rc;
}

/* A stored revision of 0 is a network that no correction has touched, and releases up to 1.2.0
   stored none. Revision 2 concerns only `rounds`, which a copied table does not always name. */
static bool lacks_correction(const struct pcs_run *run, bool has_revision_1, bool has_revision_2)
{
    const bool may_be_of_rounds =
        strcmp(run->machine, "rounds") == 0 || (!*run->machine && !run->has_folder);

    return (has_revision_1 && run->summary.network_revision < 0) ||
           (has_revision_2 && may_be_of_rounds && run->summary.network_revision < 2);
}

/** @return whether any run of the job is outdated */
static bool mark_outdated(struct pcs_report *report, const struct pcs_report_group *job)
{
    bool has_revision[3] = {false}, has_outdated = false;

    for (int i = 0; i < job->members_n; i++)
        has_revision[MIN(pcs_run_revision(&report->runs[job->members[i]]), 2)] = true;
    for (int i = 0; i < job->members_n; i++) {
        struct pcs_run *run = &report->runs[job->members[i]];
        run->is_outdated = lacks_correction(run, has_revision[1], has_revision[2]);
        has_outdated |= run->is_outdated;
    }
    return has_outdated;
}

static int add_network_revisions(struct pcs_report *report)
{
    struct pcs_report_groups jobs = {0};
    bool differ = false, is_mixed = false;

    for (int i = 1; i < report->runs_n; i++)
        differ |= pcs_run_revision(&report->runs[i]) != pcs_run_revision(report->runs);
    int rc = differ ? divide_by_job(report, &jobs) : 0;
    for (int g = 0; g < jobs.n; g++)
        is_mixed |= mark_outdated(report, &jobs.items[g]);
    pcs_report_groups_fini(jobs);
    for (int i = 0; rc == 0 && is_mixed && i < report->runs_n; i++) {
        char text[24];
        snprintf(text, sizeof text, "%" PRId64, pcs_run_revision(&report->runs[i]));
        rc = pcs_yaml_keys_set(&report->runs[i].scenario, "network_revision", text);
    }
    return rc;
}

static int add_metrics_revisions(struct pcs_report *report)
{
    bool has_current = false, has_uncorrected = false;
    int rc = 0;

    for (int i = 0; i < report->runs_n; i++) {
        has_current |= report->runs[i].metrics_state == PCS_METRICS_CURRENT;
        has_uncorrected |= report->runs[i].metrics_state == PCS_METRICS_UNCORRECTED;
    }
    for (int i = 0; rc == 0 && has_current && has_uncorrected && i < report->runs_n; i++) {
        struct pcs_run *run = &report->runs[i];
        char text[16];
        snprintf(text, sizeof text, "%d",
                 run->metrics_state == PCS_METRICS_UNCORRECTED ? 0 : PCS_METRICS_REVISION);
        rc = pcs_yaml_keys_set(&run->scenario, PCS_METRICS_REVISION_COLUMN, text);
        run->is_outdated |= run->metrics_state == PCS_METRICS_UNCORRECTED;
        report->has_mixed_metrics = true;
    }
    return rc;
}

int pcs_report_add_revisions(struct pcs_report *report)
{
    return add_network_revisions(report) < 0 ? -1 : add_metrics_revisions(report);
}
