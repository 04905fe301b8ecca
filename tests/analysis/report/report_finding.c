/*
 * The sentences of a report, from rows whose speed-ups are known by hand.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/report/view/report_view.h"

struct row {
    const char *kind;
    int seed;
    double steps_per_s;
};

/* Of ten ranks, all are on time under sync and four under other kinds. */
static void print_row(const struct row *row, int number, bool has_barrier, FILE *out)
{
    const bool waits = strcmp(row->kind, "sync") == 0;
    const double rate = row->steps_per_s;

    fprintf(out, "%s,%d,%016x,job,10,%s,ring,64,100,%g,1,1,%d,0,%g,1,0,0,%g,%g,%g,0.25,1,1,%g\n",
            has_barrier ? "true" : "false", row->seed, number, row->kind, waits ? 0.03 : 0.01,
            waits ? 10 : 4, waits ? 0 : 0.6, rate, rate, rate, 100 / rate);
}

struct finding {
    char headline[256], price[256], certainty[256];
};

/** @param rows  end with a row of zeros */
static struct finding find(const struct row *rows, bool has_barrier)
{
    struct pcs_report report = {};
    struct pcs_report_view view;
    struct finding finding;
    struct pcs_error error;
    FILE *table = tmpfile();

    if (!table)
        abort();
    fputs("barrier,seed,run_id,name,ranks,kind,schedule,bytes,steps,latency_mean_s,latency_p50_s,"
          "latency_p99_s,active_mean,active_sd,staleness_mean,staleness_max,lost,left_over,"
          "throughput_steps_per_s,throughput_fastest,throughput_slowest,idle_fraction,bytes_sent,"
          "messages,sim_time_s\n",
          table);
    for (int i = 0; rows[i].kind; i++)
        print_row(&rows[i], i, has_barrier, table);
    cr_assert_eq(fseek(table, 0, SEEK_SET), 0);
    cr_assert(
        zero(int, pcs_runs_read_stream(table, "rows", false, &report.runs, &report.runs_n, &error)),
        "%s", error.text);
    cr_assert(zero(int, pcs_report_finish(&report, &error)), "%s", error.text);
    pcs_report_view_make(&report, false, &view);
    snprintf(finding.headline, sizeof finding.headline, "%s", pcs_string_text(&view.headline));
    snprintf(finding.price, sizeof finding.price, "%s", pcs_string_text(&view.price));
    snprintf(finding.certainty, sizeof finding.certainty, "%s", pcs_string_text(&view.certainty));
    pcs_report_view_fini(&view);
    pcs_report_fini(&report);
    fclose(table);
    return finding;
}

#define ROWS(...) ((const struct row[]){__VA_ARGS__, {NULL, 0, 0}})

Test(finding, describes_a_single_run)
{
    struct finding view = find(ROWS({"sync", 1, 2}), false);

    cr_expect(eq(str, view.headline, "Ranks wait and communicate for 25 % of the time"));
    cr_expect(eq(str, view.price, "Throughput: 2 steps per second."));
    cr_expect(eq(str, view.certainty, "One run."));
}

Test(finding, names_the_fastest_kind_and_its_price)
{
    struct finding view = find(ROWS({"majority", 1, 2.2}, {"sync", 1, 2}, {"solo", 1, 2.6}), false);

    cr_expect(eq(str, view.headline, "solo gives 30 % more goodput than sync"));
    cr_expect(eq(str, view.price, "Gradients on time: 40 %; mean staleness: 0.60 steps."));
}

Test(finding, keeps_the_baseline_below_five_percent)
{
    struct finding view = find(ROWS({"sync", 1, 2}, {"solo", 1, 2.08}), false);

    cr_expect(eq(str, view.headline,
                 "Keep sync: no other kind gives 5 % more goodput in these 100 steps"));
}

Test(finding, cannot_tell_if_the_seeds_disagree)
{
    struct finding view =
        find(ROWS({"sync", 1, 2}, {"sync", 2, 2}, {"solo", 1, 1.9}, {"solo", 2, 3}), false);

    cr_expect(eq(str, view.headline, "Cannot tell whether solo is faster than sync"));
}

Test(finding, compares_latencies_if_a_barrier_ends_each_step)
{
    struct finding view = find(ROWS({"sync", 1, 2}, {"solo", 1, 2}), true);

    cr_expect(eq(str, view.headline, "Calls are 3 times as fast with solo as with sync"));
}
