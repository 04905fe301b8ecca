#include "sim/sweep/request.h"

#include <inttypes.h>
#include <string.h>

#include "sim/base/text/quantity.h"

/* A larger sweep is probably a mistake, and its plan may not fit into memory. */
#define COMBINATIONS_MAX 1000000

/** Take one key of the sweep file's `slurm`, unless its option is given. @return 0, or -1 */
static int take_slurm_key(struct pcs_sweep_request *request, const struct pcs_node *node,
                          struct pcs_error *error)
{
    const struct slurm_key {
        const char *name, **text;
        uint64_t *number;
        const char *(*parse)(const char *text, uint64_t *number);
    } keys[] = {{"partition", &request->partition, NULL, NULL},
                {"account", &request->account, NULL, NULL},
                {"time", &request->time, NULL, NULL},
                {"memory", NULL, &request->memory_bytes, pcs_quantity_bytes},
                {"chunk", NULL, &request->chunk, pcs_quantity_count},
                {"throttle", NULL, &request->throttle, pcs_quantity_count},
                {NULL, NULL, NULL, NULL}};
    const struct slurm_key *key = keys;
    uint64_t number = 0;

    while (key->name && strcmp(key->name, node->key->text) != 0)
        key++;
    if (!key->name)
        return pcs_error_at(
            error, node->key->place,
            "unknown key %s; expected one of partition, account, time, memory, chunk, throttle",
            pcs_quote(node->key->text).text);
    if (pcs_node_expect(node, PCS_NODE_SCALAR, "a single value", error) < 0)
        return -1;
    if (key->parse && (key->parse(node->text, &number) || number == 0))
        return pcs_error_at(error, node->place, "slurm.%s: %s; expected a whole amount above 0",
                            key->name, pcs_quote(node->text).text);
    if (request->engine != PCS_ENGINE_SLURM)
        return 0;
    if (key->text && !*key->text)
        *key->text = node->text;
    if (key->number && !*key->number)
        *key->number = number;
    return 0;
}

enum pcs_status pcs_sweep_request_complete(struct pcs_sweep_request *request,
                                           const struct pcs_sweep *sweep, struct pcs_error *error)
{
    const struct pcs_node *node = sweep->slurm ? sweep->slurm->children : NULL;

    for (; node; node = node->next) {
        if (take_slurm_key(request, node, error) < 0)
            return PCS_BAD_INPUT;
    }
    return PCS_OK;
}

enum pcs_status pcs_sweep_request_apply(const struct pcs_sweep_request *request,
                                        struct pcs_sweep *sweep, struct pcs_error *error)
{
    for (int i = 0; i < request->overrides_n; i++) {
        const int key = pcs_sweep_find_key(sweep, request->overrides[i]);
        if (key >= 0)
            return PCS_REFUSE(
                error,
                "--set %s: the sweep varies %s; change its values with --vary or in the file",
                request->overrides[i], pcs_sweep_key(sweep, key));
    }
    if (sweep->count > COMBINATIONS_MAX && !request->allows_any_size)
        return PCS_REFUSE(error, "%" PRIu64 " combinations; expected at most %d, or --yes",
                          sweep->count, COMBINATIONS_MAX);
    sweep->overrides = request->overrides;
    sweep->overrides_n = request->overrides_n;
    if (sweep->overrides_n > 0)
        pcs_sweep_inspect(sweep);
    return PCS_OK;
}
