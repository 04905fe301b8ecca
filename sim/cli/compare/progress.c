#include "sim/cli/compare/progress.h"

#include <signal.h>
#include <unistd.h>

#include "sim/cli/messages.h"
#include "sim/run/batch.h"

/* Work is announced from this processor time on. */
#define LONG_S 5

struct watched_tasks {
    struct pcs_compare_progress *progress;
    struct pcs_batch_display display;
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
            PCS_COMPARE_ANNOUNCEMENT
            "%.0f %s of processor time on %d core%s, and %.0f MB of memory.\n",
            in_minutes ? seconds / 60 : seconds, in_minutes ? "min" : "s", forecast->threads,
            forecast->threads == 1 ? "" : "s", forecast->memory_bytes / 1e6);
    if (forecast->message_rules > 0)
        fprintf(stderr, "Every message is simulated for %d of the rules.\n",
                forecast->message_rules);
}

/* The time is that of the whole comparison, which runs many batches. */
static void show(const void *context, const struct pcs_progress_status *of_batch)
{
    const struct watched_tasks *watched = context;
    struct pcs_progress_status status = *of_batch;

    status.shown_s = watched->progress->shown_s;
    status.seconds = watched->progress->shown_s = difftime(time(NULL), watched->progress->begin);
    watched->display.update(watched->display.context, &status);
}

static void hide(const void *context)
{
    const struct watched_tasks *watched = context;

    watched->display.end(watched->display.context);
}

static bool run(void *context, const struct pcs_compare_tasks *tasks)
{
    struct pcs_compare_progress *progress = context;
    char what[64] = "short runs";

    if (tasks->sample > 0)
        snprintf(what, sizeof what, "rules in sample %d of %d", tasks->sample, tasks->samples);
    const struct watched_tasks watched = {progress, pcs_cli_progress(what, false)};
    progress->signal = pcs_batch_run(&(struct pcs_batch){.n = tasks->n,
                                                         .threads = tasks->threads,
                                                         .display = {show, hide, &watched},
                                                         .work = tasks->work,
                                                         .context = tasks->context});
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
    *progress = (struct pcs_compare_progress){.begin = time(NULL)};
    return (struct pcs_compare_monitor){.context = progress,
                                        .run = run,
                                        .announce = announce,
                                        .memory = pcs_memory_available(),
                                        .processors = pcs_processors()};
}
