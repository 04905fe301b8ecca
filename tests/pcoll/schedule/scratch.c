#include "tests/pcoll/schedule/scratch.h"

#include <criterion/criterion.h>

FILE *scratch_create(void)
{
    FILE *file = tmpfile();

    cr_assert(file);
    return file;
}

struct pcoll_schedule_table *scratch_read(FILE *file, int ranks, struct pcs_error *error)
{
    cr_assert_eq(fflush(file), 0);
    struct pcoll_schedule_table *table =
        pcs_schedule_file_read(pcs_path("/proc/self/fd/%d", fileno(file)).text, ranks, error);
    fclose(file);
    return table;
}

struct pcoll_schedule_table *scratch_built_in(enum pcoll_schedule_kind kind,
                                              const struct pcoll_schedule_of *of)
{
    FILE *file = scratch_create();
    struct pcs_error error;

    cr_assert_eq(pcs_schedule_file_print(kind, of, file), 0);
    struct pcoll_schedule_table *table = scratch_read(file, of->ranks, &error);
    cr_assert(table, "schedule %d on %d ranks: %s", (int)kind, of->ranks, error.text);
    return table;
}
