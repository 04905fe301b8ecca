#include "sim/scenario/sweep_file/audit.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/kinds/baselines.h"
#include "sim/scenario/sweep_file/combination.h"
#include "sim/scenario/sweep_file/owned_keys.h"

struct pcs_audited_setting {
    const char *notice;
    size_t loser_at; /* where the name of a kind or network begins in the notice, or 0 */
    struct pcs_dictionary losers; /* the names that end any of its notices */
    uint64_t lost_n, last_combination;
    uint64_t kinds; /* to which it did not apply */
    bool has_other_cause, is_harmless;
    const char *refusal; /* by a kind with which it conflicts */
};

struct pcs_audited_value {
    const char *refusal; /* by a kind with which it conflicts */
    bool has_applied;
};

static const char *keep_text(struct pcs_sweep_audit *audit, const char *text)
{
    return pcs_dictionary_key(&audit->texts, pcs_dictionary_add_text(&audit->texts, text));
}

/* ---- the values that ran --------------------------------------------------------------------- */

/** Remove the keys that other settings have added to a value. */
static void keep_written_keys(struct pcs_node *ran, const struct pcs_node *written)
{
    const struct pcs_node *item = written->children;

    for (struct pcs_node **link = &ran->children; *link && ran->kind == written->kind;) {
        const struct pcs_node *own = (*link)->key ? pcs_node_at(written, (*link)->key->text) : item;
        item = item ? item->next : NULL;
        if (own)
            keep_written_keys(*link, own);
        if (own || !(*link)->key)
            link = &(*link)->next;
        else
            *link = (*link)->next;
    }
}

/** @return the value as it was written, unless another setting has changed a part of it */
static const char *find_value(struct pcs_sweep_audit *audit, struct pcs_combination *c,
                              const struct pcs_override *axis, const char *written)
{
    const struct pcs_node *node =
        pcs_override_holds(axis) ? pcs_node_below(c->tree, axis->path) : NULL;

    if (!node)
        return "";
    struct pcs_node *ran = pcs_node_clone(&c->document, node);
    keep_written_keys(ran, axis->expanded);
    if (pcs_node_equals(ran, axis->expanded))
        return written;
    [[gnu::cleanup(pcs_free)]] char *text = pcs_sweep_value_text(ran);
    return keep_text(audit, text);
}

/** @return the record of one value of an axis */
static struct pcs_audited_value *find_record(struct pcs_sweep_audit *audit, int axis,
                                             const char *written)
{
    const int key[] = {axis, pcs_dictionary_add_text(&audit->texts, written)};
    const int number = pcs_dictionary_add(&audit->value_keys, key, sizeof key);

    if (number == audit->values_n)
        PCS_PUSH(audit->values, audit->values_n);
    return &audit->values[number];
}

/* A refusal that asks for another kind may name a kind that the sweep already has, so any other
   refusal replaces it. */
static void take_refusal(struct pcs_sweep_audit *audit, const struct pcs_loss *loss,
                         struct pcs_audited_value *value)
{
    struct pcs_audited_axis *axis = &audit->axes[loss->axis];
    const bool blames_choice = loss->reason == PCS_UNUSED_CONDITION && loss->loser;
    const char *message = keep_text(audit, loss->message);

    if (!axis->refusal || (axis->blames_choice && !blames_choice)) {
        axis->refusal = message;
        axis->blames_choice = blames_choice;
    }
    if (loss->reason == PCS_UNUSED_CONFLICT && !value->refusal)
        value->refusal = message;
}

static void take_axes(struct pcs_sweep_audit *audit, const struct pcs_sweep *sweep, uint64_t index,
                      struct pcs_combination *c)
{
    if (!audit->axes)
        audit->axes = PCS_NEW(struct pcs_audited_axis, sweep->axes_n);
    audit->lacks_axis = false;
    for (int i = 0; i < sweep->axes_n; i++)
        audit->axes[i].value = "";
    for (const struct pcs_override *one = c->overrides; one; one = one->next) {
        if (one->source != PCS_FROM_AXIS)
            continue;
        struct pcs_audited_axis *axis = &audit->axes[one->axis];
        axis->has_applied |= !one->is_left_out;
        audit->lacks_axis |= one->is_left_out;
        const char *written = pcs_sweep_value(sweep, index, one->axis);
        struct pcs_audited_value *value = find_record(audit, one->axis, written);
        axis->value = find_value(audit, c, one, written);
        value->has_applied |= !one->is_left_out;
        for (const struct pcs_loss *loss = c->losses; loss; loss = loss->next) {
            if (loss->axis == one->axis)
                take_refusal(audit, loss, value);
        }
    }
}

/* ---- the settings that were lost ------------------------------------------------------------- */

static void take_loss(struct pcs_sweep_audit *audit, const struct pcs_loss *loss,
                      enum pcs_kind kind)
{
    const char *message = keep_text(audit, loss->message);
    const int number = pcs_dictionary_add_text(&audit->paths, loss->path);

    if (number == audit->settings_n)
        PCS_PUSH(audit->settings, audit->settings_n);
    struct pcs_audited_setting *setting = &audit->settings[number];
    setting->lost_n += setting->last_combination != audit->combinations_n;
    setting->last_combination = audit->combinations_n;
    const bool is_harmless = loss->cause == PCS_LOST_TO_AXIS || loss->cause == PCS_LOST_QUIETLY;
    setting->is_harmless |= is_harmless;
    if (!setting->refusal && loss->refusal)
        setting->refusal = keep_text(audit, loss->refusal);
    if (loss->cause == PCS_LOST_BY_KIND)
        setting->kinds |= PCS_KIND_BIT(kind);
    /* The notice on a baseline would not explain why the setting is named. */
    if (!setting->notice || (!setting->has_other_cause && !is_harmless &&
                             (loss->cause == PCS_LOST_BY_OTHER || kind != PCS_KIND_SYNC))) {
        setting->notice = message;
        setting->loser_at = loss->loser ? strlen(message) - strlen(loss->loser) : 0;
    }
    setting->has_other_cause |= loss->cause == PCS_LOST_BY_OTHER;
    if (loss->loser)
        pcs_dictionary_add_text(&setting->losers, loss->loser);
}

