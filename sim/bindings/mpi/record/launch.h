/*
 * What tells one launch of a program from another.
 */
#ifndef PCOLL_RECORD_LAUNCH_H
#define PCOLL_RECORD_LAUNCH_H

#include <stdint.h>

/**
 * Collective: no, because the ranks outside a vector's communicator do not call the library.
 *
 * @param has_all_ranks  the communicator spans the launch
 * @return a digest that is the same for all such communicators, or for all others
 */
uint64_t pcoll_launch_identify(bool has_all_ranks);

#endif
