/*
 * Chooses the files of a directory whose times count.
 *
 * A directory often holds the same run several times: as tables, as a summary in JSON, and as
 * console output. Tables and profiles come first. Lists are read only if those have no times, and
 * console output only if no other file has any.
 */
#include <string.h>

#include "workloads/import/internal.h"
#include "workloads/import/names.h"

/* Such as step_3 or time_3, in a table with a column for each step or rank. */
static bool is_numbered_column(const char *name)
{
    return strpbrk(name, "0123456789") &&
           pcs_log_has_word(name, " step iter iteration batch it itr time ");
}

/* Unlike pcs_logs_may_hold_times(), this is not satisfied by a table of steps and losses. */
static bool has_time_column(const struct pcs_import *import, const struct pcs_sheet *sheet)
{
    if (!sheet->has_header || sheet->header_is_comment)
        return pcs_logs_may_hold_times(sheet);
    for (int i = 0; i < sheet->columns_n; i++) {
        const char *name = sheet->columns[i].name;
        const enum pcs_log_role role = pcs_log_name_read(name).role;
        if (pcs_log_option_may_name(import->options->column, name) ||
            ((pcs_log_is_duration(role) || sheet->columns[i].with_unit > 0) &&
             pcs_logs_may_hold_times(sheet)))
            return true;
        if (sheet->rows > 1 &&
            (role == PCS_LOG_VALUE || pcs_log_is_duration(pcs_log_name_read_averaged(name).role) ||
             is_numbered_column(name)))
            return true;
    }
    return false;
}

/* A single row is a summary of the run. */
static bool have_times(const struct pcs_import *import, const struct pcs_sheet *sheets)
{
    size_t rows = import->times_n;

    for (int i = 0; i < import->files_n && rows < 2; i++) {
        if (sheets[i].file && has_time_column(import, &sheets[i]))
            rows += sheets[i].rows;
    }
    return rows > 1;
}

static void skip(struct pcs_import *import, struct pcs_import_file *file, const char *why)
{
    pcs_import_refuse(import, file->path, "%s", why);
    pcs_import_skip(import, file, import->error->text);
}

static int read_deferred(struct pcs_import *import, struct pcs_sheet *sheets,
                         enum pcs_import_format format)
{
    int needs_them = -1; /* not known yet */
    bool has_read = false;

    for (int i = 0; i < import->files_n; i++) {
        struct pcs_import_file *file = &import->files[i];
        if (!file->is_deferred || file->format != format)
            continue;
        needs_them = needs_them < 0 ? !have_times(import, sheets) : needs_them;
        if (!needs_them)
            skip(import, file,
                 format == PCS_FORMAT_LISTS ? "JSON lists beside tables or profiles"
                                            : "console output beside other logs");
        else if (pcs_import_read_file(import, file, &sheets[i]) < 0)
            return -1;
        has_read |= file->is_read;
    }
    for (int i = 0; has_read && i < import->files_n; i++) {
        if (sheets[i].file && import->files[i].is_optional && import->files[i].format != format &&
            sheets[i].rows > 0) {
            pcs_sheet_fini(&sheets[i]);
            skip(import, &import->files[i], "no table of step times");
        }
    }
    return 0;
}

/* Unlike has_time_column(), this is not satisfied by averages or dates. */
static bool times_several_steps(const struct pcs_sheet *sheet)
{
    for (int i = 0; i < sheet->columns_n; i++) {
        if (sheet->columns[i].numbers > 1 &&
            pcs_log_is_duration(pcs_log_name_read(sheet->columns[i].name).role))
            return true;
    }
    return false;
}

static bool is_summary(const struct pcs_import *import, const struct pcs_import_file *file,
                       const struct pcs_sheet *sheet)
{
    return file->is_optional && file->format == PCS_FORMAT_RECORDS && sheet->rows == 1 &&
           pcs_log_has_word(strrchr(file->path, '/'), " summary result results final stats ") &&
           has_time_column(import, sheet);
}

/* Beside tables of steps, the totals in a rank's summary would count as one more step. If the
   summaries outnumber those steps, they may be the steps themselves. */
static void skip_summaries(struct pcs_import *import, struct pcs_sheet *sheets)
{
    size_t steps = 0, summaries = 0;

    for (int i = 0; i < import->files_n; i++) {
        steps += times_several_steps(&sheets[i]) ? sheets[i].rows : 0;
        summaries += is_summary(import, &import->files[i], &sheets[i]);
    }
    for (int i = 0; steps > summaries && !import->options->column && i < import->files_n; i++) {
        if (is_summary(import, &import->files[i], &sheets[i])) {
            pcs_sheet_fini(&sheets[i]);
            skip(import, &import->files[i], "a summary beside tables of steps");
        }
    }
}

int pcs_import_read_files(struct pcs_import *import, struct pcs_sheet *sheets)
{
    for (int i = 0; i < import->files_n; i++) {
        if (pcs_import_read_file(import, &import->files[i], &sheets[i]) < 0)
            return -1;
    }
    skip_summaries(import, sheets);
    return read_deferred(import, sheets, PCS_FORMAT_LISTS) < 0
               ? -1
               : read_deferred(import, sheets, PCS_FORMAT_CONSOLE);
}
