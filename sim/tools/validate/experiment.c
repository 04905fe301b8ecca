#include "sim/tools/validate/experiment.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"

#define RUNS_MAX 10000
#define NOTES_BYTES_MAX (1 << 20)

static const char *const columns[PCS_PUBLISHED_KEYS] = {
    [PCS_PUBLISHED_CASE] = "case",       [PCS_PUBLISHED_KIND] = "kind",
    [PCS_PUBLISHED_FIGURE] = "figure",   [PCS_PUBLISHED_VALUE] = "published",
    [PCS_PUBLISHED_USE] = "use",         [PCS_PUBLISHED_WHY] = "why",
    [PCS_PUBLISHED_THAN] = "than",       [PCS_PUBLISHED_ALLOWED] = "allowed",
    [PCS_PUBLISHED_ERROR] = "error",     [PCS_PUBLISHED_COMMUNICATION] = "communication_s",
    [PCS_PUBLISHED_SELECT] = "select_s", [PCS_PUBLISHED_COUNTS_AS] = "counts_as",
};

/** What can be compared: factor times a figure of summary.csv, or by that figure. */
static const struct {
    const char *name;
    size_t offset;
    double factor;
    bool is_inverse;
} figures[] = {
    {"latency ms", offsetof(struct pcs_summary_figures, latency_mean_s), 1e3, false},
    {"latency us", offsetof(struct pcs_summary_figures, latency_mean_s), 1e6, false},
    {"last rank us", offsetof(struct pcs_summary_figures, sim_time_s), 1e6, false},
    {"median latency ms", offsetof(struct pcs_summary_figures, latency_p50_s), 1e3, false},
    {"active ranks", offsetof(struct pcs_summary_figures, active_mean), 1, false},
    {"staleness", offsetof(struct pcs_summary_figures, staleness_mean), 1, false},
    {"s a step", offsetof(struct pcs_summary_figures, throughput_steps_per_s), 1, true},
    {"steps a s", offsetof(struct pcs_summary_figures, throughput_steps_per_s), 1, false},
    {"waiting %", offsetof(struct pcs_summary_figures, idle_fraction), 100, false},
    {"loss", offsetof(struct pcs_summary_figures, training.loss), 1, false},
};

#define COUNT(array) ((int)(sizeof(array) / sizeof *(array)))

/* ---- runs of a row ----------------------------------------------------------------------------
 */

/** @return the first run from number @p i on that is of @p kind and has the row's values */
static uint64_t find_run(const struct pcs_experiment *e, const struct pcs_published_row *row,
                         const char *kind, uint64_t i)
{
    for (; i < e->runs_n; i++) {
        int key = e->runs[i].is_excluded ? -2 : e->sweep.axes_n - 1;
        for (; key >= 0; key--) {
            const bool is_kind = strcmp(pcs_sweep_key(&e->sweep, key), "collective.kind") == 0;
            const char *wanted = is_kind ? kind : row->texts[PCS_PUBLISHED_KEYS + key];
            if (*wanted && strcmp(wanted, pcs_sweep_value(&e->sweep, e->runs[i].index, key)) != 0)
                break;
        }
        if (key == -1)
            break;
    }
    return i;
}

bool pcs_experiment_row_has_run(const struct pcs_experiment *e, const struct pcs_published_row *row,
                                uint64_t run)
{
    return find_run(e, row, row->texts[PCS_PUBLISHED_KIND], run) == run;
}

bool pcs_use_is_tested(const char *use)
{
    return strcmp(use, "prediction") == 0 || strcmp(use, "revised") == 0 ||
           strcmp(use, PCS_USE_SIMULATED) == 0;
}

static bool is_tested(const struct pcs_published_row *row)
{
    return !isnan(row->published) && pcs_use_is_tested(row->texts[PCS_PUBLISHED_USE]);
}

bool pcs_experiment_run_is_tested(const struct pcs_experiment *e, uint64_t run)
{
    for (const struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
        const char *than = row->texts[PCS_PUBLISHED_THAN];
        if (is_tested(row) && (pcs_experiment_row_has_run(e, row, run) ||
                               (*than && find_run(e, row, than, run) == run)))
            return true;
    }
    return false;
}

static int count_runs(const struct pcs_experiment *e, const struct pcs_published_row *row,
                      const char *kind)
{
    int n = 0;

    for (uint64_t i = 0; (i = find_run(e, row, kind, i)) < e->runs_n; i++)
        n++;
    return n;
}

static double figure_of(const struct pcs_experiment_run *run, int figure, bool is_free)
{
    const char *start =
        (const char *)(is_free ? &run->free_figures : &run->figures) + figures[figure].offset;
    const double value = *(const double *)(const void *)start;

    if (is_free ? !run->has_free_figures : run->status != PCS_OK)
        return NAN;
    return figures[figure].is_inverse ? figures[figure].factor / value
                                      : figures[figure].factor * value;
}

