#include "sim/studies/sweep/content_ids.h"

#include <errno.h>
#include <string.h>

#include "sim/base/system/output_file.h"
#include "sim/base/system/path.h"

#define FILE_NAME "content-ids"

struct pcs_run_label pcs_run_label(const struct pcs_stored_run *run)
{
    struct pcs_run_label label;

    snprintf(label.text, sizeof label.text, "%.16s %.12s %.16s", run->id,
             run->machine ? run->machine : "-", run->data ? run->data : "-");
    return label;
}

void pcs_content_ids_add(struct pcs_content_ids *known, const char *label, const char *id)
{
    const int number = pcs_dictionary_add_text(&known->labels, label);

    known->ids.failed |= number < 0;
    if (number == known->ids.items_n)
        pcs_words_add(&known->ids, "%.16s", id);
}

int pcs_content_ids_read(struct pcs_content_ids *known, const char *folder)
{
    FILE *in = fopen(pcs_path("%s/" FILE_NAME, folder).text, "re");
    char line[128];

    *known = (struct pcs_content_ids){.ids.failed = false};
    if (!in)
        return errno == ENOENT || errno == ENOTDIR ? 0 : -1;
    while (fgets(line, sizeof line, in)) {
        char *blank = strrchr(line, ' ');
        if (!blank || !pcs_stored_run_has_id(blank + 1))
            continue;
        *blank = '\0';
        pcs_content_ids_add(known, line, blank + 1);
    }
    const bool has_failed = ferror(in) || known->ids.failed;
    fclose(in);
    return has_failed ? -1 : 0;
}

void pcs_content_ids_fini(struct pcs_content_ids *known)
{
    pcs_dictionary_fini(&known->labels);
    pcs_words_fini(&known->ids);
}

const char *pcs_content_ids_find(const struct pcs_content_ids *known,
                                 const struct pcs_stored_run *run)
{
    const struct pcs_run_label label = pcs_run_label(run);
    const int number = pcs_dictionary_find(&known->labels, label.text, strlen(label.text));

    return number < 0 ? NULL : known->ids.items[number];
}

static int print_ids(const void *context, FILE *out)
{
    const struct pcs_content_ids *known = context;

    for (int i = 0; i < known->ids.items_n; i++)
        fprintf(out, "%s %s\n", (const char *)pcs_dictionary_key(&known->labels, i),
                known->ids.items[i]);
    return 0;
}

enum pcs_status pcs_content_ids_write(const struct pcs_content_ids *known, const char *folder,
                                      struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" FILE_NAME, folder);

    if (known->ids.failed)
        return PCS_FAIL(error, "out of memory");
    const enum pcs_status status =
        pcs_output_file_check(path.text, "^[0-9a-f]{16} ", NULL, 0, error);
    return status == PCS_OK ? pcs_output_file_write(path.text, print_ids, known, error) : status;
}
