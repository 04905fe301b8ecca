/*
 * Runs read back from their summary.csv, or from the results.csv of a sweep; files that are
 * refused.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "analysis/results/run.h"
#include "tests/analysis/trace_text.h"

/** Read a text as a file of runs. @return how many, in @p runs; -1 with the error filled */
static int read_runs(const char *text, struct pcs_run **runs, struct pcs_error *error)
{
    FILE *out = fopen("s.csv", "w");
    int n = 0;

    *runs = NULL;
    cr_assert(out != NULL && fputs(text, out) >= 0 && fclose(out) == 0);
    const int rc = pcs_runs_read("s.csv", false, runs, &n, error);
    unlink("s.csv");
    for (int i = 0; rc < 0 && i < n; i++) /* those before the bad one */
        pcs_run_fini(&(*runs)[i]);
    return rc < 0 ? -1 : n;
}

Test(runs, a_row_reads_back)
{
    const struct pcs_summary_figures figures = {
        .latency_mean_s = 0.1,
        .latency_p50_s = 1.0 / 3,
        .latency_p99_s = 3,
        .active_mean = 4.5,
        .active_sd = 5.25,
        .staleness_mean = 6.125,
        .staleness_max = 7,
        .lost = 8,
        .left_over = 9007199254740991,
        .throughput_steps_per_s = 9.5,
        .throughput_fastest = 10.5,
        .throughput_slowest = 11.5,
        .idle_fraction = 0.75,
        .bytes_sent = 0x1p62,
        .messages = 12,
        .sim_time_s = 1e-7,
        .training = {.loss = -1, .weights_norm = (double)INFINITY},
    };
    const struct pcs_summary_row row = {.name = "run",
                                        .run_id = "0123456789abcdef",
                                        .kind = "solo",
                                        .schedule = "ring",
                                        .seed = UINT64_MAX,
                                        .ranks = 3,
                                        .bytes = UINT64_MAX - 1,
                                        .steps = 4000000000,
                                        .figures = figures};
    struct pcs_run *runs;
    struct pcs_error error = {.text = "(none)"};
    struct text text;

    text_open(&text);
    cr_assert(eq(int, pcs_summary_csv(&row, true, text.out), 0));
    cr_assert(eq(int, read_runs(text_close(&text), &runs, &error), 1), "%s", error.text);
    const struct pcs_summary_row *found = &runs->summary;
    cr_expect(eq(str, (char *)(uintptr_t)found->name, "run"));
    cr_expect(eq(str, (char *)(uintptr_t)found->run_id, "0123456789abcdef"));
    cr_expect(eq(str, (char *)(uintptr_t)found->kind, "solo"));
    cr_expect(eq(u64, found->seed, UINT64_MAX));
    cr_expect(eq(int, found->ranks, 3));
    cr_expect(eq(u64, found->bytes, UINT64_MAX - 1));
    cr_expect(eq(u32, found->steps, 4000000000));
    cr_expect(eq(int, memcmp(&found->figures, &figures, sizeof figures), 0));
    pcs_run_fini(runs);
    free(runs);
    free(text.bytes);
}

/* Keys that a sweep varies stand in front, and are not there again. */
Test(runs, rows_of_a_sweep)
{
    static const char text[] = "delay,ranks,seed,run_id,name,kind,schedule,bytes,steps,"
                               "latency_mean_s,latency_p50_s,latency_p99_s,active_mean,active_sd,"
                               "staleness_mean,staleness_max,lost,left_over,skipped,"
                               "compute_dropped,throughput_steps_per_s,throughput_fastest,"
                               "throughput_slowest,idle_fraction,bytes_sent,messages,sim_time_s\n"
                               "\"1ms, 2ms\",8,5,id,n,solo,auto,3,4,,,,,,,,,,,,,,,,,,\n"
                               "2ms,9,6,other,n,solo,auto,3,4,,,,,,,,,,,,,,,,,,\n";
    struct pcs_run *runs;
    struct pcs_error error = {.text = "(none)"};

    cr_assert(eq(int, read_runs(text, &runs, &error), 2), "%s", error.text);
    const struct pcs_yaml_keys *keys = &runs[0].cells;
    cr_expect(eq(str, (char *)(uintptr_t)pcs_yaml_text(keys, "delay", ""), "1ms, 2ms"));
    cr_expect(eq(str, (char *)(uintptr_t)pcs_yaml_text(keys, "ranks", ""), "8"));
    cr_expect(eq(str, (char *)(uintptr_t)pcs_yaml_text(keys, "collective.kind", ""), "solo"));
    cr_expect(eq(int, runs[1].summary.ranks, 9));
    cr_expect(eq(u64, runs[1].summary.seed, 6));
    for (int i = 0; i < 2; i++)
        pcs_run_fini(&runs[i]);
    free(runs);
}

Test(runs, empty_figures_read_back)
{
    struct pcs_run *runs;
    struct pcs_error error = {.text = "(none)"};

    cr_assert(
        eq(int,
           read_runs(SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,\n", &runs, &error), 1),
        "%s", error.text);
    const double *figures = (const double *)&runs->summary.figures;
    for (size_t i = 0; i < offsetof(struct pcs_summary_figures, signs) / sizeof *figures; i++)
        cr_expect(isnan(figures[i]), "figure %zu is %g", i, figures[i]);
    pcs_run_fini(runs);
    free(runs);
}

Test(runs, bad_files_are_refused)
{
    static const struct {
        const char *text, *message;
    } cases[] = {
        {"", "s.csv:1:1: empty file, expected a header line"},
        {"name\n", "s.csv:1:5: no column run_id in the header"},
        {SUMMARY_HEADER, "s.csv:2:1: no run, expected one"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,\nn\n",
         "s.csv:3:2: 1 field, expected 26 as in the header"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,",
         "s.csv:2:40: cut off: the last line has no line feed, expected a complete file"},
        {SUMMARY_HEADER ",id,1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:1: name is empty, expected a name"},
        {SUMMARY_HEADER "n,id,-1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:6: seed is \"-1\", expected 0 to 18446744073709551615"},
        {SUMMARY_HEADER "n,id,1,0,mpi,auto,3,4,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:8: ranks is \"0\", expected 1 to 2147483647"},
        {SUMMARY_HEADER "n,id,1,2,mpi,,3,4,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:14: schedule is empty, expected a name"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,x,4,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:19: bytes is \"x\", expected a whole number"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4294967296,,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:21: steps is \"4294967296\", expected 0 to 4294967295"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4,nan,,,,,,,,,,,,,,,,,\n",
         "s.csv:2:23: latency_mean_s is \"nan\", expected a number"},
        {SUMMARY_HEADER "n,id,1,2,mpi,auto,3,4,,,,,,,,,,,,,,,,,,-1\n",
         "s.csv:2:40: sim_time_s is \"-1\", expected a number that is not negative"},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct pcs_run *runs;
        struct pcs_error error = {.text = "(none)"};

        cr_expect(eq(int, read_runs(cases[i].text, &runs, &error), -1), "accepted: %s",
                  cases[i].text);
        cr_expect(eq(str, error.text, (char *)cases[i].message), "for %s", cases[i].text);
        free(runs);
    }
}
