#include "sim/cli/validate/verdict.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/text/file.h"
#include "sim/text/path.h"
#include "sim/text/text_table.h"

#define PAGE_BYTES_MAX (1 << 20)

/** The figures of one label. */
struct tally {
    int n, near;
    const struct pcs_published_row *furthest;
    const char *experiment; /* of the furthest */
};

static bool is_labelled(const struct pcs_published_row *row, const char *use)
{
    return strcmp(row->texts[PCS_PUBLISHED_USE], use) == 0 && !isnan(row->difference);
}

int pcs_validate_report_misses(const struct pcs_experiment_list *list)
{
    int misses = 0;

    for (const struct pcs_experiment *e = list->experiments; e < list->experiments + list->n; e++) {
        for (const struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
            const bool is_revised = is_labelled(row, "revised");
            if (!(is_revised || is_labelled(row, "prediction")) ||
                fabs(row->difference) <= row->allowed)
                continue;
            fprintf(stderr,
                    "pcollsim validate: %s, %s, %s: a %s is off by %+.1f %%, more than %g %%\n",
                    e->name, row->texts[PCS_PUBLISHED_CASE], row->texts[PCS_PUBLISHED_KIND],
                    is_revised ? "revised figure" : "prediction", 100 * row->difference,
                    100 * row->allowed);
            misses++;
        }
    }
    return misses;
}

static struct tally count(const struct pcs_experiment_list *list, const char *use)
{
    struct tally tally = {.n = 0};

    for (const struct pcs_experiment *e = list->experiments; e < list->experiments + list->n; e++) {
        for (const struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
            if (!is_labelled(row, use))
                continue;
            tally.n++;
            tally.near += fabs(row->difference) <= PCS_EXPERIMENT_ALLOWED;
            if (!tally.furthest || fabs(row->difference) > fabs(tally.furthest->difference)) {
                tally.furthest = row;
                tally.experiment = e->name;
            }
        }
    }
    return tally;
}

static void print_tally(struct tally tally, const char *noun, FILE *out)
{
    if (!tally.furthest)
        return;
    fprintf(out,
            "%d of %d %s are within %g %% of the published figure.\n"
            "The furthest is off by %+.0f %%: %s, %s, %s.\n\n",
            tally.near, tally.n, noun, 100 * PCS_EXPERIMENT_ALLOWED,
            100 * tally.furthest->difference, tally.experiment,
            tally.furthest->texts[PCS_PUBLISHED_CASE], tally.furthest->texts[PCS_PUBLISHED_KIND]);
}

static void print_summary(const struct pcs_experiment_list *list, FILE *out)
{
    print_tally(count(list, "prediction"), "predictions", out);
    print_tally(count(list, "revised"), "revised figures, which are not predictions,", out);
}

static void put_number(struct pcs_text_table *table, bool is_difference, double value)
{
    if (isnan(value))
        pcs_text_table_put(table, "-");
    else if (is_difference)
        pcs_text_table_put(table, "%+.1f", value);
    else
        pcs_text_table_put(table, "%.4g", value);
}

static const char *label_of(const char *figure)
{
    if (strcmp(figure, "s a step") == 0)
        return "s per step";
    return strcmp(figure, "steps a s") == 0 ? "steps per s" : figure;
}

static void put_row(const char *experiment, const struct pcs_published_row *row,
                    struct pcs_text_table *table)
{
    const char *than = row->texts[PCS_PUBLISHED_THAN];

    pcs_text_table_put(table, "%s", experiment);
    pcs_text_table_put(table, "%s", row->texts[PCS_PUBLISHED_CASE]);
    pcs_text_table_put(table, "%s", row->texts[PCS_PUBLISHED_KIND]);
    pcs_text_table_put(table, "%s%s",
                       *than ? "x faster than " : label_of(row->texts[PCS_PUBLISHED_FIGURE]), than);
    put_number(table, false, row->published);
    put_number(table, false, row->ours);
    /* Nearer than half of the last digit is +0.0, not -0.0. */
    put_number(table, true, round(1000 * row->difference) / 10 + 0.0);
    pcs_text_table_put(table, "%s", row->texts[PCS_PUBLISHED_USE]);
    pcs_text_table_put(table, "%s", row->texts[PCS_PUBLISHED_WHY]);
}

/** Rows without a published figure are shown only for a single experiment. */
static int print_table(const struct pcs_experiment_list *v, bool is_markdown, FILE *out)
{
    static const char *const headings[] = {"experiment", "case",   "kind",    "figure", "published",
                                           "ours",       "diff %", "used as", "why"};
    struct pcs_text_table table = {
        .headings = headings, .columns_n = sizeof headings / sizeof *headings, .left_n = 4};

    for (const struct pcs_experiment *e = v->experiments; e < v->experiments + v->n; e++) {
        for (const struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
            if (v->n == 1 || !isnan(row->published))
                put_row(e->name, row, &table);
        }
    }
    return pcs_text_table_write(&table, is_markdown, out);
}

/** The numbered notes of an experiment. */
static void print_notes(const struct pcs_experiment *e)
{
    bool is_note = false;

    printf("\n%s:\n", e->name);
    for (const char *line = e->notes; *line; line += strcspn(line, "\n"), line += *line != '\0') {
        const size_t digits = strspn(line, "0123456789");
        is_note = (digits > 0 && strncmp(line + digits, ". ", 2) == 0) || (is_note && *line == ' ');
        if (is_note)
            printf("%.*s\n", (int)strcspn(line, "\n"), line);
    }
}

int pcs_validate_print_text(const struct pcs_experiment_list *list)
{
    print_summary(list, stdout);
    if (print_table(list, false, stdout) < 0)
        return -1;
    for (int i = 0; i < list->n; i++)
        print_notes(&list->experiments[i]);
    return 0;
}

/** Copy a text that lies beside the files of @p e. @return 0, or -1 after a message */
static int copy_text(const struct pcs_experiment *e, const char *name, bool is_optional, FILE *out)
{
    const struct pcs_file_path path =
        pcs_path("%.*s%s", (int)(strlen(e->stem) - strlen(e->name)), e->stem, name);
    const struct pcs_source source = {.name = path.text};
    char *text = NULL;
    struct pcs_error error;
    size_t length;

    if (is_optional && access(path.text, F_OK) < 0)
        return 0;
    if (pcs_text_file_read(&source, PAGE_BYTES_MAX, &text, &length, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
        return -1;
    }
    fputs(text, out);
    free(text);
    return 0;
}

int pcs_validate_print_markdown(const void *experiments, FILE *out)
{
    const struct pcs_experiment_list *list = experiments;

    if (copy_text(list->experiments, "page.md", false, out) < 0)
        return -2;
    fputc('\n', out);
    print_summary(list, out);
    if (print_table(list, true, out) < 0)
        return -1;
    for (int i = 0; i < list->n; i++)
        fprintf(out, "\n%s", list->experiments[i].notes);
    return list->n > 1 && copy_text(list->experiments, "page-end.md", true, out) < 0 ? -2 : 0;
}
