#include "sim/cli/sweep/options.h"

#include <errno.h>
#include <limits.h>
#include <unistd.h>

#include "sim/app/execute.h"
#include "sim/text/quantity.h"

#define VALUE(member) .offset = offsetof(struct pcs_sweep_options, member)
#define FLAG(member) .type = PCS_OPTION_FLAG, VALUE(member)
#define TEXT(what, member) .argument = what, .type = PCS_OPTION_TEXT, VALUE(member)
#define COUNT(member)                                                                              \
    .argument = "N", .type = PCS_OPTION_COUNT, .least = 1, .most = INT_MAX, VALUE(member)

/* clang-format off */
const struct pcs_option pcs_sweep_option_table[] = {
    {.name = "output", .letter = 'o', TEXT("DIR", output),
     .help = "the sweep folder; several sweeps can share one"},
    {.name = "jobs", .letter = 'j', COUNT(jobs),
     .help = "number of parallel runs; default: one per processor"},
    {.name = "set", .argument = "KEY=VALUE", .type = PCS_OPTION_LIST, VALUE(set),
     .help = "override a scenario key in all runs; may be repeated"},
    {.name = "machine", TEXT("NAME", machine_name),
     .help = "built-in, smpi, rounds or mpi, as for `pcollsim run`"},
    {.name = "part", TEXT("I/N", part_text),
     .help = "run part I of N; the last part to finish writes results.csv"},
    {.name = "retry", FLAG(retry),
     .help = "also repeat the runs that failed"},
    {.name = "redo-stale", FLAG(redo_stale),
     .help = "also repeat the runs that another build of pcollsim stored"},
    {.name = "keep-runs", FLAG(keep_runs),
     .help = "write a result folder DIR/runs/ID for every run"},
    {.name = "time-limit", TEXT("TIME", time_limit),
     .help = "fail a run that takes more real time, such as 600s"},
    {.name = "memory", TEXT("SIZE", memory),
     .help = "limit the estimated memory of all parallel runs, such as 8GiB"},
    {.name = "list", FLAG(list),
     .help = "only print each run's id and settings, and with -o its state"},
    {.name = "scenario", TEXT("ID", scenario),
     .help = "only print the scenario of one run, for `pcollsim run`"},
    {.name = "dry-run", FLAG(dry_run),
     .help = "only prepare DIR and print a command for each missing run"},
    {.name = "collect", FLAG(collect),
     .help = "only write results.csv and failed.csv from the stored runs"},
    {.name = "quiet", .letter = 'q', FLAG(quiet),
     .help = "print only warnings and errors"},
    /* Options of release 0.1.0. The engines start the parts on other hosts. */
    {.name = "yes", FLAG(yes)},
    {.name = "engine", TEXT("NAME", engine_name)},
    {.name = "chunk", COUNT(chunk)},
    {.name = "hosts", TEXT("FILE", hosts)},
    {.name = "partition", TEXT("NAME", partition)},
    {.name = "account", TEXT("NAME", account)},
    {.name = "time", TEXT("TIME", time)},
    {.name = "throttle", COUNT(throttle)},
    {.name = "wait", FLAG(wait)},
    {.name = NULL},
};
/* clang-format on */

#define REFUSE(...) pcs_usage_refuse(&pcs_command_sweep.usage, __VA_ARGS__)

int pcs_sweep_time_limit_option(const struct pcs_usage *usage, const char *text, double *seconds)
{
    if (text && (pcs_quantity_seconds(text, seconds) || *seconds <= 0))
        return pcs_usage_refuse(usage, "--time-limit %s: expected a time such as 600s", text);
    return PCS_EXIT_GOOD;
}

static bool parse_part(const char *text, struct pcs_sweep_part *part)
{
    int end = 0;

    *part = (struct pcs_sweep_part){1, 1};
    return !text || (sscanf(text, "%9d/%9d%n", &part->i, &part->n, &end) == 2 && !text[end] &&
                     part->i >= 1 && part->i <= part->n && part->n <= PCS_SWEEP_PARTS_MAX);
}

