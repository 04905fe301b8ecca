/*
 * Prints the data on which the simulator trains a scenario, so that test_replay.py can train on the
 * same data in PyTorch. Each line is a label followed by numbers.
 */
#include <stdio.h>
#include <stdlib.h>

#include "sim/scenario/scenario.h"
#include "workloads/train/points.h"
#include "workloads/train/train_set.h"

static int print_points(const struct pcs_scenario *scenario, enum pcs_train_part part,
                        const char *label)
{
    struct pcs_train_points points;
    const int rc = pcs_train_points_init(&points, &scenario->train, scenario->seed, part);

    for (size_t i = 0; rc == 0 && i < points.n; i++) {
        printf("%s", label);
        for (size_t j = 0; j < points.dimensions; j++)
            printf(" %.17g", (double)points.at[i * points.dimensions + j]);
        printf(" %.17g\n", points.targets[i]);
    }
    pcs_train_points_fini(&points);
    return rc;
}

static int print_weights(const struct pcs_scenario *scenario, const struct pcs_train_set *set)
{
    const size_t n = pcs_train_elements(&scenario->train);
    double *weights = calloc(n, sizeof *weights);
    const int rc = weights ? pcs_train_first_weights(set, weights) : -1;

    for (size_t i = 0; rc == 0 && i < n; i++)
        printf("weight %.17g\n", weights[i]);
    free(weights);
    return rc;
}

static int print_batches(const struct pcs_scenario *scenario, struct pcs_train_set *set)
{
    for (uint32_t step = 0; step < scenario->steps; step++) {
        const uint32_t *numbers = pcs_train_batch(set, step);
        if (!numbers)
            return -1;
        printf("batch");
        for (uint32_t i = 0; i < scenario->train.batch; i++)
            printf(" %u", numbers[i]);
        printf("\n");
    }
    return 0;
}

int main(int argc, char **argv)
{
    struct pcs_scenario scenario;
    struct pcs_error error;

    if (argc != 2 || pcs_scenario_load(argv[1], NULL, 0, &scenario, &error) < 0) {
        fprintf(stderr, "%s\n", argc != 2 ? "expected a scenario file" : error.text);
        return EXIT_FAILURE;
    }
    struct pcs_train_set *set = pcs_train_set_create(&scenario.train, scenario.seed);
    const bool is_printed = set && print_weights(&scenario, set) == 0 &&
                            print_batches(&scenario, set) == 0 &&
                            print_points(&scenario, PCS_TRAIN_TO_TRAIN, "train") == 0 &&
                            print_points(&scenario, PCS_TRAIN_TO_EVALUATE, "evaluate") == 0;
    pcs_train_set_destroy(set);
    pcs_scenario_fini(&scenario);
    return is_printed ? EXIT_SUCCESS : EXIT_FAILURE;
}
