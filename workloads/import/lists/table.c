/*
 * Makes a table of JSON lists. The lists of one rank form a group, whose main list of times gives
 * the number of steps. Every list of that length becomes a column.
 */
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/lists/lists.h"

#define COLUMNS_MAX 256

struct member {
    int next; /* in its group, or -1 */
    int name; /* in the dictionary `names` */
    enum pcs_log_role role;
    bool is_time;
    const char *unit;
};

struct group {
    int first, last, main;
};

struct table {
    const struct pcs_lists *lists;
    struct pcs_import *import;
    struct pcs_sheet *sheet;
    struct member *members; /* one for each list */
    struct group *groups;   /* one for each of group_keys */
    struct pcs_dictionary names, group_keys, columns;
};

/* The cells of a group's rows: a list, or a text that is the same in all rows. */
struct source {
    int column, list; /* -1: no list */
    const char *text, *unit;
};

struct sources {
    struct source items[COLUMNS_MAX];
    int n;
};

static const char *name_of(const struct table *t, int list)
{
    return pcs_dictionary_key(&t->names, t->members[list].name);
}

/* ---- groups ---- */

/* Whole steps come before phases, and these before times of unknown meaning. */
static int weight_of(const struct member *member)
{
    if (!member->is_time)
        return 0;
    if (member->role < PCS_LOG_WHOLE || member->role >= PCS_LOG_UNKNOWN)
        return 1;
    return member->role <= PCS_LOG_COMPUTE ? 3 : 2;
}

static bool is_better(const struct table *t, int list, int other)
{
    const int more = weight_of(&t->members[list]) - weight_of(&t->members[other]);
    const size_t n = t->lists->items[list].n, other_n = t->lists->items[other].n;

    return more != 0 && n > 1 && other_n > 1 ? more > 0 : n > other_n;
}

static void add_member(struct table *t, int list)
{
    struct pcs_list_meaning meaning;
    char key[3 * PCS_LISTS_PATH_SIZE];
    const int known = t->group_keys.n;

    pcs_list_find_meaning(t->lists, list, t->import->options->column, &meaning);
    snprintf(key, sizeof key, "%d/%s/%s", meaning.owner, meaning.rank, meaning.number);
    const int i = pcs_dictionary_add_text(&t->group_keys, key);
    const int name = pcs_dictionary_add_text(&t->names, meaning.name);
    t->members[list] = (struct member){-1, name, meaning.role, meaning.is_time, meaning.unit};
    struct group *group = &t->groups[i];
    if (i == known) {
        *group = (struct group){list, list, list};
        return;
    }
    group->last = t->members[group->last].next = list;
    group->main = is_better(t, list, group->main) ? list : group->main;
}

/* ---- rows ---- */

static int add_source(struct table *t, struct sources *sources, const char *name,
                      struct source source, int line)
{
    source.column = pcs_dictionary_add_text(&t->columns, name);
    if (source.column == COLUMNS_MAX)
        return pcs_sheet_refuse_at(t->sheet, line, 1,
                                   "too many different lists, expected at most %d", COLUMNS_MAX);
    if (source.column == t->sheet->columns_n && pcs_sheet_add_column(t->sheet, name) < 0)
        return -1;
    for (int i = 0; i < sources->n; i++) {
        if (sources->items[i].column != source.column)
            continue;
        if (source.list < 0 || !t->members[source.list].is_time)
            return 0;
        return pcs_sheet_refuse_at(t->sheet, line, 1,
                                   "a second list %s for the same rank; expected one, or its "
                                   "path, such as --column outer/%s",
                                   name, name);
    }
    sources->items[sources->n++] = source;
    return 0;
}

/* Which steps a shorter list of a phase belongs to is unknown, and the sum is wrong without it. */
static int leave_out(struct table *t, int list, int main)
{
    const struct member *member = &t->members[list];
    const size_t n = t->lists->items[list].n, steps = t->lists->items[main].n;
    const bool has_column = t->import->options->column;

    if (member->is_time && (has_column ? t->members[main].name != member->name
                                       : weight_of(member) > 1 && 2 * n >= steps))
        return pcs_sheet_refuse_at(t->sheet, t->lists->items[list].line, 1,
                                   "%s has %zu values and %s has %zu; expected one for "
                                   "each step, or --column with lists of one length",
                                   name_of(t, list), n, name_of(t, main), steps);
    if (weight_of(member) > 1)
        pcs_import_warn(t->import,
                        "The list %s is not counted, because it has fewer values than %s.",
                        name_of(t, list), name_of(t, main));
    else
        pcs_import_note(t->import, "left out: the list %s, whose length is not that of %s",
                        name_of(t, list), name_of(t, main));
    return 0;
}

