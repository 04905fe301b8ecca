/*
 * Tells the format of a file from its first bytes, and names the formats that cannot be read.
 */
#define _GNU_SOURCE /* memmem */
#include <ctype.h>
#include <string.h>

#include "workloads/import/internal.h"

#define HEAD_BYTES 16384
#define AS_TABLE "; expected CSV or JSON Lines with the time of each rank and step"

static const struct {
    const char *mark;
    bool is_at_start;
    const char *problem;
} unreadable[] = {
    {"PK\3\4", true, "an Excel workbook or a zip archive; expected a sheet saved as CSV"},
    {"\xd0\xcf\x11\xe0", true, "an Excel workbook; expected a sheet saved as CSV"},
    {"PAR1", true, "a Parquet file" AS_TABLE},
    {"SQLite format", true, "an SQLite database" AS_TABLE},
    {"\x93NUMPY", true, "a NumPy array; expected text, as numpy.savetxt() writes it"},
    {":W&B", true, "a run file of Weights & Biases; expected its export as CSV"},
    {"\x28\xb5\x2f\xfd", true, "compressed with zstd; expected plain text or gzip"},
    {"\3757zXZ", true, "compressed with xz; expected plain text or gzip"},
    {"BZh9", true, "compressed with bzip2; expected plain text or gzip"},
    {"brain.Event:", false,
     "an event file of TensorBoard; expected its download as CSV, one per rank"},
    {"elapsed time per iteration (ms):", false,
     "console output of Megatron, which has whole steps of one rank only" AS_TABLE},
    {"] time (ms) | ", false, "console output of DeepSpeed's timers" AS_TABLE},
    {"{'loss': ", false,
     "console output with Python dictionaries, as Hugging Face's Trainer prints it" AS_TABLE},
    {"%|\xe2\x96", false, "console output with progress bars, whose rates are smoothed" AS_TABLE},
    {",CorrId,", false,
     "kernels from Nsight Systems; expected times of steps, or a PyTorch profile"},
    {"non_compute_time(us)", false, "sums over a profile; expected the PyTorch profile itself"},
};

static const char *skip_space(const char *text)
{
    return text + strspn(text, " \t\r\n");
}

static const char *find_start(const char *head)
{
    head = skip_space(head + (strncmp(head, "\xef\xbb\xbf", 3) == 0 ? 3 : 0));
    while (strncmp(head, "//", 2) == 0 || strncmp(head, "```", 3) == 0 || *head == '#')
        head = skip_space(head + strcspn(head, "\r\n"));
    return head;
}

/* Most lines of console output label several numbers: "step=3 time: 0.41". */
static bool is_console_output(const char *text)
{
    int lines = 0, labelled = 0, labels = 0, cells = 0;

    for (const char *c = text; *c; c++) {
        if (isalpha((unsigned char)*c) && (c[1] == '=' || (c[1] == ':' && c[2] == ' ')))
            labels += isdigit((unsigned char)c[2 + (c[2] == ' ')]) != 0;
        cells += strchr(",;\t", *c) && isdigit((unsigned char)c[1 + (c[1] == ' ' || c[1] == '"')]);
        if (*c == '\n') {
            lines++;
            labelled += labels > cells && cells < 2;
            labels = cells = 0;
        }
    }
    return 3 * labelled > 2 * lines;
}

static enum pcs_import_format classify(const char *head, size_t length, const char **problem)
{
    const char *start = find_start(head), *second = *start ? skip_space(start + 1) : start;

    if (*start == '{' &&
        (strstr(start, "\"traceEvents\"") || strstr(start, "\"deviceProperties\"") ||
         strstr(start, "\"distributedInfo\"")))
        return PCS_FORMAT_PROFILE;
    if (*start == '[' && *second == '{')
        return strstr(start, "\"ph\"") ? PCS_FORMAT_TIMELINE : PCS_FORMAT_RECORDS;
    if (*start == '{' && (*second == '"' || *second == '}'))
        return PCS_FORMAT_RECORDS;
    if (strncmp(start, "rule,", 5) == 0 && strstr(start, "\nsync,")) {
        *problem = "an earlier answer of pcollsim compare; expected measured times";
        return PCS_FORMAT_ANSWER;
    }
    for (size_t i = 0; i < sizeof unreadable / sizeof *unreadable && !*problem; i++) {
        const char *found = memmem(head, length, unreadable[i].mark, strlen(unreadable[i].mark));
        if (found && (found == head || !unreadable[i].is_at_start))
            *problem = unreadable[i].problem;
    }
    if (!*problem && (*start == '{' || (*start == '[' && *second == '[')))
        *problem = *start == '{' ? "dictionaries whose keys lack double quotes" AS_TABLE
                                 : "JSON arrays without column names" AS_TABLE;
    if (!*problem && is_console_output(start))
        *problem = "console output with labelled numbers" AS_TABLE;
    return *problem ? PCS_FORMAT_UNREADABLE : PCS_FORMAT_DELIMITED;
}

enum pcs_import_format pcs_import_find_format(FILE *in, const char **problem)
{
    char head[HEAD_BYTES + 1];
    const size_t length = fread(head, 1, HEAD_BYTES, in);

    head[length] = '\0';
    *problem = NULL;
    /* A pipe cannot be rewound, but glibc takes back any number of bytes. */
    for (size_t i = length; i-- > 0;) {
        if (ungetc((unsigned char)head[i], in) == EOF) {
            *problem = "out of memory";
            return PCS_FORMAT_UNREADABLE;
        }
    }
    return classify(head, length, problem);
}
