/*
 * Trains a small neural network with libpcoll, under any rule.
 *
 * The variable RULE gives the rule, such as "quorum 75%". Batches differ in size, which makes
 * stragglers. Under SMPI, give it a table in PCOLL_DELAYS, simulate the computation, or set
 * SAMPLE_US to the microseconds for which the program should sleep per sample.
 */
#include <math.h>
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { INPUTS = 16, HIDDEN = 32, BATCH = 256, EPOCHS = 4, EPOCH_STEPS = 32 };
#define RATE 0.02

/* The tensors are the buckets of one vector, in the order of the forward pass. A vector for each
   tensor would work too, but not under rules that skip steps. */
enum { TENSORS = 4, PARAMETERS = HIDDEN * INPUTS + HIDDEN + HIDDEN + 1 };
static const size_t counts[TENSORS] = {(size_t)HIDDEN * INPUTS, HIDDEN, HIDDEN, 1};

union model {
    struct {
        double hidden_weights[HIDDEN][INPUTS], hidden_biases[HIDDEN];
        double output_weights[HIDDEN], output_bias;
    };
    double all[PARAMETERS];
};

struct training {
    union model model;
    struct pcoll *gradients, *losses;
    int rank, ranks;
    unsigned seed;
    double sample_us;
};

/* Unlike MPI, libpcoll returns its errors and lets the program go on. */
static void check(int status)
{
    if (status == PCOLL_SUCCESS)
        return;
    fprintf(stderr, "%s\n", pcoll_error(status));
    exit(1);
}

/* @return a number from -1 to 1 */
static double draw(unsigned *seed)
{
    return 2.0 * rand_r(seed) / RAND_MAX - 1;
}

/* Draw a sample, and add its gradient. @return its squared error */
static double add_sample(const union model *model, unsigned *seed, union model *gradient)
{
    double input[INPUTS], hidden[HIDDEN], output = model->output_bias;

    for (int i = 0; i < INPUTS; i++)
        input[i] = draw(seed);
    for (int h = 0; h < HIDDEN; h++) {
        hidden[h] = model->hidden_biases[h];
        for (int i = 0; i < INPUTS; i++)
            hidden[h] += model->hidden_weights[h][i] * input[i];
        hidden[h] = tanh(hidden[h]);
        output += model->output_weights[h] * hidden[h];
    }
    const double error = output - sin(input[0] + input[1]);
    gradient->output_bias += error;
    for (int h = 0; h < HIDDEN; h++) {
        const double slope = error * model->output_weights[h] * (1 - hidden[h] * hidden[h]);
        gradient->output_weights[h] += error * hidden[h];
        gradient->hidden_biases[h] += slope;
        for (int i = 0; i < INPUTS; i++)
            gradient->hidden_weights[h][i] += slope * input[i];
    }
    return error * error;
}

/* The divisor counts all ranks, because the late gradients come in later sums. */
static void update(struct training *t, const union model *sum)
{
    for (int i = 0; i < PARAMETERS; i++)
        t->model.all[i] -= RATE * sum->all[i] / (BATCH * t->ranks);
}

/* Add the batch's squared errors and its size to @p totals. @return this rank's next step */
static uint32_t train_step(struct training *t, double totals[2])
{
    const int samples = (int)(BATCH * (1 + 0.75 * draw(&t->seed)));
    union model gradient = {.all = {0}}, sum;
    struct pcoll_info info;

    for (int i = 0; i < samples; i++)
        totals[0] += add_sample(&t->model, &t->seed, &gradient);
    totals[1] += samples;
    if (t->sample_us > 0)
        usleep((useconds_t)(samples * t->sample_us));

    /* The last bucket must come first. */
    check(pcoll_post_bucket(t->gradients, 3, &gradient.output_bias));
    check(pcoll_post_bucket(t->gradients, 2, gradient.output_weights));
    check(pcoll_post_bucket(t->gradients, 1, gradient.hidden_biases));
    check(pcoll_post_bucket(t->gradients, 0, gradient.hidden_weights));
    check(pcoll_wait(t->gradients, sum.all, &info));
    update(t, &sum);
    return info.next;
}

/* A rank may skip any step, so nothing collective may depend on the step's number. Every rank does
   leave the loop, and no round waits for a rank that rests. @return the mean loss of all ranks */
static double train_epoch(struct training *t, uint32_t end)
{
    double totals[2] = {0, 0};
    union model sum;
    uint32_t step;

    check(pcoll_next_step(t->gradients, &step));
    while (step < end)
        step = train_step(t, totals);
    check(pcoll_rest(t->gradients, sum.all));
    update(t, &sum);
    check(pcoll_sum(t->losses, MPI_IN_PLACE, totals, NULL));
    return totals[0] / totals[1];
}

int main(int argc, char **argv)
{
    const struct pcoll_options of_gradients = {
        .rule = getenv("RULE"), .buckets = TENSORS, .bucket_counts = counts};
    const struct pcoll_options of_losses = {.kind = PCOLL_SYNC};
    const char *sample_us = getenv("SAMPLE_US");
    struct training t = {.seed = 1, .sample_us = sample_us ? strtod(sample_us, NULL) : 0};
    int threads;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &t.rank);
    MPI_Comm_size(MPI_COMM_WORLD, &t.ranks);
    for (int i = 0; i < PARAMETERS; i++) /* All ranks begin with the same weights. */
        t.model.all[i] = 0.3 * draw(&t.seed);
    t.seed += (unsigned)t.rank;
    check(pcoll_open(MPI_COMM_WORLD, PARAMETERS, MPI_DOUBLE, &of_gradients, &t.gradients));
    check(pcoll_open(MPI_COMM_WORLD, 2, MPI_DOUBLE, &of_losses, &t.losses));

    const double start_s = MPI_Wtime();
    for (uint32_t epoch = 1; epoch <= EPOCHS; epoch++) {
        const double loss = train_epoch(&t, epoch * EPOCH_STEPS);
        if (t.rank == 0)
            printf("epoch %u: loss %.3f\n", epoch, loss);
    }
    if (t.rank == 0)
        printf("%.4g ms per step\n", 1e3 * (MPI_Wtime() - start_s) / (EPOCHS * EPOCH_STEPS));
    check(pcoll_close_all(2, (struct pcoll *[]){t.gradients, t.losses}));
    return MPI_Finalize();
}
