/*
 * Messages of the machine of plain MPI calls: they take the time of MPI_Send and MPI_Recv at both
 * ends, whoever of a rank sends and receives; a port keeps their order, also of those that came
 * before its inbox; waiting has a limit.
 *
 * The platform's bound between small and large messages is 8 KiB.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <mpi.h>
#include <simgrid/actor.h>
#include <simgrid/engine.h>

#include "sim/machine/mpi/host_smpi.h"
#include "sim/pcoll/net/mail.h"
#include "tests/helpers/smpi_world.h"

#define PORT 7
#define LARGE 65536
#define ROUNDING_S 1e-14

/* Of one actor, application or helper. */
struct actor {
    struct pcoll_host *host;
    struct pcoll_mail *mail;
    struct pcoll_inbox inbox; /* rank 0: for what rank 1 sends */
};

static void send_to(struct actor *a, int rank, size_t bytes, uint32_t round)
{
    struct pcoll_address to = {.rank = rank, .port = PORT};
    const struct pcoll_message message = {.bytes = bytes, .content.signal.round = round};
    struct pcoll_transfer departure, *one = &departure;
    pcoll_mail_send(a->mail, &to, &message, &departure);
    if (departure.activity)
        cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, PCOLL_FOREVER), 0));
}

static uint32_t receive(struct actor *a, size_t bytes)
{
    struct pcoll_transfer *one = &a->inbox.arrival;
    pcoll_mail_ask(a->mail, &a->inbox, bytes);
    cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, PCOLL_FOREVER), 0));
    cr_assert(eq(sz, a->inbox.arrival.message->bytes, bytes));
    const uint32_t round = a->inbox.arrival.message->content.signal.round;
    pcoll_mail_release(&a->inbox);
    return round;
}

static void open_inbox(struct actor *a, int from)
{
    a->inbox = (struct pcoll_inbox){.port = PORT, .from = from, .most = LARGE};
    pcoll_mail_open(a->mail, &a->inbox);
}

/* Run @p body by the applications of all ranks, or by their helpers. */
static void run(void (*body)(void *), bool by_helpers)
{
    struct actor a = {0};
    cr_assert(eq(int, pcs_mpi_host_create(smpi_world_allow_helpers(), &a.host), PCOLL_OK));
    a.mail = pcoll_mail_create(a.host, by_helpers);
    if (pcoll_host_rank(a.host) == 0)
        open_inbox(&a, 1);
    if (by_helpers) {
        cr_assert(eq(int, pcoll_host_start_helper(a.host, body, &a), PCOLL_OK));
        pcoll_host_join_helper(a.host);
    } else {
        body(&a);
    }
    pcoll_host_meet(a.host);
    pcoll_mail_close(&a.inbox);
    pcoll_mail_destroy(a.mail);
    pcs_mpi_host_destroy(a.host);
}

/* Until a moment of the host's clock. */
static void wait_until(const struct actor *a, double s)
{
    pcoll_host_charge(a->host, s - pcoll_host_now(a->host));
}

/* ---- times ------------------------------------------------------------------------------------
 */

struct transfer_case {
    size_t bytes;
    double sender_s, receiver_s; /* how late each of them is */
};

static const struct transfer_case CASES[] = {
    {0, 0, 0},        {8, 0, 0},        {8, 0, 1e-4},     {8, 1e-4, 0},    {512, 0, 1e-6},
    {8191, 0, 0},     {8191, 0, 1e-3},  {8192, 0, 0},     {8192, 0, 1e-3}, {LARGE, 0, 0},
    {LARGE, 1e-4, 0}, {LARGE, 0, 1e-4}, {LARGE, 0, 1e-5}, {8191, 2e-6, 0}, {512, 1e-6, 1.5e-6},
};
#define CASES_N (sizeof CASES / sizeof *CASES)

/* How long each case takes at each end, by MPI's calls. */
static double by_mpi_s[CASES_N][2];

