#include "sim/sweep/kept.h"

#include <errno.h>
#include <stdcountof.h>
#include <string.h>
#include <sys/stat.h>

#include <sha2.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"

struct contents {
    const char *bytes;
    size_t length;
};

static int put_contents(const void *context, FILE *out)
{
    const struct contents *contents = context;

    return fwrite(contents->bytes, 1, contents->length, out) == contents->length ? 0 : -1;
}

enum pcs_status pcs_keep_as(const char *path, const char *bytes, size_t length, const char *model,
                            struct pcs_error *error)
{
    return pcs_output_files_write(
        &(struct pcs_output){path, put_contents, &(struct contents){bytes, length}, model}, 1,
        error);
}

enum pcs_status pcs_keep_text(const char *folder, const char *name, const char *bytes,
                              size_t length, const struct pcs_notices *notices,
                              struct pcs_error *error)
{
    const struct pcs_file_path original = pcs_path("%s/%s", folder, name);
    const int stem = (int)strcspn(name, ".");
    struct pcs_file_path copy;
    struct stat file;

    for (int n = 1;; n++) {
        copy = pcs_path("%s/%.*s-before-%d%s", folder, stem, name, n, name + stem);
        if (lstat(copy.text, &file) < 0)
            break;
        if (pcs_file_has_contents(copy.text, bytes, length))
            return PCS_OK;
    }
    if (pcs_keep_as(copy.text, bytes, length, original.text, error) != PCS_OK)
        return PCS_FAILED;
    if (notices)
        pcs_notify(notices,
                   "note: an earlier table has other runs or may have edits, so it is kept as %s",
                   copy.text);
    return PCS_OK;
}

static enum pcs_status print_to_memory(char **text, size_t *length, const char *name,
                                       pcs_print_function *print, const void *context,
                                       struct pcs_error *error)
{
    FILE *out = pcs_memory_stream_open(text, length);
    const enum pcs_status status = pcs_output_stream_write(out, name, print, context, error);

    fclose(out);
    return status;
}

enum pcs_status pcs_keep_printed(const char *folder, const char *name, pcs_print_function *print,
                                 const void *context, const struct pcs_notices *notices,
                                 struct pcs_error *error)
{
    [[gnu::cleanup(pcs_free)]] char *text = NULL;
    size_t length = 0;
    const enum pcs_status status = print_to_memory(&text, &length, name, print, context, error);

    return status == PCS_OK ? pcs_keep_text(folder, name, text, length, notices, error) : status;
}

enum pcs_status pcs_keep_file(const char *folder, const char *name, const char *source,
                              const struct pcs_notices *notices, struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/%s", folder, source);
    struct stat file;
    [[gnu::cleanup(pcs_free)]] char *text = NULL;
    size_t length;

    if (stat(path.text, &file) < 0 ? errno == ENOENT : file.st_size == 0)
        return PCS_OK;
    if (pcs_file_read(&(struct pcs_source){.name = path.text}, SIZE_MAX / 4, &text, &length,
                      error) < 0)
        return PCS_FAILED;
    return pcs_keep_text(folder, name, text, length, notices, error);
}

enum pcs_status pcs_replace_table(const char *folder, const char *name, pcs_print_function *print,
                                  const void *context, const struct pcs_notices *notices,
                                  struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/%s", folder, name);
    const struct pcs_file_path record =
        pcs_path("%s/sweep-hash-%.*s", folder, (int)strcspn(name, "."), name);
    char hash[SHA256_DIGEST_STRING_LENGTH];
    const bool is_ours =
        SHA256File(path.text, hash) && pcs_file_has_contents(record.text, hash, strlen(hash));
    [[gnu::cleanup(pcs_free)]] char *text = NULL;
    size_t length = 0;
    enum pcs_status status = print_to_memory(&text, &length, name, print, context, error);
    const bool is_same = status == PCS_OK && pcs_file_has_contents(path.text, text, length);

    if (status == PCS_OK && !is_ours && !is_same)
        status = pcs_keep_file(folder, name, name, notices, error);
    SHA256Data((const uint8_t *)text, length, hash);
    const struct pcs_output outputs[] = {{path.text, pcs_output_print_text, text, NULL},
                                         {record.text, pcs_output_print_text, hash, NULL}};
    if (status == PCS_OK && !(is_same && pcs_path_is_file(record.text)))
        status = pcs_output_files_write(outputs, countof(outputs), error);
    return status;
}