/** The mean over the row's runs, of how many times smaller each is if the row says than what. */
static double mean_of(const struct pcs_experiment *e, const struct pcs_published_row *row,
                      bool is_free)
{
    const char *kind = row->texts[PCS_PUBLISHED_KIND], *than = row->texts[PCS_PUBLISHED_THAN];
    uint64_t other = 0;
    double sum = 0;
    int n = 0;

    for (uint64_t i = 0; (i = find_run(e, row, kind, i)) < e->runs_n; i++, n++) {
        double value = figure_of(&e->runs[i], row->figure, is_free);
        if (*than) { /* runs of two kinds come in the same order */
            other = find_run(e, row, than, other);
            value = figure_of(&e->runs[other++], row->figure, is_free) / value;
        }
        sum += value;
    }
    return sum / n;
}

/** @return the first published row of the measurement to which the published @p row belongs */
static const struct pcs_published_row *find_first_row(const struct pcs_experiment *e,
                                                      const struct pcs_published_row *row)
{
    const char *name = row->texts[PCS_PUBLISHED_COUNTS_AS];

    for (const struct pcs_published_row *other = e->rows; *name && other < row; other++) {
        if (!isnan(other->published) && strcmp(other->texts[PCS_PUBLISHED_COUNTS_AS], name) == 0)
            return other;
    }
    return row;
}

void pcs_experiment_compare(struct pcs_experiment *e)
{
    e->measurements_n = 0;
    for (struct pcs_published_row *row = e->rows; row < e->rows + e->rows_n; row++) {
        const struct pcs_published_row *first = find_first_row(e, row);
        row->ours = mean_of(e, row, false);
        row->difference = row->ours / row->published - 1;
        row->free_ours = is_tested(row) ? mean_of(e, row, true) : NAN;
        row->free_difference = row->free_ours / row->published - 1;
        if (isnan(row->published))
            row->measurement = 0;
        else
            row->measurement = first == row ? ++e->measurements_n : first->measurement;
    }
}

/* ---- published figures ------------------------------------------------------------------------
 */

/** A number above 0, or the standard where there is none. */
static int read_positive(const struct pcs_csv_reader *reader, int column, double standard,
                         double *value)
{
    *value = standard;
    if (!*pcs_csv_reader_field(reader, column))
        return 0;
    if (pcs_csv_read_number(reader, column, value) < 0)
        return -1;
    return *value > 0 ? 0 : pcs_csv_reader_refuse(reader, column, "expected more than 0");
}

static int check_use(const struct pcs_experiment *e, const struct pcs_csv_reader *reader,
                     const struct pcs_published_row *row)
{
    static const char *const uses[] = {PCS_PUBLISHED_USES, PCS_USE_SIMULATED};
    const char *use = row->texts[PCS_PUBLISHED_USE];
    const char *first_use = find_first_row(e, row)->texts[PCS_PUBLISHED_USE];

    if (strcmp(use, first_use) != 0)
        return pcs_csv_reader_refuse(reader, PCS_PUBLISHED_USE,
                                     "expected %s, as in the other rows of its measurement",
                                     first_use);
    for (int i = 0; i < COUNT(uses); i++) {
        if (strcmp(use, uses[i]) == 0)
            return 0;
    }
    return pcs_csv_reader_refuse(
        reader, PCS_PUBLISHED_USE,
        "expected prediction, revised, implied, input or unsure, or simulated");
}

static int check_row(const struct pcs_experiment *e, const struct pcs_csv_reader *reader,
                     const struct pcs_published_row *row)
{
    const char *than = row->texts[PCS_PUBLISHED_THAN];
    const int n = count_runs(e, row, row->texts[PCS_PUBLISHED_KIND]);
    char note[16];

    if (!isnan(row->published) && check_use(e, reader, row) < 0)
        return -1;
    if (n == 0)
        return pcs_csv_reader_refuse(reader, PCS_PUBLISHED_KIND,
                                     "expected a row that fits a run of %s.yaml", e->name);
    if (*than && count_runs(e, row, than) != n)
        return pcs_csv_reader_refuse(reader, PCS_PUBLISHED_THAN,
                                     "expected a kind with as many runs as %s",
                                     row->texts[PCS_PUBLISHED_KIND]);
    snprintf(note, sizeof note, "\n%s. ", row->texts[PCS_PUBLISHED_WHY]);
    if (*row->texts[PCS_PUBLISHED_WHY] && !strstr(e->notes, note))
        return pcs_csv_reader_refuse(reader, PCS_PUBLISHED_WHY,
                                     "expected the number of a note in %s.md", e->name);
    return 0;
}

static int read_row(struct pcs_experiment *e, const struct pcs_csv_reader *reader)
{
    struct pcs_published_row *row = PCS_PUSH(e->rows, e->rows_n);

    for (int i = 0; i < reader->columns_n; i++)
        row->texts[i] = pcs_text_copy(pcs_csv_reader_field(reader, i));
    while (row->figure < COUNT(figures) &&
           strcmp(figures[row->figure].name, pcs_csv_reader_field(reader, PCS_PUBLISHED_FIGURE)) !=
               0)
        row->figure++;
    if (row->figure == COUNT(figures))
        return pcs_csv_reader_refuse(
            reader, PCS_PUBLISHED_FIGURE,
            "expected a figure that docs/maintainers/contributing.md lists");
    if (read_positive(reader, PCS_PUBLISHED_VALUE, NAN, &row->published) < 0 ||
        read_positive(reader, PCS_PUBLISHED_ALLOWED, 100 * PCS_EXPERIMENT_ALLOWED, &row->allowed))
        return -1;
    row->allowed /= 100;
    return check_row(e, reader, row);
}

