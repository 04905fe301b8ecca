#include "sim/cli/report/report_documents.h"

#include "sim/base/text/markup.h"
#include "sim/cli/report/report_table.h"

static void put_paragraph(const char *text, FILE *out)
{
    fputc('\n', out);
    pcs_markdown_put_text(text, out);
    fputc('\n', out);
}

static void write_markdown(struct pcs_text_table *table, FILE *out)
{
    pcs_text_table_write(table, true, out);
}

static int write_document(const struct pcs_report *report, pcs_table_writer *write_table,
                          void (*put_note)(const char *text, FILE *out), FILE *out)
{
    [[gnu::cleanup(pcs_report_view_fini)]] struct pcs_report_view view;

    pcs_report_view_make(report, false, &view);
    pcs_report_write_table(report, &view, view.rows_n, write_table, out);
    pcs_string_add(&view.legend, "%s%s", pcs_string_separator(&view.legend, " "),
                   pcs_string_text(&view.certainty));
    put_note(pcs_string_text(&view.legend), out);
    for (int i = 0; i < view.decisive.items_n; i++)
        put_note(view.decisive.items[i], out);
    for (int i = 0; i < view.minor.items_n; i++)
        put_note(view.minor.items[i], out);
    if (report->mixed.length > 0)
        put_note(pcs_string_text(&report->mixed), out);
    return 0;
}

int pcs_report_latex(const struct pcs_report *report, FILE *out)
{
    fputs(PCS_LATEX_SIGNATURE " It needs \\usepackage{booktabs}.\n", out);
    return write_document(report, pcs_text_table_write_latex, pcs_latex_put_comment, out);
}

int pcs_report_markdown(const struct pcs_report *report, FILE *out)
{
    return write_document(report, write_markdown, put_paragraph, out);
}
