/*
 * JSON that has a list for each kind of time, such as {"rank": 0, "step_times": [0.41, 0.39]}.
 *
 * Only the whole file shows whether its records or its lists hold the steps, and a pipe cannot be
 * read twice. The lists are therefore collected from the tokens that the reader of records passes
 * (collect.c). paths.c names them, and table.c makes a row of each position.
 */
#ifndef PCS_WORKLOADS_IMPORT_LISTS_LISTS_H
#define PCS_WORKLOADS_IMPORT_LISTS_LISTS_H

#include "workloads/import/internal.h"
#include "workloads/import/json.h"
#include "workloads/import/names.h"

#define PCS_LISTS_DEPTH_MAX 12
#define PCS_LISTS_PATH_SIZE 768
/** Precedes the position of a list in a list of lists, as a component of its path. */
#define PCS_LISTS_POSITION '\001'

/** A JSON object that contains lists. Texts are given by their positions in the pool. */
struct pcs_list_object {
    int parent;                /**< or -1 */
    size_t path_length;        /**< of its own path */
    bool is_record;            /**< it stands in an array, or at the top */
    size_t keys[PCS_LOG_KEYS]; /**< the values of its scalars such as the rank, or 0 */
};

struct pcs_list {
    size_t path;   /**< the keys that lead to it, joined by slashes */
    size_t values; /**< the first of n texts that follow each other */
    size_t n;
    int object; /**< the innermost one, or -1 */
    int line;
};

/** Starts zeroed. */
struct pcs_lists {
    struct pcs_list *items;
    struct pcs_list_object *objects;
    int n, objects_n;
    struct pcs_string pool;
    bool has_timed_records; /**< the records have a time of their own, beside the lists */
    bool has_step;          /**< the records have the number of a step */
    bool has_other_columns; /**< there are several records, with more than ranks and steps */

    /* The position in the file. */
    struct pcs_list_level {
        bool is_array;
        int object, list, lists_before;
        size_t path_length, pool_before, elements;
    } levels[PCS_LISTS_DEPTH_MAX];
    int depth;          /**< not 0 after the end of a file that was cut off */
    long ignored_depth; /**< inside a value that is too deep, or that interrupts a list */
    char path[PCS_LISTS_PATH_SIZE], key[PCS_JSON_TEXT_MAX + 1];
    struct pcs_dictionary key_names;
    enum pcs_log_role *key_roles; /**< one for each of key_names */
};

/** Read JSON records as the rows of a sheet.
 *  @param lists  gets the file's lists of numbers, unless the records are those of single steps */
int pcs_records_read(struct pcs_sheet *sheet, FILE *in, struct pcs_lists *lists);

/** @param text  of a key, a string or a word */
void pcs_lists_add_token(struct pcs_lists *lists, enum pcs_json_token token, const char *text,
                         int line);

/** Release the memory and leave the lists empty. */
void pcs_lists_fini(struct pcs_lists *lists);

/** What the path of a list and the objects around it say. */
struct pcs_list_meaning {
    char name[PCS_LOG_NAME_SIZE]; /**< of its column */
    enum pcs_log_role role;
    bool is_time;                     /**< a duration; with --column, one that it names */
    const char *keys[PCS_LOG_KEYS];   /**< the scalars of the objects around it, or NULL */
    const char *unit;                 /**< of its values, from a scalar; or NULL */
    int owner;                        /**< the innermost object that is a record or has a rank */
    char rank[PCS_LISTS_PATH_SIZE];   /**< from keys such as "rank3", or empty */
    char number[PCS_LISTS_PATH_SIZE]; /**< from a key such as "3" or a position, or empty */
    bool numbers_ranks;               /**< a key such as "gpus" says that the numbers are ranks */
    bool is_position;                 /**< the number is a position in a list of lists */
};

void pcs_list_find_meaning(const struct pcs_lists *lists, int list, const char *column,
                           struct pcs_list_meaning *meaning);

/** @param takes_any  lists without the name of a time count too, so that an error can list them
 *  @return whether the lists, and not the records, are the log */
bool pcs_lists_are_wanted(const struct pcs_lists *lists, const struct pcs_import_options *options,
                          bool takes_any);

/** Fill an empty sheet, and tell the user which lists are left out.
 *  @return 0, or -1 with the import's error */
int pcs_lists_make_table(const struct pcs_lists *lists, struct pcs_import *import,
                         struct pcs_sheet *sheet);

#endif
