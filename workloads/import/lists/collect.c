/*
 * Collects the lists of numbers from a stream of JSON tokens, together with the scalars that say
 * whose lists they are. An object without lists is forgotten when it ends.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/text/allocate.h"
#include "workloads/import/lists/lists.h"

void pcs_lists_fini(struct pcs_lists *lists)
{
    free(lists->items);
    free(lists->objects);
    pcs_string_fini(&lists->pool);
    free(lists->key_roles);
    pcs_dictionary_fini(&lists->key_names);
    *lists = (struct pcs_lists){};
}

/* @return the position of the copy, which is never 0 */
static size_t keep(struct pcs_lists *lists, const char *text)
{
    if (lists->pool.length == 0)
        pcs_string_add_bytes(&lists->pool, "", 1);
    const size_t position = lists->pool.length;
    pcs_string_add_bytes(&lists->pool, text, strlen(text) + 1);
    return position;
}

static enum pcs_log_role role_of_key(struct pcs_lists *lists)
{
    int known = lists->key_names.n;
    const int i = pcs_dictionary_add_text(&lists->key_names, lists->key);

    if (i == known)
        *PCS_PUSH(lists->key_roles, known) = pcs_log_has_word(lists->key, " unit units ")
                                                 ? PCS_LOG_UNIT
                                                 : pcs_log_name_read(lists->key).role;
    return lists->key_roles[i];
}

/* A scalar step is a total, and "dp": 8 is the size of a group. */
static void add_scalar(struct pcs_lists *lists, int object, const char *text)
{
    const enum pcs_log_role role = role_of_key(lists);

    if (role == PCS_LOG_OTHER || role >= PCS_LOG_KEYS || role == PCS_LOG_STEP ||
        role == PCS_LOG_METRIC || role == PCS_LOG_VALUE || strlen(lists->key) == 2)
        return;
    if (lists->objects[object].keys[role] == 0)
        lists->objects[object].keys[role] = keep(lists, text);
}

static void add_element(struct pcs_lists *lists, struct pcs_list_level *level, const char *text,
                        int line)
{
    struct pcs_cell_number number;

    if (level->elements++ == 0 &&
        (pcs_cell_read_number(text, &number) || pcs_cell_is_missing(text))) {
        lists->path[level->path_length] = '\0';
        const size_t path = keep(lists, lists->path);
        level->list = lists->n;
        *PCS_PUSH(lists->items, lists->n) = (struct pcs_list){
            .path = path, .values = lists->pool.length, .object = level->object, .line = line};
    }
    if (level->list >= 0) {
        keep(lists, text);
        lists->items[level->list].n++;
    }
}

static void extend_path(struct pcs_lists *lists, struct pcs_list_level *level, const char *name)
{
    char *end = lists->path + level->path_length;

    snprintf(end, sizeof lists->path - level->path_length, "%s%s", end > lists->path ? "/" : "",
             name);
    level->path_length += strlen(end);
}

static void open_level(struct pcs_lists *lists, struct pcs_list_level *outer, bool is_array)
{
    struct pcs_list_level level = {.is_array = is_array,
                                   .object = outer ? outer->object : -1,
                                   .list = -1,
                                   .lists_before = lists->n,
                                   .path_length = outer ? outer->path_length : 0,
                                   .pool_before = lists->pool.length};
    char position[24];

    if (outer && !outer->is_array) {
        extend_path(lists, &level, lists->key);
    } else if (outer && is_array) {
        snprintf(position, sizeof position, "%c%zu", PCS_LISTS_POSITION, outer->elements);
        extend_path(lists, &level, position);
    }
    if (outer)
        outer->elements++;
    if (!is_array) {
        *PCS_PUSH(lists->objects, lists->objects_n) =
            (struct pcs_list_object){.parent = level.object,
                                     .path_length = level.path_length,
                                     .is_record = !outer || outer->is_array};
        level.object = lists->objects_n - 1;
    }
    lists->levels[lists->depth - 1] = level;
}

static void close_level(struct pcs_lists *lists, const struct pcs_list_level *level)
{
    if (!level->is_array && lists->n == level->lists_before) {
        lists->objects_n = level->object;
        lists->pool.length = level->pool_before;
    }
}

void pcs_lists_add_token(struct pcs_lists *lists, enum pcs_json_token token, const char *text,
                         int line)
{
    const int change = pcs_json_depth_change(token);
    struct pcs_list_level *level = lists->depth > 0 ? &lists->levels[lists->depth - 1] : NULL;

    if (token == PCS_JSON_END)
        return;
    if (change > 0 && level && level->list >= 0 && lists->ignored_depth == 0) {
        add_element(lists, level, "[...]", line); /* which is refused in a list of times */
        lists->ignored_depth = 1;
    } else if (lists->ignored_depth > 0 || (change > 0 && lists->depth == PCS_LISTS_DEPTH_MAX)) {
        lists->ignored_depth += change;
    } else if (change > 0) {
        lists->depth++;
        open_level(lists, level, token == PCS_JSON_ARRAY);
    } else if (level && change < 0) {
        close_level(lists, level);
        lists->depth--;
    } else if (token == PCS_JSON_KEY) {
        strcpy(lists->key, text);
    } else if (level && level->is_array) {
        add_element(lists, level, text, line);
    } else if (level) {
        add_scalar(lists, level->object, text);
    }
}
