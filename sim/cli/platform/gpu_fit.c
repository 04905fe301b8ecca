#include "sim/cli/platform/gpu_fit.h"

#include <inttypes.h>
#include <sys/param.h>

#include "sim/base/text/terminal.h"
#include "sim/cli/platform/benchmark_notes.h"
#include "sim/studies/fit/benchmark_links.h"

static int warn(const struct pcs_scenario *job, const struct pcs_benchmark_fit *fit,
                const struct pcs_benchmark_links *links)
{
    struct pcs_words warnings = {0};

    pcs_words_add_lines(&warnings, fit->warnings);
    pcs_benchmark_links_warn(links, fit, job, &warnings);
    if (pcs_kind_is_sparse(job->collective.kind) ||
        job->collective.schedule != pcs_scenario_gpu_schedule(job))
        pcs_words_add(&warnings, "The links are fitted to dense allreduces with schedule: auto, "
                                 "and need not carry over to the job's algorithm.");
    for (int i = 0; i < warnings.items_n; i++)
        fprintf(stderr, "pcollsim platform: warning: %s\n", warnings.items[i]);
    pcs_platform_warn_of_one_node(fit->benchmark);
    const int rc = warnings.failed ? -1 : 0;
    pcs_words_fini(&warnings);
    return rc;
}

static void print_fit(const struct pcs_scenario *job, const char *platform)
{
    const struct pcs_collective_spec *c = &job->collective;

    pcs_terminal_wrap(&stdout);
    printf("For %" PRIu64 " bytes", c->bytes);
    if (c->buckets > 1)
        printf(" in %d buckets", c->buckets);
    printf(" on %d ranks, with the nodes and the network of the benchmark:\n", job->ranks);
    pcs_terminal_print_verbatim(stdout, "platform: %s\n", platform);
}

enum pcs_status pcs_platform_fit_gpus(const struct pcs_scenario *job, const char *path,
                                      struct pcs_benchmark_job given, struct pcs_error *error)
{
    const int64_t gpus = (int64_t)job->ranks * MAX(job->replica_gpus, 1);
    struct pcs_scenario fitted = *job;
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit;
    struct pcs_benchmark_links links = {0};

    if (pcs_benchmark_load(path, given, &benchmark, &fit, error) < 0 ||
        pcs_benchmark_check_size(&fit, gpus, error) < 0)
        return PCS_BAD_INPUT;
    enum pcs_status status =
        pcs_benchmark_links_apply(&links, &fit, &fitted, error) < 0 ? PCS_FAILED : PCS_OK;
    if (status == PCS_OK && links.entries_n == 0)
        status = PCS_REFUSE(error,
                            "cannot tell the links from %s, because the job sends nothing between "
                            "nodes; for a job on one node, measure on one node",
                            path);
    if (status == PCS_OK && warn(&fitted, &fit, &links) < 0)
        status = PCS_FAIL(error, "out of memory");
    if (status == PCS_OK)
        print_fit(job, links.entries->links.platform);
    pcs_benchmark_links_fini(&links);
    return status;
}
