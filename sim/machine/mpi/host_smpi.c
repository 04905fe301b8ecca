/*
 * The host under SimGrid's SMPI.
 *
 * The helper is an actor on the rank's own simulated host. Actors switch at simulation calls only,
 * so what application and helper share needs no lock.
 *
 * To SMPI a rank with a helper is two processes. A receive listens where the actor is that made its
 * request, and a message that is not buffered stays in a list of that actor, which is searched at
 * each message, until the actor itself has waited for it. So the helper, which waits for most of
 * them, receives for its rank; applications and helpers are all in one communicator, and the tag
 * tells which rank has sent a message, whoever of the two it was.
 */
#include "sim/machine/mpi/host_smpi.h"

#include <stdio.h>
#include <stdlib.h>

#include <simgrid/actor.h>
#include <simgrid/barrier.h>
#include <simgrid/engine.h>
#include <simgrid/mailbox.h>
#include <simgrid/semaphore.h>
#include <smpi/smpi.h>
#include <xbt/config.h>

#include "sim/machine/mpi/actors_smpi.h"
#include "sim/machine/mpi/alarm_smpi.h"
#include "sim/machine/mpi/log_smpi.h"
#include "sim/machine/mpi/machine.h"
#include "sim/machine/mpi/phantom_smpi.h"
#include "sim/machine/mpi/state_smpi.h"

static void meet_at(sg_bar_t place)
{
    sg_barrier_wait(place);
    pcs_smpi_forget_work_of_others();
}

/* By all @p members, who meet at @p place afterwards. They share what the first of them has made.
 */
static void create_communicator(MPI_Group members, sg_bar_t place, MPI_Comm *comm)
{
    int number;
    MPI_Comm own;
    MPI_Comm_create(MPI_COMM_SELF, members, &own);
    MPI_Comm_rank(own, &number);
    if (number == 0)
        *comm = own;
    meet_at(place);
    if (number > 0)
        MPI_Comm_free(&own);
}

/* ---- life -------------------------------------------------------------------------------------
 */

static struct world *create_world(int ranks)
{
    struct world *world = calloc(1, sizeof *world);
    struct pcoll_host **hosts = calloc((size_t)ranks, sizeof *hosts);
    MPI_Comm *helpers = calloc((size_t)ranks, sizeof *helpers);
    if (!world || !hosts || !helpers) {
        free(world);
        free(hosts);
        free(helpers);
        return NULL;
    }
    *world =
        (struct world){.ranks = ranks,
                       .hosts = hosts,
                       .hosts_n = ranks,
                       .applications = sg_barrier_init((unsigned)ranks),
                       .everybody = sg_barrier_init(2 * (unsigned)ranks),
                       .joint = MPI_COMM_NULL,
                       .unasked_below = (size_t)sg_cfg_get_int("smpi/async-small-thresh"),
                       .buffered_below = (size_t)sg_cfg_get_int("smpi/send-is-detached-thresh"),
                       .helpers = helpers};
    return world;
}

static void destroy_world(struct world *world)
{
    MPI_Comm_free(&world->comm);
    if (world->joint != MPI_COMM_NULL)
        MPI_Comm_free(&world->joint);
    sg_barrier_destroy(world->applications);
    sg_barrier_destroy(world->everybody);
    pcs_phantom_slabs_destroy(world->slabs);
    free(world->hosts);
    free(world->helpers);
    free(world);
}

/* Rank 0's, for all ranks of @p comm: they share memory. NULL when there is none. */
static struct world *share_world(MPI_Comm comm, int rank)
{
    int ranks;
    MPI_Comm_size(comm, &ranks);
    struct world *world = rank == 0 ? create_world(ranks) : NULL;
    MPI_Bcast(&world, sizeof world, MPI_BYTE, 0, comm);
    return world;
}

enum pcoll_status pcs_mpi_host_create(MPI_Comm comm, struct pcoll_host **created)
{
    int rank;
    MPI_Group all;
    pcs_smpi_silence_cancellations();
    MPI_Comm_rank(comm, &rank);
    struct world *world = share_world(comm, rank);
    struct pcoll_host *host = world ? calloc(1, sizeof *host) : NULL;
    if (!host)
        return PCOLL_EMEMORY;
    *host = (struct pcoll_host){.common = {.rank = rank, .ranks = world->ranks},
                                .world = world,
                                .given = comm,
                                .wake_up = MPI_REQUEST_NULL,
                                .helper_alarm.is_for_helper = true,
                                .desk.bell = MPI_REQUEST_NULL};
    world->hosts[rank] = host;
    MPI_Comm_group(comm, &all);
    create_communicator(all, world->applications, &world->comm);
    MPI_Group_free(&all);
    world->begin_s = simgrid_get_clock();
    *created = host;
    return PCOLL_OK;
}

