#include "sim/run/signals.h"

#include <stddef.h>

void pcs_signals_hold(struct pcs_signals *signals)
{
    static const int ending[] = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

    sigemptyset(&signals->held);
    for (size_t i = 0; i < sizeof ending / sizeof *ending; i++) {
        struct sigaction action;
        if (sigaction(ending[i], NULL, &action) == 0 && action.sa_handler != SIG_IGN)
            sigaddset(&signals->held, ending[i]);
    }
    pthread_sigmask(SIG_BLOCK, &signals->held, &signals->before);
}

void pcs_signals_release(const struct pcs_signals *signals)
{
    pthread_sigmask(SIG_SETMASK, &signals->before, NULL);
}
