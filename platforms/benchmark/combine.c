/*
 * Makes one table out of those of a file. Only the tables of one job count.
 */
#include "platforms/benchmark/tables.h"

/* Smaller sizes cannot be measured with every datatype. */
#define ELEMENT_BYTES_MAX 8

/* ---- the job --------------------------------------------------------------------------------- */

static bool is_usable(const struct pcs_benchmark_table *table)
{
    return table->rows_n > 0 && !table->is_rejected;
}

static struct pcs_benchmark_job job_of(const struct pcs_benchmark_tables *t, int table)
{
    const struct pcs_benchmark_job stated = t->tables[table].job;

    return (struct pcs_benchmark_job){.ranks = stated.ranks ? stated.ranks : t->given.ranks,
                                      .nodes = stated.nodes ? stated.nodes : t->given.nodes};
}

/** The options select a job. Otherwise several nodes are better than one, and more ranks win. */
static bool is_better(const struct pcs_benchmark_tables *t, int table, int other)
{
    const struct pcs_benchmark_job a = job_of(t, table), b = job_of(t, other), given = t->given;

    if (given.ranks && (a.ranks == given.ranks) != (b.ranks == given.ranks))
        return a.ranks == given.ranks;
    if (given.nodes && (a.nodes == given.nodes) != (b.nodes == given.nodes))
        return a.nodes == given.nodes;
    if ((a.nodes == 1) != (b.nodes == 1))
        return b.nodes == 1;
    return a.ranks != b.ranks ? a.ranks > b.ranks : a.nodes > b.nodes;
}

/** @return the first table of the job that counts, or -1 */
static int choose_table(const struct pcs_benchmark_tables *t)
{
    int best = -1;

    for (int i = 0; i < t->tables_n; i++)
        if (is_usable(&t->tables[i]) && (best < 0 || is_better(t, i, best)))
            best = i;
    return best;
}

static int complete_job(const struct pcs_benchmark_tables *t, int chosen,
                        struct pcs_benchmark_job *job)
{
    const struct pcs_source *source = t->place.source;
    const int missing_rank = t->tables[chosen].missing_rank;

    *job = job_of(t, chosen);
    if (t->given.ranks && t->given.ranks != job->ranks)
        return pcs_error_in(t->error, source,
                            "the file lists %d ranks, but --benchmark-ranks is %d", job->ranks,
                            t->given.ranks);
    /* The option wins, because containers on several nodes can share a host name. */
    if (t->given.nodes)
        job->nodes = t->given.nodes;
    if (!job->ranks)
        job->ranks = job->nodes * t->given.usual_per_node;
    const char *options = job->nodes   ? "--benchmark-ranks"
                          : job->ranks ? "--benchmark-nodes"
                                       : "--benchmark-ranks and --benchmark-nodes";
    if ((!job->ranks || !job->nodes) && missing_rank >= 0)
        return pcs_error_in(t->error, source,
                            "the line of rank %d is missing from the list of devices; give %s",
                            missing_rank, options);
    if (!job->ranks || !job->nodes)
        return pcs_error_in(t->error, source, "the output does not say %s; give %s",
                            job->ranks ? "on how many nodes the job ran" : "how large the job was",
                            options);
    if (job->ranks < 2 || job->ranks % job->nodes != 0)
        return pcs_error_in(
            t->error, source,
            "%d ranks on %d nodes; expected at least 2 ranks, and equally many on each node",
            job->ranks, job->nodes);
    return 0;
}

static bool is_of_job(const struct pcs_benchmark_tables *t, int table, int chosen)
{
    return is_usable(&t->tables[table]) && !is_better(t, chosen, table);
}

static void keep_job(struct pcs_benchmark_tables *t, int chosen, struct pcs_benchmark *b)
{
    int kept = 0;

    for (int i = 0; i < t->tables_n; i++) {
        if (is_of_job(t, i, chosen)) {
            b->runs++;
            b->incomplete_rows += t->tables[i].incomplete_rows;
        } else if (t->tables[i].rows_n > 0) {
            b->unused_tables++;
        }
    }
    for (int i = 0; i < t->rows_n; i++)
        if (is_of_job(t, t->rows[i].table, chosen))
            t->rows[kept++] = t->rows[i];
    t->rows_n = kept;
}

/* ---- what its tables say about themselves ---------------------------------------------------- */

static void keep_first(int *first_line, int line)
{
    if (*first_line == 0 || line < *first_line)
        *first_line = line;
}

static bool are_characters(const struct pcs_benchmark_row *rows, int n)
{
    for (int i = 0; i < n; i++)
        if (rows[i].sum.type != PCS_BENCHMARK_TYPE_CHARACTER)
            return false;
    return true;
}

static struct pcs_benchmark_facts find_facts(const struct pcs_benchmark_tables *t)
{
    struct pcs_benchmark_facts facts = {};

    for (int i = 0; i < t->rows_n; i++) {
        const struct pcs_benchmark_table *table = &t->tables[t->rows[i].table];
        if (table->is_on_gpus)
            keep_first(&facts.gpus_line, table->line);
        if (table->has_idle_ranks)
            keep_first(&facts.idle_ranks_line, table->line);
        if (t->rows[i].sum.has_failed)
            keep_first(&facts.failed_line, t->rows[i].line);
    }
    for (int first = 0, n; first < t->rows_n; first += n) {
        const struct pcs_benchmark_row *rows = &t->rows[first];
        n = pcs_benchmark_count_size(t, first);
        if (rows->bytes >= ELEMENT_BYTES_MAX && are_characters(rows, n))
            keep_first(&facts.characters_line, t->tables[rows->table].line);
    }
    return facts;
}

int pcs_benchmark_combine(struct pcs_benchmark_tables *t, struct pcs_benchmark *benchmark)
{
    const int chosen = choose_table(t);

    if (chosen < 0 && t->rejection.text[0])
        return pcs_error_set(t->error, "%s", t->rejection.text);
    if (chosen < 0)
        return pcs_error_in(t->error, t->place.source,
                            "no allreduce times; expected the table that " PCS_BENCHMARK_TOOLS
                            " prints for an allreduce, with its header");
    if (complete_job(t, chosen, &benchmark->job) < 0)
        return -1;
    benchmark->tool = t->tables[chosen].tool;
    benchmark->line = t->tables[chosen].line;
    keep_job(t, chosen, benchmark);
    if (pcs_benchmark_merge_runs(t, benchmark) < 0)
        return -1;
    benchmark->facts = find_facts(t);
    return 0;
}