static void end_helper(struct pcoll_host *host)
{
    host->body = NULL;
    sg_sem_release(host->next);
    pcs_actor_join(&host->helper);
    sg_sem_destroy(host->next);
    if (host->wake_up != MPI_REQUEST_NULL)
        MPI_Request_free(&host->wake_up);
}

void pcs_mpi_host_destroy(struct pcoll_host *host)
{
    if (!host)
        return;
    pcs_alarm_destroy(&host->application_alarm);
    pcs_alarm_destroy(&host->helper_alarm);
    if (host->helper.handle)
        end_helper(host);
    pcoll_host_meet(host);
    if (--host->world->hosts_n == 0)
        destroy_world(host->world);
    free(host);
}

void *pcs_smpi_share(struct pcoll_host *host, void *pointer)
{
    if (pcoll_host_rank(host) == 0)
        host->world->shared = pointer;
    pcoll_host_meet(host);
    return host->world->shared;
}

void pcs_smpi_restart_clock(struct pcoll_host *host)
{
    pcoll_host_meet(host);
    host->world->begin_s = simgrid_get_clock();
}

void pcs_smpi_set_local(void *pointer)
{
    sg_actor_set_data(sg_actor_self(), pointer);
}

void *pcs_smpi_local(void)
{
    return sg_actor_self_get_data();
}

/* @return whether the caller is */
static bool is_helper(const struct pcoll_host *host)
{
    return host->helper.handle && sg_actor_self() == host->helper.handle;
}

struct pcs_alarm *pcs_host_alarm(struct pcoll_host *host)
{
    return is_helper(host) ? &host->helper_alarm : &host->application_alarm;
}

double pcoll_host_now(const struct pcoll_host *host)
{
    return simgrid_get_clock() - host->world->begin_s;
}

void pcoll_host_charge(struct pcoll_host *host, double seconds)
{
    if (seconds < PCOLL_LEAST_CHARGE_S)
        return;
    if (!is_helper(host))
        host->busy_until_s = simgrid_get_clock() + seconds;
    sg_actor_sleep_for(seconds);
}

void pcoll_host_meet(struct pcoll_host *host)
{
    meet_at(host->world->applications);
}

void pcoll_host_abort(struct pcoll_host *host, const char *why)
{
    fprintf(stderr, "rank %d: %s\n", pcoll_host_rank(host), why);
    MPI_Abort(MPI_COMM_WORLD, 1);
    abort();
}

/* ---- the helper -------------------------------------------------------------------------------
 */

/* The helpers come first, so that each has the number of its rank. */
static void unite(struct world *world)
{
    MPI_Group one, all;
    world->members = MPI_GROUP_EMPTY;
    for (int i = 0; i <= world->ranks; i++) {
        MPI_Comm_group(i < world->ranks ? world->helpers[i] : world->comm, &one);
        MPI_Group_union(world->members, one, &all);
        MPI_Group_free(&one);
        MPI_Group_free(&world->members);
        world->members = all;
    }
}

/* Where small messages come in before they are asked for. */
static void receive_unasked(void)
{
    char name[32];
    snprintf(name, sizeof name, "small-%ld", (long)sg_actor_self_get_pid());
    sg_mailbox_set_receiver(name);
}

/* By all helpers and applications at the same instant. The clock stands still meanwhile. */
static void join(struct world *world)
{
    const double begin_s = world->begin_s, before_s = simgrid_get_clock();
    create_communicator(world->members, world->everybody, &world->joint);
    world->begin_s = begin_s + (simgrid_get_clock() - before_s);
}

/* It outlives its last body: others may still send it tokens. */
static void live(void *argument)
{
    struct pcoll_host *host = argument;
    struct world *world = host->world;
    sg_actor_daemonize(sg_actor_self()); /* a program that ends after a timeout leaves it behind */
    receive_unasked();
    world->helpers[pcoll_host_rank(host)] = MPI_COMM_SELF;
    meet_at(world->everybody);
    meet_at(world->everybody);
    join(world);
    while (host->body) {
        pcs_mail_take_over(host);
        host->helper_receives = true;
        pcoll_host_notify(host);
        host->body(host->argument);
        host->helper_runs = false;
        pcoll_host_notify(host);
        sg_sem_acquire(host->next);
    }
}