static int check_engine(struct pcs_sweep_options *o)
{
    static const char *const names[PCS_ENGINES] = {"local", "hosts", "slurm"};

    while (o->engine_name && o->engine < PCS_ENGINES &&
           strcmp(o->engine_name, names[o->engine]) != 0)
        o->engine++;
    if (o->engine == PCS_ENGINES)
        return REFUSE("--engine %s: expected local, hosts or slurm", o->engine_name);
    if ((o->engine == PCS_ENGINE_HOSTS) != (o->hosts != NULL))
        return REFUSE("--engine hosts and --hosts FILE go together");
    if (o->hosts && access(o->hosts, R_OK) < 0)
        return REFUSE("--hosts %s: %s", o->hosts, strerror(errno));
    if (o->engine != PCS_ENGINE_SLURM &&
        (o->partition || o->account || o->time || o->throttle || o->wait))
        return REFUSE("--partition, --account, --time, --throttle and --wait need --engine slurm");
    if (o->engine != PCS_ENGINE_LOCAL && o->part_text)
        return REFUSE("--engine %s starts all parts itself; expected no --part", o->engine_name);
    return PCS_EXIT_GOOD;
}

int pcs_sweep_options_check(struct pcs_sweep_options *o)
{
    const struct pcs_usage *usage = &pcs_command_sweep.usage;

    if ((!o->output || !*o->output) && !o->list && !o->scenario)
        return REFUSE("no output folder; expected -o DIR");
    if (!parse_part(o->part_text, &o->part))
        return REFUSE("--part %s: expected I/N, such as 1/8 to 8/8", o->part_text);
    if (o->memory && (pcs_quantity_bytes(o->memory, &o->memory_bytes) || o->memory_bytes == 0))
        return REFUSE("--memory %s: expected a size such as 4GiB", o->memory);
    if (pcs_sweep_time_limit_option(usage, o->time_limit, &o->time_limit_s) != PCS_EXIT_GOOD ||
        (o->machine_name &&
         pcs_machine_option(usage, o->machine_name, &o->machine) != PCS_EXIT_GOOD))
        return PCS_EXIT_BAD;
    if (o->machine == PCS_ON_MPI && o->jobs == 0) /* Real runs would disturb each other's times. */
        o->jobs = 1;
    return check_engine(o);
}

/** Take one key of the sweep file's `slurm`, unless its option is given. @return 0, or -1 */
static int take_slurm_key(struct pcs_sweep_options *o, const struct pcs_node *node,
                          struct pcs_error *error)
{
    const struct slurm_key {
        const char *name, **text;
        uint64_t *number;
        const char *(*parse)(const char *text, uint64_t *number);
    } keys[] = {{"partition", &o->partition, NULL, NULL},
                {"account", &o->account, NULL, NULL},
                {"time", &o->time, NULL, NULL},
                {"memory", NULL, &o->memory_bytes, pcs_quantity_bytes},
                {"chunk", NULL, &o->chunk, pcs_quantity_count},
                {"throttle", NULL, &o->throttle, pcs_quantity_count},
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
    if (o->engine != PCS_ENGINE_SLURM)
        return 0;
    if (key->text && !*key->text)
        *key->text = node->text;
    if (key->number && !*key->number)
        *key->number = number;
    return 0;
}

/** @return the varied key that the setting "KEY=VALUE" would overwrite, or NULL */
static const char *find_varied(const struct pcs_sweep *sweep, const char *setting)
{
    for (int i = 0; i < sweep->axes_n; i++) {
        const char *key = pcs_sweep_key(sweep, i);
        const size_t length = strcspn(setting, "=");
        if (strncmp(setting, key, length) == 0 && (key[length] == '\0' || key[length] == '.'))
            return key;
    }
    return NULL;
}

int pcs_sweep_options_merge(struct pcs_sweep_options *o, struct pcs_sweep *sweep)
{
    const struct pcs_node *node = sweep->slurm ? sweep->slurm->children : NULL;
    struct pcs_error error;

    for (; node; node = node->next) {
        if (take_slurm_key(o, node, &error) < 0) {
            fprintf(stderr, "%s\n", error.text);
            return PCS_EXIT_BAD;
        }
    }
    for (int i = 0; i < o->set.items_n; i++) {
        const char *key = find_varied(sweep, o->set.items[i]);
        if (key)
            return REFUSE("--set %s: the sweep varies %s; change its values in the file",
                          o->set.items[i], key);
    }
    sweep->overrides = o->set.items;
    sweep->overrides_n = o->set.items_n;
    return PCS_EXIT_GOOD;
}
