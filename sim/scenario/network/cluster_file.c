#include "sim/scenario/network/cluster_file.h"

#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/scenario/keys/key.h"

bool pcs_cluster_has_spec_extension(const char *name)
{
    const char *dot = strrchr(name, '.');

    return dot && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0);
}

static bool begins_with_key(const char *line)
{
    const char *name = line + strspn(line, " \t{\"'-");
    const size_t length = strcspn(name, " \t\"':");
    struct pcs_phrase path = {"platform."};

    pcs_phrase_add(&path, "%.*s", (int)length, name);
    return name[length + strspn(name + length, " \t\"'")] == ':' && pcs_key_find(path.text);
}

bool pcs_cluster_is_other_file(const char *path)
{
    bool has_key = false;
    char line[256];

    if (pcs_cluster_has_spec_extension(path) || !pcs_path_is_file(path))
        return false;
    FILE *in = pcs_text_open(path);
    if (!in)
        return false;
    while (!has_key && fgets(line, sizeof line, in))
        has_key = begins_with_key(line);
    fclose(in);
    return !has_key;
}
