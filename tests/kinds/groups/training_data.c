/*
 * Usage: groups_training_data SCENARIO, for a linear model with 4 dimensions and eval_every: 1.
 *
 * Prints a line per rank and step for pytorch.py: rank, step, the first weights, the simulated
 * weights after the step, and the step's gradient at each unit vector and at zero. The gradient of
 * a linear model is affine in the weights, so these values determine it.
 */
#include "sim/run/rank/training_board.h"
#include "sim/run/simulate.h"

enum { RANKS = 4, WEIGHTS = 5 };

static void print_vector(const double *vector)
{
    for (int i = 0; i < WEIGHTS; i++)
        printf(" %.17g", vector[i]);
}

/* The linker sends the calls of pcs_training_board_note() here. */
enum pcoll_status
print_note(struct pcs_training_board *board,
           const struct pcs_training_note *note) __asm__("__wrap_pcs_training_board_note");

enum pcoll_status print_note(struct pcs_training_board *board, const struct pcs_training_note *note)
{
    double first[WEIGHTS];
    if (pcs_train_first_weights(pcs_training_board_set(board), first) != 0)
        return PCOLL_EMEMORY;
    printf("%d %u", note->rank, note->step);
    print_vector(first);
    print_vector(note->weights);
    for (int i = 0; i <= WEIGHTS; i++) {
        double probe[WEIGHTS + 1] = {}, gradient[WEIGHTS];
        probe[i] = 1;
        if (pcs_train_gradient(pcs_training_board_set(board), probe, note->step, note->rank, RANKS,
                               gradient) != 0)
            return PCOLL_EMEMORY;
        print_vector(gradient);
    }
    putchar('\n');
    return PCOLL_OK;
}

int main(int argc, char **argv)
{
    struct pcs_scenario scenario = {};
    struct pcs_recorder recorder = {};
    struct pcs_error error = {.text = "expected a scenario with 4 ranks and 5 weights"};
    const bool has_run = argc == 2 && pcs_scenario_load(argv[1], NULL, 0, &scenario, &error) == 0 &&
                         scenario.ranks == RANKS &&
                         pcs_train_elements(&scenario.train) == WEIGHTS &&
                         pcs_simulate(&scenario, &recorder, &error) == PCS_OK;
    if (!has_run)
        fprintf(stderr, "%s\n", error.text);
    pcs_scenario_fini(&scenario);
    return has_run ? 0 : 1;
}
