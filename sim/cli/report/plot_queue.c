#include "sim/cli/report/plot_queue.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/run/batch.h"

/* Starting gnuplot and its fonts costs about as much as one page. */
constexpr int PAGES_PER_PART = 3;

void pcs_plot_queue_add(struct pcs_plot_queue *queue, const char *name, int pages)
{
    const int parts = MIN(howmany(pages, PAGES_PER_PART), pcs_processors());

    for (int part = 0; part < parts; part++) {
        struct pcs_plot_job *job = PCS_PUSH(queue->jobs, queue->n);
        *job = (struct pcs_plot_job){.pages = pages, .part = part, .parts = parts};
        snprintf(job->name, sizeof job->name, "%s", name);
    }
}

static void draw(void *context, size_t i, const atomic_bool *stop)
{
    const struct pcs_plot_queue *queue = context;
    struct pcs_plot_job *job = &queue->jobs[i];
    const struct pcs_file_path script = pcs_path("%s.gp", job->name);
    const struct pcs_file_path share =
        pcs_path("page_part = %d; page_parts = %d", job->part, job->parts);
    const struct pcs_child gnuplot = {.argv =
                                          (const char *[]){"gnuplot", "--default-settings", "-e",
                                                           share.text, script.text, nullptr},
                                      .folder = queue->folder,
                                      .stop = stop};

    job->error = pcs_child_run(&gnuplot, &job->result) < 0 ? errno : 0;
}

void pcs_plot_queue_run(struct pcs_plot_queue *queue, const char *folder)
{
    queue->folder = folder;
    const int signal =
        pcs_batch_run(&(struct pcs_batch){.n = queue->n, .work = draw, .context = queue});
    if (signal)
        raise(signal);
}

void pcs_plot_queue_fini(struct pcs_plot_queue *queue)
{
    for (size_t i = 0; i < queue->n; i++)
        pcs_child_fini(&queue->jobs[i].result);
    free(queue->jobs);
}
