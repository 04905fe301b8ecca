#include "analysis/report/view/paragraph.h"

#include "sim/base/text/terminal.h"

int pcs_paragraph_print(const char *text, FILE *out)
{
    if (out)
        pcs_wrap_paragraph(text, pcs_terminal_paragraph(out), out);
    return pcs_wrap_paragraph(text, (struct pcs_wrap){.width = PCS_TEXT_COLUMNS}, NULL);
}
