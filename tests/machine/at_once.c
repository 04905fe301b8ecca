/*
 * Several simulations at once are each as it is alone. Not by Criterion, which the thread sanitizer
 * does not bear.
 */
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_errno.h>

#include "sim/run/simulate.h"

#define TURNS 3

#define WORKLOAD                                                                                   \
    "ranks: 9\nsteps: 20\nplatform: {slow_hosts: 2, slow_factor: 2}\n"                             \
    "workload: {compute: {distribution: lognormal, median: 1ms, sigma: 1}}\n"

/* What differs in what it calls: draws, buckets, values, training. */
static const char *const texts[] = {
    WORKLOAD "collective: {kind: solo, bytes: 64, flush: true}\n",
    WORKLOAD "collective: {kind: majority, bytes: 1MiB, buckets: 3, model_sync_period: 7}\n",
    WORKLOAD "collective: {kind: quorum, drawn: 3, arrivals: 3, bytes: 4KiB, payload: real}\n",
    WORKLOAD "collective: {kind: oktopk, elements: 1000, density: 1%}\n",
    WORKLOAD "collective: {kind: topka, elements: 3000, density: 1%}\ngradients: {overlap: 0.5}\n",
    WORKLOAD "collective: {kind: solo, bytes: 1MiB, buckets: 3, in_turn: true}\n",
    WORKLOAD "train: {model: softmax}\ncollective: {kind: solo, type: float64}\n",
#ifndef __SANITIZE_THREAD__ /* it does not know SimGrid's stacks */
    WORKLOAD "collective: {kind: mpi, bytes: 64}\n",
#endif
};
#define THREADS (sizeof texts / sizeof *texts)

struct one {
    const char *text;
    struct pcs_recorder alone;
    int differences;
};

static struct pcs_recorder simulate(const char *text)
{
    struct pcs_scenario s;
    struct pcs_error error;
    struct pcs_recorder recorder = {.context = NULL};
    if (pcs_scenario_parse("s", text, NULL, 0, &s, &error) != 0 ||
        pcs_simulate(&s, &recorder, &error) != PCS_OK) {
        fprintf(stderr, "%s\n", error.text);
        exit(1);
    }
    pcs_scenario_fini(&s);
    return recorder;
}

static void *repeat(void *argument)
{
    struct one *one = argument;
    for (int i = 0; i < TURNS; i++) {
        const struct pcs_recorder again = simulate(one->text);
        one->differences += again.steps != one->alone.steps ||
                            memcmp(&again.figures, &one->alone.figures, sizeof again.figures) != 0;
    }
    return NULL;
}

int main(void)
{
    struct one ones[THREADS];
    pthread_t threads[THREADS];
    int differences = 0;
    /* What smpirun starts is beside the command, not beside this test. */
    setenv("PCOLLSIM_RANK", PCS_BINARY_DIR "/pcollsim-rank", 1);
    gsl_set_error_handler_off();
    for (size_t i = 0; i < THREADS; i++)
        ones[i] = (struct one){.text = texts[i], .alone = simulate(texts[i])};
    for (size_t i = 0; i < THREADS; i++)
        if (pthread_create(&threads[i], NULL, repeat, &ones[i]) != 0)
            return 1;
    for (size_t i = 0; i < THREADS; i++) {
        pthread_join(threads[i], NULL);
        if (ones[i].differences > 0)
            fprintf(stderr, "%d of %d differ: %s\n", ones[i].differences, TURNS, texts[i]);
        differences += ones[i].differences;
    }
    return differences > 0;
}
