/*
 * The table of a report for a document.
 */
#include "sim/base/text/markup.h"
#include "sim/cli/report/report_table.h"

static void put_paragraph(const char *text, FILE *out)
{
    fputc('\n', out);
    pcs_markdown_put_text(text, out);
    fputc('\n', out);
}

static int write_document(const struct pcs_report *report, enum pcs_table_form form,
                          void (*put_note)(const char *text, FILE *out), FILE *out)
{
    [[gnu::cleanup(pcs_report_view_fini)]] struct pcs_report_view view;

    pcs_report_view_make(report, false, &view);
    pcs_report_write_table(report, &view, view.rows_n, form, out);
    pcs_string_add(&view.legend, "%s%s", pcs_string_separator(&view.legend, " "),
                   pcs_string_text(&view.certainty));
    put_note(pcs_string_text(&view.legend), out);
    for (int i = 0; i < view.decisive.items_n; i++)
        put_note(view.decisive.items[i], out);
    for (int i = 0; i < view.minor.items_n; i++)
        put_note(view.minor.items[i], out);
    return 0;
}

int pcs_report_latex(const struct pcs_report *report, FILE *out)
{
    fputs(PCS_LATEX_SIGNATURE " It needs \\usepackage{booktabs}.\n", out);
    return write_document(report, PCS_AS_LATEX, pcs_latex_put_comment, out);
}

int pcs_report_markdown(const struct pcs_report *report, FILE *out)
{
    return write_document(report, PCS_AS_MARKDOWN, put_paragraph, out);
}