static void measure_mpi(void)
{
    static char buffer[LARGE];
    int rank;
    MPI_Comm comm = smpi_world_allow_helpers();
    MPI_Comm_rank(comm, &rank);
    for (size_t i = 0; i < CASES_N; i++) {
        const struct transfer_case *c = &CASES[i];
        const double begin_s = 10 * (double)(i + 1);
        sg_actor_sleep_until(begin_s);
        if (rank == 0 ? c->receiver_s > 0 : c->sender_s > 0)
            sg_actor_sleep_for(rank == 0 ? c->receiver_s : c->sender_s);
        if (rank == 0)
            MPI_Recv(buffer, (int)c->bytes, MPI_BYTE, 1, 0, comm, MPI_STATUS_IGNORE);
        else
            MPI_Send(buffer, (int)c->bytes, MPI_BYTE, 0, 0, comm);
        by_mpi_s[i][rank] = simgrid_get_clock() - begin_s;
    }
}

static void measure_mail(void *actor)
{
    struct actor *a = actor;
    const int rank = pcoll_host_rank(a->host);
    for (size_t i = 0; i < CASES_N; i++) {
        const struct transfer_case *c = &CASES[i];
        const double begin_s = 10 * (double)(i + 1);
        wait_until(a, begin_s);
        pcoll_host_charge(a->host, rank == 0 ? c->receiver_s : c->sender_s);
        if (rank == 0)
            receive(a, c->bytes);
        else
            send_to(a, 0, c->bytes, 0);
        const double s = pcoll_host_now(a->host) - begin_s;
        cr_assert(gt(dbl, s, 0));
        cr_assert(epsilon_eq(dbl, s, by_mpi_s[i][rank], ROUNDING_S * begin_s), "case %zu, rank %d",
                  i, rank);
    }
}

static void times(void *argument)
{
    (void)argument;
    measure_mpi();
    run(measure_mail, false);
    run(measure_mail, true);
}

Test(mail, takes_the_time_of_mpi)
{
    smpi_world_run(2, times, NULL);
}

/* ---- order ------------------------------------------------------------------------------------
 */

#define MESSAGES 20

/* Rank 1 sends small and large ones before they are asked for. */
static void check_order(void *actor)
{
    struct actor *a = actor;
    const int rank = pcoll_host_rank(a->host);
    if (rank == 0)
        pcoll_host_charge(a->host, 1);
    for (uint32_t i = 0; i < MESSAGES; i++) {
        const size_t bytes = i % 3 == 2 ? LARGE : 8 + i;
        if (rank == 0)
            cr_assert(eq(u32, receive(a, bytes), i));
        else
            send_to(a, 0, bytes, i);
    }
}

/* An inbox is opened when its messages are there. */
static void check_before(void)
{
    struct actor a = {0};
    cr_assert(eq(int, pcs_mpi_host_create(smpi_world_allow_helpers(), &a.host), PCOLL_OK));
    a.mail = pcoll_mail_create(a.host, false);
    const int rank = pcoll_host_rank(a.host);
    if (rank == 1) {
        send_to(&a, 0, 8, 1);
        send_to(&a, 0, LARGE, 2);
    } else {
        pcoll_host_charge(a.host, 1);
        open_inbox(&a, 1);
        cr_assert(eq(u32, receive(&a, 8), 1));
        cr_assert(eq(u32, receive(&a, LARGE), 2));
    }
    pcoll_host_meet(a.host);
    pcoll_mail_close(&a.inbox);
    pcoll_mail_destroy(a.mail);
    pcs_mpi_host_destroy(a.host);
}

static void order(void *argument)
{
    (void)argument;
    run(check_order, false);
    run(check_order, true);
    check_before();
}

Test(mail, comes_in_order)
{
    smpi_world_run(2, order, NULL);
}

/* A look finds what has come, however small, before it was asked for or after. */
static void check_looks(void *actor)
{
    static const size_t BYTES[] = {0, 3, 4, 8, 8191, LARGE};
    struct actor *a = actor;
    for (int i = 0; i < 12; i++) {
        const size_t bytes = BYTES[i / 2];
        if (pcoll_host_rank(a->host) == 1) {
            wait_until(a, 10 * i + 5);
            send_to(a, 0, bytes, 0);
            continue;
        }
        struct pcoll_transfer *one = &a->inbox.arrival;
        wait_until(a, 10 * i + (i % 2 ? 6 : 4));
        pcoll_mail_ask(a->mail, &a->inbox, bytes);
        wait_until(a, 10 * i + 7);
        cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, 0), 0), "case %d", i);
        pcoll_mail_release(&a->inbox);
    }
}

