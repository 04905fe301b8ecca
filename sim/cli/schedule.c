/*
 * pcollsim schedule: prints a built-in schedule as a table, or checks a table.
 */
#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/text/terminal.h"
#include "sim/base/text/text_table.h"
#include "sim/cli/command.h"
#include "sim/cli/option_values.h"
#include "sim/scenario/keys/key.h"
#include "sim/scenario/schedule_file/schedule_file.h"

#define DEFAULT_BYTES "16MiB"

struct schedule_options {
    uint64_t ranks, ranks_per_node;
    const char *bytes;
};

#define VALUE(member) .offset = offsetof(struct schedule_options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "P", .type = PCS_OPTION_COUNT, VALUE(ranks), .least = 1,
     .most = PCS_SCHEDULE_RANKS_MAX, .help = "number of ranks; a FILE has its own by default"},
    {.name = "bytes", .argument = "SIZE", .type = PCS_OPTION_TEXT, VALUE(bytes),
     .help = "size of the gradient, in elements of 4 bytes; default: " DEFAULT_BYTES},
    {.name = "ranks-per-node", .argument = "N", .type = PCS_OPTION_COUNT, VALUE(ranks_per_node),
     .least = 1, .most = PCS_SCHEDULE_RANKS_MAX,
     .help = "ranks on each node, for two-level and mixed-radix; default: 1"},
    {.name = NULL},
};
/* clang-format on */

static const struct pcs_usage *usage(void)
{
    return &pcs_command_schedule.usage;
}

/* ---- printing -------------------------------------------------------------------------------- */

static void tell_of_pieces(enum pcoll_schedule_kind kind, const struct pcoll_schedule_of *of)
{
    struct pcoll_schedule *schedule;
    int further_rows = 0;

    if (pcoll_schedule_create(kind, of, &schedule) != PCOLL_OK)
        return;
    for (int i = 0; i < schedule->legs_n; i++)
        further_rows += pcoll_pieces_n(&schedule->legs[i]) - 1;
    if (further_rows > 0)
        fprintf(stderr,
                "pcollsim schedule: a row sends one range of blocks, so this table takes %d steps "
                "for the bytes that the built-in schedule sends in %d\n",
                schedule->steps_n + further_rows, schedule->steps_n);
    pcoll_schedule_destroy(schedule);
}

static int print_built_in(const struct schedule_options *values, enum pcoll_schedule_kind kind,
                          uint64_t bytes)
{
    const struct pcoll_schedule_of of = {.ranks = (int)values->ranks,
                                         .node_ranks = (int)values->ranks_per_node,
                                         .count = bytes / sizeof(float)};

    if (values->ranks == 0)
        return pcs_usage_refuse(usage(), "--ranks is missing");
    tell_of_pieces(kind, &of);
    if (pcs_schedule_file_print(kind, &of, stdout) == 0)
        return PCS_EXIT_GOOD;
    fprintf(stderr, "pcollsim schedule: cannot write the table: %s\n", strerror(errno));
    return PCS_EXIT_FAILED;
}

/* ---- checking -------------------------------------------------------------------------------- */

static bool is_same_load(struct pcoll_schedule_load a, struct pcoll_schedule_load b)
{
    return a.steps == b.steps && a.blocks_sent == b.blocks_sent &&
           a.blocks_received == b.blocks_received;
}

