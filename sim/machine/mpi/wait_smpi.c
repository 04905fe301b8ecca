/*
 * Waiting under SMPI.
 *
 * MPI_Waitany takes the first request, in the order of its arguments, that is over when it is
 * called. A look is a wait, too: of a message that a test has completed SMPI 3.32 keeps its object.
 * So a look has to know what has come. The simulated network writes a message at the instant of its
 * arrival, if it had been asked for before: its mark is gone then, and a wait for it does not
 * block. All ranks share memory, so the sender of a large message sees there that it has left. A
 * small one that was there before it was asked for does not show. Then a receive that has been
 * cancelled stands last: SMPI's MPI_Waitany does not wait where it finds one, and answers
 * MPI_UNDEFINED. SimGrid throws two exceptions for it, which takes longer than a message.
 */
#include <pthread.h>
#include <string.h>

#include <simgrid/actor.h>
#include <smpi/smpi.h>
#include <xbt/config.h>

#include "sim/machine/mpi/alarm_smpi.h"
#include "sim/machine/mpi/host_smpi.h"
#include "sim/machine/mpi/machine.h"

#define NOT_COME UINT32_MAX

/* SMPI charges time for each test and probe. Ours must be free, but a user's polling loop needs the
   charge to advance the clock. SMPI reads the setting before any other actor runs, and of several
   overlapping calls only the one that found a charge restores it. That does not hold if computation
   is simulated, because its time passes first. Waits then take the place of tests and probes. */
static bool simulates_computation(void)
{
    return sg_cfg_get_boolean("smpi/simulate-computation");
}

static double suspend_charge(const char *setting)
{
    const double charge_s = sg_cfg_get_double(setting);
    if (charge_s > 0)
        sg_cfg_set_double(setting, 0);
    return charge_s;
}

static void restore_charge(const char *setting, double charge_s)
{
    if (charge_s > 0)
        sg_cfg_set_double(setting, charge_s);
}

static bool test_without_charge(MPI_Request *request)
{
    int which, is_complete;
    const double charge_s = suspend_charge("smpi/test");
    MPI_Testany(1, request, &which, &is_complete, MPI_STATUS_IGNORE);
    restore_charge("smpi/test", charge_s);
    return is_complete;
}

/* The order of simultaneous events is part of the result. */
bool pcs_polls_in_batches(void)
{
    return false;
}

/* Only what travels unasked can be there. A probe looks where the calling actor receives. */
static bool may_be_there(const struct pcoll_host *host, const struct pcs_end *end, bool by_maker)
{
    int is_there = 1;
    if (end->bytes >= pcs_unasked_below(host))
        return false;
    if (by_maker && !simulates_computation()) {
        const double charge_s = suspend_charge("smpi/iprobe");
        MPI_Iprobe(end->way.rank, end->way.tag, end->way.comm, &is_there, MPI_STATUS_IGNORE);
        restore_charge("smpi/iprobe", charge_s);
    }
    return is_there;
}

void pcs_start_receive(struct pcoll_host *host, struct pcs_end *end, bool by_maker)
{
    const uint32_t mark = NOT_COME;
    memcpy(end->wire, &mark, sizeof mark);
    end->may_hide = may_be_there(host, end, by_maker);
    MPI_Startall(1, &end->request);
}

/* The inbox is open as long as @p to is used, and as long as anybody looks whether @p end has left.
 */
void pcs_start_send(struct pcoll_host *host, struct pcoll_address *to, struct pcs_end *end)
{
    if (!to->place)
        to->place = pcs_end_at(host, to);
    end->there = to->place;
    if (end->there)
        end->number = end->there->promised++;
    MPI_Startall(1, &end->request);
}

/* It is freed next, not waited for: SMPI 3.32 would release its last sender's request once more. */
void pcs_cancel_receive(struct pcs_end *end)
{
    MPI_Cancel(&end->request);
}

/* Whether a message has come, and nobody has been told. */
static bool has_come(const struct pcs_end *end)
{
    uint32_t mark;
    memcpy(&mark, end->wire, sizeof mark);
    return end->inbox && end->is_asked && mark != NOT_COME;
}

