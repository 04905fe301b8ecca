#include "sim/scenario/stored_network.h"

#include <ctype.h>
#include <stdlib.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/shell_word.h"
#include "sim/base/version/result_names.h"
#include "sim/scenario/data_digest.h"

static int has_changed(void *manifest, const char *path)
{
    return !pcs_manifest_has_contents(manifest, path);
}

/** The copy of a platform is useless if it does not find its profiles.
 *  @return 0 if it is the stored platform; otherwise as pcs_data_files_visit() */
static int check_platform(struct pcs_manifest *manifest, struct pcs_file_path *copy)
{
    const struct pcs_scenario scenario = {.platform.file = copy->text};

    return has_changed(manifest, copy->text)
               ? 1
               : pcs_data_files_visit(&scenario, has_changed, manifest);
}

static void add_word(struct pcs_string *command, const char *text)
{
    char *word = pcs_shell_word(text);

    pcs_string_add(command, "%s", word ? word : "");
    command->failed |= !word;
    free(word);
}

/* The value of --set is read as YAML, in which some paths need quotes of their own. */
static void add_setting(struct pcs_string *command, const char *key, const char *path)
{
    const bool is_plain =
        (isalnum((unsigned char)*path) || strchr("./", *path)) && !strpbrk(path, ":#\"\\");
    struct pcs_string value = {0};

    pcs_string_add(&value, "%s", is_plain ? "" : "\"");
    for (; *path; path++)
        pcs_string_add(&value, "%s%c", strchr("\"\\", *path) ? "\\" : "", *path);
    pcs_string_add(&value, "%s", is_plain ? "" : "\"");
    pcs_string_add(command, " --set %s=", key);
    add_word(command, pcs_string_text(&value));
    command->failed |= pcs_string_fini(&value) < 0;
}

void pcs_stored_network_offer(struct pcs_manifest *manifest, const struct pcs_node *root,
                              struct pcs_string *message)
{
    static const char *const keys[] = {"platform.file", "platform.hostfile",
                                       "platform.placement_file"};
    const struct pcs_file_path folder = pcs_path_directory(root->place.source->name);
    struct pcs_string command = {0};
    bool is_named = false, is_restored = true;

    add_word(&command, root->place.source->name);
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
        const struct pcs_node *file = pcs_node_at(root, keys[i]);
        if (!file || *file->text != '/')
            continue;
        const bool is_platform = i == 0, is_lost = has_changed(manifest, file->text);
        struct pcs_file_path copy =
            pcs_path("%s/%s", folder.text, is_platform ? PCS_PLATFORM_XML : PCS_HOSTS_TXT);
        const int lack = is_platform ? check_platform(manifest, &copy) : access(copy.text, R_OK);
        if (!lack)
            add_setting(&command, keys[i], copy.text);
        command.failed |= lack == PCS_DATA_NO_MEMORY;
        is_restored &= !lack || !is_lost;
        is_named |= is_lost && strstr(pcs_string_text(message), strrchr(file->text, '/'));
    }
    if (is_named && is_restored)
        pcs_string_add(message,
                       "; `pcollsim run %s` repeats the result on the network that it has kept",
                       pcs_string_text(&command));
    message->failed |= pcs_string_fini(&command) < 0;
}
