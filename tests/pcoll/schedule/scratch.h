/*
 * Tables in temporary files without a name.
 */
#ifndef TESTS_SCHEDULES_SCRATCH_H
#define TESTS_SCHEDULES_SCRATCH_H

#include "sim/scenario/schedule_file/schedule_file.h"

/** @return an empty file for writing a table */
FILE *scratch_create(void);

/** Read and check the table that was written to @p file, and close the file. */
struct pcoll_schedule_table *scratch_read(FILE *file, int ranks, struct pcs_error *error);

/** @return a built-in schedule that was printed and read back; asserts that the checker accepts it
 */
struct pcoll_schedule_table *scratch_built_in(enum pcoll_schedule_kind kind,
                                              const struct pcoll_schedule_of *of);

#endif
