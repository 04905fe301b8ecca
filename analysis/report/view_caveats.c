/*
 * The caveats of all groups, worded for the reader of the report.
 */
#include <string.h>

#include "analysis/report/report_view.h"

/** The groups that have one caveat. */
struct finding {
    const struct pcs_report_group *example; /* of the greatest weight */
    enum pcs_caveat_weight weight;
    int groups_n;
};

/** Write "solo", or "solo (ranks=64)" if the kind does not tell the groups apart. */
static void name_group(const struct pcs_report *report, const struct pcs_report_view *view,
                       const struct pcs_report_group *group, const char *kind,
                       char name[2 * PCS_LABEL_SIZE])
{
    const char *place = pcs_view_place(report, view, group);

    if (view->settings.telling_n > 0 && view->settings.telling[0] == view->settings.keys) {
        place += strcspn(place, ",");
        place += strspn(place, ", ");
    }
    if (*place)
        snprintf(name, 2 * PCS_LABEL_SIZE, "%.60s (%.120s)", kind, place);
    else
        snprintf(name, 2 * PCS_LABEL_SIZE, "%s", kind);
}

static void add_sentences(const struct pcs_report *report, struct pcs_report_view *view,
                          enum pcs_caveat caveat, const struct finding *finding)
{
    struct pcs_evidence evidence = pcs_report_evidence(report, finding->example);
    const int others = finding->groups_n - 1;
    char name[2 * PCS_LABEL_SIZE], more[64] = "";

    name_group(report, view, finding->example, evidence.name, name);
    evidence.name = name;
    const struct pcs_caveat_text sentences = pcs_caveat_explain(caveat, &evidence);
    if (others > 0 && (strstr(sentences.text, name) || finding->groups_n < report->groups_n))
        snprintf(more, sizeof more, " This applies to %d of %d settings.", finding->groups_n,
                 report->groups_n);
    pcs_words_add(finding->weight >= PCS_CAVEAT_DECISIVE ? &view->decisive : &view->minor,
                  "Caveat (%s): %s%s", pcs_caveat_name(caveat), sentences.text, more);
}

int pcs_report_view_add_caveats(const struct pcs_report *report, struct pcs_report_view *view)
{
    struct finding findings[PCS_CAVEATS] = {{.example = NULL}};

    for (const struct pcs_report_group *group = report->groups;
         group < report->groups + report->groups_n; group++) {
        const struct pcs_evidence evidence = pcs_report_evidence(report, group);
        for (enum pcs_caveat caveat = 0; caveat < PCS_CAVEATS; caveat++) {
            struct finding *finding = &findings[caveat];
            const enum pcs_caveat_weight weight = pcs_caveat_weigh(caveat, &evidence);
            if (weight == PCS_CAVEAT_SILENT)
                continue;
            finding->groups_n++;
            if (weight > finding->weight || (weight == finding->weight && group == view->best)) {
                finding->example = group;
                finding->weight = weight;
            }
        }
    }
    for (enum pcs_caveat caveat = 0; caveat < PCS_CAVEATS; caveat++) {
        if (findings[caveat].example)
            add_sentences(report, view, caveat, &findings[caveat]);
    }
    return view->decisive.failed || view->minor.failed ? -1 : 0;
}
