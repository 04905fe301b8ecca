#include "sim/cli/compare/progress.h"

#include <signal.h>
#include <unistd.h>

#include "sim/app/batch.h"
#include "sim/cli/messages.h"

/* Work is announced from this processor time on. */
#define LONG_S 5
/* If stderr is not a terminal, it gets a line of progress at most this often. */
#define LINE_PERIOD_S 10

struct watched_tasks {
    const struct pcs_compare_tasks *tasks;
    struct pcs_compare_progress *progress;
    char what[64];
    atomic_size_t done;
};

static void announce(void *context, const struct pcs_compare_forecast *forecast)
{
    struct pcs_compare_progress *progress = context;
    const double seconds = forecast->processor_s;
    const bool in_minutes = seconds >= 120;

    if (seconds < LONG_S || seconds < 1.5 * progress->announced_s)
        return;
    progress->announced_s = seconds;
    fprintf(stderr,
            "This will take about %.0f %s of processor time on %d core%s, and %.0f MB of memory.\n",
            in_minutes ? seconds / 60 : seconds, in_minutes ? "min" : "s", forecast->threads,
            forecast->threads == 1 ? "" : "s", forecast->memory_bytes / 1e6);
    if (forecast->message_rules > 0)
        fprintf(stderr, "Every message is simulated for %d of the rules.\n",
                forecast->message_rules);
}

static void work(void *context, size_t i, const atomic_bool *stop)
{
    struct watched_tasks *watched = context;
    struct pcs_compare_progress *progress = watched->progress;

    watched->tasks->work(watched->tasks->context, i, stop);
    const size_t done = ++watched->done;
    const time_t now = time(NULL);
    if (progress->announced_s > 0 && !*stop && !isatty(STDERR_FILENO) &&
        now - progress->last_line >= LINE_PERIOD_S) {
        progress->last_line = now;
        fprintf(stderr, "%zu of %zu %s, %.0f s\n", done, watched->tasks->n, watched->what,
                difftime(now, progress->begin));
    }
}

static bool run(void *context, const struct pcs_compare_tasks *tasks)
{
    struct pcs_compare_progress *progress = context;
    struct watched_tasks watched = {.tasks = tasks, .progress = progress, .what = "short runs"};

    if (tasks->sample > 0)
        snprintf(watched.what, sizeof watched.what, "rules in sample %d of %d", tasks->sample,
                 tasks->samples);
    progress->signal =
        pcs_batch_run(&(struct pcs_batch){.n = tasks->n,
                                          .threads = tasks->threads,
                                          .display = pcs_cli_progress(watched.what, false),
                                          .work = work,
                                          .context = &watched});
    return progress->signal == 0;
}

/* Signals are held back while tasks run or a file is written. At other times nothing needs to be
 * cleaned up. */
static void end_at_once(int signal)
{
    static const char message[] = "pcollsim compare: interrupted; no result\n";
    const ssize_t written = write(STDERR_FILENO, message, sizeof message - 1);

    (void)written;
    _exit(128 + signal);
}

struct pcs_compare_monitor pcs_compare_progress_start(struct pcs_compare_progress *progress)
{
    static const int signals[] = {SIGINT, SIGTERM};

    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++)
        if (signal(signals[i], end_at_once) == SIG_IGN)
            signal(signals[i], SIG_IGN);
    *progress = (struct pcs_compare_progress){.begin = time(NULL), .last_line = time(NULL)};
    return (struct pcs_compare_monitor){.context = progress,
                                        .run = run,
                                        .announce = announce,
                                        .memory = pcs_memory_available(),
                                        .processors = pcs_processors()};
}
