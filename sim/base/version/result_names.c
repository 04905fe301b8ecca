#include "sim/base/version/result_names.h"

#include <errno.h>
#include <unistd.h>

#include <sha2.h>

#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"

/* clang-format off */
#define BOTH_FORMS(name, signature) {name, signature}, {name PCS_RESULT_COMPRESSED, signature}
/* clang-format on */

const struct pcs_result_file pcs_result_files[] = {
    BOTH_FORMS(PCS_MANIFEST_YAML, ""),
    BOTH_FORMS(PCS_SCENARIO_YAML, ""),
    BOTH_FORMS(PCS_SUMMARY_CSV, "run_id"),
    BOTH_FORMS(PCS_STEPS_CSV, "arrive_s"),
    BOTH_FORMS(PCS_ROUNDS_CSV, "initiator"),
    BOTH_FORMS(PCS_MODEL_SYNCS_CSV, "start_s"),
    BOTH_FORMS(PCS_SPARSE_CSV, "words_sent"),
    BOTH_FORMS(PCS_TRAINING_CSV, "weights_norm"),
    BOTH_FORMS(PCS_MESSAGES_CSV, "alone_s"),
    BOTH_FORMS(PCS_LINKS_CSV, "peak_flows"),
    BOTH_FORMS(PCS_BREAKDOWN_CSV, "contention_s"),
    BOTH_FORMS(PCS_DECISIONS_CSV, "grace_from,ranks,time_s"),
    BOTH_FORMS(PCS_PLATFORM_XML, "Written by pcollsim"),
    BOTH_FORMS(PCS_HOSTS_TXT, ""),
    {NULL, NULL},
};

struct pcs_file_path pcs_result_file_path(const char *folder, const char *name)
{
    const struct pcs_file_path compressed = pcs_path("%s/%s" PCS_RESULT_COMPRESSED, folder, name);

    return access(compressed.text, F_OK) == 0 ? compressed : pcs_path("%s/%s", folder, name);
}

bool pcs_result_has_file(const char *folder, const char *name)
{
    return access(pcs_result_file_path(folder, name).text, F_OK) == 0;
}

void pcs_result_file_hash(const char *folder, const char *name, char *hash)
{
    FILE *in = pcs_text_open(pcs_result_file_path(folder, name).text);
    uint8_t block[4096];
    SHA2_CTX sha;

    *hash = '\0';
    SHA256Init(&sha);
    for (size_t n; in && (n = fread(block, 1, sizeof block, in)) > 0;)
        SHA256Update(&sha, block, n);
    if (in && !ferror(in))
        SHA256End(&sha, hash);
    else if (errno == ENOMEM)
        pcs_exit_without_memory();
    if (in)
        fclose(in);
}
