/*
 * Tells the format of a file from its first bytes, and names the formats that cannot be read.
 */
#define _GNU_SOURCE /* memmem */
#include <ctype.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"

#define HEAD_BYTES 16384
/* Console output may start with this many bytes of messages. */
#define MESSAGE_BYTES_MAX (16 << 20)
#define AS_TABLE "; expected CSV or JSON Lines with the time of each rank and step"

enum place {
    AT_START,
    ANYWHERE,
    WITHOUT_TIMES, /* anywhere, unless the file also has lines with labelled times */
};

static const struct {
    const char *mark;
    enum place place;
    const char *problem;
} unreadable[] = {
    {"PK\3\4", AT_START, "an Excel workbook or a zip archive; expected a sheet saved as CSV"},
    {"\xd0\xcf\x11\xe0", AT_START, "an Excel workbook; expected a sheet saved as CSV"},
    {"PAR1", AT_START, "a Parquet file" AS_TABLE},
    {"SQLite format", AT_START, "an SQLite database" AS_TABLE},
    {"\x93NUMPY", AT_START, "a NumPy array; expected text, as numpy.savetxt() writes it"},
    {":W&B", AT_START, "a run file of Weights & Biases; expected its export as CSV"},
    {"\x28\xb5\x2f\xfd", AT_START, "compressed with zstd; expected plain text or gzip"},
    {"\3757zXZ", AT_START, "compressed with xz; expected plain text or gzip"},
    {"BZh9", AT_START, "compressed with bzip2; expected plain text or gzip"},
    {"brain.Event:", ANYWHERE,
     "an event file of TensorBoard; expected its download as CSV, one per rank"},
    {"elapsed time per iteration (ms):", ANYWHERE,
     "console output of Megatron, which has whole steps of one rank only" AS_TABLE},
    {"] time (ms) | ", ANYWHERE, "console output of DeepSpeed's timers" AS_TABLE},
    {"{'loss': ", WITHOUT_TIMES,
     "console output with Python dictionaries, as Hugging Face's Trainer prints it" AS_TABLE},
    {"%|\xe2\x96", WITHOUT_TIMES,
     "console output with progress bars, whose rates are smoothed" AS_TABLE},
    {",CorrId,", ANYWHERE,
     "kernels from Nsight Systems; expected times of steps, or a PyTorch profile"},
    {"non_compute_time(us)", ANYWHERE, "sums over a profile; expected the PyTorch profile itself"},
};

/* The start of a file. */
struct head {
    FILE *in;
    char *text; /* followed by a zero byte */
    size_t length;
    bool is_whole;
};

static const char *skip_space(const char *text)
{
    return text + strspn(text, " \t\r\n");
}

static const char *find_start(const char *head)
{
    head = skip_space(head);
    while (strncmp(head, "//", 2) == 0 || strncmp(head, "```", 3) == 0 || *head == '#')
        head = skip_space(head + strcspn(head, "\r\n"));
    return head;
}

/* Most lines of console output label several numbers: "step=3 time: 0.41". */
static bool is_console_output(const char *text)
{
    int lines = 0, labelled = 0, labels = 0, cells = 0;

    for (const char *c = text; *c && c < text + HEAD_BYTES; c++) {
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

static const char *find_mark(const struct head *head, bool has_times)
{
    const size_t length = head->length < HEAD_BYTES ? head->length : HEAD_BYTES;

    for (size_t i = 0; i < countof(unreadable); i++) {
        const size_t size = strlen(unreadable[i].mark);
        const size_t searched = unreadable[i].place == AT_START && size < length ? size : length;
        if (!(has_times && unreadable[i].place == WITHOUT_TIMES) &&
            memmem(head->text, searched, unreadable[i].mark, size))
            return unreadable[i].problem;
    }
    return NULL;
}

static void extend(struct head *head, size_t size)
{
    head->text = pcs_or_exit(realloc(head->text, size + 1));
    head->length += fread(head->text + head->length, 1, size - head->length, head->in);
    head->is_whole = head->length < size;
    head->text[head->length] = '\0';
}

/* Options that name columns by their numbers ask for a table of the words in each line. */
static enum pcs_console_verdict find_labelled_times(struct head *head,
                                                    const struct pcs_import_options *options)
{
    if (options->column && !options->column[strspn(options->column, "0123456789+- ")])
        return PCS_CONSOLE_NO;
    for (;; extend(head, 4 * head->length)) {
        const enum pcs_console_verdict verdict =
            pcs_console_detect(head->text, head->length, head->is_whole, options->column);
        if (verdict != PCS_CONSOLE_UNDECIDED || head->is_whole || head->length >= MESSAGE_BYTES_MAX)
            return verdict;
    }
}

/* A line such as "[0] step 3" or "[1,0]<stdout>:" also starts with a bracket and a number. */
static bool is_bare_list(const char *start)
{
    if (*start != '[')
        return false;
    const char *end = start + 1 + strspn(start + 1, "0123456789.eE+-, \t\r\n");
    return strchr(start, ',') && (!*end || (*end == ']' && !*skip_space(end + 1)));
}

static enum pcs_import_format classify(struct head *head, const struct pcs_import_options *options,
                                       const char **problem)
{
    const char *start = find_start(head->text), *second = *start ? skip_space(start + 1) : start;

    if (*start == '{' &&
        (strstr(start, "\"traceEvents\"") || strstr(start, "\"deviceProperties\"") ||
         strstr(start, "\"distributedInfo\"")))
        return PCS_FORMAT_PROFILE;
    if (*start == '[' && *second == '{')
        return strstr(start, "\"ph\"") ? PCS_FORMAT_TIMELINE : PCS_FORMAT_RECORDS;
    if ((*start == '{' && (*second == '"' || *second == '}')) || is_bare_list(start))
        return PCS_FORMAT_RECORDS;
    if (strncmp(start, "rule,", 5) == 0 && strstr(start, "\nsync,")) {
        *problem = "an earlier answer of pcollsim compare; expected measured times";
        return PCS_FORMAT_ANSWER;
    }
    const bool is_dictionary = *start == '{', is_arrays = *start == '[' && *second == '[';
    *problem = find_mark(head, false);
    const enum pcs_console_verdict verdict =
        *problem && find_mark(head, true) ? PCS_CONSOLE_NO : find_labelled_times(head, options);
    if (verdict == PCS_CONSOLE_YES) {
        *problem = NULL;
        return PCS_FORMAT_CONSOLE;
    }
    if (!*problem && (is_dictionary || is_arrays))
        *problem = is_dictionary ? "dictionaries whose keys lack double quotes" AS_TABLE
                                 : "JSON arrays without column names" AS_TABLE;
    if (*problem)
        return PCS_FORMAT_UNREADABLE;
    return verdict != PCS_CONSOLE_TABLE && is_console_output(find_start(head->text))
               ? PCS_FORMAT_CONSOLE
               : PCS_FORMAT_DELIMITED;
}

enum pcs_import_format pcs_import_find_format(FILE *in, const struct pcs_import_options *options,
                                              const char **problem)
{
    struct head head = {.in = in};

    extend(&head, HEAD_BYTES);
    *problem = NULL;
    const enum pcs_import_format format = classify(&head, options, problem);
    /* A pipe cannot be rewound, but glibc takes back as many bytes as it has memory for. */
    for (size_t i = head.length; i-- > 0;) {
        if (ungetc((unsigned char)head.text[i], in) == EOF)
            pcs_exit_without_memory();
    }
    free(head.text);
    return format;
}
