/*
 * pcollsim report: statistics over result folders.
 */
#define _GNU_SOURCE /* versionsort */
#include <dirent.h>
#include <limits.h>
#include <locale.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "analysis/report/report.h"
#include "analysis/timeline_json.h"
#include "sim/cli/command.h"
#include "sim/cli/output_file.h"
#include "sim/cli/report/report_page.h"
#include "sim/cli/report/report_table.h"
#include "sim/cli/signals.h"

struct report_options {
    const char *format, *by, *baseline, *output, *timeline;
    bool partial, detail;
};

#define VALUE(member) .offset = offsetof(struct report_options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "format", .argument = "FORMAT", .type = PCS_OPTION_TEXT, VALUE(format),
     .help = "table, csv or html; default: table"},
    {.name = "by", .argument = "KEY", .type = PCS_OPTION_TEXT, VALUE(by),
     .help = "group by kind and a key of the scenario, such as ranks; default: by all but the seed"},
    {.name = "baseline", .argument = "KIND", .type = PCS_OPTION_TEXT, VALUE(baseline),
     .help = "speed-up against the runs of this kind, paired by seed"},
    {.name = "detail", .type = PCS_OPTION_FLAG, VALUE(detail),
     .help = "all figures; in CSV also by rank and by step"},
    {.name = "partial", .type = PCS_OPTION_FLAG, VALUE(partial),
     .help = "accept runs that have not come to their end"},
    {.name = "output", .letter = 'o', .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(output),
     .help = "write there; default: -, that is stdout"},
    {.name = "timeline", .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(timeline),
     .help = "write what each rank did when, of one run, for Perfetto or chrome://tracing"},
    {.name = NULL},
};
/* clang-format on */

/** A way to write a report. */
struct format {
    const char *name;
    /** @return 0; -1 with errno; -2 after a message */
    int (*write)(const struct pcs_report *report, FILE *out);
};

static const struct format formats[] = {
    {"table", pcs_report_print},
    {"csv", pcs_report_csv},
    {"html", pcs_report_page},
    {NULL, NULL},
};

static const struct format *find_format(const char *name)
{
    for (const struct format *format = formats; format->name; format++) {
        if (strcmp(format->name, name) == 0)
            return format;
    }
    return NULL;
}

/* ---- what is read ------------------------------------------------------------------------- */

static bool has_file(const char *folder, const char *file)
{
    char path[PATH_MAX + 32];

    snprintf(path, sizeof path, "%s/%s", folder, file);
    return access(path, F_OK) == 0;
}

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

/** Add the runs of the result folders in a folder. @return 0, or -1 with the error filled */
static int add_inside(struct pcs_report *report, const char *folder, struct pcs_error *error)
{
    struct dirent **entries;
    const int n = scandir(folder, &entries, is_visible, versionsort), first = report->runs_n;
    char path[PATH_MAX];
    int rc = 0;

    for (int i = 0; i < n; i++) {
        snprintf(path, sizeof path, "%s/%s", folder, entries[i]->d_name);
        if (rc == 0 && has_file(path, "scenario.yaml"))
            rc = pcs_report_add(report, path, error);
        free(entries[i]);
    }
    if (n >= 0)
        free(entries);
    if (rc == 0 && report->runs_n == first)
        rc =
            pcs_error_set(error, "%s: no result folder, expected one, or a folder of them", folder);
    return rc;
}

/** Read all runs, and what follows from them. @return 0, or -1 with a message printed */
static int fill(struct pcs_report *report, int paths_n, char **paths)
{
    struct pcs_error error;
    char results[PATH_MAX + 32];
    struct stat found;
    int rc = 0;

    for (int i = 0; i < paths_n && rc == 0; i++) {
        const char *path = paths[i];
        const bool is_folder = stat(path, &found) == 0 && S_ISDIR(found.st_mode);
        snprintf(results, sizeof results, "%s/results.csv", path); /* of a sweep */
        if (!is_folder || has_file(path, "scenario.yaml"))
            rc = pcs_report_add(report, path, &error);
        else
            rc = has_file(path, "results.csv") ? pcs_report_add(report, results, &error)
                                               : add_inside(report, path, &error);
    }
    if (rc < 0 || pcs_report_finish(report, &error) < 0) {
        fprintf(stderr, "pcollsim report: %s\n", error.text);
        return -1;
    }
    for (int i = 0; i < report->runs_n; i++) {
        if (*report->runs[i].lacks)
            fprintf(stderr, "pcollsim report: %s: %s\n", report->runs[i].path,
                    report->runs[i].lacks);
    }
    if (*report->mixed)
        fprintf(stderr, "pcollsim report: %s\n", report->mixed);
    return 0;
}

/* ---- what is written ---------------------------------------------------------------------- */

struct written {
    const struct pcs_report *report;
    const struct format *format;
};

static int write_report(const void *context, FILE *out)
{
    const struct written *written = context;

    return written->format->write(written->report, out);
}

static int write_timeline(const void *context, FILE *out)
{
    struct pcs_error error;

    if (pcs_timeline_json(context, out, &error) == 0)
        return 0;
    fprintf(stderr, "pcollsim report: %s\n", error.text);
    return -2;
}

/** All that is asked for; the report itself when nothing else is, or when it is asked for too. */
static int write_all(const struct pcs_report *report, const struct format *format,
                     const struct report_options *values)
{
    const bool has_report = values->format || values->output || !values->timeline;
    const struct pcs_run *run = report->runs;
    struct pcs_signals signals;
    int code = PCS_EXIT_GOOD;

    if (values->timeline && (report->runs_n != 1 || !run->has_rounds)) {
        fprintf(stderr,
                "pcollsim report: --timeline: %d run%s; expected one with output.trace steps or "
                "rounds\n",
                report->runs_n, report->runs_n == 1 ? " without traces" : "s");
        return PCS_EXIT_BAD;
    }
    pcs_signals_hold(&signals);
    if (values->timeline)
        code = pcs_output_file_write("report", values->timeline, write_timeline, run);
    if (code == PCS_EXIT_GOOD && has_report)
        code = pcs_output_file_write("report", values->output ? values->output : "-", write_report,
                                     &(struct written){report, format});
    pcs_signals_release(&signals);
    return code;
}

static int run(void *parsed, int paths_n, char **paths)
{
    const struct report_options *values = parsed;
    const struct format *format = find_format(values->format ? values->format : "table");
    struct pcs_report report = {.options = {.is_partial_good = values->partial,
                                            .has_details = values->detail,
                                            .by = values->by,
                                            .baseline = values->baseline}};
    int code;

    if (!format)
        return pcs_usage_refuse(&pcs_command_report.usage,
                                "--format %s; expected table, csv or html", values->format);
    setlocale(LC_CTYPE, ""); /* names of folders, in the terminal's own characters */
    code = fill(&report, paths_n, paths) < 0 ? PCS_EXIT_BAD : write_all(&report, format, values);
    pcs_report_fini(&report);
    return code;
}

const struct pcs_command pcs_command_report = {
    .usage =
        {
            .name = "report",
            .synopsis = "DIR... [--format table|csv|html] [--by KEY] [--baseline KIND] [--detail]\n"
                        "                       [--partial] [--timeline FILE] [-o FILE]",
            .summary = "statistics over result folders",
            .details =
                "DIR is a result folder, a folder of result folders, or that of a sweep; or a\n"
                "results.csv alone. Traces may be packed with gzip.\n"
                "Runs that differ in their seed alone are one group, for which means are printed.\n"
                "docs/analysis.md defines the figures and their intervals.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1 << 20,
        },
    .values_size = sizeof(struct report_options),
    .run = run,
};