/** One notice names all kinds or networks that have lost a setting. */
static void tell_of_loss(const struct pcs_audited_setting *setting,
                         const struct pcs_notices *notices)
{
    struct pcs_phrase losers = {""};

    if (setting->loser_at == 0) {
        pcs_notify_verbatim(notices, "%s", setting->notice);
        return;
    }
    for (int i = 0; i < setting->losers.n; i++)
        pcs_phrase_list(&losers, pcs_dictionary_key(&setting->losers, i),
                        i == setting->losers.n - 1);
    pcs_notify_verbatim(notices, "%.*s%s", (int)setting->loser_at, setting->notice, losers.text);
}

int pcs_sweep_audit_load(struct pcs_sweep_audit *audit, const struct pcs_sweep *sweep,
                         uint64_t index, struct pcs_scenario *scenario, struct pcs_error *error)
{
    struct pcs_combination c;

    if (pcs_sweep_load(sweep, index, 0, &c, scenario, error) < 0) {
        pcs_document_fini(&c.document);
        return -1;
    }
    for (int i = 0; i < PCS_KEYS_MAX; i++)
        audit->used_keys[i] |= scenario->origins[i] >= PCS_ORIGIN_FILE;
    audit->combinations_n++;
    audit->kinds |= PCS_KIND_BIT(scenario->collective.kind);
    take_axes(audit, sweep, index, &c);
    for (const struct pcs_loss *loss = c.losses; loss; loss = loss->next) {
        if (loss->axis < 0)
            take_loss(audit, loss, scenario->collective.kind);
    }
    pcs_document_fini(&c.document);
    return 0;
}

/** @return the bit of the kind that a report takes as the baseline */
static uint64_t find_baseline(uint64_t kinds)
{
    for (size_t i = 0; i < PCS_BASELINE_KINDS_N; i++) {
        if (kinds & PCS_KIND_BIT(pcs_baseline_kinds[i]))
            return PCS_KIND_BIT(pcs_baseline_kinds[i]);
    }
    return 0;
}

/* An axis may have no effect if it is a policy beside varied kinds, or comes before a varied
 * section around it. */
static bool may_be_idle(const struct pcs_sweep *sweep, int axis)
{
    const char *own = pcs_sweep_key(sweep, axis);

    for (int i = 0; i < sweep->axes_n; i++) {
        const char *key = pcs_sweep_key(sweep, i);
        const bool is_kind = strcmp(key, "collective.kind") == 0 || strcmp(key, "collective") == 0;
        if ((is_kind && strcmp(own, "collective.policy") == 0) ||
            (i > axis && pcs_path_below(own, key)))
            return true;
    }
    return false;
}

/** @return the refusal of a value that conflicts with a kind and that no run takes, or NULL */
static const char *find_conflict(const struct pcs_sweep_audit *audit)
{
    for (int i = 0; i < audit->values_n; i++) {
        if (audit->values[i].refusal && !audit->values[i].has_applied)
            return audit->values[i].refusal;
    }
    for (int i = 0; i < audit->settings_n; i++) {
        const struct pcs_audited_setting *setting = &audit->settings[i];
        if (setting->refusal && !setting->is_harmless && setting->lost_n == audit->combinations_n)
            return setting->refusal;
    }
    return NULL;
}

int pcs_sweep_audit_finish(const struct pcs_sweep_audit *audit, const struct pcs_sweep *sweep,
                           const struct pcs_notices *notices, struct pcs_error *error)
{
    const char *conflict = find_conflict(audit);

    if (conflict)
        return pcs_error_set(error, "%s", conflict);
    for (int i = 0; audit->axes && i < sweep->axes_n; i++) {
        if (!audit->axes[i].refusal || audit->axes[i].has_applied)
            continue;
        if (!may_be_idle(sweep, i))
            return pcs_error_set(error, "%s, in at least one run", audit->axes[i].refusal);
        pcs_notify(notices, "note: %s has no effect, because it applies to none of these runs",
                   pcs_sweep_key(sweep, i));
    }
    for (int i = 0; i < audit->settings_n; i++) {
        const struct pcs_audited_setting *setting = &audit->settings[i];
        const struct pcs_key *key = pcs_key_find(pcs_dictionary_key(&audit->paths, i));
        const bool is_never_used =
            setting->kinds == audit->kinds && key && !audit->used_keys[key - pcs_keys()];
        if (is_never_used || setting->has_other_cause || setting->lost_n == audit->combinations_n ||
            (setting->kinds & ~find_baseline(audit->kinds)))
            tell_of_loss(setting, notices);
    }
    return 0;
}

void pcs_sweep_audit_fini(struct pcs_sweep_audit *audit)
{
    pcs_dictionary_fini(&audit->texts);
    pcs_dictionary_fini(&audit->paths);
    pcs_dictionary_fini(&audit->value_keys);
    free(audit->values);
    free(audit->axes);
    for (int i = 0; i < audit->settings_n; i++)
        pcs_dictionary_fini(&audit->settings[i].losers);
    free(audit->settings);
}
