#define _GNU_SOURCE /* qsort_r, strverscmp */
#include "analysis/report/recordings.h"

#include "analysis/report/alike.h"
#include "analysis/report/own_times.h"

#define PLATFORM_KEY "platform.file"

/* ---- platforms ------------------------------------------------------------------------------- */

static const char *digest_of(const struct pcs_run *run)
{
    return run->recording ? run->recording->platform_digest : "";
}

static const char *platform_of(const struct pcs_run *run)
{
    return pcs_yaml_text(&run->scenario, PLATFORM_KEY, "");
}

/** A platform has the name under which it occurs first. A name that is taken gets the digest. */
static int name_platform(const struct pcs_report *report, struct pcs_run *run)
{
    struct pcs_string name = {0};

    for (const struct pcs_run *other = report->runs; other < run; other++) {
        if (strcmp(digest_of(other), digest_of(run)) == 0) {
            pcs_string_set(&name, "%s", platform_of(other));
            break;
        }
        if (*digest_of(other) && strcmp(platform_of(other), platform_of(run)) == 0)
            pcs_string_set(&name, "%s (%s)", platform_of(run), digest_of(run));
    }
    const int rc = name.length > 0
                       ? pcs_yaml_keys_set(&run->scenario, PLATFORM_KEY, pcs_string_text(&name))
                       : 0;
    return pcs_string_fini(&name) < 0 ? -1 : rc;
}

/* ---- workloads ------------------------------------------------------------------------------- */

static int compare_paths(const void *left, const void *right, void *context)
{
    const struct pcs_run *runs = context;

    return strverscmp(runs[*(const int *)left].path, runs[*(const int *)right].path);
}

/* Recordings are taken in the order of their paths, so that of the operands changes nothing. */
static void sort_by_path(struct pcs_report *report, int *numbers, int n)
{
    qsort_r(numbers, (size_t)n, sizeof *numbers, compare_paths, report->runs);
}

static bool leads(const struct pcs_run *first, const struct pcs_run *run)
{
    return first->recording && first->recording->first_alike == first &&
           first->summary.ranks == run->summary.ranks && pcs_own_times_are_same(first, run);
}

static int find_first_alike(struct pcs_report *report)
{
    int *order = calloc((size_t)report->runs_n, sizeof *order);

    if (!order)
        return -1;
    for (int i = 0; i < report->runs_n; i++)
        order[i] = i;
    sort_by_path(report, order, report->runs_n);
    for (int i = 0; i < report->runs_n; i++) {
        struct pcs_run *run = &report->runs[order[i]];
        int first = 0;
        if (!run->recording)
            continue;
        while (first < i && !leads(&report->runs[order[first]], run))
            first++;
        run->recording->first_alike = &report->runs[order[first]];
    }
    free(order);
    return 0;
}

static bool is_any_key(const struct pcs_run *run, const char *path)
{
    (void)run;
    (void)path;
    return true;
}

static bool has_several_workloads(const struct pcs_report *report,
                                  const struct pcs_report_group *setting)
{
    const struct pcs_run_recording *first = report->runs[setting->members[0]].recording;

    for (int i = 1; first && i < setting->members_n; i++) {
        const struct pcs_run_recording *other = report->runs[setting->members[i]].recording;
        if (other && other->first_alike != first->first_alike)
            return true;
    }
    return false;
}

static int set_time(struct pcs_run *run, const char *key, double seconds)
{
    char text[40];

    snprintf(text, sizeof text, "%.4gms", 1e3 * seconds);
    return pcs_yaml_keys_set(&run->scenario, key, text);
}

/** The own times become keys only where recordings would otherwise be averaged wrongly. */
static int tell_workloads_apart(struct pcs_report *report)
{
    struct pcs_report_groups settings;
    bool are_needed = false;
    int rc = pcs_report_divide(report, is_any_key, &settings);

    for (int i = 0; rc == 0 && i < settings.n; i++)
        are_needed |= has_several_workloads(report, &settings.items[i]);
    pcs_report_groups_fini(settings);
    for (int i = 0; rc == 0 && are_needed && i < report->runs_n; i++) {
        struct pcs_run *run = &report->runs[i];
        if (!run->recording)
            continue;
        const struct pcs_own_times own = run->recording->first_alike->recording->own_mean;
        if (set_time(run, PCS_OWN_TIME_KEYS "mean", own.mean_s) < 0 ||
            set_time(run, PCS_OWN_TIME_KEYS "slowest", own.slowest_s) < 0)
            rc = -1;
    }
    return rc;
}

static int number_repetitions(struct pcs_report *report)
{
    struct pcs_report_groups settings;
    int rc = pcs_report_divide(report, is_any_key, &settings);

    for (int i = 0; rc == 0 && i < settings.n; i++) {
        sort_by_path(report, settings.items[i].members, settings.items[i].members_n);
        for (int k = 0; rc == 0 && k < settings.items[i].members_n; k++) {
            struct pcs_run *run = &report->runs[settings.items[i].members[k]];
            char number[16];
            snprintf(number, sizeof number, "%d", k);
            rc = run->recording ? pcs_yaml_keys_set(&run->scenario, "seed", number) : 0;
        }
    }
    pcs_report_groups_fini(settings);
    return rc;
}

int pcs_report_identify_recordings(struct pcs_report *report)
{
    for (struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        if (!run->recording)
            continue;
        report->has_recordings = true;
        if (pcs_own_times_measure(run) < 0 || (*digest_of(run) && name_platform(report, run) < 0))
            return -1;
    }
    if (!report->has_recordings)
        return 0;
    return find_first_alike(report) < 0 || tell_workloads_apart(report) < 0
               ? -1
               : number_repetitions(report);
}

/* ---- notes ----------------------------------------------------------------------------------- */

void pcs_report_note_recordings(const struct pcs_report *report, struct pcs_words *notes)
{
    bool has_mpi = false, has_rests = false;

    for (const struct pcs_run *run = report->runs; run < report->runs + report->runs_n; run++) {
        has_mpi |= run->recording && run->recording->is_mpi;
        has_rests |= run->recording && run->recording->has_rests;
    }
    if (report->has_recordings)
        pcs_words_add(notes,
                      "Note: A recording cannot tell the loss, the traffic, or when rounds "
                      "began.%s%s",
                      has_mpi ? " Time in other MPI calls or other vectors counts as computing."
                              : "",
                      has_rests ? " A rest counts as waiting in the next call." : "");
}
