/*
 * Writing manifest.yaml. analysis/results/manifest.c reads it.
 */
#include <math.h>
#include <sys/resource.h>

#include "sim/base/system/clock.h"
#include "sim/base/text/quantity.h"
#include "sim/base/version/version.h"
#include "sim/run/results/result_folder.h"
#include "sim/run/store/identity.h"

/* The most memory that a process of the run has had. */
static long long memory_bytes(void)
{
    struct rusage own, children;
    getrusage(RUSAGE_SELF, &own);
    getrusage(RUSAGE_CHILDREN, &children);
    const long kib = own.ru_maxrss > children.ru_maxrss ? own.ru_maxrss : children.ru_maxrss;
    return 1024LL * kib;
}

/* Write a text as YAML in single quotes. Bytes that YAML forbids become question marks. */
static void print_text(const char *key, const char *text, FILE *out)
{
    const bool is_line = pcs_text_is_line(text);
    fprintf(out, "%s: '", key);
    for (; *text; text++) {
        if (*text == '\'')
            fputc('\'', out);
        fputc(is_line || (*text >= ' ' && *text <= '~') ? *text : '?', out);
    }
    fputs("'\n", out);
}

static void print_speed(const struct pcs_summary_figures *figures, double wall_s, FILE *out)
{
    fprintf(out, "sim_time_s: %s\n", pcs_quantity_print(figures->sim_time_s).text);
    if (isnan(figures->messages))
        return;
    fprintf(out, "messages: %.0f\n", figures->messages);
    fprintf(out, "messages_per_wall_s: %.0f\n", figures->messages / wall_s);
}

struct file_list {
    const struct pcs_result_folder *result;
    const char *folder;
    FILE *out;
};

static int print_file(void *context, const char *path)
{
    const struct file_list *list = context;
    const struct pcs_file_path now = pcs_folder_locate(&list->result->folder, path);

    print_text("  - path", path, list->out);
    print_text("    relative", pcs_path_relative(list->folder, path).text, list->out);
    print_text("    sha256", pcs_data_file_hash(list->result->scenario, now.text).text, list->out);
    return 0;
}

/* With these keys, the run and its data files are recognised after the project has moved. */
static int print_data(const struct pcs_result_folder *result, FILE *out)
{
    const struct pcs_file_path folder = pcs_folder_final_path(&result->folder);
    char content_id[PCS_RUN_ID_LENGTH + 1];

    if (!*folder.text)
        return -1;
    pcs_content_id(result->scenario, &result->data, content_id);
    print_text("data_values", result->data.values, out);
    print_text("content_id", content_id, out);
    if (pcs_scenario_has_fixed_delays(result->scenario))
        fputs(PCS_FIXED_DELAYS_KEY ": true\n", out);
    if (pcs_seed_files_exist(&result->scenario->seed_files))
        fputs(PCS_SEED_FILES_KEY ": true\n", out);
    fputs("data_files:\n", out);
    return pcs_data_files_visit(result->scenario, print_file,
                                &(struct file_list){result, folder.text, out});
}

int pcs_result_print_manifest(const struct pcs_result_folder *result, const char *run_id,
                              const char *machine, FILE *out)
{
    const int scale = result->scenario->platform.scale;
    fprintf(out, "run_id: '%s'\n", run_id);
    fprintf(out, "program: '%s'\n", pcs_version_text());
    fprintf(out, "simgrid: '%s'\n", pcs_version_simgrid());
    fprintf(out, "machine: %s\n", machine);
    if (scale > 1)
        fprintf(out, "scale: %d  # messages this many times shorter on a network as much slower\n",
                scale);
    const double wall_s = pcs_clock_s() - result->start_s;
    fprintf(out, "wall_s: %.3f\n", wall_s);
    fprintf(out, "memory_bytes: %lld\n", memory_bytes());
    fprintf(out, "format: %d\n", PCS_STORED_FORMAT);
    print_text("data", result->data.bytes, out);
    if (result->scenario->stated)
        print_text(PCS_STATED_KEY, result->scenario->stated, out);
    print_speed(&result->recorder.figures, wall_s, out);
    if (result->platform_file)
        print_text("platform_file", result->platform_file, out);
    print_text("smpirun", result->smpirun ? result->smpirun : "", out);
    if (pcs_data_has_files(&result->data) && print_data(result, out) < 0)
        return -1;
    fputs("finished: true\n", out);
    return 0;
}
