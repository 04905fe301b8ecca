#include "sim/scenario/sweep_file/file_names.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/installed.h"
#include "sim/scenario/network/cluster_file.h"

struct rebasing {
    struct pcs_document *document;
    const char *directory;
    struct pcs_file_path shipped; /* the directory of the shipped workloads, or "" */
};

static bool names_file(const char *path, const char *value)
{
    const char *dot = strrchr(path, '.'), *key = dot ? dot + 1 : path;

    if (strcmp(key, "platform") == 0 || strcmp(key, "preset") == 0)
        return strchr(value, '/') || pcs_cluster_has_spec_extension(value);
    if (strcmp(key, "layers") == 0)
        return strchr(value, '/') || fnmatch("*.csv", value, 0) == 0;
    return strcmp(key, "file") == 0 || strcmp(key, "hostfile") == 0 ||
           fnmatch("*_file", key, 0) == 0;
}

/** @return the length of the directories at the start of a name that are to be resolved. Links
 *  further down in a relative name stay, because they move with the project. */
static int head_length(const char *name)
{
    size_t length = strspn(name, "./");

    if (*name == '/')
        length = strcspn(name, "{"); /* The name of a directory can have {seed} in it. */
    while (length > 0 && name[length - 1] != '/')
        length--;
    return (int)length;
}

/** @return whether the directory was found; if not, errno says why */
static bool find_absolute(const struct pcs_node *name, struct pcs_file_path *path)
{
    const struct pcs_source *source = name->place.source;
    const struct pcs_file_path start =
        *name->text == '/' ? pcs_path("/")
                           : pcs_path_directory(source->has_places ? source->name : "");
    const int head = head_length(name->text);
    struct pcs_file_path directory;

    if (!realpath(pcs_path("%s/%.*s", start.text, head, name->text).text, directory.text))
        return false;
    *path = pcs_path("%s/%s", directory.text[1] ? directory.text : "", name->text + head);
    return true;
}

static bool moves_with_directory(const struct rebasing *r, const char *path)
{
    const size_t top = 1 + strcspn(r->directory + 1, "/"), shipped = strlen(r->shipped.text);

    if (shipped > 0 && strncmp(path, r->shipped.text, shipped) == 0 && path[shipped] == '/')
        return false;
    return strncmp(path, r->directory, top) == 0 && path[top] == '/';
}

static void rebase_name(const struct rebasing *r, struct pcs_node **link, const char *key)
{
    struct pcs_file_path path;

    if (!find_absolute(*link, &path)) {
        if (errno == ENOMEM)
            pcs_exit_without_memory();
        return; /* No run reads this file. */
    }
    if (moves_with_directory(r, path.text))
        path = pcs_path_relative(r->directory, path.text);
    if (!names_file(key, path.text))
        path = pcs_path("./%s", path.text);
    pcs_node_replace(r->document, link, path.text);
}

static void rebase_below(const struct rebasing *r, struct pcs_node *parent, const char *parent_key)
{
    for (struct pcs_node **link = &parent->children; *link; link = &(*link)->next) {
        struct pcs_node *node = *link;
        const char *key = node->key ? node->key->text : parent_key;
        if (*node->text && !pcs_node_is_null(node) && names_file(key, node->text))
            rebase_name(r, link, key);
        else
            rebase_below(r, node, key);
    }
}

void pcs_file_names_rebase(struct pcs_document *document, struct pcs_node *root,
                           const char *directory)
{
    struct rebasing r = {.document = document, .directory = directory};
    [[gnu::cleanup(pcs_free)]] char *shipped = pcs_installed_data("workloads");

    if (!shipped || !realpath(shipped, r.shipped.text))
        *r.shipped.text = '\0';
    rebase_below(&r, root, "");
}