/** Columns with a dot are keys; one that does not vary would choose nothing. */
static int check_header(const struct pcs_experiment *e, const struct pcs_csv_reader *reader)
{
    for (int i = 0; i < reader->fields_n; i++) {
        const char *name = reader->fields[i];
        if (strchr(name, '.') && !pcs_csv_reader_is_asked_for(reader, i))
            return pcs_csv_reader_refuse_at(
                reader, name, "%s, expected a key that varies in %s.yaml", name, e->name);
    }
    return 0;
}

static int read_published(struct pcs_experiment *e, const char *path, struct pcs_error *error)
{
    const char *wanted[PCS_READ_COLUMNS_MAX];
    const int keys_n = e->sweep.axes_n;
    struct pcs_csv_reader reader;

    if (PCS_PUBLISHED_KEYS + keys_n > PCS_READ_COLUMNS_MAX)
        return pcs_error_set(error, "%s: %d keys vary, expected fewer", path, keys_n);
    FILE *in = fopen(path, "re");
    if (!in)
        return pcs_error_system(error, errno, "%s: cannot read it", path);
    memcpy(wanted, columns, sizeof columns);
    for (int i = 0; i < keys_n; i++)
        wanted[PCS_PUBLISHED_KEYS + i] = pcs_sweep_key(&e->sweep, i);
    pcs_csv_reader_init(&reader, in, path, wanted, PCS_PUBLISHED_KEYS + keys_n, error);
    reader.required_n = PCS_PUBLISHED_REQUIRED;
    int rc = pcs_csv_reader_header(&reader) < 0 ? -1 : check_header(e, &reader);
    while (rc == 0 && (rc = pcs_csv_reader_next(&reader)) > 0)
        rc = read_row(e, &reader);
    pcs_csv_reader_fini(&reader);
    fclose(in);
    return rc;
}

/* ---- files ------------------------------------------------------------------------------------
 */

static int read_runs(struct pcs_experiment *e, const char *path, struct pcs_error *error)
{
    if (pcs_sweep_read(&e->sweep, path, error) < 0)
        return -1;
    e->seeds = e->seeds ? e->seeds : e->sweep.repeat;
    const uint64_t n =
        e->sweep.count > RUNS_MAX ? UINT64_MAX : e->sweep.count / e->sweep.repeat * e->seeds;
    if (n > RUNS_MAX)
        return pcs_error_set(error, "%s: too many runs; expected at most %d", path, RUNS_MAX);
    e->runs = PCS_NEW(struct pcs_experiment_run, n);
    for (uint64_t i = 0; i < n; i++) {
        struct pcs_experiment_run *run = &e->runs[e->runs_n++];
        run->status = PCS_FAILED; /* It has no figures until it is simulated. */
        run->index = i / e->seeds * e->sweep.repeat;
        run->is_excluded = pcs_sweep_is_excluded(&e->sweep, run->index);
        if (!run->is_excluded && pcs_sweep_later_scenario(&e->sweep, run->index, i % e->seeds,
                                                          &run->scenario, error) < 0)
            return -1;
    }
    return 0;
}

int pcs_experiment_read(const char *path, uint64_t seeds, struct pcs_experiment *e,
                        struct pcs_error *error)
{
    const char *name = strrchr(path, '/') + 1;
    const int length = (int)(strlen(path) - strlen(".yaml"));
    const struct pcs_file_path notes = pcs_path("%.*s.md", length, path);
    const struct pcs_file_path published = pcs_path("%.*s.csv", length, path);
    const struct pcs_source source = {.name = notes.text};
    size_t size;

    *e = (struct pcs_experiment){.name = pcs_or_exit(strndup(name, strlen(name) - strlen(".yaml"))),
                                 .stem = pcs_or_exit(strndup(path, (size_t)length)),
                                 .seeds = seeds};
    if (read_runs(e, path, error) < 0 ||
        pcs_file_read(&source, NOTES_BYTES_MAX, &e->notes, &size, error) < 0)
        return -1;
    return read_published(e, published.text, error);
}

void pcs_published_row_fini(struct pcs_published_row *row)
{
    for (int column = 0; column < PCS_READ_COLUMNS_MAX; column++)
        free(row->texts[column]);
}

void pcs_experiment_fini(struct pcs_experiment *e)
{
    for (int i = 0; i < e->rows_n; i++)
        pcs_published_row_fini(&e->rows[i]);
    for (uint64_t i = 0; i < e->runs_n; i++)
        pcs_scenario_fini(&e->runs[i].scenario);
    free(e->rows);
    free(e->runs);
    free(e->notes);
    free(e->name);
    free(e->stem);
    pcs_sweep_fini(&e->sweep);
    pcs_words_fini(&e->overrides);
}
