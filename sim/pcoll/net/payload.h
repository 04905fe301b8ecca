/*
 * The elements of a gradient: their size, and sums of them.
 */
#ifndef PCOLL_NET_PAYLOAD_H
#define PCOLL_NET_PAYLOAD_H

#include "sim/pcoll/net/engine.h"

/** malloc() for a vector that messages are sent from, or that is scanned often. */
void *pcoll_payload_allocate(size_t bytes);

/** @return bytes of one element */
size_t pcoll_type_bytes(enum pcoll_type type);

/** target[i] += source[i]; the arrays do not overlap. */
void pcoll_payload_add(enum pcoll_type type, void *restrict target, const void *restrict source,
                       size_t n);

#endif
