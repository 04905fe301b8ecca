#include "sim/cli/import_files.h"

#include "sim/cli/command.h"
#include "sim/text/quantity.h"

static const char waiting[] =
    "all ranks take the same time. These are whole steps, in which everybody\n"
    "waits for the slowest: from them nobody can tell who is slow, or what waiting\n"
    "costs. If nobody waits in them, say --times-are-compute. To measure computing\n"
    "alone in PyTorch, on each rank:\n"
    "\n"
    "  log = open(f\"times{rank}.csv\", \"w\"); start = time.time()\n"
    "  for step, (x, y) in zip(range(200), loader):\n"
    "      with model.no_sync(): loss_fn(model(x), y).backward()\n"
    "      torch.cuda.synchronize(); now = time.time()\n"
    "      log.write(f\"{rank},{step},{now - start}\\n\"); start = now\n";

static const char waiting_alone[] =
    "one rank only. If these are whole steps, they hold the wait for the slowest\n"
    "rank; and how the others differ from it is not known. Expected times of all\n"
    "ranks.\n";

void pcs_import_explain_waiting(const struct pcs_import_result *result, FILE *out)
{
    fputs(result->table->ranks == 1 ? waiting_alone : waiting, out);
}

static int read_options(const struct pcs_usage *usage, const struct pcs_import_values *values,
                        struct pcs_import_options *options)
{
    uint64_t first = 0, end = 0;

    *options = (struct pcs_import_options){.column = values->column,
                                           .times_are_own = values->times_are_compute};
    if (values->unit && !pcs_import_unit(values->unit, &options->unit)) {
        pcs_usage_refuse(usage, "--unit %s; expected s, ms, us or ns", values->unit);
        return -1;
    }
    if (values->only_ranks && pcs_quantity_range(values->only_ranks, &first, &end)) {
        pcs_usage_refuse(usage, "--only-ranks %s; expected the first and the last, such as 0-31",
                         values->only_ranks);
        return -1;
    }
    options->first_rank = (uint32_t)first;
    options->end_rank = (uint32_t)end;
    return 0;
}

int pcs_import_files(const struct pcs_usage *usage, const struct pcs_import_values *values,
                     int files_n, char **files, struct pcs_import_result *result)
{
    struct pcs_import_options options;
    struct pcs_error error;

    if (read_options(usage, values, &options) < 0)
        return PCS_EXIT_BAD;
    if (pcs_import(&options, files_n, files, result, &error) == 0)
        return PCS_EXIT_GOOD;
    fprintf(stderr, "%s\n", error.text);
    return PCS_EXIT_BAD;
}

const char *pcs_import_option_given(const struct pcs_import_values *values)
{
    if (values->only_ranks)
        return "--only-ranks";
    if (values->unit)
        return "--unit";
    return values->column ? "--column" : NULL;
}