/* A message that is not buffered has left when it has come. */
static bool has_left(const struct pcs_end *end)
{
    const struct pcs_end *there = end->there;
    return there &&
           (there->number > end->number || (there->number == end->number && has_come(there)));
}

static bool shows(const struct pcs_end *end)
{
    return end->inbox ? has_come(end) : has_left(end);
}

static bool is_over(const struct pcs_end *end)
{
    return end->is_over;
}

/* @return the first of @p n that @p is so, or n */
static int first(struct pcs_end *const *ends, int n, bool (*is)(const struct pcs_end *))
{
    int i = 0;
    while (i < n && !is(ends[i]))
        i++;
    return i;
}

/* Whether it may be over without showing it. */
static bool may_hide(const struct pcs_end *end)
{
    return end->inbox ? end->may_hide || end->bytes < sizeof(uint32_t) : !end->there;
}

/* @return MPI_UNDEFINED as -1 */
static int wait_any(struct pcs_end *const *ends, int ends_n, MPI_Request *requests, int n)
{
    int which;
    for (int i = 0; i < ends_n; i++)
        ends[i]->may_hide = false; /* SMPI writes the content of all that have come */
    MPI_Waitany(n, requests, &which, MPI_STATUS_IGNORE);
    return which == MPI_UNDEFINED ? -1 : which;
}

/* For a message that nobody sends. */
static void start_idle_receive(MPI_Request *request)
{
    MPI_Recv_init(NULL, 0, MPI_BYTE, 0, 0, MPI_COMM_SELF, request);
    MPI_Startall(1, request);
}

/* What the next call would follow: SMPI 3.32 leaves a pointer behind after a cancelled receive. */
static void forget_pointer(void)
{
    sg_actor_yield();
    pcs_smpi_forget_work_of_others();
}

bool pcs_test(MPI_Request *request)
{
    MPI_Request requests[2] = {*request};
    if (!simulates_computation())
        return test_without_charge(request);
    start_idle_receive(&requests[1]);
    MPI_Cancel(&requests[1]);
    const int which = wait_any(NULL, 0, requests, 2);
    forget_pointer();
    MPI_Request_free(&requests[1]);
    return which == 0;
}

static int look(struct pcs_end *const *ends, MPI_Request *requests, int n, MPI_Request *cancelled)
{
    const int shown = first(ends, n, shows);
    if (shown < n)
        return wait_any(ends, shown + 1, requests, shown + 1);
    if (first(ends, n, may_hide) == n)
        return -1;
    if (*cancelled == MPI_REQUEST_NULL) {
        start_idle_receive(cancelled);
        MPI_Cancel(cancelled);
    }
    requests[n] = *cancelled;
    const int which = wait_any(ends, n, requests, n + 1);
    forget_pointer();
    return which;
}

/* ---- a limit ----------------------------------------------------------------------------------
 */

struct timed_wait {
    MPI_Request bell;
    pthread_t waiter;
};

/* End the wait of whoever has started it: the first wait for a cancelled receive ends all others.
   MPI_Wait needs an MPI_COMM_WORLD. A rank has one, but other actors do only under smpirun. */
static void ring(MPI_Request bell)
{
    MPI_Cancel(&bell);
    MPI_Wait(&bell, MPI_STATUS_IGNORE);
    forget_pointer();
}

/* smpirun always sets smpi/np. In a program that embeds SMPI, MPI_Waitany replaces MPI_Wait. It
   wakes the waiter from outside SimGrid's kernel, which fails if thread contexts put it on another
   thread. */
static void end_timed_wait(void *argument)
{
    const struct timed_wait *timed = argument;
    MPI_Request bell = timed->bell;
    if (sg_cfg_get_int("smpi/np") > 0 || !pthread_equal(timed->waiter, pthread_self())) {
        ring(bell);
        return;
    }
    MPI_Cancel(&bell);
    wait_any(NULL, 0, &bell, 1);
    forget_pointer();
    test_without_charge(&bell); /* That wait has not completed the request. */
}

