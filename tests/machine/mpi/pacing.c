/*
 * Counts the sleeps and polls of a wait, on one rank. The clocks, the sleeps and the transport are
 * mocks, so no result depends on the speed or the load of the machine.
 */
#include <errno.h>
#include <pthread.h>
#include <stdcountof.h>
#include <stdio.h>
#include <time.h>

#include "sim/machine/mpi/host.h"
#include "sim/pcoll/net/mail.h"

#define FRAGMENT_BYTES (64 << 10)
#define FRAGMENTS_MAX 256
#define COLD_AFTER_S 500e-6
#define COLD_CALL_S 10e-6

/* A call moves at most one fragment, and the peer then needs as long to prepare the next. */
struct transport {
    int fragments;
    double fragment_s, empty_call_s, delay_s;
};

static struct {
    bool is_cold;
    struct transport transport;
    double now_s, used_s, ready_s, start_s;
    int transfer_sleeps;
} mock;

/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp): the linker's names. */
__typeof__(clock_gettime) __wrap_clock_gettime;
__typeof__(clock_nanosleep) __wrap_clock_nanosleep;
__typeof__(pthread_cond_timedwait) __wrap_pthread_cond_timedwait;

int __wrap_clock_gettime(clockid_t clock, struct timespec *time)
{
    const double seconds = clock == CLOCK_THREAD_CPUTIME_ID ? mock.used_s : mock.now_s;
    *time = (struct timespec){(time_t)seconds, (long)(1e9 * fmod(seconds, 1))};
    return 0;
}

static void sleep_until(const struct timespec *end)
{
    const double end_s = (double)end->tv_sec + 1e-9 * (double)end->tv_nsec;
    mock.transfer_sleeps += mock.now_s >= mock.start_s;
    mock.is_cold = end_s - mock.now_s > COLD_AFTER_S;
    mock.now_s = end_s;
}

int __wrap_clock_nanosleep(clockid_t clock, int flags, const struct timespec *end,
                           struct timespec *left)
{
    (void)clock, (void)flags, (void)left;
    sleep_until(end);
    return 0;
}

int __wrap_pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex,
                                  const struct timespec *end)
{
    (void)condition, (void)mutex;
    sleep_until(end);
    return ETIMEDOUT;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

int MPI_Start(MPI_Request *)
{
    return MPI_SUCCESS;
}

int MPI_Testsome(int incount, MPI_Request requests[], int *outcount, int indices[],
                 MPI_Status statuses[])
{
    (void)incount, (void)requests, (void)statuses;
    struct transport *t = &mock.transport;
    double cost_s = t->empty_call_s + (mock.is_cold ? COLD_CALL_S : 0);
    if (mock.now_s >= mock.ready_s) {
        t->fragments--;
        cost_s += t->fragment_s;
        mock.ready_s = mock.now_s + cost_s + t->fragment_s;
    }
    mock.is_cold = false;
    mock.now_s += cost_s;
    mock.used_s += cost_s;
    *outcount = t->fragments == 0;
    indices[0] = 0;
    return MPI_SUCCESS;
}

static void transfer(struct pcoll_mail *mail, bool is_sender, size_t bytes)
{
    static char block[FRAGMENTS_MAX * FRAGMENT_BYTES];
    struct pcoll_inbox inbox = {.port = PCOLL_PORT_COLLECTIVES, .most = bytes};
    struct pcoll_transfer departure, *awaited = is_sender ? &departure : &inbox.arrival;
    if (is_sender) {
        const struct pcoll_message message = {.bytes = bytes, .in_place = block};
        pcoll_mail_send(mail, &(struct pcoll_address){.port = inbox.port}, &message, &departure);
    } else {
        pcoll_mail_open(mail, &inbox);
        pcoll_mail_ask(mail, &inbox, bytes);
    }
    pcoll_mail_wait(mail, &awaited, 1, PCOLL_FOREVER);
    pcoll_mail_close(&inbox);
}

/* A few sleeps may pass until the transfer is noticed, and a delay may take 3 % of a core. */
static bool is_paced_well(struct pcoll_mail *mail, bool is_sender, struct transport t)
{
    mock.transport = t;
    mock.used_s = 0;
    mock.transfer_sleeps = 0;
    mock.start_s = mock.ready_s = mock.now_s + t.delay_s;
    transfer(mail, is_sender, (size_t)t.fragments * FRAGMENT_BYTES);
    if (mock.transfer_sleeps <= 3 &&
        mock.used_s <= 3 * t.fragments * t.fragment_s + 0.03 * t.delay_s)
        return true;
    fprintf(stderr, "FAILED: %s %d fragments of %g s after %g s took %d sleeps and %g s of polls\n",
            is_sender ? "sending" : "receiving", t.fragments, t.fragment_s, t.delay_s,
            mock.transfer_sleeps, mock.used_s);
    return false;
}

int main(int argc, char *argv[])
{
    const struct transport transports[] = {
        {FRAGMENTS_MAX, 15e-6, 1e-7, 0},
        {FRAGMENTS_MAX, 3e-6, 1e-7, 0},
        {8, 15e-6, 1e-7, 0},
        {FRAGMENTS_MAX, 15e-6, 1e-7, 1},
        {FRAGMENTS_MAX, 80e-6, 1e-7, 1},
        {FRAGMENTS_MAX, 40e-6, 2e-6, 10}, /* Empty calls that become slower are no progress. */
    };
    int threads, failures = 0;
    struct pcoll_host *host;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    if (pcs_mpi_host_create(MPI_COMM_WORLD, &host) != PCOLL_OK)
        return 1;
    for (int role = 0; role < 4; role++) {
        const bool is_helper = role & 1, is_sender = role & 2;
        struct pcoll_mail *mail = pcoll_mail_create(host, is_helper);
        for (size_t i = 0; i < countof(transports); i++)
            failures += !is_paced_well(mail, is_sender, transports[i]);
        pcoll_mail_destroy(mail);
    }
    pcs_mpi_host_destroy(host);
    MPI_Finalize();
    return failures > 0;
}
