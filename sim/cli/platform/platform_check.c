#include "sim/cli/platform/platform_check.h"

#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/network.h"
#include "sim/base/csv/csv.h"
#include "sim/base/text/allocate.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/run/simulate.h"

enum column { LINKS, BENCHMARK, PAIR, RANKS, BYTES, VALUE, UNIT, DATE, SOURCE, COLUMNS };

static const char *const columns[COLUMNS] = {"links", "benchmark", "pair", "ranks", "bytes",
                                             "value", "unit",      "date", "source"};

/** The far pair was measured between the groups of a dragonfly, and a small job has only one. */
static struct pcs_platform_spec with_several_groups(const struct pcs_scenario *s)
{
    struct pcs_platform_spec two = s->platform;
    struct pcs_error ignored;

    two.groups = 2;
    const bool has_one = s->platform.model == PCS_PLATFORM_ARIES && s->platform.groups < 2 &&
                         pcs_platform_check(&two, s->placement, s->ranks, &ignored) == 0;
    return has_one ? two : s->platform;
}

/** Half of there and back. @return seconds; 0 with @p error */
static double simulate_pingpong(const struct pcs_scenario *s, size_t bytes, bool is_far,
                                struct pcs_error *error)
{
    const struct pcs_platform_spec spec = is_far ? with_several_groups(s) : s->platform;
    struct pcs_network *network = pcs_network_create(&spec, s->ranks);
    int places[] = {0, 1};

    if (!network) {
        pcs_error_system(error, errno, "platform");
        return 0;
    }
    if (is_far)
        pcs_network_farthest(network, places);
    const double seconds = pcs_network_message_s(network, places[0], places[1], bytes);
    pcs_network_destroy(network);
    return seconds;
}

/** Once all ranks have had one. @return as above */
static double simulate_allreduce(const struct pcs_scenario *scenario, int ranks, uint64_t bytes,
                                 struct pcs_error *error)
{
    struct pcs_scenario one = *scenario;
    struct pcs_recorder recorder = {.context = NULL};

    one.ranks = ranks;
    one.steps = 2;
    one.warmup = 1;
    one.collective.bytes = bytes;
    return pcs_simulate(&one, &recorder, error) == PCS_OK ? recorder.figures.latency_mean_s : 0;
}

struct table {
    const struct pcs_scenario *scenario;
    struct pcs_csv_reader reader;
    char heading[512]; /* of the rows that are being printed */
    char worst[128];   /* empty before the first row */
    double worst_percent;
};

static const char *text_of(const struct table *table, int column)
{
    return pcs_csv_reader_field(&table->reader, column);
}

static void print_heading(struct table *table)
{
    char heading[sizeof table->heading];

    snprintf(heading, sizeof heading, "%s ranks, %s, %s pair: %s (%s)", text_of(table, RANKS),
             text_of(table, BENCHMARK), text_of(table, PAIR), text_of(table, SOURCE),
             text_of(table, DATE));
    if (strcmp(heading, table->heading) == 0)
        return;
    printf("%s%s\n%12s %14s %14s %10s\n", *table->heading ? "\n" : "", heading, "bytes", "measured",
           "simulated", "deviation");
    memcpy(table->heading, heading, sizeof heading);
}

/** Print the row just read. @return 0, or -1 with the reader's error */
static int add_row(struct table *table)
{
    const struct pcs_scenario *s = table->scenario;
    const bool is_rate = strcmp(text_of(table, UNIT), "GB/s") == 0;
    struct pcs_error error;
    uint64_t ranks, bytes;
    double measured;

    if (pcs_csv_read_unsigned(&table->reader, RANKS, PCS_RANKS_MAX, &ranks) < 0 ||
        pcs_csv_read_unsigned(&table->reader, BYTES, UINT64_MAX, &bytes) < 0 ||
        pcs_csv_read_number(&table->reader, VALUE, &measured) < 0)
        return -1;
    if (ranks > (uint64_t)s->ranks)
        return 0;
    const double seconds =
        strcmp(text_of(table, BENCHMARK), "pingpong") == 0
            ? simulate_pingpong(s, bytes, strcmp(text_of(table, PAIR), "far") == 0, &error)
            : simulate_allreduce(s, (int)ranks, bytes, &error);
    if (seconds == 0)
        return pcs_csv_reader_refuse_start(&table->reader, error.text);
    const double simulated = is_rate ? (double)bytes / seconds / 1e9 : seconds * 1e6;
    const double deviation = 100 * (simulated / measured - 1);
    print_heading(table);
    printf("%12" PRIu64 " %9.6g %-4s %9.6g %-4s %+8.1f %%\n", bytes, measured, text_of(table, UNIT),
           simulated, text_of(table, UNIT), deviation);
    if (fabs(deviation) >= table->worst_percent) {
        table->worst_percent = fabs(deviation);
        snprintf(table->worst, sizeof table->worst,
                 "%" PRIu64 " bytes on %" PRIu64 " ranks, %+.1f %%", bytes, ranks, deviation);
    }
    return 0;
}

static int print_rows(struct table *table, const char *name, FILE *in, const char *path)
{
    const char *links = pcs_link_classes[table->scenario->platform.links].name;
    struct pcs_error error;
    int rc;

    pcs_csv_reader_init(&table->reader, in, path, columns, COLUMNS, &error);
    while ((rc = pcs_csv_reader_next(&table->reader)) > 0) {
        const char *of = text_of(table, LINKS);
        if ((strcmp(of, name) == 0 || strcmp(of, links) == 0) && add_row(table) < 0)
            rc = -1;
        if (rc < 0)
            break;
    }
    pcs_csv_reader_fini(&table->reader);
    if (rc < 0)
        fprintf(stderr, "pcollsim platform: %s\n", error.text);
    else if (table->worst[0])
        printf("\nworst: %s\n", table->worst);
    else
        fprintf(stderr,
                "pcollsim platform: no measurements of %s; expected a preset, or links of "
                "the class aries, edr, hdr, slingshot-10 or slingshot-11\n",
                name);
    return rc < 0 ? PCS_EXIT_FAILED : table->worst[0] ? PCS_EXIT_GOOD : PCS_EXIT_BAD;
}

int pcs_platform_check_run(const struct pcs_scenario *scenario, const char *name)
{
    char *path = pcs_data_file("platforms/published/measurements.csv");
    FILE *in = path ? fopen(path, "re") : NULL;
    struct table *table = PCS_NEW(struct table, 1); /* the reader is too large for a stack */
    int code = PCS_EXIT_FAILED;

    if (scenario->platform.scale > 1) {
        fprintf(stderr,
                "pcollsim platform: --check measures real sizes; expected no platform.scale\n");
        code = PCS_EXIT_BAD;
    } else if (in) {
        table->scenario = scenario;
        code = print_rows(table, name, in, path);
    }
    if (in)
        fclose(in);
    free(table);
    free(path);
    return code;
}