static void create_helper(struct pcoll_host *host)
{
    struct world *world = host->world;
    host->next = sg_sem_init(0);
    host->helper = (struct pcs_actor){.body = live, .argument = host};
    pcs_actor_start_grandchild(&host->helper, "helper");
    meet_at(world->everybody);
    if (pcoll_host_rank(host) == 0)
        unite(world);
    meet_at(world->everybody);
    join(world);
    pcs_prepare_wake_up(host);
}

enum pcoll_status pcoll_host_start_helper(struct pcoll_host *host, void (*body)(void *),
                                          void *argument)
{
    host->body = body;
    host->argument = argument;
    host->helper_runs = true;
    host->helper_receives = false;
    if (host->helper.handle)
        sg_sem_release(host->next);
    else
        create_helper(host);
    /* A call at this instant would otherwise wait for a request that is about to be replaced. */
    while (!host->helper_receives)
        pcoll_host_wait(host);
    return PCOLL_OK;
}

void pcoll_host_join_helper(struct pcoll_host *host)
{
    while (host->helper_runs)
        pcoll_host_wait(host);
}

/* ---- access to the state --------------------------------------------------------------------- */

struct pcs_desk *pcs_host_desk(struct pcoll_host *host)
{
    return &host->desk;
}

struct pcs_end **pcs_host_inboxes(struct pcoll_host *host)
{
    return &host->inboxes;
}

size_t pcs_unasked_below(const struct pcoll_host *host)
{
    return host->world->unasked_below;
}

struct pcs_phantom_slab **pcs_host_phantom_slabs(struct pcoll_host *host)
{
    return &host->world->slabs;
}

size_t pcs_buffered_below(const struct pcoll_host *host)
{
    return host->world->buffered_below;
}

/* ---- what application and helper share --------------------------------------------------------
 */

/* Of a rank's two actors the application goes first at any instant. One that has just sent or
   received has some simulation calls to make until it is out of MPI, and others go on at each. */
#define TURNS 6

static void let_application_go_first(struct pcoll_host *host)
{
    const double now_s = simgrid_get_clock();
    const bool waits = host->answered || host->busy_until_s - now_s >= PCOLL_LEAST_CHARGE_S;
    if (now_s <= host->gave_way_s || waits)
        return;
    host->gave_way_s = now_s;
    for (int i = 0; i < TURNS; i++)
        sg_actor_yield();
    pcs_smpi_forget_work_of_others();
}

void pcoll_host_lock(struct pcoll_host *host)
{
    if (is_helper(host))
        let_application_go_first(host);
}

void pcoll_host_unlock(struct pcoll_host *host)
{
    (void)host;
}

void pcoll_host_wait(struct pcoll_host *host)
{
    sg_sem_t answered = sg_sem_init(0);
    host->answered = answered;
    sg_sem_acquire(answered);
    sg_sem_destroy(answered);
    pcs_smpi_forget_work_of_others();
}

void pcoll_host_wait_for(struct pcoll_host *host, double seconds)
{
    sg_sem_t answered = sg_sem_init(0);
    host->answered = answered;
    sg_sem_acquire_timeout(answered, seconds);
    host->answered = NULL;
    sg_sem_destroy(answered);
    pcs_smpi_forget_work_of_others();
}

void pcoll_host_notify(struct pcoll_host *host)
{
    sg_sem_t answered = host->answered;
    if (!answered)
        return;
    host->answered = NULL;
    sg_sem_release(answered);
    pcs_smpi_forget_work_of_others();
}

void pcs_mpi_set_poll_max(struct pcoll_host *host, double seconds)
{
    (void)host;
    (void)seconds;
}

void pcs_mpi_least(struct pcoll_host *host, const int64_t *mine, int64_t *least, int n)
{
    pcs_smpi_silence_collectives(true);
    MPI_Allreduce(mine, least, n, MPI_INT64_T, MPI_MIN, host->given);
    pcs_smpi_silence_collectives(false);
}

/* As on the built-in machine. MPI_Barrier sends messages of 0 bytes, which take no time at their
   ends with SimGrid 4. No way of a message has tag 0. */
void pcs_barrier(struct pcoll_host *host)
{
    const int rank = pcoll_host_rank(host), ranks = host->common.ranks;
    char sent = 0, heard;
    for (int d = 1; d < ranks; d *= 2)
        MPI_Sendrecv(&sent, 1, MPI_CHAR, (rank + d) % ranks, 0, &heard, 1, MPI_CHAR,
                     (rank - d + ranks) % ranks, 0, host->world->comm, MPI_STATUS_IGNORE);
}
