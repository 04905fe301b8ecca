#include "sim/bindings/mpi/delays/delays.h"

#include <errno.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/bindings/mpi/delays/table.h"
#include "sim/bindings/mpi/job.h"
#include "sim/bindings/mpi/pcoll.h"

/* After so many steps without a sleep, a vector is taken for a loop of its own. */
#define BEHIND_STEPS 16
/* A vector that is this many times smaller than another one is taken for metrics. */
#define METRIC_RATIO 16
/* A message has room for a path of this length twice. */
#define SHOWN_PATH_SIZE (PATH_MAX / 2 - 128)

struct pcoll_delay_file {
    struct pcoll_table table;
    atomic_bool has_told_of_repeats, has_told_of_order;
    struct pcoll_delay_file *next;
    char path[];
};

void pcoll_rank_delays_init(struct pcoll_rank_delays *rank)
{
    *rank = (struct pcoll_rank_delays){.files = NULL};
    pthread_mutex_init(&rank->mutex, NULL);
}

void pcoll_rank_delays_fini(struct pcoll_rank_delays *rank)
{
    for (struct pcoll_delay_file *file = rank->files, *next; file; file = next) {
        next = file->next;
        free(file->table.seconds);
        free(file);
    }
    pthread_mutex_destroy(&rank->mutex);
}

/* ---- opening --------------------------------------------------------------------------------- */

static void read_file(struct pcoll_delay_file *file)
{
    FILE *in = fopen(file->path, "re");

    if (!in) {
        file->table.fault = PCOLL_TABLE_BAD;
        snprintf(file->table.cause, sizeof file->table.cause, "%s", strerror(errno));
        return;
    }
    pcoll_table_read(in, &file->table);
    fclose(in);
}

/** A process keeps only the times of its own ranks. @return NULL without memory */
static struct pcoll_delay_file *find_file(const struct pcoll_delays *delays, const char *path,
                                          int world_ranks)
{
    void **list = pcoll_job_process_slot(&delays->rank->files);
    const bool is_shared = list != &delays->rank->files;
    struct pcoll_delay_file *file = list ? *list : NULL;

    while (file && strcmp(file->path, path) != 0)
        file = file->next;
    if (file || !list)
        return file;
    file = calloc(1, sizeof *file + strlen(path) + 1);
    if (!file)
        return NULL;
    memcpy(file->path, path, strlen(path) + 1);
    file->table = (struct pcoll_table){.ranks = (uint64_t)world_ranks,
                                       .first_kept = is_shared ? 0 : (uint64_t)delays->world_rank,
                                       .kept_n = is_shared ? (uint64_t)world_ranks : 1};
    read_file(file);
    file->next = *list;
    *list = file;
    return file;
}

/** Write a path as one word of a shell command. */
static void quote(const char *path, char word[SHOWN_PATH_SIZE])
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-";
    const char *mark = path[strspn(path, plain)] ? "'" : "";
    char *end = stpcpy(stpcpy(word, mark), *path == '-' ? "./" : "");

    for (; *path && end < word + SHOWN_PATH_SIZE - sizeof "'\\''...'"; path++)
        end = stpcpy(end, *path == '\'' ? "'\\''" : (char[]){*path, '\0'});
    stpcpy(stpcpy(end, *path ? "..." : ""), mark);
}

static void explain(const struct pcoll_delay_file *file, char why[PCOLL_DETAIL_SIZE])
{
    const struct pcoll_table *table = &file->table;
    char path[SHOWN_PATH_SIZE], remedy[SHOWN_PATH_SIZE + 128] = "";

    quote(file->path, path);
    if (table->fault == PCOLL_TABLE_OTHER_FORM)
        snprintf(remedy, sizeof remedy, "; convert it with `pcollsim workload import %s -o %s.csv`",
                 path, strstr(path, "converted.csv") ? "delays" : "converted");
    else if (table->fault == PCOLL_TABLE_OTHER_RANKS)
        snprintf(remedy, sizeof remedy,
                 "; draw one with `pcollsim workload MODEL --ranks %" PRIu64 " --draws FILE`",
                 table->ranks);
    snprintf(why, PCOLL_DETAIL_SIZE, "PCOLL_DELAYS=%s: %s%s", path, table->cause, remedy);
}

