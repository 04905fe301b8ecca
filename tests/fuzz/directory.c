// Fuzzes the import of a directory: console output, files named after ranks and metrics, and the
// choice among files of several formats.
//
// Seeds: tests/fuzz/seeds/*.directory
#include <ctype.h>
#include <string.h>
#include <sys/stat.h>

#include "tests/fuzz/import.h"

#define FILES_MAX 8
#define NAME_MAX_BYTES 40
#define PATH_SIZE 64

/* Only letters, digits and hyphens are kept, so that the file stays in the directory. */
static void make_path(char path[PATH_SIZE], const uint8_t *name, size_t length)
{
    char *to = stpcpy(path, "logs/");

    for (size_t i = 0; i < length && i < NAME_MAX_BYTES; i++)
        *to++ = isalnum(name[i]) || name[i] == '-' ? (char)name[i] : '_';
    strcpy(to, "_.log");
}

/* A form feed starts another file, and the first line of each is its name. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct pcs_import_options options = {.is_measured = size % 7 != 0,
                                               .column = size % 11 == 0 ? "compute_ms+load" : NULL};
    char paths[FILES_MAX][PATH_SIZE], *directory = "logs";
    int n = 0;

    mkdir(directory, 0700);
    for (const uint8_t *end = data + size; data < end && n < FILES_MAX; n++) {
        const uint8_t *feed = memchr(data, '\f', (size_t)(end - data)), *stop = feed ? feed : end;
        const uint8_t *line_end = memchr(data, '\n', (size_t)(stop - data));
        const uint8_t *text = line_end ? line_end + 1 : stop;
        make_path(paths[n], data, (size_t)(text - data));
        fuzz_file(paths[n], text, (size_t)(stop - text));
        data = feed ? feed + 1 : end;
    }
    fuzz_import(&options, 1, &directory);
    while (n-- > 0)
        remove(paths[n]);
    return 0;
}