static void looks(void *argument)
{
    (void)argument;
    run(check_looks, false);
    run(check_looks, true);
}

Test(mail, is_seen_by_a_look)
{
    smpi_world_run(2, looks, NULL);
}

/* ---- limits -----------------------------------------------------------------------------------
 */

/* Messages come at 1 s, of @p bytes. */
static void check_limit_of(struct actor *a, double begin_s, size_t bytes)
{
    wait_until(a, begin_s);
    if (pcoll_host_rank(a->host) == 1) {
        pcoll_host_charge(a->host, 1);
        send_to(a, 0, bytes, 5);
        return;
    }
    struct pcoll_transfer *one = &a->inbox.arrival;
    const double before_s = pcoll_host_now(a->host);
    pcoll_mail_ask(a->mail, &a->inbox, bytes);
    cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, 0), -1));
    cr_assert(eq(dbl, pcoll_host_now(a->host), before_s));
    cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, 0.25), -1));
    cr_assert(epsilon_eq(dbl, pcoll_host_now(a->host), begin_s + 0.25, 1e-12));
    cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, 0.25), -1));
    cr_assert(epsilon_eq(dbl, pcoll_host_now(a->host), begin_s + 0.5, 1e-12));
    cr_assert(eq(int, pcoll_mail_wait(a->mail, &one, 1, 5), 0));
    cr_assert(epsilon_eq(dbl, pcoll_host_now(a->host), begin_s + 1, 1e-4));
    cr_assert(eq(u32, a->inbox.arrival.message->content.signal.round, 5));
    pcoll_mail_release(&a->inbox);
}

static void check_limits(void *actor)
{
    check_limit_of(actor, 10, 8);
    check_limit_of(actor, 20, LARGE);
    check_limit_of(actor, 30, 8);
}

static void limits(void *argument)
{
    (void)argument;
    run(check_limits, false);
    run(check_limits, true);
}

Test(mail, waits_for_some_time)
{
    smpi_world_run(2, limits, NULL);
}

/* ---- one instant ------------------------------------------------------------------------------
 */

/* Ranks 1 and 2, which are equally far, send to rank 0 at the same time: whichever is named first
   is first. */
static void check_instant(void *actor)
{
    struct actor *a = actor;
    if (pcoll_host_rank(a->host) > 0) {
        send_to(a, 0, LARGE, 0);
        send_to(a, 0, LARGE, 0);
        return;
    }
    struct pcoll_inbox other = {.port = PORT, .from = 2, .most = LARGE};
    pcoll_mail_open(a->mail, &other);
    for (int i = 0; i < 2; i++) {
        struct pcoll_inbox *inboxes[] = {i ? &other : &a->inbox, i ? &a->inbox : &other};
        struct pcoll_transfer *both[] = {&inboxes[0]->arrival, &inboxes[1]->arrival};
        pcoll_mail_ask(a->mail, inboxes[1], LARGE);
        pcoll_mail_ask(a->mail, inboxes[0], LARGE);
        cr_assert(eq(int, pcoll_mail_wait(a->mail, both, 2, PCOLL_FOREVER), 0));
        const double s = pcoll_host_now(a->host);
        cr_assert(eq(int, pcoll_mail_wait(a->mail, &both[1], 1, 0), 0));
        cr_assert(eq(dbl, pcoll_host_now(a->host), s));
        pcoll_mail_release(inboxes[0]);
        pcoll_mail_release(inboxes[1]);
    }
    pcoll_mail_close(&other);
}

static void instant(void *argument)
{
    (void)argument;
    run(check_instant, false);
    run(check_instant, true);
}

Test(mail, takes_the_first_of_an_instant)
{
    smpi_world_run(3, instant, NULL);
}