int pcoll_delays_open(struct pcoll_delays *delays, struct pcoll_rank_delays *rank,
                      char why[PCOLL_DETAIL_SIZE])
{
    const char *path = getenv("PCOLL_DELAYS");
    int world_ranks;

    if (!path || !*path)
        return PCOLL_SUCCESS;
    delays->rank = rank;
    MPI_Comm_rank(MPI_COMM_WORLD, &delays->world_rank);
    MPI_Comm_size(MPI_COMM_WORLD, &world_ranks);
    pcoll_job_suspend_charging();
    struct pcoll_delay_file *file = find_file(delays, path, world_ranks);
    pcoll_job_resume_charging();
    if (!file)
        return PCOLL_ERR_MEMORY;
    if (file->table.fault != PCOLL_TABLE_GOOD) {
        explain(file, why);
        return PCOLL_ERR_DELAYS;
    }
    delays->file = file;
    delays->digest = file->table.digest;
    pthread_mutex_lock(&rank->mutex);
    delays->first_step = rank->first_step;
    pthread_mutex_unlock(&rank->mutex);
    return PCOLL_SUCCESS;
}

/* ---- steps ----------------------------------------------------------------------------------- */

/* Separate processes cannot share the flag, so only the first rank of a vector speaks for them. */
static bool claims_warning(const struct pcoll_delays *delays, const struct pcoll_host *host,
                           atomic_bool *has_told)
{
    return (delays->file->table.kept_n > 1 || pcoll_host_rank(host) == 0) &&
           !atomic_exchange(has_told, true);
}

static void count_step_behind(struct pcoll_delays *delays, const struct pcoll_host *host,
                              uint64_t next_step)
{
    delays->behind_n = delays->behind_step == next_step ? delays->behind_n + 1 : 1;
    delays->behind_step = next_step;
    if (delays->behind_n == BEHIND_STEPS &&
        claims_warning(delays, host, &delays->file->has_told_of_order))
        fprintf(stderr,
                "libpcoll: warning: a vector has made %d steps without a sleep from PCOLL_DELAYS, "
                "because another vector is ahead of it; close that vector first, and then open "
                "this one.\n",
                BEHIND_STEPS);
}

/** @param lag  the steps by which the vector that slept last is ahead of this one */
static void check_leader(const struct pcoll_delays *delays, const struct pcoll_host *host,
                         size_t leader_bytes, uint64_t lag)
{
    const bool follows_metrics = lag > 0 && METRIC_RATIO * leader_bytes <= delays->bytes;

    if ((follows_metrics || (lag >= BEHIND_STEPS && leader_bytes < delays->bytes)) &&
        claims_warning(delays, host, &delays->file->has_told_of_order))
        fputs("libpcoll: warning: the sleeps from PCOLL_DELAYS follow a small vector instead of "
              "the gradient, because that vector has made more steps; post it at most once per "
              "step, close it before you open the gradient's, or use MPI_Allreduce() for it.\n",
              stderr);
}

static void sleep_before(const struct pcoll_delays *delays, struct pcoll_host *host, uint64_t step)
{
    const struct pcoll_table *table = &delays->file->table;

    /* The second pass is silent, because an imported table can be one step short. */
    if (step >= 2 * table->steps &&
        claims_warning(delays, host, &delays->file->has_told_of_repeats))
        fprintf(stderr,
                "libpcoll: the table in PCOLL_DELAYS has only %" PRIu64 " step%s, and repeats.\n",
                table->steps, table->steps == 1 ? "" : "s");
    pcoll_host_charge(host, pcoll_table_seconds(table, (uint64_t)delays->world_rank, step));
}

bool pcoll_delays_begin_step(struct pcoll_delays *delays, struct pcoll_host *host, uint32_t step)
{
    struct pcoll_rank_delays *rank = delays->rank;
    const uint64_t own_step = delays->first_step + step;

    if (!delays->file)
        return false;
    pthread_mutex_lock(&rank->mutex);
    const uint64_t next_step = rank->next_step;
    const size_t leader_bytes = rank->leader_bytes;
    if (own_step >= next_step) {
        rank->next_step = own_step + 1;
        rank->leader_bytes = delays->bytes;
    }
    pthread_mutex_unlock(&rank->mutex);

    pcoll_job_suspend_charging();
    if (own_step < next_step) {
        check_leader(delays, host, leader_bytes, next_step - 1 - own_step);
        count_step_behind(delays, host, next_step);
    } else {
        sleep_before(delays, host, own_step);
    }
    pcoll_job_resume_charging();
    return own_step >= next_step;
}

/* A rank that has skipped the last steps continues where the others do. */
void pcoll_delays_close(const struct pcoll_delays *delays, uint32_t next_step)
{
    struct pcoll_rank_delays *rank = delays->rank;

    if (!delays->file)
        return;
    pthread_mutex_lock(&rank->mutex);
    rank->first_step = MAX(rank->first_step, MAX(rank->next_step, delays->first_step + next_step));
    pthread_mutex_unlock(&rank->mutex);
}
