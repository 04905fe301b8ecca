#include "sim/scenario/compat/data_tree.h"

#include "sim/base/text/path.h"
#include "sim/base/text/yaml.h"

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
