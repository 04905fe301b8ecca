/*
 * Data files of delay models: what is refused, where, and what was expected.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <stdlib.h>
#include <string.h>

#include "workloads/table.h"

#define HISTOGRAM "bin_lo,bin_hi,count\n"

static FILE *text_in(const char *text)
{
    FILE *in = tmpfile();

    cr_assert(ne(ptr, in, NULL));
    fputs(text, in);
    rewind(in);
    return in;
}

Test(tables, bad_values_are_refused)
{
    static const struct {
        const char *text, *message;
    } bad[] = {
        {"", "1:1: no values"},
        {"\n\n", "3:1: no values"},
        {"# nothing\n", "2:1: no values"},
        {HISTOGRAM, "2:1: no values"},
        {HISTOGRAM "1,2,-3\n", "2:5: count is \"-3\", expected a number that is not negative"},
        {HISTOGRAM "1,2,nan\n", "2:5: count is \"nan\", expected a number"},
        {HISTOGRAM "1,2,inf\n", "2:5: count is \"inf\", expected a number"},
        {HISTOGRAM "1,2,0x10\n", "2:5: count is \"0x10\", expected a number"},
        {HISTOGRAM "1,2,1e999\n", "2:5: count is \"1e999\", expected a smaller number"},
        {HISTOGRAM "-1,2,3\n", "2:1: bin_lo is \"-1\""},
        {HISTOGRAM "1,2\n", "2:4: 2 fields, expected 3"},
        {HISTOGRAM "1,2,3,4\n", "2:7: more fields"},
        {HISTOGRAM "1,,3\n", "2:3: bin_hi is empty"},
        {HISTOGRAM "1,2,3\n\n2,2,1\n", "4:3: bin_hi is \"2\", expected more than bin_lo"},
        {HISTOGRAM "1,2,3\n3,2.5,1\n", "3:3: bin_hi is \"2.5\", expected more than bin_lo"},
        {HISTOGRAM "1,2,3\n1.98,3,1\n", "3:1: bin_lo is \"1.98\", expected 2, the end"},
        {HISTOGRAM "5,6,3\n1,2,1\n", "3:1: bin_lo is \"1\", expected bins in ascending order"},
        {HISTOGRAM "1,2,0\n2,3,0\n", "4:1: no counts"},
        {HISTOGRAM "1,2,3\ntotal,3\n", "3:8: 2 fields"},
        {"1\n2\nNaN\n", "3:1: value is \"NaN\""},
        {"value\n-1\n", "2:1: value is \"-1\""},
        {"1\n2,3\n", "2:3: more fields"},
        {HISTOGRAM "1,\"2,3\n", "2:3: quotes that do not end in this line"},
        {HISTOGRAM "1,2,\"3\"\"\n", "2:5: quotes that do not end in this line"},
        {"1,2\n", "1:4: 2 columns and no header, expected the 3 columns bin_lo, bin_hi, count"},
        {"# latency, count\n000004\t000100\n", "1:16: 2 columns and no header, expected the 3"},
        {"bins,of,what\n", "1:13: no column bin_lo in the header"},
        {"value\n100\n#DIV/0!\n300\n", "3:1: value is \"#DIV/0!\", expected a number"},
        {"#N/A\n100\n300\n", "1:1: value is \"#N/A\", expected a number"},
        {"value\n1,512\n1,403\n", "2:1: value is \"1,512\", which can mean 1.512 or 1512"},
        {"value\n1 s\n300 ms\n", "1:1: column value has units in its cells"},
        {"\x7f"
         "ELF\n",
         "1:1: control character"},
    };

    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        FILE *in = text_in(bad[i].text);
        struct pcs_delay_table *table;
        struct pcs_error error = {.text = ""};
        char message[128];
        snprintf(message, sizeof message, "t.csv:%s", bad[i].message);
        cr_expect(eq(int, pcs_delay_table_read(in, "t.csv", &table, &error), -1), "%s",
                  bad[i].text);
        cr_expect(eq(int, strncmp(error.text, message, strlen(message)), 0), "%s, not %s",
                  error.text, message);
        fclose(in);
    }
}

static struct pcs_delay_table *good(const char *text)
{
    FILE *in = text_in(text);
    struct pcs_delay_table *table;
    struct pcs_error error;

    cr_assert(eq(int, pcs_delay_table_read(in, "t.csv", &table, &error), 0), "%s", error.text);
    fclose(in);
    return table;
}

Test(tables, what_is_good)
{
    const char *const texts[] = {
        HISTOGRAM "1,2,3\n2,3,4\n",
        HISTOGRAM "1,2,3\r\n2,3,4\r\n",
        "1,2,3\n2,3,4",         /* no header, no end of line */
        " 1 ,\t2, 3 \n2,3,4\n", /* blanks */
        "\xef\xbb\xbf" HISTOGRAM "1,2,3\n2,3,4\n",
        "count,bin_hi,more,\"bin_lo\"\n3,2,,1\n4,3,x,\"2\"\n", /* by name, quotes */
        "# a\n" HISTOGRAM "# b\n1,2,3\n\n2,3,4\n",
        HISTOGRAM "1,2,3\n1.995,3,4\n", /* edges rounded by less than 1 % of the width */
        "BIN_LO;BIN_HI;COUNT\n1;2;1,5\n2;3;2\n",
        "Run 12\n\nBin Lo\tBin Hi\tCount\r1\t2\t900\r2\t3\t1,200\rTotal\t\t2,100\r",
        "# bin_lo bin_hi count\n1 2 3\n2 3 4\n",
        HISTOGRAM "1,2,1.5\n2,3,2e0\n",
    };

    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        struct pcs_delay_table *table = good(texts[i]);
        cr_assert(ne(ptr, table->bins, NULL));
        cr_assert(eq(sz, table->n, 2));
        cr_assert(epsilon_eq(dbl, pcs_histogram_quantile(table, 3.0 / 7), 2, 1e-12), "%s",
                  texts[i]);
        cr_assert(eq(dbl, pcs_histogram_quantile(table, 0), 1));
        cr_assert(eq(dbl, pcs_histogram_quantile(table, 1), 3));
        pcs_delay_table_destroy(table);
    }
}

/* Nothing is ever drawn from a bin without a count, also not at its edges. */
Test(tables, empty_bins_are_never_hit)
{
    struct pcs_delay_table *table = good(HISTOGRAM "0,1,0\n1,2,1\n2,3,0\n5,6,1\n6,9,0\n");

    for (int i = 0; i <= 1000; i++) {
        const double x = pcs_histogram_quantile(table, i / 1000.0);
        const bool is_hit = (x >= 1 && x <= 2) || (x >= 5 && x <= 6);
        cr_assert(is_hit, "%g at %d", x, i);
    }
    cr_assert(eq(dbl, table->max, 6));
    pcs_delay_table_destroy(table);
}