/* @return whether other files may have the lists of other ranks */
static bool has_siblings(const struct pcs_import *import)
{
    int n = 0;

    for (int i = 0; i < import->files_n && n < 2; i++)
        n += import->files[i].format == PCS_FORMAT_LISTS || !import->files[i].is_optional;
    return n > 1;
}

/* Among several files, names such as gpu3.json and rank3/times.json count as well. */
static bool is_file_of_rank(const struct table *t)
{
    const char *path = t->sheet->file, *base = strrchr(path, '/'), *folder = base ? base : path;

    while (folder > path && folder[-1] != '/')
        folder--;
    return pcs_log_name_read(base ? base : path).is_global ||
           (has_siblings(t->import) && pcs_log_name_read(folder).about[0] &&
            pcs_log_has_word(folder, " rank worker gpu process "));
}

static const char *advise(const struct table *t, bool lists_name_rank)
{
    if (lists_name_rank)
        return ", with one list each, or --step-column row if they are epochs";
    if (has_siblings(t->import))
        return ", or " PCS_IMPORT_EPOCH_LISTS_ADVICE;
    return is_file_of_rank(t)
               ? ", --rank-column rank if they are ranks, or --step-column row if they are epochs"
               : ", or --rank-column rank";
}

/* A key such as "3" is a rank only if nothing else is, and if it cannot well be a step.
 * @return the role of the number, or PCS_LOG_OTHER with an error */
static enum pcs_log_role read_number(struct table *t, int list, const struct pcs_list_meaning *m)
{
    const struct pcs_import_options *options = t->import->options;
    const struct pcs_list *item = &t->lists->items[list];
    const char *path = t->lists->pool.bytes + item->path;
    const bool is_named = m->numbers_ranks;
    const bool lists_name_rank = m->rank[0] || m->keys[PCS_LOG_RANK];
    const bool has_rank = lists_name_rank || m->keys[PCS_LOG_LOCAL_RANK] || is_file_of_rank(t);

    if (options->rank_column && !lists_name_rank)
        return PCS_LOG_RANK;
    if (pcs_log_has_word(path, " epoch epochs ") && !is_named && !strchr(m->number, ':'))
        return PCS_LOG_EPOCH;
    if (is_named && !m->is_position)
        return PCS_LOG_RANK;
    if (has_rank && options->step_column && strcmp(options->step_column, "row") == 0)
        return PCS_LOG_EPOCH;
    if (!has_rank && (is_named || !m->is_position) && (size_t)t->group_keys.n < item->n) {
        pcs_import_note(t->import, "each of the numbered lists is taken as one rank");
        return PCS_LOG_RANK;
    }
    pcs_sheet_refuse_at(t->sheet, item->line, 1,
                        "the numbered lists of %s can be ranks, epochs or steps; expected keys "
                        "such as \"rank0\"%s",
                        name_of(t, list), advise(t, lists_name_rank));
    return PCS_LOG_OTHER;
}

static int add_keys(struct table *t, struct sources *sources, int list, struct pcs_list_meaning *m)
{
    static const char *const names[PCS_LOG_KEYS] = {
        [PCS_LOG_RUN] = "run",     [PCS_LOG_NODE] = "node",     [PCS_LOG_STAGE] = "pp_rank",
        [PCS_LOG_RANK] = "rank",   [PCS_LOG_SHARD] = "tp_rank", [PCS_LOG_LOCAL_RANK] = "local_rank",
        [PCS_LOG_EPOCH] = "epoch", [PCS_LOG_SPLIT] = "mode"};

    pcs_list_find_meaning(t->lists, list, t->import->options->column, m);
    const enum pcs_log_role numbered = m->number[0] ? read_number(t, list, m) : PCS_LOG_KEYS;
    if (numbered == PCS_LOG_OTHER)
        return -1;
    t->import->has_numbered_ranks |= numbered == PCS_LOG_RANK;
    if (m->rank[0])
        m->keys[numbered == PCS_LOG_RANK ? PCS_LOG_NODE : PCS_LOG_RANK] = m->rank;
    if (numbered != PCS_LOG_KEYS)
        m->keys[numbered] = m->number;
    for (int role = 0; role < PCS_LOG_KEYS; role++) {
        const struct source source = {.list = -1, .text = m->keys[role]};
        if (source.text &&
            add_source(t, sources, names[role], source, t->lists->items[list].line) < 0)
            return -1;
    }
    return 0;
}

