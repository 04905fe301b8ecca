#include "sim/cli/report/report_formats.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "analysis/report/report_wide.h"
#include "sim/cli/command.h"
#include "sim/cli/report/report_html.h"
#include "sim/cli/report/report_table.h"

#define REFUSE(...) (pcs_usage_refuse(&pcs_command_report.usage, __VA_ARGS__), nullptr)

static const struct pcs_report_format formats[] = {
    {"table", {"", "txt", "text", "log", "out"}, pcs_report_print},
    {"wide", {"csv"}, pcs_report_wide},
    {"csv", {}, pcs_report_csv},
    {"html", {"html", "htm"}, pcs_report_html},
    {"tex", {"tex"}, pcs_report_latex},
    {"md", {"md"}, pcs_report_markdown},
    {"pdf", {"pdf"}, nullptr},
    {"svg", {"svg"}, nullptr},
    {"png", {"png"}, nullptr},
    {},
};

/* No format is right for these, even if --format names one. */
static const char *const foreign[] = {"json", "xlsx", "xls", "ods", "gz", nullptr};

const char *pcs_report_extension(const char *path)
{
    const char *dot = path ? strrchr(path, '.') : nullptr;

    return dot && isalpha((unsigned char)dot[1]) && !strchr(dot, '/') ? dot + 1 : "";
}

static bool is_listed(const char *extension, const char *const *list)
{
    while (*list && strcasecmp(*list, extension) != 0)
        list++;
    return *list;
}

/** @return the end of the table if there is none */
static const struct pcs_report_format *find_named(const char *name)
{
    const struct pcs_report_format *format = formats;

    while (format->name && strcmp(format->name, name) != 0)
        format++;
    return format;
}

const struct pcs_report_format *pcs_report_format_choose(const char *name, const char *output,
                                                         const char *plot, bool detail)
{
    const char *extension = pcs_report_extension(output);
    const struct pcs_report_format *format = formats;

    while (format->name && !is_listed(extension, format->extensions))
        format++;
    const bool is_image = format->name && !format->write;
    if (plot)
        return is_image && !name
                   ? format
                   : REFUSE("--plot draws one figure; expected -o FILE.pdf, FILE.svg or FILE.png, "
                            "and no --format");
    if (name && !find_named(name)->write)
        return REFUSE("--format %s; expected table, csv, wide, html, tex or md; for an image, use "
                      "--plot METRIC -o FILE.pdf",
                      name);
    if (is_image)
        return REFUSE("-o %s: a report is text; for a figure, add --plot METRIC, such as --plot "
                      "speedup_goodput, or use --plots DIR",
                      output);
    if (is_listed(extension, foreign) || (!format->name && !name))
        return REFUSE("-o %s: a report is no .%s file; expected .csv, .html, .tex, .md or .txt, or "
                      ".pdf, .svg or .png with --plot%s",
                      output, extension,
                      strcasecmp(extension, "gz") == 0 ? "; to compress it, pipe it into gzip"
                      : is_listed(extension, foreign)  ? ""
                                                       : "; --format allows another name");
    if (name)
        return find_named(name);
    return detail && format->write == pcs_report_wide ? find_named("csv") : format;
}
