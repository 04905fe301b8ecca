#define _GNU_SOURCE /* sched_getaffinity */
#include "sim/run/batch.h"

#include <math.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stdbool.h>
#include <time.h>

#include "sim/base/system/memory.h"
#include "sim/run/address_space.h"
#include "sim/run/signals.h"

#define THREADS_MAX 1024
#define SHARE_UNITS 0x1p60

struct progress {
    const struct pcs_batch *batch;
    atomic_size_t next, done;
    atomic_int at_work; /* threads */
    atomic_bool stop;
    pthread_t main;
};

static void *work(void *argument)
{
    struct progress *p = argument;
    size_t i;

    while (!p->stop && (i = p->next++) < p->batch->n) {
        p->batch->work(p->batch->context, i, &p->stop);
        p->done++;
    }
    if (--p->at_work == 0)
        pthread_kill(p->main, SIGALRM);
    return NULL;
}

void pcs_batch_share_add(struct pcs_batch_share *share, double more)
{
    share->units += (uint64_t)(more * SHARE_UNITS);
}

static void show(const struct progress *p, double seconds, struct pcs_progress_status *status)
{
    const struct pcs_batch *batch = p->batch;

    *status = (struct pcs_progress_status){
        .done = p->done,
        .n = batch->n,
        .share = batch->share ? (double)batch->share->units / SHARE_UNITS : 0,
        .seconds = seconds,
        .shown_s = status->seconds};
    if (batch->display.update)
        batch->display.update(batch->display.context, status);
}

int pcs_processors(void)
{
    cpu_set_t set;
    const int allowed = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;

    return (int)fmin(allowed,
                     ceil(pcs_processor_cgroup_limit("/proc/self/cgroup", "/sys/fs/cgroup")));
}

/** Wait for SIGALRM from the last thread. @return another signal that has come before, or 0 */
static int watch(struct progress *p, const sigset_t *held)
{
    const struct pcs_batch_display *display = &p->batch->display;
    const struct timespec second = {.tv_sec = 1};
    const time_t begin = time(NULL);
    struct pcs_progress_status status = {.seconds = 0};
    int signal = 0, got = 0;

    while (p->at_work > 0 || got != SIGALRM) {
        if (got > 0 && got != SIGALRM) {
            signal = got;
            p->stop = true;
        }
        show(p, difftime(time(NULL), begin), &status);
        got = sigtimedwait(held, NULL, &second);
    }
    if (display->end)
        display->end(display->context);
    return signal;
}

int pcs_batch_run(const struct pcs_batch *batch)
{
    struct progress p = {.batch = batch, .main = pthread_self()};
    pthread_t threads[THREADS_MAX];
    struct pcs_signals signals;
    size_t wanted = batch->threads > 0 ? (size_t)batch->threads : (size_t)pcs_processors();
    size_t n = 0;

    wanted = wanted < THREADS_MAX ? wanted : THREADS_MAX;
    wanted = (size_t)pcs_address_space_threads((int)wanted, batch->address_bytes);
    wanted = wanted < batch->n ? wanted : batch->n;
    pcs_signals_hold(&signals);
    sigaddset(&signals.held, SIGALRM);
    pthread_sigmask(SIG_BLOCK, &signals.held, NULL);
    p.at_work = 1; /* this thread, until all have begun */
    for (; n < wanted; n++) {
        p.at_work++;
        if (pthread_create(&threads[n], NULL, work, &p) != 0) {
            p.at_work--;
            break;
        }
    }
    if (n == 0)
        work(&p); /* the system gives us no thread: nobody watches */
    else if (--p.at_work == 0)
        raise(SIGALRM);
    const int signal = watch(&p, &signals.held);
    for (size_t i = 0; i < n; i++)
        pthread_join(threads[i], NULL);
    pcs_signals_release(&signals);
    return signal;
}