/* Without a list of steps, the positions are the steps. They have a source without a text. */
static int add_lists(struct table *t, struct sources *sources, const struct group *group)
{
    const struct pcs_list *main = &t->lists->items[group->main];
    bool has_steps = false;

    for (int i = group->first; i >= 0; i = t->members[i].next) {
        const struct pcs_list *list = &t->lists->items[i];
        const struct source source = {
            .list = i, .text = t->lists->pool.bytes + list->values, .unit = t->members[i].unit};
        if (list->n != main->n ? leave_out(t, i, group->main) < 0
                               : add_source(t, sources, name_of(t, i), source, list->line) < 0)
            return -1;
        has_steps |= list->n == main->n && t->members[i].role == PCS_LOG_STEP &&
                     !strchr(source.text, '.') && !pcs_log_has_word(name_of(t, i), " batch ");
    }
    return has_steps
               ? 0
               : add_source(t, sources, "step_index", (struct source){.list = -1}, main->line);
}

static int set_cell(struct table *t, struct source *source, size_t position)
{
    char text[PCS_JSON_TEXT_MAX + 32];
    const char *value = source->text;

    if (source->list >= 0)
        source->text += strlen(source->text) + 1;
    if (!value)
        snprintf(text, sizeof text, "%zu", position);
    else if (source->unit && strpbrk(value, "0123456789"))
        snprintf(text, sizeof text, "%s %s", value, source->unit);
    else
        return pcs_sheet_set(t->sheet, source->column, value, 1);
    return pcs_sheet_set(t->sheet, source->column, text, 1);
}

static int add_rows(struct table *t, const struct group *group)
{
    const struct pcs_list *main = &t->lists->items[group->main];
    struct pcs_list_meaning meaning;
    struct sources sources;

    sources.n = 0;
    if (add_keys(t, &sources, group->main, &meaning) < 0 || add_lists(t, &sources, group) < 0)
        return -1;
    for (size_t position = 0; position < main->n; position++) {
        if (pcs_sheet_add_row(t->sheet, main->line) < 0)
            return -1;
        for (int i = 0; i < sources.n; i++) {
            if (set_cell(t, &sources.items[i], position) < 0)
                return -1;
        }
    }
    return 0;
}

static int fill(struct table *t)
{
    bool has_times = false;

    for (int i = 0; i < t->lists->n; i++) {
        add_member(t, i);
        has_times |= t->members[i].is_time;
    }
    for (const struct group *group = t->groups; group < t->groups + t->group_keys.n; group++) {
        if (has_times && !t->members[group->main].is_time)
            pcs_import_note(t->import, "left out: the list %s, which stands beside no times",
                            name_of(t, group->main));
        else if (add_rows(t, group) < 0)
            return -1;
    }
    return 0;
}

int pcs_lists_make_table(const struct pcs_lists *lists, struct pcs_import *import,
                         struct pcs_sheet *sheet)
{
    if (lists->depth > 0)
        return pcs_sheet_refuse_at(
            sheet, lists->items[lists->n - 1].line, 1,
            "the file is cut off in or after this list, expected whole JSON");
    [[gnu::cleanup(pcs_free)]] struct member *members = PCS_NEW(struct member, lists->n);
    [[gnu::cleanup(pcs_free)]] struct group *groups = PCS_NEW(struct group, lists->n);
    struct table t = {
        .lists = lists, .import = import, .sheet = sheet, .members = members, .groups = groups};
    sheet->separator = ',';
    sheet->has_header = true;
    sheet->header_line = 1;
    const int rc = fill(&t);
    pcs_dictionary_fini(&t.names);
    pcs_dictionary_fini(&t.group_keys);
    pcs_dictionary_fini(&t.columns);
    return rc;
}
