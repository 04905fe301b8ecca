#include "sim/cli/compare/outputs.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/app/signals.h"
#include "sim/cli/output.h"
#include "sim/compare/schedules.h"

#define CSV "compare.csv"
#define PAGE "compare.html"
#define SCHEDULES "schedules/"
#define CSV_SIGNATURE "^rule,more_steps,more_steps_low,"
#define PAGE_SIGNATURE "^<!doctype html>.*Gain and price of not waiting"

/* Where files go, and the exit code so far. */
struct place {
    const char *directory, *prefix;
    const char *signature;
    const struct pcs_words *inputs;
    int code;
};

static bool refuse(struct place *place, const char *path, int reason)
{
    fprintf(stderr, "pcollsim compare: cannot write to %s: %s\n", path, strerror(reason));
    place->code = PCS_EXIT_BAD;
    return false;
}

static bool make_path(struct place *place, const char *name, char path[PATH_MAX])
{
    const char *directory = place->directory && *place->directory ? place->directory : ".";

    return snprintf(path, PATH_MAX, "%s/%s%s", directory, place->prefix, name) < PATH_MAX ||
           refuse(place, directory, ENAMETOOLONG);
}

static bool make_directories(struct place *place)
{
    char path[PATH_MAX];

    if (!make_path(place, "", path))
        return false;
    for (char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        *slash = '\0';
        if (access(path, F_OK) < 0 && mkdir(path, 0777) < 0 && errno != EEXIST)
            return refuse(place, path, errno);
        *slash = '/';
    }
    return access(path, W_OK | X_OK) == 0 || refuse(place, path, errno);
}

/* Write a file; without @p write, only check that it may be written. */
static bool handle_file(void *context, const char *name, int (*write)(const void *, FILE *),
                        const void *content)
{
    struct place *place = context;
    struct pcs_signals signals;
    char path[PATH_MAX];

    if (!make_path(place, name, path))
        return false;
    if (write) {
        pcs_signals_hold(&signals);
        place->code = pcs_cli_write("compare", path, write, content);
        pcs_signals_release(&signals);
    } else {
        place->code =
            pcs_cli_check_output("compare", path, place->signature,
                                 (const char *const *)place->inputs->items, place->inputs->items_n);
    }
    return place->code == PCS_EXIT_GOOD;
}

int pcs_compare_prepare_outputs(const struct pcs_compare_values *values,
                                const struct pcs_compare_job *job, const struct pcs_words *inputs)
{
    struct place place = {values->output, "", CSV_SIGNATURE, inputs, PCS_EXIT_GOOD};

    if (!make_directories(&place) || !handle_file(&place, CSV, NULL, NULL))
        return place.code;
    place.signature = PAGE_SIGNATURE;
    if (!handle_file(&place, PAGE, NULL, NULL) || !values->schedules)
        return place.code;
    place.prefix = SCHEDULES;
    place.signature = PCS_SCHEDULES_SIGNATURE;
    if (make_directories(&place))
        pcs_schedules_list(job, &(struct pcs_schedules_sink){&place, handle_file});
    return place.code;
}

static int write_csv(const void *answer, FILE *out)
{
    return pcs_answer_csv(answer, out);
}

static int write_page(const void *answer, FILE *out)
{
    pcs_answer_page(answer, out);
    return 0;
}

int pcs_compare_write_outputs(const struct pcs_compare_values *values,
                              const struct pcs_comparison *comparison)
{
    struct place place = {.directory = values->output, .prefix = ""};
    struct pcs_error error;

    if (!handle_file(&place, CSV, write_csv, &comparison->answer) ||
        !handle_file(&place, PAGE, write_page, &comparison->answer) || !values->schedules)
        return place.code;
    place.prefix = SCHEDULES;
    const enum pcs_status status =
        pcs_schedules_export(comparison, &(struct pcs_schedules_sink){&place, handle_file}, &error);
    if (status != PCS_OK && place.code == PCS_EXIT_GOOD)
        fprintf(stderr, "pcollsim compare: %s\n", error.text);
    return (int)status;
}