static int wait_until(struct pcoll_host *host, struct pcs_end *const *ends, MPI_Request *requests,
                      int n, double limit_s)
{
    struct pcs_alarm *alarm = pcs_host_alarm(host);
    struct timed_wait timed = {.waiter = pthread_self()};
    start_idle_receive(&timed.bell);
    pcs_alarm_set(alarm, limit_s, end_timed_wait, &timed);
    requests[n] = timed.bell;
    const int which = wait_any(ends, n, requests, n + 1);
    forget_pointer();
    pcs_alarm_finish(alarm);
    MPI_Request_free(&timed.bell);
    return which;
}

/* ---- the application's messages at the helper --------------------------------------------------
 */

/*
 * SMPI 3.32 keeps the object of a message that is not buffered in a list of the actor that has made
 * its receive until that actor waits for it, and searches the list at each message. So the
 * application does not wait for a receive of the helper's if the helper can: it is told.
 */
static bool is_for_helper(struct pcoll_host *host, const struct pcs_end *end)
{
    return pcs_host_desk(host)->is_open && end->inbox && end->made_by_helper &&
           end->bytes >= pcs_buffered_below(host);
}

/* @return whether the message has come; if not, the helper has something else to do */
static bool hand_over(struct pcoll_host *host, struct pcs_end *end)
{
    struct pcs_desk *desk = pcs_host_desk(host);
    desk->guest = end;
    ring(desk->bell);
    while (desk->guest)
        pcoll_host_wait(host);
    return desk->guest_is_over;
}

static void dismiss(struct pcoll_host *host, bool is_over)
{
    struct pcs_desk *desk = pcs_host_desk(host);
    desk->guest = NULL;
    desk->guest_is_over = is_over;
    pcoll_host_notify(host);
}

/* By the helper, for its own messages and a guest. */
static int wait_at_desk(struct pcoll_host *host, struct pcs_end *const *ends, MPI_Request *requests,
                        int n)
{
    struct pcs_desk *desk = pcs_host_desk(host);
    int which;
    do {
        if (desk->bell == MPI_REQUEST_NULL)
            start_idle_receive(&desk->bell);
        requests[n] = desk->bell;
        requests[n + 1] = desk->guest ? desk->guest->request : MPI_REQUEST_NULL;
        desk->is_open = true;
        which = wait_any(ends, n, requests, n + 2);
        desk->is_open = false;
        if (which < 0) {
            forget_pointer();
            MPI_Request_free(&desk->bell);
        } else if (desk->guest) {
            dismiss(host, which > n);
        }
    } while (which < 0 || which > n);
    return which;
}

/* ---- all of it --------------------------------------------------------------------------------
 */

/* The first of those that are over at the instant at which @p which is. Small messages take time
   when MPI takes them in: that instant has passed. */
static int first_of_instant(const struct pcoll_host *host, struct pcs_end *const *ends,
                            MPI_Request *requests, int which)
{
    if (which < 0 || ends[which]->bytes < pcs_buffered_below(host))
        return which;
    const int come = first(ends, which, has_come);
    if (come == which)
        return which;
    ends[which]->is_over = true;
    return wait_any(ends, come + 1, requests, come + 1);
}

static int wait_forever(struct pcoll_host *host, bool is_helper, struct pcs_end *const *ends,
                        MPI_Request *requests, int n)
{
    if (is_helper)
        return wait_at_desk(host, ends, requests, n);
    if (n == 1 && is_for_helper(host, ends[0]) && hand_over(host, ends[0]))
        return 0;
    return wait_any(ends, n, requests, n);
}

int pcs_wait(struct pcoll_host *host, bool is_helper, struct pcs_end *const *ends,
             MPI_Request *requests, int n, double limit_s, MPI_Request *cancelled)
{
    const int over = first(ends, n, is_over);
    int which;
    if (over < n || limit_s <= 0) {
        which = look(ends, requests, over, cancelled);
        if (which < 0 && over < n)
            which = over;
    } else {
        which = limit_s < PCOLL_FOREVER ? wait_until(host, ends, requests, n, limit_s)
                                        : wait_forever(host, is_helper, ends, requests, n);
        which = first_of_instant(host, ends, requests, which);
    }
    if (which >= 0)
        ends[which]->number++;
    return which;
}
