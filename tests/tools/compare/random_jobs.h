/*
 * Seeded random jobs of equal ranks, and faults to inject into them.
 */
#ifndef PCS_TESTS_COMPARE_RANDOM_JOBS_H
#define PCS_TESTS_COMPARE_RANDOM_JOBS_H

#include <stddef.h>

#define JOB_RANKS_MAX 128

enum background {
    BACKGROUND_NOISE,
    BACKGROUND_PAUSES,      /* of single ranks, with exponential lengths */
    BACKGROUND_COLLECTOR,   /* each rank pauses in every 40th step, in a phase of its own */
    BACKGROUND_CHECKPOINTS, /* of all ranks together */
    BACKGROUND_LENGTHS,     /* all ranks have the same random batch length */
    BACKGROUND_NODE_STALLS,
    BACKGROUND_EPISODES, /* each rank is slow now and then, for ten steps on average */
    BACKGROUNDS
};

enum fault {
    FAULT_ALWAYS,
    FAULT_FROM_STEP,
    FAULT_PERIODS,
    FAULT_DUTY,      /* a long pause at regular intervals */
    FAULT_SCATTERED, /* slow in random steps */
    FAULT_ADDED,     /* a constant time in every step */
    FAULTS
};

struct random_job {
    size_t ranks, steps;
    double sigma;
    enum background background;
    enum fault fault;
    bool is_faulty[JOB_RANKS_MAX];
    size_t faulty_n;
    double *healthy_s, *faulty_s; /* [step * ranks + rank] */
};

struct random_job random_job_draw(int seed);
void random_job_fini(struct random_job *job);

#endif
