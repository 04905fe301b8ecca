/*
 * Parts of a page: texts, numbers, and the markup made of them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "analysis/html/labels.h"
#include "analysis/html/page.h"
#include "analysis/html/timelines.h"
#include "analysis/time_text.h"
#include "sim/base/text/utf8.h"

/** What is written, to free(). */
struct written {
    char *text;
    size_t size;
    FILE *out;
};

static void begin(struct written *written)
{
    written->out = open_memstream(&written->text, &written->size);
    cr_assert(written->out != NULL);
}

static void expect_text(const char *text, const char *expected)
{
    struct written written;

    begin(&written);
    pcs_page_text(written.out, text);
    fclose(written.out);
    cr_expect(eq(str, written.text, (char *)expected));
    free(written.text);
}

Test(html, texts_are_good_utf8)
{
    expect_text("", "");
    expect_text("a\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80", "a\xc3\xa4\xe2\x82\xac\xf0\x9f\x98\x80");
    expect_text("\xff\xc3", "\xef\xbf\xbd\xef\xbf\xbd");
    expect_text("a\n\x01\x7f", "a\xef\xbf\xbd\xef\xbf\xbd\xef\xbf\xbd");
}

Test(html, utf8_is_what_the_rfc_says)
{
    cr_expect(eq(int, pcs_utf8_length("a"), 1));
    cr_expect(eq(int, pcs_utf8_length(""), 0));
    cr_expect(eq(int, pcs_utf8_length("\xdf\xbf"), 2));
    cr_expect(eq(int, pcs_utf8_length("\xef\xbf\xbf"), 3));
    cr_expect(eq(int, pcs_utf8_length("\xf4\x8f\xbf\xbf"), 4));
    cr_expect(eq(int, pcs_utf8_length("\xc1\xbf"), 0), "overlong");
    cr_expect(eq(int, pcs_utf8_length("\xe0\x9f\xbf"), 0), "overlong");
    cr_expect(eq(int, pcs_utf8_length("\xf0\x8f\xbf\xbf"), 0), "overlong");
    cr_expect(eq(int, pcs_utf8_length("\xed\xa0\x80"), 0), "a surrogate");
    cr_expect(eq(int, pcs_utf8_length("\xf4\x90\x80\x80"), 0), "beyond U+10FFFF");
    cr_expect(eq(int, pcs_utf8_length("\xe2\x82"), 0), "cut off");
    cr_expect(eq(int, pcs_utf8_length("\x80"), 0), "a middle alone");
}

Test(html, markup_is_text)
{
    expect_text("<b> & \"c\" 'd' &lt;", "&#60;b&#62; &#38; &#34;c&#34; &#39;d&#39; &#38;lt;");
}

Test(html, a_number_stays_with_its_unit)
{
    expect_text("95 % of 31.5 ms, not 4 steps", "95&nbsp;% of 31.5&nbsp;ms, not 4 steps");
    expect_text("in s 3 sizes, a %", "in s 3 sizes, a %");
}

