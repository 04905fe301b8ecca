#include "sim/sweep/launcher_file.h"

#include <errno.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/output_file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"

#define NAME "sweep-launcher"
#define MARK "# pcollsim: the options of the launcher"
#define BYTES_MAX (1 << 22)

static bool is_ours(const char *path)
{
    char start[sizeof MARK];

    return pcs_path_read_start(path, start, sizeof start) && strcmp(start, MARK) == 0;
}

static int print_options(const void *context, FILE *out)
{
    const struct pcs_words *words = context;

    fputs(MARK "\n", out);
    for (int i = 0; i < words->items_n; i++)
        fprintf(out, "%s\n", words->items[i]);
    return 0;
}

enum pcs_status pcs_launcher_file_write(const struct pcs_launcher_options *launcher,
                                        const char *folder, struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" NAME, folder);

    if (!launcher->is_known)
        return PCS_OK;
    if (launcher->words.items_n == 0)
        return is_ours(path.text) && remove(path.text) < 0 && errno != ENOENT
                   ? PCS_FAIL_SYSTEM(error, "cannot remove %s", path.text)
                   : PCS_OK;
    if (pcs_output_file_check(path.text, "^" MARK, NULL, 0, error) != PCS_OK)
        return PCS_BAD_INPUT;
    return pcs_output_file_write(path.text, print_options, &launcher->words, error);
}

enum pcs_status pcs_launcher_file_read(struct pcs_launcher_options *launcher, const char *folder,
                                       struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" NAME, folder);
    const struct pcs_source source = {.name = path.text};
    [[gnu::cleanup(pcs_free)]] char *text = NULL;
    size_t length;

    launcher->was_asked = true;
    if (!is_ours(path.text))
        return PCS_OK;
    if (pcs_file_read(&source, BYTES_MAX, &text, &length, error) < 0)
        return PCS_FAILED;
    for (char *end = text; (end = strchr(end, '\r'));)
        *end = '\n';
    const bool is_list = pcs_simgrid_options_add(&launcher->words, text + strcspn(text, "\n"));
    return is_list ? PCS_OK : PCS_REFUSE(error, "%s: expected NAME:VALUE in each line", path.text);
}
