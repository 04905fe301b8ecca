/*
 * Hands each line of a file to the readers of all tools. Lines that none of them knows, such as
 * those of the launcher, the scheduler and NCCL_DEBUG, are skipped.
 */
#include <errno.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/benchmark/benchmark.h"
#include "platforms/benchmark/mpi_tools.h"
#include "platforms/benchmark/nccl.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"

struct readers {
    struct pcs_benchmark_tables tables;
    struct pcs_nccl_reader nccl;
    struct pcs_mpi_reader mpi;
};

static int read_line(struct readers *r, char *text, bool is_ended)
{
    struct pcs_benchmark_line line;

    pcs_benchmark_line_split(&line, text, is_ended);
    struct pcs_mpi_header header = pcs_osu_read_heading(&r->mpi, &line);
    if (!header.tool)
        header = pcs_imb_read_heading(&r->mpi, &line);
    if (header.tool) {
        pcs_nccl_end_table(&r->nccl, &r->tables);
        pcs_mpi_begin_table(&r->mpi, header, &r->tables);
        return 0;
    }
    if (pcs_nccl_read_line(&r->nccl, &line, &r->tables) < 0)
        return -1;
    return pcs_mpi_read_row(&r->mpi, &line, &r->tables);
}

/** A carriage return ends a line too, because progress messages are overwritten with it. Lines are
 *  numbered by it only in a file without line feeds, as editors do. */
static int read_lines(struct readers *r, char *text)
{
    const bool has_line_feed = strchr(text, '\n');
    int rc = 0;

    while (rc == 0 && *text) {
        char *end = text + strcspn(text, "\r\n");
        char *next = end + strspn(end, "\r\n");
        *end = '\0';
        rc = read_line(r, text, next > end);
        r->tables.place.line += has_line_feed ? 0 : (int)(next - end);
        text = next;
    }
    return rc;
}

int pcs_benchmark_read(FILE *in, const char *name, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_error *error)
{
    const struct pcs_source source = {.name = name, .has_places = true};
    struct readers r = {.tables = {.given = job, .place = {&source, 0, 1}, .error = error}};
    char *text = NULL;
    size_t capacity = 0;
    int rc = 0;

    *benchmark = (struct pcs_benchmark){.name = name};
    while (rc == 0 && getline(&text, &capacity, in) >= 0 && !ferror(in)) {
        r.tables.place.line++;
        rc = read_lines(&r, text);
    }
    if (rc == 0 && !feof(in) && errno == ENOMEM)
        pcs_exit_without_memory();
    if (rc == 0 && !feof(in))
        rc = pcs_error_in(error, &source, "cannot read: %s", pcs_text_describe_error(errno));
    if (rc == 0) {
        pcs_nccl_end_table(&r.nccl, &r.tables);
        rc = pcs_benchmark_combine(&r.tables, benchmark);
    }
    free(text);
    pcs_benchmark_devices_fini(&r.nccl.devices);
    pcs_benchmark_tables_fini(&r.tables);
    return rc;
}

/* ---- files ----------------------------------------------------------------------------------- */

bool pcs_benchmark_is_file(const char *path)
{
    static const char *const marks[] = {"algbw",       "# nThread",   "# OSU",
                                        "Avg Latency", "Latency(us)", "#repetitions"};
    const char *extension = strrchr(path, '.');
    bool is_found = false;
    char line[1024];

    /* A spec file may quote a benchmark in its comments. */
    if (extension && (strcmp(extension, ".yaml") == 0 || strcmp(extension, ".yml") == 0))
        return false;
    [[gnu::cleanup(pcs_stream_close)]] FILE *in =
        pcs_path_is_file(path) ? pcs_text_open(path) : NULL;
    if (!in)
        return false;
    while (!is_found && fgets(line, sizeof line, in)) {
        for (size_t i = 0; i < countof(marks); i++)
            is_found = is_found || strstr(line, marks[i]);
    }
    return is_found || (ferror(in) && errno == EBADMSG);
}

int pcs_benchmark_load(const char *path, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_benchmark_fit *fit,
                       struct pcs_error *error)
{
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(path);

    if (!in)
        return pcs_error_system(error, errno, "%s: cannot read", path);
    const int rc = pcs_benchmark_read(in, path, job, benchmark, error);
    return rc < 0 || !fit ? rc : pcs_benchmark_fit(benchmark, fit, error);
}
