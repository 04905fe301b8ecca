/*
 * How many threads fit under `ulimit -v` and `ulimit -d`. These limits also count memory that is
 * never touched, so they matter even where another limit is smaller.
 */
#ifndef PCS_RUN_ADDRESS_SPACE_H
#define PCS_RUN_ADDRESS_SPACE_H

/**
 * An idle thread keeps its stack and its heap, so it would not be enough to let work wait for room.
 * If only one thread fits, later threads share the main heap instead of reserving their own.
 *
 * @param work_bytes  the most address space that the work of one thread takes
 * @return how many of the @p wanted threads fit beside what the process holds now; at least 1
 */
int pcs_address_space_threads(int wanted, double work_bytes);

#endif
