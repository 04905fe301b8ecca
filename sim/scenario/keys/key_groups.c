#include "sim/scenario/keys/key_groups.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/pcoll/group/neighbours.h"

/* The size of a level that is written as "all", until the scenario is completed. */
#define ALL_RANKS 0

/* ---- levels as text ----------------------------------------------------------------------- */

static bool skip_word(const char **text, const char *word)
{
    const bool is_there = strncmp(*text, word, strlen(word)) == 0;

    *text += is_there ? strlen(word) : 0;
    return is_there;
}

static bool read_positive(const char **text, int *value)
{
    char *end;

    if (**text < '1' || **text > '9')
        return false;
    const long long number = strtoll(*text, &end, 10);
    if (number > INT_MAX)
        return false;
    *value = (int)number;
    *text = end;
    return true;
}

static const char *read_levels(const struct pcs_node *node, void *field)
{
    struct pcs_levels *levels = field;
    const char *text = node->text;

    levels->n = 0;
    do {
        int period, size = ALL_RANKS;
        if (levels->n == PCOLL_LEVELS_MAX)
            return "too many levels";
        if (!read_positive(&text, &period) || !skip_word(&text, "x") ||
            !(skip_word(&text, "all") || read_positive(&text, &size)))
            return "a level is not PERIODxSIZE with positive whole numbers";
        levels->at[levels->n++] = (struct pcoll_level){.period = (uint32_t)period, .size = size};
    } while (skip_word(&text, "/"));
    return *text ? "the levels are not separated by slashes" : NULL;
}

static struct pcs_phrase levels_text(const struct pcs_levels *levels)
{
    struct pcs_phrase text = {""};

    for (int i = 0; i < levels->n; i++)
        pcs_phrase_add(&text, "%s%" PRIu32 "x%d", i > 0 ? "/" : "", levels->at[i].period,
                       levels->at[i].size);
    return text;
}

static void print_levels(const void *field, FILE *out)
{
    fputs(levels_text(field).text, out);
}

const struct pcs_key_type pcs_key_levels = {
    .allowed = "1 to 8 levels PERIODxSIZE with slashes between them",
    .example = "2x8/4x32/8x64 or 2x8/8xall",
    .read = read_levels,
    .print = print_levels};

/* ---- derived values ----------------------------------------------------------------------- */

/* On GPUs, `sync` sends one copy of the vector between nodes, and so do its rivals. A stated group
   may be smaller than two nodes. */
static int find_node_ranks(const struct pcs_scenario *s)
{
    const struct pcs_collective_spec *c = &s->collective;
    const int node = pcs_gpu_node_ranks(s);

    if (s->ranks <= node)
        return 1;
    if (!pcs_kind_rotates_groups(c->kind))
        return pcs_kind_has_neighbours(c->kind) && s->ranks % node == 0 ? node : 1;
    if (c->group == 0)
        return pcs_is_default(s, "collective.group") ? node : 1;
    return c->group > node && c->group % node == 0 && s->ranks % node == 0 ? node : 1;
}

void pcs_groups_complete(struct pcs_scenario *scenario)
{
    struct pcs_collective_spec *c = &scenario->collective;

    c->node_ranks = find_node_ranks(scenario);
    c->has_ring = c->kind == PCS_KIND_D_PSGD && scenario->ranks != 2 * c->node_ranks;
    if (pcs_kind_rotates_groups(c->kind) && c->group == 0) {
        const int nodes = howmany(scenario->ranks, c->node_ranks);
        c->group = nodes > 1 ? 2 : 1;
        while (c->kind == PCS_KIND_WAGMA && c->group * c->group < nodes)
            c->group *= 2;
        c->group *= c->node_ranks;
        c->node_ranks = MAX(c->node_ranks, find_node_ranks(scenario)); /* as if it were stated */
    }
    for (int i = 0; i < c->levels.n; i++) {
        if (c->levels.at[i].size == ALL_RANKS)
            c->levels.at[i].size = scenario->ranks;
    }
    if (c->levels.n > 0)
        c->every = c->levels.at[0].period;
}

struct pcoll_grouping pcs_grouping_of(const struct pcs_collective_spec *collective)
{
    const struct pcs_levels *levels = &collective->levels;
    struct pcoll_grouping grouping = {.kind = PCOLL_GROUPING_NONE,
                                      .node_ranks = collective->node_ranks};

    if (pcs_kind_rotates_groups(collective->kind)) {
        grouping.kind = PCOLL_GROUPING_ROTATING;
        grouping.size = collective->group;
        grouping.global_period = collective->sync_period;
    } else if (pcs_kind_has_neighbours(collective->kind)) {
        grouping.kind = collective->has_ring ? PCOLL_GROUPING_RING : PCOLL_GROUPING_SHIFTS;
        grouping.blocks = collective->blocks;
    } else if (pcs_kind_has(collective->kind, PCS_HAS_LEVELS)) {
        grouping.kind = PCOLL_GROUPING_LEVELS;
        grouping.levels_n = levels->n;
        for (int i = 0; i < levels->n; i++)
            grouping.levels[i] = (struct pcoll_level){
                .period = levels->at[i].period / levels->at[0].period, .size = levels->at[i].size};
    }
    return grouping;
}

int pcs_group_size(const struct pcs_scenario *scenario, uint32_t step)
{
    const struct pcs_collective_spec *c = &scenario->collective;

    if (!pcs_kind_has_groups(c->kind))
        return scenario->ranks;
    const struct pcoll_grouping grouping = pcs_grouping_of(c);
    if (pcoll_grouping_has_neighbours(&grouping))
        return (1 + pcoll_neighbours_n(&grouping)) * pcoll_grouping_node_ranks(&grouping);
    return pcoll_group_of(&grouping, scenario->ranks, step / pcs_round_steps(c), 0).size;
}

