/*
 * The caveats of all groups, worded for the reader of the report.
 */
#include <string.h>

#include "analysis/report/recordings.h"
#include "analysis/report/view/assumed_copies.h"
#include "analysis/report/view/notes.h"
#include "analysis/report/view/paragraph.h"
#include "analysis/report/view/report_view.h"

#define BRIEF_LINES_MAX 3

/** A brief report takes the first wording of a caveat that fits. */
enum wording { IN_FULL, WITH_SHORT_COUNT, WITH_KIND_ONLY };

/** The groups that have one caveat. */
struct finding {
    const struct pcs_report_group *example; /* of the greatest weight */
    const struct pcs_verdict_row *row;      /* if that has the caveat only beside its reference */
    enum pcs_caveat_weight weight;
    int groups_n;
};

void pcs_view_name_group(const struct pcs_report *report, const struct pcs_report_view *view,
                         const struct pcs_report_group *group, const char *kind,
                         struct pcs_string *name)
{
    const char *place = pcs_view_place(report, view, group);

    if (view->settings.telling_n > 0 && view->settings.telling[0] == view->settings.keys) {
        place += strcspn(place, ",");
        place += strspn(place, ", ");
    }
    if (*place)
        pcs_string_add(name, "%s (%s)", kind, place);
    else
        pcs_string_add(name, "%s", kind);
}

static void word(const struct pcs_report *report, const struct pcs_report_view *view,
                 enum pcs_caveat caveat, const struct finding *finding, enum wording wording,
                 struct pcs_string *text)
{
    struct pcs_evidence evidence = finding->row ? pcs_report_row_evidence(report, finding->row)
                                                : pcs_report_evidence(report, finding->example);
    struct pcs_string name = {0};

    pcs_view_name_group(report, view, finding->example, evidence.name, &name);
    const bool is_vague = wording == WITH_KIND_ONLY && name.length > strlen(evidence.name);
    if (!is_vague)
        evidence.name = pcs_string_text(&name);
    pcs_string_set(text, "Caveat (%s): ", pcs_caveat_name(caveat));
    pcs_caveat_explain(caveat, &evidence, text);
    if ((finding->groups_n > 1 || is_vague) &&
        (strstr(pcs_string_text(text), evidence.name) || finding->groups_n < report->groups_n))
        pcs_string_add(text,
                       wording == IN_FULL ? " This applies to %d of %d settings."
                                          : " (%d of %d settings)",
                       finding->groups_n, report->groups_n);
    text->failed |= pcs_string_fini(&name) < 0;
}

/** @return 0, or -1 when out of memory */
static int add_sentences(const struct pcs_report *report, struct pcs_report_view *view,
                         enum pcs_caveat caveat, const struct finding *finding)
{
    struct pcs_string text = {0};

    for (enum wording wording = IN_FULL; wording <= WITH_KIND_ONLY; wording++) {
        word(report, view, caveat, finding, wording, &text);
        if (!view->is_brief || pcs_paragraph_print(pcs_string_text(&text), NULL) <= BRIEF_LINES_MAX)
            break;
    }
    pcs_words_add(finding->weight >= PCS_CAVEAT_DECISIVE ? &view->decisive : &view->minor, "%s",
                  pcs_string_text(&text));
    return pcs_string_fini(&text);
}

/** A brief report has no note that only explains, or that has the cure of one of its caveats. */
static void add_notes(const struct pcs_report *report, struct pcs_report_view *view,
                      const struct finding *findings)
{
    const struct finding *work = &findings[PCS_CAVEAT_UNEQUAL_WORK];
    const bool has_short_servers = work->weight >= PCS_CAVEAT_DECISIVE &&
                                   pcs_report_evidence(report, work->example).servers.is_own;

    pcs_report_note_labels(report, &view->decisive);
    pcs_report_note_networks(report, &view->decisive);
    pcs_report_note_losses(report, &view->decisive);
    pcs_report_note_left_over(report, view->settings.labels, &view->decisive);
    pcs_report_note_copies(report, view);
    pcs_report_note_residuals(report, &view->minor);
    pcs_report_note_names(report, &view->minor);
    pcs_report_note_buckets(report, &view->minor);
    pcs_report_note_revision(report, &view->minor);
    pcs_report_note_recordings(report, &view->decisive, &view->minor);
    if (!view->is_brief || !has_short_servers)
        pcs_report_note_servers(report, &view->minor);
    pcs_report_note_window(report, &view->minor);
    pcs_report_note_variation(report, view->is_brief, &view->minor);
    if (view->is_brief)
        return;
    pcs_report_explain_servers(report, &view->minor);
    pcs_report_note_groups(report, &view->minor);
}

static bool is_better_example(const struct pcs_report *report, const struct pcs_report_view *view,
                              const struct pcs_report_group *group,
                              const struct pcs_report_group *example)
{
    return example != view->best &&
           (group == view->best || pcs_group_precedes(report, group, example));
}

/* The headline can make a comparison that the table lacks, and that can have further caveats. */
static void weigh_headline(const struct pcs_report *report, struct finding *findings)
{
    for (int i = 0; i < report->verdict.rows_n; i++) {
        const struct pcs_verdict_row *row = &report->verdict.rows[i];
        const struct pcs_report_group *group = &report->groups[row->number];
        if (row->is_in_table || row->reference == PCS_NO_ROW ||
            !(row == report->verdict.row || (row->wins && row->represents)))
            continue;
        const struct pcs_evidence evidence = pcs_report_row_evidence(report, row);
        const pcs_caveat_set known = pcs_report_caveats(report, group, PCS_CAVEAT_MINOR);
        for (enum pcs_caveat caveat = 0; caveat < PCS_CAVEATS; caveat++) {
            const enum pcs_caveat_weight weight = pcs_caveat_weigh(caveat, &evidence);
            if (weight >= PCS_CAVEAT_DECISIVE && weight >= findings[caveat].weight &&
                !(known & PCS_CAVEAT_BIT(caveat)) && !findings[caveat].row)
                findings[caveat] =
                    (struct finding){group, row, weight, findings[caveat].groups_n + 1};
        }
    }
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
            if (weight > finding->weight ||
                (weight == finding->weight &&
                 is_better_example(report, view, group, finding->example))) {
                finding->example = group;
                finding->weight = weight;
            }
        }
    }
    weigh_headline(report, findings);
    for (enum pcs_caveat caveat = 0; caveat < PCS_CAVEATS; caveat++) {
        if (findings[caveat].example && add_sentences(report, view, caveat, &findings[caveat]) < 0)
            return -1;
    }
    add_notes(report, view, findings);
    return view->decisive.failed || view->minor.failed ? -1 : 0;
}
