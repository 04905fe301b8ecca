/*
 * A part of a vector, which has a collective of its own.
 */
#ifndef PCOLL_LIBRARY_BUCKET_H
#define PCOLL_LIBRARY_BUCKET_H

#include "sim/pcoll/net/engine.h"

struct pcoll_bucket {
    struct pcoll_allreduce *collective;
    size_t first, count; /* elements of the vector */
    bool is_posted;      /* of this step */
};

#endif
