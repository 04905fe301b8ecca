/*
 * Finds logs that consist of a file for each rank and metric, without a telling header, such as
 * r0-comptime.log, comm_rank0.txt or forward/0.txt.
 *
 * A path is cut into words and numbers. The numbers, with the words that belong to them, name the
 * rank, and the other words name the metric. The names are used only if a rank has files of
 * different kinds of metric, because a file name alone says little about what was timed.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"
#include "workloads/import/names.h"

#define DIGITS "0123456789"
#define EXTENSIONS " csv tsv tab psv txt dat log out gz "

struct word {
    size_t uses;  /* the files whose paths have it */
    int last_use; /* the last of these, counted from 1 */
    enum pcs_log_role role;
    bool is_time; /* it is a unit, or a word such as "time" */
    bool is_extension;
};

struct search {
    struct pcs_import *import;
    const struct pcs_sheet *sheets;
    size_t files_n, directory; /* the length of the directory that has all candidates */
    struct pcs_dictionary spellings;
    struct word *words;
};

static bool has_no_names(const struct pcs_sheet *sheet)
{
    return sheet->file && (!sheet->has_header || sheet->header_is_comment);
}

/* A header such as "step,time_ms" does not say which time it is. */
static bool has_plain_header(const struct pcs_sheet *sheet)
{
    if (!sheet->has_header || sheet->columns_n == 0 || sheet->columns_n > 2)
        return false;
    const char *last = sheet->columns[sheet->columns_n - 1].name;
    return pcs_log_name_read(last).role == PCS_LOG_WHOLE && pcs_log_is_plain_time(last) &&
           !strpbrk(last, DIGITS);
}

static bool is_candidate(const struct pcs_sheet *sheet)
{
    return (has_no_names(sheet) || has_plain_header(sheet)) && pcs_logs_may_hold_times(sheet);
}

/* The digit of h2d or p2p is no number. */
static size_t word_length(const char *text)
{
    size_t n = 0;

    while (isalpha((unsigned char)text[n]) &&
           !(n > 0 && isupper((unsigned char)text[n]) && islower((unsigned char)text[n - 1])))
        n++;
    return n == 1 && text[1] == '2' && strchr("hdp", *text) && text[2] && strchr("hdp", text[2]) &&
                   !isalnum((unsigned char)text[3])
               ? 3
               : n;
}

static struct word *find_word(struct search *s, const char *text, size_t length)
{
    int known = s->spellings.n;
    const int i = pcs_dictionary_add(&s->spellings, text, length);

    if (i == known) {
        const char *word = pcs_dictionary_key(&s->spellings, i);
        *PCS_PUSH(s->words, known) =
            (struct word){.role = pcs_log_role_as_timer(word),
                          .is_time = pcs_log_is_plain_time(word),
                          .is_extension = pcs_log_has_word(word, EXTENSIONS)};
    }
    return &s->words[i];
}

static void count_words(struct search *s, int file)
{
    for (const char *c = s->sheets[file].file + s->directory; *c;) {
        const size_t length = word_length(c);
        struct word *word = length > 0 ? find_word(s, c, length) : NULL;
        if (word && word->last_use != file + 1) {
            word->uses++;
            word->last_use = file + 1;
        }
        c += length > 0 ? length : 1;
    }
}

/* A word in all paths, such as the name of the job, belongs to the metric only if it is a timer. */
static bool names_metric(const struct search *s, const struct word *word, const char *end)
{
    const bool is_timer = word->role >= PCS_LOG_WHOLE && word->role <= PCS_LOG_COMMUNICATION;

    if (word->is_time)
        return true;
    if (word->uses == s->files_n)
        return is_timer && word->role != PCS_LOG_PART && word->role != PCS_LOG_WHOLE;
    return word->role != PCS_LOG_UNKNOWN || !isdigit((unsigned char)*end);
}

