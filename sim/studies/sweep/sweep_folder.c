#include "sim/studies/sweep/sweep_folder.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/manifest.h"
#include "analysis/results/result_names.h"
#include "sim/base/system/path.h"
#include "sim/run/store/identity.h"
#include "sim/scenario/scenario.h"
#include "sim/studies/sweep/content_ids.h"

/* ---- the origin of a folder --------------------------------------------------------------- */

static int is_old_scenario(void *context, const char *directory, const char *name)
{
    char start[sizeof PCS_SWEEP_SCENARIO_MARK];

    (void)context;
    return pcs_stored_run_has_id(name) && strcmp(name + PCS_RUN_ID_LENGTH, ".yaml") == 0 &&
           pcs_path_read_start(pcs_path("%s/%s", directory, name).text, start, sizeof start) &&
           strcmp(start, PCS_SWEEP_SCENARIO_MARK) != 0;
}

static int is_old_result(void *context, const char *directory, const char *name)
{
    struct pcs_manifest manifest;
    struct pcs_error ignored;

    (void)context;
    if (!pcs_stored_run_has_id(name))
        return false;
    pcs_manifest_read(pcs_path("%s/%s", directory, name).text, &manifest, &ignored);
    const bool is_old = strncmp(manifest.program, "0.1.0", strlen("0.1.0")) == 0;
    pcs_manifest_fini(&manifest);
    return is_old;
}

static int note_format_1(void *has_format_1, const struct pcs_stored_run *run)
{
    *(bool *)has_format_1 |= run->format == 1;
    return 0;
}

bool pcs_sweep_folder_is_format_0(const char *folder)
{
    struct pcs_error ignored; /* pcs_sweep_folder_read() reports it. */
    bool has_format_1 = false;

    if (pcs_path_visit(pcs_path("%s/scenarios", folder).text, is_old_scenario, NULL) <= 0 &&
        pcs_path_visit(pcs_path("%s/runs", folder).text, is_old_result, NULL) <= 0)
        return false;
    pcs_stored_rows_read(folder, note_format_1, &has_format_1, &ignored);
    return !has_format_1;
}

/* ---- its runs ----------------------------------------------------------------------------- */

struct reader {
    const char *folder;
    pcs_stored_run_function *take;
    void *context;
    struct pcs_error *error;
    struct pcs_content_ids known;
};

static int take_with_content_id(void *context, const struct pcs_stored_run *stored)
{
    const struct reader *reader = context;
    struct pcs_stored_run run = *stored;

    if (!run.content_id) {
        run.content_id = pcs_content_ids_find(&reader->known, stored);
        run.is_content_id_added = run.content_id;
    }
    return reader->take(reader->context, &run);
}

/* Release 1.1.0 stored no content id, but it follows from the scenario if the data is unchanged. */
static void derive_content_id(struct reader *reader, const struct pcs_stored_run *run,
                              const char *scenario_path)
{
    char id[PCS_RUN_ID_LENGTH + 1];
    struct pcs_scenario scenario;
    struct pcs_error ignored;

    if (run->content_id || !run->data || strcmp(run->data, PCS_NO_DATA) == 0 ||
        pcs_content_ids_find(&reader->known, run) ||
        pcs_scenario_load(scenario_path, NULL, 0, &scenario, &ignored) < 0)
        return;
    const struct pcs_data_digest data = pcs_data_digest(&scenario);
    if (strcmp(data.bytes, run->data) == 0 && pcs_content_id(&scenario, &data, id) == 0)
        pcs_content_ids_add(&reader->known, pcs_run_label(run).text, id);
    pcs_scenario_fini(&scenario);
}

/* Keys of format 0 are translated when a scenario is loaded, which changes its hash. */
static int take_with_new_id(struct reader *reader, struct pcs_stored_run run,
                            const char *scenario_path)
{
    char id[PCS_RUN_ID_LENGTH + 1], id_without_trace[PCS_RUN_ID_LENGTH + 1];
    struct pcs_scenario scenario;
    struct pcs_error ignored;

    if (pcs_scenario_load(scenario_path, NULL, 0, &scenario, &ignored) == 0) {
        if (pcs_scenario_run_id(&scenario, id) == 0)
            run.id = id;
        /* Sweep files, the shipped ones included, dropped this key when 1.0.0 ignored it. */
        scenario.trace = PCS_TRACE_STEPS;
        if (pcs_scenario_run_id(&scenario, id_without_trace) == 0)
            run.id_without_trace = id_without_trace;
        pcs_scenario_fini(&scenario);
    }
    return take_with_content_id(reader, &run);
}

static int take_result(void *context, const struct pcs_stored_run *run)
{
    struct reader *reader = context;
    const struct pcs_file_path scenario =
        pcs_path("%s/runs/%s/" PCS_SCENARIO_YAML, reader->folder, run->folder);

    if (run->format == 0)
        return take_with_new_id(reader, *run, scenario.text);
    derive_content_id(reader, run, scenario.text);
    return reader->known.ids.failed ? -1 : take_with_content_id(reader, run);
}

static int read_result(void *context, const char *directory, const char *name)
{
    const struct reader *reader = context;

    if (!pcs_stored_run_has_id(name) || strchr(name, '.'))
        return PCS_OK;
    return (int)pcs_stored_folder_read(directory, name, take_result, context, reader->error);
}

/* failed/ID is one line: the exit code, a blank and the reason. */
static int read_failure(void *context, const char *directory, const char *name)
{
    struct reader *reader = context;
    struct pcs_stored_run run = {.id = name, .program = "0.1.0", .machine = "smpi"};
    char line[sizeof reader->error->text], *reason;

    if (!pcs_stored_run_has_id(name) || name[PCS_RUN_ID_LENGTH])
        return 0;
    pcs_path_read_start(pcs_path("%s/%s", directory, name).text, line, sizeof line);
    line[strcspn(line, "\n")] = '\0';
    run.exit_code = (int)strtol(line, &reason, 10);
    if (run.exit_code == 0 || *reason != ' ')
        return 0;
    run.text = reason + 1;
    run.failure = pcs_failure_guess(run.text);
    return take_with_new_id(reader, run,
                            pcs_path("%s/scenarios/%s.yaml", reader->folder, name).text);
}

enum pcs_status pcs_sweep_folder_read(const char *folder, pcs_stored_run_function *take,
                                      void *context, struct pcs_error *error)
{
    struct reader reader = {.folder = folder, .take = take, .context = context, .error = error};
    int rc = pcs_content_ids_read(&reader.known, folder);

    if (rc == 0)
        rc = pcs_path_visit(pcs_path("%s/failed", folder).text, read_failure, &reader);
    if (rc == 0)
        rc = (int)pcs_stored_rows_read(folder, take_with_content_id, &reader, error);
    if (rc == 0)
        rc = pcs_path_visit(pcs_path("%s/runs", folder).text, read_result, &reader);
    pcs_content_ids_fini(&reader.known);
    if (rc >= 0)
        return (enum pcs_status)rc;
    return PCS_FAIL(error, "cannot read the runs in %s: %s", folder, strerror(errno));
}

bool pcs_scenario_restore_format_1_schedule(struct pcs_scenario *scenario)
{
    if (!scenario->has_auto_schedule || scenario->collective.schedule != PCS_SCHEDULE_MIXED_RADIX)
        return false;
    scenario->collective.schedule = PCS_SCHEDULE_TWO_LEVEL;
    return true;
}
