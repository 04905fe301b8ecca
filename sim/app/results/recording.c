#include "sim/app/results/recording.h"

#include <errno.h>
#include <string.h>

#include "sim/app/results/folder.h"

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

int pcs_recording_begin(struct pcs_recording *recording, const char *path, enum pcs_trace trace)
{
    *recording = (struct pcs_recording){.recorder = {.context = recording, .row = put},
                                        .out = fopen(path, "wxe")};
    for (int i = 0; i < PCS_TRACE_FILES; i++)
        recording->recorder.wants[i] =
            trace == PCS_TRACE_STEPS || (trace == PCS_TRACE_ROUNDS && i != PCS_FILE_STEPS);
    return recording->out ? 0 : -1;
}

int pcs_recording_end(struct pcs_recording *recording, struct pcs_error *error)
{
    const struct end end = {.steps = recording->recorder.steps,
                            .figures = recording->recorder.figures};
    errno = 0;
    put(recording, &(struct pcs_trace_row){.file = PCS_TRACE_FILES});
    fwrite(&end, sizeof end, 1, recording->out);
    const bool is_lost = ferror(recording->out);
    if (fclose(recording->out) == 0 && !is_lost)
        return 0;
    return pcs_error_set(error, "cannot write the recording: %s",
                         strerror(errno ? errno : EIO)); /* rows were lost before */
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
    if (!is_whole)
        return -1;
    recorder->steps = end.steps;
    recorder->figures = end.figures;
    return 0;
}
