/*
 * Reads the path of a list, such as results/rank_3/forward_ms: some keys name the rank, some name
 * the quantity, and the others only wrap it.
 */
#include <string.h>
#include <strings.h>

#include "sim/base/csv/cell.h"
#include "workloads/import/lists/lists.h"

#define DIGITS "0123456789"
#define RANK_WORDS " rank ranks worker workers gpu gpus process processes "
#define WRAPPERS " result results history ranks rank workers "

static void append(char *text, size_t size, const char *separator, const char *more)
{
    const size_t length = strlen(text);

    snprintf(text + length, size - length, "%s%s", length > 0 ? separator : "", more);
}

/* @param shorter  than the word */
static void replace(char *text, const char *word, const char *shorter)
{
    char *found = strstr(text, word);

    if (found) {
        const char *rest = found + strlen(word);
        memmove(stpcpy(found, shorter), rest, strlen(rest) + 1);
    }
}

static void find_keys(const struct pcs_lists *lists, int object, struct pcs_list_meaning *meaning)
{
    for (; object >= 0; object = lists->objects[object].parent) {
        const struct pcs_list_object *o = &lists->objects[object];
        for (int role = 0; role < PCS_LOG_KEYS; role++) {
            if (!meaning->keys[role] && o->keys[role] > 0)
                meaning->keys[role] = lists->pool.bytes + o->keys[role];
        }
        if (meaning->owner < 0 &&
            (o->is_record || o->keys[PCS_LOG_RANK] > 0 || o->keys[PCS_LOG_LOCAL_RANK] > 0))
            meaning->owner = object;
    }
}

/* @return whether the key names a rank, an epoch or a position, and nothing else */
static bool take_number(const char *key, struct pcs_list_meaning *meaning)
{
    const bool is_epoch = strncasecmp(key, "epoch", 5) == 0;
    const char *digits =
        is_epoch ? key + 5 + strspn(key + 5, " _-") : key + (*key == PCS_LISTS_POSITION);

    if (!strpbrk(key, DIGITS))
        return false;
    if (!digits[strspn(digits, DIGITS)]) {
        meaning->is_position |= *key == PCS_LISTS_POSITION;
        append(meaning->number, sizeof meaning->number, ":", digits);
        return true;
    }
    const struct pcs_log_name name = pcs_log_name_read(key);
    if (!name.about[0] || name.words[1] || name.unit_s > 0)
        return false;
    append(meaning->rank, sizeof meaning->rank, ":",
           name.is_global && !name.origin[0] && !strchr(name.about, ' ') ? name.about : key);
    return true;
}

/* "data" and "resnet" only wrap a step_time, but they are all that is known about a "time". */
static bool is_wrapper(const char *key, const char *leaf, bool is_above_owner)
{
    if (pcs_log_is_plain_time(key) && pcs_log_name_read(key).unit_s == 0)
        return pcs_log_is_duration(pcs_log_name_read(leaf).role);
    if (!is_above_owner && pcs_log_is_plain_time(leaf) && !pcs_log_has_word(key, WRAPPERS))
        return false;
    return strcmp(key, "data") == 0 ||
           (pcs_log_role_as_timer(key) == PCS_LOG_UNKNOWN && pcs_log_name_read(key).unit_s == 0);
}

static void find_name(const char *path, size_t owner_length, const char *column,
                      struct pcs_list_meaning *meaning)
{
    char copy[PCS_LISTS_PATH_SIZE], *rest = NULL;
    const char *keys[PCS_LISTS_PATH_SIZE / 2];
    int n = 0;

    strcpy(copy, path);
    for (char *key = strtok_r(copy, "/", &rest); key; key = strtok_r(NULL, "/", &rest)) {
        const bool is_number = take_number(key, meaning);
        /* "worker3" can be a host with numbered ranks, but "rank3" cannot. */
        meaning->numbers_ranks |= pcs_log_has_word(key, is_number ? " worker " : RANK_WORDS);
        if (!is_number)
            keys[n++] = key;
    }
    n -= n > 1 && pcs_log_name_read(keys[n - 1]).role == PCS_LOG_VALUE;
    for (int i = 0; i < n; i++) {
        if (i + 1 == n || (column && strchr(column, '/')) ||
            !is_wrapper(keys[i], keys[n - 1], (size_t)(keys[i] - copy) < owner_length))
            append(meaning->name, sizeof meaning->name, "/", keys[i]);
    }
    if (n == 0)
        strcpy(meaning->name, "value");
}

void pcs_list_find_meaning(const struct pcs_lists *lists, int list, const char *column,
                           struct pcs_list_meaning *meaning)
{
    const struct pcs_list *item = &lists->items[list];
    int exponent;

    *meaning = (struct pcs_list_meaning){.owner = -1};
    find_keys(lists, item->object, meaning);
    find_name(lists->pool.bytes + item->path,
              meaning->owner < 0 ? 0 : lists->objects[meaning->owner].path_length, column, meaning);
    if (!column && pcs_log_has_word(meaning->name, " durations latencies ")) {
        replace(meaning->name, "durations", "duration");
        replace(meaning->name, "latencies", "latency");
    }
    const struct pcs_log_name name = pcs_log_name_read(meaning->name);
    meaning->role = name.role;
    meaning->is_time = pcs_log_is_duration(name.role) || name.role == PCS_LOG_VALUE;
    if (column)
        meaning->is_time = pcs_log_option_may_name(column, meaning->name);
    const char *unit = meaning->keys[PCS_LOG_UNIT];
    meaning->keys[PCS_LOG_UNIT] = NULL;
    if (unit && name.unit_s == 0 && pcs_cell_read_unit(unit, &exponent) &&
        (meaning->is_time || pcs_log_is_duration(name.role)))
        meaning->unit = unit;
}

bool pcs_lists_are_wanted(const struct pcs_lists *lists, const struct pcs_import_options *options,
                          bool takes_any)
{
    for (int i = 0; i < lists->n; i++) {
        struct pcs_list_meaning meaning;
        if (lists->items[i].n < 2)
            continue;
        pcs_list_find_meaning(lists, i, options->column, &meaning);
        /* Beside the time of one step, a list of an unknown kind may be about its layers. */
        if (meaning.is_time && (!(lists->has_timed_records && lists->has_step) || options->column ||
                                (meaning.role >= PCS_LOG_WHOLE && meaning.role <= PCS_LOG_FORWARD)))
            return true;
        if (takes_any && !lists->has_timed_records && !lists->has_other_columns)
            return true;
    }
    return false;
}