/* Consecutive ranks with the same figures share a line. */
static void print_loads(const struct pcoll_schedule_table *table, uint64_t bytes)
{
    static const char *const headings[] = {"ranks", "steps", "bytes sent", "bytes received",
                                           "gradients sent"};
    struct pcs_text_table text = {.headings = headings, .columns_n = 5, .left_n = 1};
    const double block_bytes = (double)bytes / table->blocks;

    for (int first = 0, end = 1; first < table->ranks; first = end++) {
        const struct pcoll_schedule_load load = pcoll_schedule_table_load(table, first);
        while (end < table->ranks && is_same_load(load, pcoll_schedule_table_load(table, end)))
            end++;
        if (end - first > 1)
            pcs_text_table_put(&text, "%d to %d", first, end - 1);
        else
            pcs_text_table_put(&text, "%d", first);
        pcs_text_table_put(&text, "%" PRId64, load.steps);
        pcs_text_table_put(&text, "%.0f", (double)load.blocks_sent * block_bytes);
        pcs_text_table_put(&text, "%.0f", (double)load.blocks_received * block_bytes);
        pcs_text_table_put(&text, "%.3f", (double)load.blocks_sent / table->blocks);
    }
    pcs_text_table_write(&text, PCS_AS_TEXT, stdout);
}

static int refuse_unknown(const char *operand)
{
    struct pcs_phrase names = {""};

    for (int kind = 0; kind < PCOLL_SCHEDULE_LAST; kind++)
        pcs_phrase_list(&names, pcs_schedule_name((enum pcs_schedule)kind),
                        kind + 1 == PCOLL_SCHEDULE_LAST);
    return pcs_usage_refuse(usage(), "%s: no such file; expected a table, or %s", operand,
                            names.text);
}

static int check_file(const struct schedule_options *values, const char *operand, uint64_t bytes)
{
    const struct pcs_file_path path = pcs_schedule_file_name(operand, (int)values->ranks);
    struct pcs_error error;

    if (values->ranks == 0 && strstr(operand, PCS_SCHEDULE_RANKS_MARK))
        return pcs_usage_refuse(usage(), "--ranks is missing");
    if (strcmp(operand, "-") != 0 && access(path.text, F_OK) < 0)
        return refuse_unknown(path.text);
    if (values->ranks_per_node > 0)
        return pcs_usage_refuse(usage(), "--ranks-per-node applies only to a built-in schedule");
    struct pcoll_schedule_table *table =
        pcs_schedule_file_read(path.text, (int)values->ranks, &error);
    if (!table) {
        fprintf(stderr, "%s\n", error.text);
        return error.failure == PCS_FAILURE_MEMORY ? PCS_EXIT_FAILED : PCS_EXIT_BAD;
    }
    pcs_terminal_wrap(&stdout);
    printf(
        "The table is a correct allreduce on %d rank%s, in %d block%s.\nWith a gradient of %" PRIu64
        " bytes, each rank has this load per round:\n\n",
        table->ranks, table->ranks == 1 ? "" : "s", table->blocks, table->blocks == 1 ? "" : "s",
        bytes);
    print_loads(table, bytes);
    pcoll_schedule_table_destroy(table);
    return PCS_EXIT_GOOD;
}

static int run(void *parsed, int, char **operands)
{
    const struct schedule_options *values = parsed;
    const enum pcoll_schedule_kind kind = pcoll_schedule_find(operands[0]);
    uint64_t bytes = 0;

    if (pcs_size_option(usage(), "--bytes", values->bytes ? values->bytes : DEFAULT_BYTES, &bytes))
        return PCS_EXIT_BAD;
    return kind == PCOLL_SCHEDULE_LAST ? check_file(values, operands[0], bytes)
                                       : print_built_in(values, kind, bytes);
}

const struct pcs_command pcs_command_schedule = {
    .usage =
        {
            .name = "schedule",
            .synopsis = "NAME|FILE --ranks P",
            .summary = "print a built-in allreduce as a table, or check your own",
            .details =
                "NAME is a built-in schedule (see `pcollsim info collective.schedule`). It is\n"
                "printed as CSV, with one row for each step of a rank:\n"
                "  " PCS_SCHEDULE_HEADER "\n\n"
                "FILE is such a table, or - for stdin. It is checked for unmatched messages,\n"
                "deadlock, and missing or doubled contributions, and the steps and bytes of each\n"
                "rank are printed. A scenario uses it through collective.schedule_file.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct schedule_options),
    .run = run,
};
