/*
 * Signals that would end the process, held back while there is something to clean up.
 */
#ifndef PCS_RUN_SIGNALS_H
#define PCS_RUN_SIGNALS_H

#include <signal.h>

struct pcs_signals {
    sigset_t held;
    sigset_t before; /**< the mask to go back to */
};

/** Hold them back, but for those that our parent has us ignore (nohup). */
void pcs_signals_hold(struct pcs_signals *signals);
/** What has come in the meantime comes now. */
void pcs_signals_release(const struct pcs_signals *signals);

#endif
