/*
 * options.rule on 4 ranks, in the locale of the environment. Rank 0 prints the line that each
 * vector's recording.yaml must have.
 */
#include <locale.h>
#include <string.h>

#include "expect.h"

static int try_open(struct pcoll_options options)
{
    struct pcoll *sums = NULL;
    const int status = pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &options, &sums);
    SUCCEEDS(pcoll_close(&sums));
    return status;
}

/* The ranks agree only if the spelling parses to the same rule as the options of rank 0. */
static void is_spelled(int rank, struct pcoll_options options, const char *spelling)
{
    SUCCEEDS(try_open(rank == 0 ? options : (struct pcoll_options){.rule = spelling}));
    if (rank == 0)
        printf("rule: \"%s\"\n", spelling);
}

static void check_spellings(int rank)
{
    const struct {
        struct pcoll_options options;
        const char *spelling;
    } cases[] = {
        {{.kind = PCOLL_SYNC}, "sync"},
        {{.rule = NULL}, "majority sync_period=none"},
        {{.rule = "", .kind = PCOLL_SOLO, .staleness_max = 4}, "solo max_staleness=4"},
        {{.drawn = 3, .sync_period = 5}, "quorum 1 drawn=3 sync_period=5"},
        {{.kind = PCOLL_SOLO, .grace_s = 0.0025, .grace_from_first = true, .newest_step = true},
         "solo grace=2.5ms grace_from=first next_step=newest"},
        {{.kind = PCOLL_BACKUP_WORKERS}, "backup-workers"},
        {{.kind = PCOLL_BACKUP_WORKERS, .arrivals = 2, .late = PCOLL_KEEP_LATE},
         "backup-workers 2 late=accumulate"},
        {{.rule = " quorum late=replace  arrivals=62.5% grace=0.5s",
          .kind = PCOLL_SYNC,
          .drawn = 9},
         "quorum 62.5% grace=500ms late=replace sync_period=32"},
        {{.rule = "majority overlap=false late=drop"}, "majority late=drop sync_period=32"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        is_spelled(rank, cases[i].options, cases[i].spelling);
}

static void is_refused(struct pcoll_options options, const char *cause)
{
    EXPECT(try_open(options) == PCOLL_ERR_RULE);
    expect(strstr(pcoll_error(PCOLL_ERR_RULE), cause), __FILE__, __LINE__,
           pcoll_error(PCOLL_ERR_RULE));
}

static void check_refusals(int rank)
{
    is_refused((struct pcoll_options){.rule = "quorum 5"},
               "options.rule \"quorum 5\" is invalid: expected 1 to 4 arrivals");
    is_refused((struct pcoll_options){.rule = rank == 2 ? "solo grace=3" : "solo"},
               "grace \"3\": expected a time with a unit");
    is_refused((struct pcoll_options){.rule = "local-sgd every=4"}, "libpcoll cannot run it");
    is_refused((struct pcoll_options){.rule = "oktopk"}, "quorum or backup-workers");
    is_refused((struct pcoll_options){.rule = "sync sparse=1%"}, "expected one of the keys");
    is_refused((struct pcoll_options){.rule = "solo result=in-order"}, "sets options.in_order");
    is_refused((struct pcoll_options){.rule = "solo overlap=false", .buckets = 2},
               "overlap=false is not available");
    EXPECT(try_open((struct pcoll_options){.rule = "backup-workers", .in_order = true}) ==
           PCOLL_ERR_IN_ORDER);
    EXPECT(try_open((struct pcoll_options){.rule = rank == 1 ? "solo" : "majority"}) ==
           PCOLL_ERR_DIFFERENT);
}

int main(int argc, char *argv[])
{
    int rank, threads;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    EXPECT(setlocale(LC_NUMERIC, "") != NULL);
    check_refusals(rank);
    check_spellings(rank);
    if (rank == 0)
        printf("half %.1f\n", 0.5);
    MPI_Finalize();
    return 0;
}
