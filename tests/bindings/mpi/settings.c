/*
 * settings SCHEDULE [mistake]: the library leaves the settings of a program as it found them. With
 * a second argument, the program then truncates a message, which must end it.
 */
#include <fenv.h>
#include <locale.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/stat.h>

#include "expect.h"

#ifdef SMPI_H
#include <xbt/config.h>
#endif

enum { ELEMENTS = 8, STEPS = 4 };

struct settings {
    MPI_Errhandler of_world, of_self;
    locale_t locale;
    sigset_t blocked_signals;
    int timer_slack, rounding;
    mode_t mask;
    double test_s, probe_s;
};

static struct settings read_settings(void)
{
    struct settings now = {.locale = uselocale((locale_t)0),
                           .timer_slack = prctl(PR_GET_TIMERSLACK, 0UL, 0UL, 0UL, 0UL),
                           .rounding = fegetround(),
                           .mask = umask(0)};

    umask(now.mask);
    pthread_sigmask(SIG_BLOCK, NULL, &now.blocked_signals);
    MPI_Comm_get_errhandler(MPI_COMM_WORLD, &now.of_world);
    MPI_Comm_get_errhandler(MPI_COMM_SELF, &now.of_self);
#ifdef SMPI_H
    now.test_s = sg_cfg_get_double("smpi/test");
    now.probe_s = sg_cfg_get_double("smpi/iprobe");
#endif
    return now;
}

static void expect_unchanged(const struct settings *before)
{
    const struct settings now = read_settings();

    EXPECT(now.of_world == before->of_world && now.of_self == before->of_self);
    EXPECT(now.locale == before->locale && now.mask == before->mask);
    EXPECT(now.timer_slack == before->timer_slack && now.rounding == before->rounding);
    EXPECT(now.test_s == before->test_s && now.probe_s == before->probe_s);
    for (int number = 1; number <= SIGRTMAX; number++)
        EXPECT(sigismember(&now.blocked_signals, number) ==
               sigismember(&before->blocked_signals, number));
}

static void use_library(const char *schedule)
{
    const struct pcoll_options options = {
        .rule = "quorum 2 grace=1ms", .schedule = schedule, .timeout_s = 600};
    float values[ELEMENTS] = {1};
    struct pcoll *sums;

    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, ELEMENTS, MPI_FLOAT, &options, &sums));
    for (int step = 0; step < STEPS; step++)
        SUCCEEDS(pcoll_sum(sums, MPI_IN_PLACE, values, NULL));
    SUCCEEDS(pcoll_rest(sums, values));
    SUCCEEDS(pcoll_close(&sums));
}

static void truncate_message(int rank)
{
    int values[2] = {1, 2};

    if (rank == 0)
        MPI_Send(values, 2, MPI_INT, 1, 0, MPI_COMM_WORLD);
    if (rank == 1) {
        MPI_Recv(values, 1, MPI_INT, 0, 0, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
        puts("went on");
    }
}

int main(int argc, char **argv)
{
    int threads, rank;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    const struct settings before = read_settings();
    MPI_Barrier(MPI_COMM_WORLD);
    use_library(argv[1]);
    MPI_Barrier(MPI_COMM_WORLD);
    if (argc > 2)
        truncate_message(rank);
    else
        expect_unchanged(&before);
    puts("passed");
    return MPI_Finalize();
}