Test(html, times_have_two_or_three_digits)
{
    static const struct {
        double time_s;
        const char *text;
    } cases[] = {{6.46, "6.5 s"},      {31.49, "31.5 s"}, {0.9996, "1.0 s"}, {0.1254, "125 ms"},
                 {14.6e-6, "14.6 us"}, {3e-10, "0.3 ns"}, {0, "0.0 ns"},     {8000, "8000 s"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct pcs_time_unit unit = pcs_time_unit(cases[i].time_s);
        char text[PCS_TIME_TEXT_SIZE];
        cr_expect(
            eq(str, (char *)pcs_time_text(&unit, cases[i].time_s, text), (char *)cases[i].text));
    }
}

Test(html, marks_are_at_round_numbers)
{
    cr_expect(epsilon_eq(dbl, pcs_nice_step(25, 6), 5, 1e-12));
    cr_expect(epsilon_eq(dbl, pcs_nice_step(0.0126, 4), 0.005, 1e-12));
    cr_expect(epsilon_eq(dbl, pcs_nice_step(10, 10), 1, 1e-12));
    cr_expect(eq(int, pcs_time_unit_of_marks(0, 0).digits, 0), "nothing takes time");
}

static void expect_in(const char *text, const char *part)
{
    cr_expect(strstr(text, part) != NULL, "not there: %s", part);
}

Test(html, a_page_shows_names_as_text)
{
    const char *name = "<b>&";
    struct written page;

    begin(&page);
    pcs_page_begin(page.out, &(struct pcs_page_answer){.subject = name,
                                                       .headline = "A <b>& C",
                                                       .emphasis = name,
                                                       .price = "A price.",
                                                       .certainty = ""});
    pcs_page_table(page.out, "bars", name);
    pcs_page_element(page.out, PCS_HEADING, "%s", name);
    pcs_page_row(page.out, true, name);
    pcs_page_bar(page.out, PCS_COLOUR_GAIN, &(struct pcs_estimate){1, -2, 4}, 16, "+3 %");
    pcs_page_end(page.out);
    fclose(page.out);
    expect_in(page.text, "<title>A &#60;b&#62;&#38; C</title>");
    expect_in(page.text, "<h1>A <em>&#60;b&#62;&#38;</em> C.\n<span>A price.</span>\n</h1>");
    expect_in(page.text, "<tr class=\"chosen\">\n<th scope=\"row\">&#60;b&#62;&#38;</th>");
    expect_in(page.text, "style=\"--low:0.000; --high:0.250\""); /* no bar is shorter than 0 */
    cr_expect(strstr(page.text, "<b>&") == NULL);
    free(page.text);
}

/** A rank that computes, and then waits until @p return_s for a round that starts at its end. */
#define STEP(rank, step, begin_s, arrive_s, return_s)                                              \
    {                                                                                              \
        rank, step, begin_s, arrive_s, return_s, return_s, PCS_FATE_ON_TIME                        \
    }

Test(html, timelines_count_steps)
{
    /* rank 0 computes for 1 s and then waits, rank 1 for 2 s; nobody waits below */
    const struct pcs_timeline_step all[] = {STEP(0, 0, 0, 1, 2), STEP(0, 1, 2, 3, 4),
                                            STEP(1, 0, 0, 2, 2), STEP(1, 1, 2, 4, 4)};
    const struct pcs_timeline_step first[] = {STEP(0, 0, 0, 1, 1), STEP(0, 1, 1, 2, 2),
                                              STEP(0, 2, 2, 3, 3), STEP(0, 3, 3, 4, 4),
                                              STEP(1, 0, 0, 2, 2), STEP(1, 1, 2, 4, 4)};
    const struct pcs_timeline timelines[] = {{.title = "All", .steps = all, .steps_n = 4},
                                             {.title = "First", .steps = first, .steps_n = 6}};
    struct written written;
    int slowest_n = 0;

    begin(&written);
    pcs_draw_timelines(written.out, timelines, 2, NULL);
    fclose(written.out);
    expect_in(written.text,
              "aria-label=\"All: 2 steps in 4.0&nbsp;s; First: 3 steps in 4.0&nbsp;s\"");
    for (const char *c = written.text; (c = strstr(c, ">slowest<")); c++)
        slowest_n++;
    cr_expect(eq(int, slowest_n, 4), "rank 1, twice, above; wide and narrow");
    free(written.text);
}

Test(html, shortened_names_keep_their_numbers)
{
    static const char *const cases[][2] = {{"node17", "node17"},
                                           {"node17.cluster.example.org", "node17…"},
                                           {"node7.cluster.example.org:3", "node7…3"},
                                           {"1234567890123456", "…0123456"},
                                           {"a-name-without-any-number", "…-number"}};

    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct pcs_label label = pcs_label_fit(cases[i][0], "small", 74);
        cr_expect(eq(str, label.text, (char *)cases[i][1]));
    }
}
