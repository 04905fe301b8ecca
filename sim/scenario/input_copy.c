#include "sim/scenario/input_copy.h"

#include <sha2.h>

static struct pcs_file_hash hash_text(const char *text)
{
    struct pcs_file_hash hash;

    SHA256Data((const uint8_t *)text, strlen(text), hash.text)[PCS_DIGEST_SIZE - 1] = '\0';
    return hash;
}

struct pcs_file_path pcs_input_record_path(const char *folder, const char *name)
{
    return pcs_path("%s/sweep-inputs/%s", folder,
                    hash_text(strncmp(name, "./", 2) == 0 ? name + 2 : name).text);
}

bool pcs_input_copy_find(const char *folder, const char *name, struct pcs_input_copy *copy)
{
    char text[2 * PATH_MAX], file[NAME_MAX + 1];

    pcs_path_read_start(pcs_input_record_path(folder, name).text, text, sizeof text);
    if (sscanf(text, "%16s%*1[\n]%255[^\n/] %4095[^\n]", copy->digest.text, file,
               copy->original.text) != 3)
        return false;
    copy->path = pcs_path(PCS_INPUT_COPY_PATH, folder, copy->digest.text, file);
    return true;
}

struct pcs_file_hash pcs_input_digest(struct pcs_input input, const char *original)
{
    struct pcs_file_path path = pcs_path("%s", input.path);
    struct pcs_scenario reader = {.cache = input.cache};

    if (input.kind == PCS_INPUT_PLATFORM)
        reader.platform.file = path.text;
    else if (input.kind == PCS_INPUT_POLICY)
        reader.policy_file = path.text;
    else
        return hash_text(
            pcs_path("%s%s", pcs_data_file_hash(&reader, path.text).text, original).text);
    return hash_text(pcs_path("%s%s", pcs_data_digest(&reader).bytes, original).text);
}