uint32_t pcs_global_period(const struct pcs_collective_spec *collective)
{
    if (pcs_kind_has(collective->kind, PCS_HAS_LEVELS))
        return collective->levels.at[collective->levels.n - 1].period;
    if (pcs_kind_has_groups(collective->kind))
        return collective->sync_period;
    const uint64_t rounds = pcs_kind_waits_for_all(collective->kind) ? 1 : collective->sync_period;
    const uint64_t steps = rounds * pcs_round_steps(collective);
    return steps < UINT32_MAX ? (uint32_t)steps : UINT32_MAX;
}

/* ---- whether the groups fit --------------------------------------------------------------- */

static bool is_power_of_two(int n, const struct pcs_collective_spec *c, struct pcs_phrase *why)
{
    int below = c->node_ranks;

    while (below <= n / 2)
        below *= 2;
    if (below == n)
        return true;
    pcs_phrase_add(why, "%s needs a power of two%s; expected %d", pcs_kind_name(c->kind),
                   c->node_ranks > 1 ? " of full nodes" : "", below);
    if (2 * below <= PCS_RANKS_MAX)
        pcs_phrase_add(why, " or %d", 2 * below);
    return false;
}

static const char *find_rotation_misfit(const struct pcs_scenario *s, struct pcs_phrase *why)
{
    const int group = s->collective.group;

    if (!is_power_of_two(s->ranks, &s->collective, why))
        return "ranks";
    if (group > s->ranks)
        pcs_phrase_add(why, "more than ranks; expected at most %d", s->ranks);
    else if (group == 1 && s->ranks > 1)
        pcs_phrase_add(why, "a group of one rank averages nothing; expected at least 2");
    else if (is_power_of_two(group, &s->collective, why))
        return NULL;
    return "collective.group";
}

static const char *find_levels_fault(const struct pcs_levels *levels, int ranks)
{
    const struct pcoll_level *at = levels->at;

    for (int i = 1; i < levels->n; i++) {
        if (at[i].period <= at[i - 1].period || at[i].size <= at[i - 1].size)
            return "periods and group sizes must rise from level to level";
        if (at[i].period % at[0].period != 0)
            return "every period must be a multiple of the first";
    }
    if (at[levels->n - 1].size != ranks)
        return "the last level must span all ranks";
    for (int i = 0; i < levels->n; i++) {
        if (ranks % at[i].size != 0)
            return "every group size must divide the number of ranks";
    }
    return at[0].size == 1 && ranks > 1 ? "a group of one rank averages nothing" : NULL;
}

/* @return the divisor of @p ranks above @p smaller that is nearest to @p size */
static int nearest_divisor(int ranks, int smaller, int size)
{
    int nearest = ranks;

    for (int divisor = ranks / 2; divisor > smaller; divisor--) {
        if (ranks % divisor == 0 && abs(divisor - size) <= abs(nearest - size))
            nearest = divisor;
    }
    return nearest;
}

static int by_period(const void *a, const void *b)
{
    const struct pcoll_level *first = a, *second = b;

    return (first->period > second->period) - (first->period < second->period);
}

/* A lower level is left out if no group size below the number of ranks is near it. */
static struct pcs_levels nearest_levels(struct pcs_levels given, int ranks)
{
    struct pcs_levels nearest = {};
    struct pcoll_level below = {.period = 0, .size = 1};

    qsort(given.at, (size_t)given.n, sizeof *given.at, by_period);
    for (int i = 0; i < given.n; i++) {
        const bool is_last = i == given.n - 1;
        const uint32_t unit = nearest.n > 0 ? nearest.at[0].period : 1;
        const uint32_t period = (given.at[i].period + unit / 2) / unit * unit;
        const int size = is_last ? ranks : nearest_divisor(ranks, below.size, given.at[i].size);
        if (size == ranks && !is_last)
            continue;
        below.period = period > below.period ? period : below.period + unit;
        below.size = size;
        nearest.at[nearest.n++] = below;
    }
    return nearest;
}

static const char *find_levels_misfit(const struct pcs_scenario *s, struct pcs_phrase *why)
{
    const struct pcs_levels *levels = &s->collective.levels;
    const char *fault = find_levels_fault(levels, s->ranks);
    const uint32_t period = levels->at[0].period, fewer_steps = s->steps / period * period;

    if (fault) {
        const struct pcs_levels nearest = nearest_levels(*levels, s->ranks);
        const int other_ranks = levels->at[levels->n - 1].size;
        pcs_phrase_add(why, "%s; expected %s for %d ranks", fault, levels_text(&nearest).text,
                       s->ranks);
        if (!find_levels_fault(levels, other_ranks))
            pcs_phrase_add(why, ", or %d ranks", other_ranks);
        return "collective.levels";
    }
    if (fewer_steps == s->steps)
        return NULL;
    pcs_phrase_add(why, "not a multiple of the first period in collective.levels; expected ");
    if (fewer_steps > 0)
        pcs_phrase_add(why, "%" PRIu32 " or ", fewer_steps);
    pcs_phrase_add(why, "%" PRIu32, fewer_steps + period);
    return "steps";
}

const char *pcs_groups_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why)
{
    if (pcs_kind_has_neighbours(scenario->collective.kind) && scenario->ranks < 3) {
        pcs_phrase_add(why, "too few for %s; expected at least 3, or kind gossip",
                       pcs_kind_name(scenario->collective.kind));
        return "ranks";
    }
    if (pcs_kind_rotates_groups(scenario->collective.kind))
        return find_rotation_misfit(scenario, why);
    return scenario->collective.levels.n > 0 ? find_levels_misfit(scenario, why) : NULL;
}
