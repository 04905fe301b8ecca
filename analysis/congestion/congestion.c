#include "analysis/congestion/congestion.h"

#include <string.h>

#include "analysis/results/run_scenario.h"
#include "analysis/results/run_servers.h"

/* So many links are shown whatever their class. */
#define BUSIEST_LINKS 3

const char *const pcs_round_part_names[PCS_ROUND_PARTS] = {[PCS_SPENT_WAITING] = "waiting",
                                                           [PCS_SPENT_HOST] = "host costs",
                                                           [PCS_SPENT_TRANSFER] = "transfer",
                                                           [PCS_SPENT_CONTENTION] = "contention",
                                                           [PCS_SPENT_NOISE] = "noise"};

double pcs_breakdown_total_s(const struct pcs_breakdown_row *row)
{
    double total_s = 0;

    for (int part = 0; part < PCS_ROUND_PARTS; part++)
        total_s += row->parts_s[part];
    return total_s;
}

struct pcs_breakdown_row pcs_congestion_mean(const struct pcs_congestion *congestion)
{
    struct pcs_breakdown_row mean = {};

    for (int part = 0; part < PCS_ROUND_PARTS; part++)
        mean.parts_s[part] = congestion->sums_s[part] / (double)congestion->rounds_n;
    return mean;
}

/* ---- rounds ---------------------------------------------------------------------------------- */

struct reading {
    struct pcs_congestion *congestion;
    const struct pcs_run *run;
    const char *folder;
    uint64_t warmup;
    uint64_t rounds_n, measured_n; /* of this run: all, and those after the warm-up */
    struct pcs_error *error;
};

static void add_round(struct reading *r, const struct pcs_breakdown_row *row)
{
    struct pcs_congestion *c = r->congestion;

    r->rounds_n++;
    if (row->round < r->warmup || row->round >= r->run->summary.steps)
        return;
    if (c->runs_n == 0 &&
        (r->measured_n == 0 ||
         pcs_breakdown_total_s(row) > pcs_breakdown_total_s(&c->slowest) * (1 + 1e-9)))
        c->slowest = *row;
    r->measured_n++;
    for (int part = 0; part < PCS_ROUND_PARTS; part++)
        c->sums_s[part] += row->parts_s[part];
}

static int read_rounds(struct reading *r)
{
    struct pcs_run_trace trace;
    struct pcs_breakdown_row row;
    int rc =
        pcs_run_trace_open(r->folder, PCS_BREAKDOWN_CSV, pcs_breakdown_columns, &trace, r->error);

    while (rc >= 0 && (rc = pcs_rows_next(&trace.csv, trace.columns, &row)) > 0)
        add_round(r, &row);
    pcs_run_trace_close(&trace);
    return rc;
}

/* ---- links ----------------------------------------------------------------------------------- */

static bool leads_its_class(const struct pcs_busy_link *links, int i)
{
    for (int k = 0; k < i; k++) {
        if (strcmp(links[k].link_class, links[i].link_class) == 0)
            return false;
    }
    return true;
}

/* Among links that differ by rounding only, the first in the file stays ahead. */
static bool goes_before(const struct pcs_busy_link *link, const struct pcs_busy_link *other)
{
    const double same = 1 + 1e-9;

    if (link->lost_s > other->lost_s * same || other->lost_s > link->lost_s * same)
        return link->lost_s > other->lost_s;
    return link->load_s > other->load_s * same;
}

