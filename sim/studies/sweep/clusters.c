#include "sim/studies/sweep/clusters.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/results/sweep_clusters.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/text/output_file.h"

/** @param heading  a line feed and the key of a section or of a single value, with its colon */
static void add_section(struct pcs_string *sections, const char *scenario, const char *heading)
{
    const char *before = strstr(scenario, heading);

    if (!before)
        return;
    const char *end = strchr(before + 1, '\n') + 1;
    while (*end == ' ')
        end = strchr(end, '\n') + 1;
    pcs_string_add_bytes(sections, before + 1, (size_t)(end - before - 1));
}

int pcs_plan_add_cluster(struct pcs_plan *plan, const struct pcs_scenario *scenario)
{
    struct pcs_string sections = {0};
    char *text;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);
    int number = -1;

    if (!out)
        return -1;
    const int rc = pcs_scenario_print(scenario, out);
    if (fclose(out) == 0 && rc == 0) {
        add_section(&sections, text, "\nreplica_gpus:");
        add_section(&sections, text, "\nplatform:");
        add_section(&sections, text, "\nplacement:");
        add_section(&sections, text, "\ncosts:");
        if (pcs_scenario_has_fixed_delays(scenario))
            pcs_string_add(&sections, PCS_FIXED_DELAYS_KEY ": true\n");
        if (pcs_seed_files_exist(&scenario->seed_files))
            pcs_string_add(&sections, PCS_SEED_FILES_KEY ": true\n");
        number = pcs_dictionary_add_text(&plan->clusters, pcs_string_text(&sections));
    }
    free(text);
    return pcs_string_fini(&sections) < 0 ? -1 : number;
}

static int put_clusters(const void *context, FILE *out)
{
    const struct pcs_plan *plan = context;
    int written = -1;

    fputs(PCS_SWEEP_CLUSTERS_MARK, out);
    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        if (!pcs_plan_is_done(run))
            continue;
        if (run->cluster != written)
            fputs(pcs_dictionary_key(&plan->clusters, run->cluster), out);
        written = run->cluster;
        fprintf(out, PCS_SWEEP_CLUSTERS_RUN "%.*s\n", PCS_RUN_ID_LENGTH, pcs_plan_stored_id(run));
    }
    return 0;
}

enum pcs_status pcs_plan_write_clusters(const struct pcs_plan *plan, const char *folder,
                                        struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" PCS_SWEEP_CLUSTERS, folder);
    char start[sizeof PCS_SWEEP_CLUSTERS_MARK - 1]; /* without the end of the line */

    if (pcs_path_read_start(path.text, start, sizeof start) && *start &&
        strncmp(start, PCS_SWEEP_CLUSTERS_MARK, sizeof start - 1) != 0)
        return PCS_OK;
    return pcs_output_file_write(path.text, put_clusters, plan, error);
}