/* In a file's name, a bare word such as "load" is a timer, and so is "step" unless it counts. */
static char *name_metric(const char *words, const struct pcs_sheet *sheet)
{
    const enum pcs_log_role role = pcs_log_name_read(words).role;
    const bool may_count = sheet->columns_n == 1 && sheet->columns[0].fractions == 0;
    const bool is_timer = (role == PCS_LOG_OTHER || (role == PCS_LOG_STEP && !may_count)) &&
                          pcs_log_role_as_timer(words) != PCS_LOG_UNKNOWN;

    return pcs_text_format("%s%s%s", words, is_timer && *words ? "_" : "", is_timer ? "time" : "");
}

static void split_path(struct search *s, struct pcs_import_file *file,
                       const struct pcs_sheet *sheet)
{
    char words[PCS_LOG_NAME_SIZE] = "", *rank = file->rank_path = pcs_text_copy(file->path);
    const char *own = NULL; /* the words from the first one that not all paths have */

    rank += s->directory;
    for (const char *c = file->path + s->directory; *c;) {
        const size_t length = word_length(c), used = strlen(words);
        const struct word *word = length > 0 ? find_word(s, c, length) : NULL;
        const bool is_extension = word && word->is_extension && c > file->path && c[-1] == '.';
        if (word && !is_extension && names_metric(s, word, c + length)) {
            own = !own && word->uses < s->files_n ? words + used : own;
            snprintf(words + used, sizeof words - used, "%s%.*s", used > 0 ? "_" : "", (int)length,
                     c);
        } else if (word && !is_extension) {
            rank = (char *)memcpy(rank, c, length) + length;
        } else if (isdigit((unsigned char)*c) ||
                   (!word && rank > file->rank_path && isalnum((unsigned char)rank[-1]))) {
            *rank++ = isdigit((unsigned char)*c) || *c == '/' ? *c : '-';
        }
        c += length > 0 ? length : 1;
    }
    while (rank > file->rank_path + s->directory && !isalnum((unsigned char)rank[-1]))
        rank--;
    *rank = '\0';
    /* timing_rank0_loss.txt holds losses, unlike rank0_loss_time.txt. */
    own = own ? own + (*own == '_') : words;
    file->metric = name_metric(pcs_log_name_read(own).role == PCS_LOG_NO_TIME ? own : words, sheet);
}

/* @return whether a rank has files of two kinds, of which one is a known time */
static bool have_several_metrics(const struct search *s)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary ranks = {};
    [[gnu::cleanup(pcs_free)]] enum pcs_log_role *roles = PCS_NEW(enum pcs_log_role, s->files_n);
    bool found = false;

    for (int i = 0; i < s->import->files_n && !found; i++) {
        const struct pcs_import_file *file = &s->import->files[i];
        if (!file->metric)
            continue;
        const int known = ranks.n, rank = pcs_dictionary_add_text(&ranks, file->rank_path);
        const enum pcs_log_role role = pcs_log_name_read(file->metric).role;
        if (rank == known)
            roles[rank] = role;
        else if (role != roles[rank])
            found = (pcs_log_is_duration(role) && role != PCS_LOG_UNKNOWN) ||
                    (pcs_log_is_duration(roles[rank]) && roles[rank] != PCS_LOG_UNKNOWN);
    }
    return found;
}

static bool differ_in_words(const char *a, const char *b)
{
    for (;; a++, b++) {
        a += strspn(a, DIGITS);
        b += strspn(b, DIGITS);
        if (*a != *b || !*a)
            return *a != *b;
    }
}

/* The usual case of one file for each rank needs no closer look. */
static bool may_name_metrics(const struct pcs_import *import, const struct pcs_sheet *sheets)
{
    const char *first = NULL;

    for (int i = 0; i < import->files_n; i++) {
        if (!sheets[i].file || (sheets[i].columns_n > 2 && !has_no_names(&sheets[i])))
            continue;
        first = first ? first : sheets[i].file;
        if (differ_in_words(first, sheets[i].file))
            return true;
    }
    return false;
}

