#include "sim/run/results/recording.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/run/results/folder.h"

/* Appended to the name of a recording, for the file that holds the share that is done. */
#define SHARE_SUFFIX "-share"

/* Likewise, for the outputs of a policy. */
#define DECISIONS_SUFFIX "-decisions"
#define MESSAGES_SUFFIX "-messages"

/* Stands behind the rows, after one of no trace. */
struct end {
    uint32_t steps;
    struct pcs_summary_figures figures;
};

/* A failure stays with the file until the end. */
static void put(void *recording, const struct pcs_trace_row *row)
{
    fwrite(row, sizeof *row, 1, ((struct pcs_recording *)recording)->out);
}

/* Progress is only displayed, so a failure to pass it on is ignored. */
static void put_share(void *recording, double share)
{
    const ssize_t written =
        pwrite(((struct pcs_recording *)recording)->progress_file, &share, sizeof share, 0);
    (void)written;
}

void pcs_recording_ask_for_share(const char *folder)
{
    FILE *file = pcs_file_in(folder, PCS_RECORDING SHARE_SUFFIX, "we");
    if (file)
        fclose(file);
}

double pcs_recording_share(const char *folder)
{
    FILE *in = pcs_file_in(folder, PCS_RECORDING SHARE_SUFFIX, "re");
    double share = 0;
    if (!in)
        return 0;
    const bool is_read = fread(&share, sizeof share, 1, in) == 1;
    fclose(in);
    return is_read && share > 0 && share <= 1 ? share : 0;
}

static int open_policy_outputs(struct pcs_policy_outputs *outputs, const char *path)
{
    outputs->decisions = fopen(pcs_path("%s" DECISIONS_SUFFIX, path).text, "wxe");
    if (!outputs->decisions)
        return -1;
    setvbuf(outputs->decisions, NULL, _IOLBF, 0); /* for pcs_recording_last_decision() */
    outputs->messages = fopen(pcs_path("%s" MESSAGES_SUFFIX, path).text, "wxe");
    return outputs->messages ? 0 : -1;
}

/* @return whether all decisions were written */
static bool close_policy_outputs(struct pcs_policy_outputs outputs)
{
    if (!outputs.decisions)
        return true;
    const bool is_lost = ferror(outputs.decisions);
    fclose(outputs.messages);
    return fclose(outputs.decisions) == 0 && !is_lost;
}

/* A failure to write stays with @p out. @return 0, or -1 if the file could not be read */
static int copy_file(const char *folder, const char *name, long *position, FILE *out)
{
    FILE *in = pcs_file_in(folder, name, "re");
    char bytes[4096];
    size_t n;
    if (!in)
        return -1;
    const bool is_placed = fseek(in, *position, SEEK_SET) == 0;
    while (is_placed && (n = fread(bytes, 1, sizeof bytes, in)) > 0) {
        fwrite(bytes, 1, n, out);
        *position += (long)n;
    }
    const bool is_read = is_placed && !ferror(in);
    fclose(in);
    return is_read ? 0 : -1;
}

void pcs_recording_pass_messages(const char *folder, long *position, FILE *out)
{
    if (out)
        copy_file(folder, PCS_RECORDING MESSAGES_SUFFIX, position, out);
}

long pcs_recording_last_decision(const char *folder)
{
    FILE *in = pcs_file_in(folder, PCS_RECORDING DECISIONS_SUFFIX, "re");
    char *line = NULL;
    size_t capacity = 0;
    long round = -1;
    if (!in)
        return -1;
    for (bool is_header = true; getline(&line, &capacity, in) > 0; is_header = false)
        round = is_header ? -1 : strtol(line, NULL, 10);
    free(line);
    fclose(in);
    return round;
}

int pcs_recording_begin(struct pcs_recording *recording, const char *path,
                        const struct pcs_scenario *scenario)
{
    const enum pcs_trace trace = scenario->trace;
    const int progress_file = open(pcs_path("%s" SHARE_SUFFIX, path).text, O_WRONLY | O_CLOEXEC);
    *recording = (struct pcs_recording){
        .recorder = {.context = recording, .row = put},
        .out = strcmp(path, PCS_RECORDING_TO_OUTPUT) == 0 ? fdopen(dup(STDOUT_FILENO), "w")
                                                          : fopen(path, "wxe"),
        .progress = {.tell = put_share, .context = recording, .scenario = scenario},
        .progress_file = progress_file};
    if (progress_file >= 0)
        recording->recorder.progress = &recording->progress;
    for (int i = 0; i < PCS_TRACE_FILES; i++)
        recording->recorder.wants[i] =
            trace == PCS_TRACE_STEPS || (trace == PCS_TRACE_ROUNDS && i != PCS_FILE_STEPS);
    if (!recording->out)
        return -1;
    return scenario->collective.policy ? open_policy_outputs(&recording->recorder.policy, path) : 0;
}

int pcs_recording_end(struct pcs_recording *recording, struct pcs_error *error)
{
    const struct end end = {.steps = recording->recorder.steps,
                            .figures = recording->recorder.figures};
    if (recording->recorder.progress)
        close(recording->progress_file);
    errno = 0;
    put(recording, &(struct pcs_trace_row){.file = PCS_TRACE_FILES});
    fwrite(&end, sizeof end, 1, recording->out);
    const bool is_lost =
        !close_policy_outputs(recording->recorder.policy) || ferror(recording->out);
    if (fclose(recording->out) == 0 && !is_lost)
        return 0;
    return pcs_error_system(error, errno ? errno : EIO,
                            "cannot write the recording"); /* rows were lost before */
}

int pcs_recording_play(const char *folder, struct pcs_recorder *recorder)
{
    FILE *in = pcs_file_in(folder, PCS_RECORDING, "re");
    struct pcs_trace_row row;
    struct end end;
    bool is_whole = false;
    if (!in)
        return -1;
    while (!is_whole && fread(&row, sizeof row, 1, in) == 1) {
        if (row.file < PCS_TRACE_FILES)
            pcs_recorder_tell(recorder, &row);
        else if (fread(&end, sizeof end, 1, in) == 1)
            is_whole = true;
    }
    fclose(in);
    FILE *decisions = recorder->policy.decisions;
    if (!is_whole ||
        (decisions && copy_file(folder, PCS_RECORDING DECISIONS_SUFFIX, &(long){0}, decisions) < 0))
        return -1;
    recorder->steps = end.steps;
    recorder->figures = end.figures;
    return 0;
}
