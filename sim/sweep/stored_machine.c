#include "sim/sweep/stored_machine.h"

#include "sim/base/csv/csv.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/run/store/stored_run.h"
#include "sim/sweep/unfinished.h"

/* A set of machines has a bit for each. */
static unsigned bit_of(const char *name)
{
    const enum pcs_simulator machine = name ? pcs_simulator_find(name) : PCS_SIMULATORS;

    return machine < PCS_SIMULATORS ? 1U << machine : 0;
}

/* The user may have edited or deleted the table, so nothing in it is an error. */
static void add_table(const char *folder, unsigned *machines)
{
    const struct pcs_file_path path = pcs_path("%s/results.csv", folder);
    static const char *const column = "machine";
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open_whole(path.text);
    [[gnu::cleanup(pcs_csv_reader_fini)]] struct pcs_csv_reader reader = {};
    struct pcs_error ignored;

    if (!in)
        return;
    pcs_csv_reader_init(&reader, in, path.text, &column, 1, &ignored);
    reader.separator = 0;
    reader.is_resaved = true;
    while (pcs_csv_reader_next(&reader) > 0)
        *machines |= bit_of(pcs_csv_reader_field(&reader, 0));
}

static void add_run(void *machines, const struct pcs_stored_run *run)
{
    *(unsigned *)machines |= bit_of(run->machine);
}

/* The row files come last, because they also hold the runs of earlier sweeps. */
enum pcs_status pcs_stored_machine_find(const char *folder, enum pcs_simulator *machine,
                                        struct pcs_error *error)
{
    unsigned machines = 0;

    *machine = PCS_SIMULATORS;
    if (pcs_sweep_unfinished_machine(folder, machine))
        return PCS_OK;
    add_table(folder, &machines);
    const enum pcs_status status =
        machines ? PCS_OK : pcs_sweep_folder_read(folder, add_run, &machines, error);
    for (enum pcs_simulator one = 0; one < PCS_SIMULATORS; one++) {
        if (machines == 1U << one && one != PCS_ON_BUILT_IN)
            *machine = one;
    }
    return status;
}