static void find_candidates(struct search *s)
{
    const char *first = NULL;

    for (int i = 0; i < s->import->files_n; i++) {
        if (!is_candidate(&s->sheets[i]))
            continue;
        const char *path = s->sheets[i].file;
        if (s->files_n++ == 0) {
            first = path;
            s->directory = strlen(path);
        }
        while (s->directory > 0 &&
               (first[s->directory - 1] != '/' || strncmp(path, first, s->directory) != 0))
            s->directory--;
    }
}

/* @return as have_several_metrics() */
static bool name_files(struct search *s)
{
    for (int i = 0; i < s->import->files_n; i++) {
        if (is_candidate(&s->sheets[i]))
            count_words(s, i);
    }
    for (int i = 0; i < s->import->files_n; i++) {
        if (is_candidate(&s->sheets[i]))
            split_path(s, &s->import->files[i], &s->sheets[i]);
    }
    return have_several_metrics(s);
}

/* Two names for one phase may also be the files of two hosts, as in a/compute0 and b/compute0. */
static int check_phases(struct pcs_import *import)
{
    const struct pcs_import_file *first[PCS_LOG_PART] = {NULL};

    for (const struct pcs_import_file *file = import->files; file < import->files + import->files_n;
         file++) {
        const struct pcs_log_name name = pcs_log_name_read(file->metric ? file->metric : "");
        if (name.role < PCS_LOG_COMPUTE || name.role >= PCS_LOG_PART)
            continue;
        const struct pcs_import_file *other = first[name.role] =
            first[name.role] ? first[name.role] : file;
        const struct pcs_log_name of_other = pcs_log_name_read(other->metric);
        if (strcmp(name.words, of_other.words) != 0 && !pcs_log_name_is_inside(&name, &of_other) &&
            !pcs_log_name_is_inside(&of_other, &name))
            return pcs_import_refuse(import, file->path,
                                     "its name gives the same phase as %s; expected a number for "
                                     "each host, or --column '%s + %s' for two parts of the phase",
                                     other->path, other->metric, file->metric);
    }
    return 0;
}

/* A header is renamed here. Without one, the column of times is not known until later. */
static void apply_name(struct pcs_import *import, struct pcs_import_file *file,
                       struct pcs_sheet *sheet)
{
    char name[PCS_LOG_NAME_SIZE];

    if (!pcs_log_is_duration(pcs_log_name_read(file->metric).role) &&
        !pcs_log_option_may_name(import->options->column, file->metric)) {
        pcs_import_skip(import, file, "its name is not that of a time in a step");
        pcs_sheet_fini(sheet);
    }
    if (!has_plain_header(sheet))
        return;
    snprintf(name, sizeof name, "%s_%s", file->metric, sheet->columns[sheet->columns_n - 1].name);
    pcs_sheet_rename(sheet, sheet->columns_n - 1, name);
}

int pcs_metric_files_find(struct pcs_import *import, struct pcs_sheet *sheets)
{
    const struct pcs_import_options *options = import->options;
    struct search s = {.import = import, .sheets = sheets};

    if ((options->rank_column && pcs_log_has_word(options->rank_column, " file ")) ||
        !may_name_metrics(import, sheets))
        return 0;
    find_candidates(&s);
    const bool found = s.files_n > 1 && name_files(&s);
    pcs_dictionary_fini(&s.spellings);
    free(s.words);
    if (found && !options->column && check_phases(import) < 0)
        return -1;
    for (int i = 0; i < import->files_n; i++) {
        struct pcs_import_file *file = &import->files[i];
        if (found && file->metric)
            apply_name(import, file, &sheets[i]);
        if (!found) {
            free(file->metric);
            free(file->rank_path);
            file->metric = file->rank_path = NULL;
        }
    }
    return 0;
}
