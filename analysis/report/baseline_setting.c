#include "analysis/report/baseline_setting.h"

#include <stdlib.h>

#include "analysis/report/alike.h"
#include "analysis/report/settings.h"
#include "analysis/report/where.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "sim/kinds/baselines.h"

static constexpr char PRESET_KEY[] = "platform.preset";

/** Make a kind the baseline, if it has runs. @return whether it has */
static bool mark_kind(struct pcs_report *report, const char *kind)
{
    for (struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        run->is_baseline = strcmp(run->summary.kind, kind) == 0;
        if (run->is_baseline && !report->baseline)
            report->baseline = pcs_text_copy(kind);
    }
    return report->baseline;
}

static int mark_value(struct pcs_report *report, const char *asked, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_free)]] bool *has_value = PCS_NEW(bool, report->runs_n);
    struct pcs_phrase key = {""};

    if (pcs_report_find_value(report, "--baseline", asked, &key, has_value, error) < 0)
        return -1;
    if (strcmp(key.text, "seed") == 0)
        return pcs_error_set(error,
                             "--baseline %s: a run is compared with the baseline of its own "
                             "seed; expected another key",
                             asked);
    for (int i = 0; i < report->runs_n; i++) {
        report->runs[i].is_baseline = has_value[i];
        if (has_value[i] && strcmp(key.text, PCS_KIND_KEY) == 0)
            return mark_kind(report, report->runs[i].summary.kind) ? 0 : -1;
    }
    report->baseline = pcs_text_copy(asked);
    report->baseline_key = pcs_text_copy(key.text);
    return 0;
}

int pcs_baseline_setting_find(struct pcs_report *report, struct pcs_error *error)
{
    const char *asked = report->options.baseline;

    if (asked && strchr(asked, '='))
        return mark_value(report, asked, error);
    if (asked && !mark_kind(report, asked))
        return pcs_error_set(
            error, "no run of kind %s among the folders, expected one to compare with", asked);
    for (size_t i = 0; !report->baseline && i < PCS_BASELINE_KINDS_N; i++)
        mark_kind(report, pcs_kind_row(pcs_baseline_kinds[i])->name);
    return 0;
}

/** @return a run's value of the baseline's key, as it was typed if that is known; or "" */
static const char *value_of(const struct pcs_report *report, int number)
{
    const struct pcs_run *run = &report->runs[number];
    const char *key = report->baseline_key, *cell = pcs_run_cell(run, key);

    if (cell && *cell && strcmp(cell, "~") != 0)
        return cell;
    if (run->network && (strcmp(key, PRESET_KEY) == 0 || strcmp(key, "platform") == 0))
        return run->network;
    return pcs_plain_text(&report->keys[number], key);
}

/* ---- names ----------------------------------------------------------------------------------- */

static char *name_group(const struct pcs_report *report, const struct pcs_settings *settings,
                        const struct pcs_report_group *group)
{
    const struct pcs_run *run = &report->runs[group->members[0]];
    const struct pcs_report_pair *pair = &report->pairs[group->members[0]];
    const struct pcs_run *other = pair->baseline ? pair->baseline : pair->nearest;
    const int word_length = (int)strcspn(report->baseline, "=");
    const char *value = value_of(report, group->members[0]);
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string name = {};

    if (run->is_baseline)
        return pcs_text_copy(report->baseline);
    if (other && strcmp(other->summary.kind, run->summary.kind) != 0)
        return NULL;
    if (!*value)
        return pcs_text_format("%s without %s", run->summary.kind, report->baseline);
    pcs_string_add(&name, "%.*s=", word_length, report->baseline);
    pcs_settings_spell(settings, report->baseline_key, value, &name);
    return pcs_text_copy(pcs_string_text(&name));
}

void pcs_baseline_setting_name_runs(struct pcs_report *report)
{
    struct pcs_settings settings;

    pcs_settings_init(&settings, report);
    for (int g = 0; g < report->groups_n; g++) {
        const struct pcs_report_group *group = &report->groups[g];
        for (int i = 0; i < group->members_n; i++)
            report->runs[group->members[i]].contender = name_group(report, &settings, group);
    }
    pcs_settings_fini(&settings);
}

/* ---- keys that follow from it ---------------------------------------------------------------- */

/** The runs, divided into classes that agree in all the texts so far. */
struct classes {
    int *of_run;
    int n;
};

/** @return whether the field divides any class further */
static bool refine(const struct pcs_report *report, const struct pcs_pair_field *field,
                   struct classes *classes)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary known = {};
    const int before = classes->n;

    for (int i = 0; i < report->runs_n; i++) {
        struct pcs_string signature = {};
        struct pcs_field_value room;
        if (field) {
            pcs_string_add(&signature, "%d %s", classes->of_run[i],
                           pcs_pair_field_value(report, i, field, &room));
        } else {
            pcs_signature_add(&signature, report->runs[i].summary.kind);
            pcs_signature_add(&signature, report->runs[i].is_baseline ? "=" : value_of(report, i));
        }
        classes->of_run[i] = pcs_signature_number(&signature, &known);
    }
    classes->n = known.n;
    return classes->n > before;
}

/* No choice of a rule changes the job, unless it stands for the key, as `layers` does for `bytes`.
   Nothing excuses another model or machine. */
static bool may_follow(const struct pcs_pair_field *field, const char *baseline_key)
{
    const struct pcs_key *row = pcs_key_containing(baseline_key);
    const bool is_of_job = row ? row->role <= PCS_FIELD_STEPS || row->role == PCS_FIELD_LABEL
                               : !pcs_starts_with(baseline_key, "collective");

    return pcs_key_containing(field->key) && (is_of_job || field->role > PCS_FIELD_STEPS ||
                                              pcs_key_displaces(baseline_key, field->key));
}

/** A key can only follow from those of an earlier turn, and from its predecessors in its own. */
enum turn { OF_BASELINE, VARIED, SWEPT_LABEL, DERIVED, TURNS };

static enum turn turn_of(const struct pcs_report *report, const struct pcs_pair_field *field)
{
    if (pcs_key_is_inside(field->key, report->baseline_key))
        return OF_BASELINE;
    if (field->role == PCS_FIELD_LABEL)
        return SWEPT_LABEL;
    for (int i = 0; i < report->varied_n; i++) {
        if (pcs_key_is_inside(field->key, report->varied[i]))
            return VARIED;
    }
    return DERIVED;
}

bool *pcs_baseline_setting_find_free(const struct pcs_report *report,
                                     const struct pcs_pair_fields *fields)
{
    bool *is_free = PCS_NEW(bool, fields->n);
    [[gnu::cleanup(pcs_free)]] int *of_run = PCS_NEW(int, report->runs_n);
    struct classes classes = {of_run, 0};

    refine(report, NULL, &classes);
    for (enum turn turn = 0; turn < TURNS; turn++) {
        for (int f = 0; f < fields->n; f++) {
            const struct pcs_pair_field *field = &fields->items[f];
            if (!field->key || field->role == PCS_FIELD_SEED || field->role == PCS_FIELD_RESULT ||
                turn_of(report, field) != turn)
                continue;
            if (turn == SWEPT_LABEL) /* The name of a folder is no setting. */
                is_free[f] = !report->runs->table || !refine(report, field, &classes);
            else
                is_free[f] =
                    (!refine(report, field, &classes) && may_follow(field, report->baseline_key)) ||
                    turn == OF_BASELINE;
        }
    }
    return is_free;
}