static void add_link(struct reading *r, const struct pcs_link_load_row *row)
{
    struct pcs_congestion *c = r->congestion;
    struct pcs_busy_link sorted[PCS_BUSY_LINKS_MAX + 1];
    struct pcs_busy_link link = {.bytes = (double)row->bytes / (double)r->rounds_n,
                                 .load_s = row->load_s / (double)r->rounds_n,
                                 .lost_s =
                                     (row->contention_s + row->degradation_s) / (double)r->rounds_n,
                                 .rate_share = row->bytes_per_s / row->nominal_bytes_per_s,
                                 .peak_flows = row->peak_flows};
    int at = c->links_n;

    if (row->peak_flows == 0)
        return;
    snprintf(link.name, sizeof link.name, "%s", row->link);
    snprintf(link.link_class, sizeof link.link_class, "%s", row->link_class);
    c->contention_s += row->contention_s / (double)r->rounds_n;
    c->degradation_s += row->degradation_s / (double)r->rounds_n;
    if (link.rate_share < 1 &&
        (c->degraded_n++ == 0 || link.rate_share < c->most_degraded.rate_share))
        c->most_degraded = link;
    memcpy(sorted, c->links, sizeof c->links);
    for (; at > 0 && goes_before(&link, &sorted[at - 1]); at--)
        sorted[at] = sorted[at - 1];
    sorted[at] = link;
    const int n = c->links_n + 1;
    c->links_n = 0;
    for (int i = 0; i < n && c->links_n < PCS_BUSY_LINKS_MAX; i++) {
        if (i < BUSIEST_LINKS || leads_its_class(sorted, i))
            c->links[c->links_n++] = sorted[i];
    }
}

static int read_links(struct reading *r)
{
    struct pcs_run_trace trace;
    struct pcs_link_load_row row;
    int rc = pcs_run_trace_open(r->folder, PCS_LINKS_CSV, pcs_links_columns, &trace, r->error);

    while (rc >= 0 && (rc = pcs_rows_next(&trace.csv, trace.columns, &row)) > 0)
        add_link(r, &row);
    pcs_run_trace_close(&trace);
    return rc;
}

/* ---- a run ----------------------------------------------------------------------------------- */

/* A row of a table has its files beside a summary.csv, and below a sweep's results.csv. */
static struct pcs_file_path find_folder(const struct pcs_run *run)
{
    if (run->has_folder || !run->table)
        return pcs_path("%s", run->path);
    const struct pcs_file_path directory = pcs_path_directory(run->table);
    const bool is_summary =
        pcs_path_is_same(run->table, pcs_result_file_path(directory.text, PCS_SUMMARY_CSV).text);
    return is_summary ? directory : pcs_path("%s/runs/%s", directory.text, run->run_id);
}

/* @return 1 if the folder's scenario asks for the files, so that they are not a user's own; 0 if
 * not; or -1 */
static int read_scenario(struct reading *r)
{
    [[gnu::cleanup(pcs_yaml_keys_fini)]] struct pcs_yaml_keys scenario = {};
    const struct pcs_file_path name = pcs_path("%s/" PCS_SCENARIO_YAML, r->folder);
    int rc = pcs_yaml_keys_read(name.text, &scenario, r->error);

    if (rc == 0)
        rc = pcs_yaml_count(&scenario, "warmup", 0, INT_MAX, &r->warmup, r->error);
    if (rc == 0)
        rc = strcmp(pcs_yaml_text(&scenario, "output.messages", ""), "true") == 0;
    return rc;
}

int pcs_congestion_add(struct pcs_congestion *congestion, const struct pcs_run *run,
                       const struct pcs_measure_options *options, struct pcs_error *error)
{
    if (pcs_run_knowledge(run) == PCS_KNOWS_ALL && !pcs_run_values(run)->has_messages)
        return 0;
    const struct pcs_file_path folder = find_folder(run);
    struct reading r = {
        .congestion = congestion, .run = run, .folder = folder.text, .error = error};

    if (run->is_unfinished || !pcs_result_has_file(r.folder, PCS_BREAKDOWN_CSV) ||
        !pcs_path_has(r.folder, PCS_SCENARIO_YAML))
        return 0;
    const int is_ours = read_scenario(&r);
    if (is_ours <= 0)
        return is_ours;
    r.warmup = pcs_run_rounds_of_steps(run, (uint32_t)r.warmup);
    if (options->warmup_rule != PCS_WARMUP_OF_RUN && run->has_steps)
        r.warmup = run->warmup;
    if (read_rounds(&r) < 0)
        return -1;
    if (r.measured_n == 0)
        return 0;
    congestion->rounds_n += r.measured_n;
    if (congestion->runs_n++ > 0)
        return 0;
    congestion->first_seed = run->summary.seed;
    return pcs_result_has_file(r.folder, PCS_LINKS_CSV) ? read_links(&r) : 0;
}
