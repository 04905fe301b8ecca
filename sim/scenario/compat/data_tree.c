#include "sim/scenario/compat/data_tree.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/yaml/yaml.h"

#define STYLE "analysis/plots/style.gp"
#define STYLE_BYTES_MAX (1 << 22)
/* Of the functions that generated scripts call, this one was added last to style.gp. */
#define NEWEST_FUNCTION "find_rows"

bool pcs_compat_is_format_0_tree(const char *directory)
{
    struct pcs_document document = {NULL};
    struct pcs_error unused;

    if (!directory || !*directory)
        return false;
    const struct pcs_file_path path = pcs_path("%s/workloads/paper/microbench.yaml", directory);
    const struct pcs_node *root = pcs_document_read(&document, path.text, &unused);
    const bool is_scenario = root && pcs_node_at(root, "ranks");
    pcs_document_fini(&document);
    return is_scenario;
}

int pcs_compat_has_old_plot_style(const char *directory, struct pcs_error *error)
{
    char *text;
    size_t length;

    if (!directory || !*directory)
        return 0;
    if (!pcs_path_has(directory, STYLE))
        return 1;
    const struct pcs_file_path path = pcs_path("%s/" STYLE, directory);
    if (pcs_text_file_read(&(struct pcs_source){.name = path.text}, STYLE_BYTES_MAX, &text, &length,
                           error) < 0)
        return -1;
    const bool is_old = !strstr(text, NEWEST_FUNCTION);
    free(text);
    return is_old;
}
