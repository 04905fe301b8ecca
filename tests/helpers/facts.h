/*
 * All rows of a simulation, in a form in which two simulations can be compared.
 */
#ifndef PCS_TESTS_MACHINE_FACTS_H
#define PCS_TESTS_MACHINE_FACTS_H

#include "sim/run/simulate.h"

#define ROUNDING_S 1e-15
#define NEAR_S (2e-9 + ROUNDING_S) /* a block may leave before or after another bucket's */

/* A row: its kind and place come first. */
struct fact {
    int64_t exact[14];
    double times_s[3];
};
#define PLACE_BYTES (4 * sizeof(int64_t))

struct facts {
    struct fact *all;
    size_t n, room;
};

int by_place(const void *a, const void *b);
struct pcs_recorder record_into(struct facts *facts);
struct facts simulate(enum pcs_simulator simulator, const struct pcs_scenario *scenario);

/* @return by how much their times differ at most; infinity when anything else does */
double distance(const struct facts *a, const struct facts *b);

#endif
