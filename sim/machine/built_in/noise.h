/*
 * Network noise: a random time between the end of a message's transfer and its delivery.
 *
 * A channel is a sender, a receiver and a port. A message's draw depends only on its channel and on
 * how many messages that has had, so that two rules see the same noise on their blocks.
 */
#ifndef PCS_BUILT_IN_NOISE_H
#define PCS_BUILT_IN_NOISE_H

#include "sim/base/text/dictionary.h"
#include "sim/machine/built_in/events.h"
#include "workloads/delay.h"

struct pcs_machine;
struct pcs_parcel;

/** All zeros on a network without noise. */
struct pcs_noise {
    struct pcs_delay *per_message, *per_mb;
    struct pcs_dictionary numbers; /**< of the channels */
    struct pcs_channel *channels;
};

/** What a parcel carries on a network with noise. */
struct pcs_parcel_noise {
    struct pcs_event delivery; /**< first: it leads to the rest */
    struct pcs_parcel *parcel;
    double seconds;
    int channel; /**< -1 inside a host */
};

/** @return 0, or -1 without memory; it is to be released in both cases */
int pcs_noise_init(struct pcs_machine *machine);
void pcs_noise_fini(struct pcs_noise *noise);

/** Draw the noise of a new parcel. @return 0, or -1 without memory */
int pcs_noise_draw(struct pcs_machine *machine, struct pcs_parcel *parcel);

/** The parcel's transfer has ended. @return whether pcs_mail_deliver() will be called for it later
 */
bool pcs_noise_hold(struct pcs_machine *machine, struct pcs_parcel *parcel);

#endif
