#include "platforms/host_map.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "platforms/model.h"
#include "platforms/named.h"
#include "sim/base/text/allocate.h"

static int map_model(const struct pcs_platform_spec *spec, enum pcs_placement placement, int ranks,
                     struct pcs_host_map *map, struct pcs_error *error)
{
    struct pcs_layout layout;

    if (pcs_layout_make(spec, ranks, &layout, error) < 0)
        return -1;
    map->prefix = pcs_model_find(spec)->host_prefix;
    map->of_rank = pcs_placement_hosts(&layout, placement, ranks, error);
    if (!map->of_rank)
        return -1;
    map->numbers = PCS_NEW(int, ranks);
    [[gnu::cleanup(pcs_free)]] int *ordinals =
        PCS_NEW(int, layout.hosts); /* 0 for an unused host */
    for (int rank = 0; rank < ranks; rank++) {
        const int number = map->of_rank[rank];
        if (ordinals[number] == 0) {
            map->numbers[map->hosts_n++] = number;
            ordinals[number] = map->hosts_n;
        }
        map->of_rank[rank] = ordinals[number] - 1;
    }
    return 0;
}

static int map_file(const struct pcs_platform_spec *spec, int ranks, struct pcs_host_map *map,
                    struct pcs_error *error)
{
    if (!spec->rank_hosts && pcs_hostfile_read(spec->hostfile, ranks, &map->file, error) < 0)
        return -1;
    map->of_rank = PCS_NEW(int, ranks);
    for (int rank = 0; rank < ranks; rank++) {
        const char *name = spec->rank_hosts ? spec->rank_hosts[rank] : map->file.hosts[rank].name;
        map->of_rank[rank] = pcs_dictionary_add_text(&map->file.names, name);
    }
    map->hosts_n = map->file.names.n;
    return 0;
}

int pcs_host_map_make(const struct pcs_platform_spec *spec, enum pcs_placement placement, int ranks,
                      struct pcs_host_map *map, struct pcs_error *error)
{
    *map = (struct pcs_host_map){.of_rank = NULL};
    if ((spec->model == PCS_PLATFORM_FILE ? map_file(spec, ranks, map, error)
                                          : map_model(spec, placement, ranks, map, error)) < 0)
        return -1;
    [[gnu::cleanup(pcs_free)]] int *counts = PCS_NEW(int, ranks);
    for (int rank = 0; rank < ranks; rank++) {
        const int count = ++counts[map->of_rank[rank]];
        map->most_ranks = MAX(map->most_ranks, count);
        map->is_irregular |= map->of_rank[rank] != rank / MAX(spec->ranks_per_node, 1);
    }
    return 0;
}

void pcs_host_map_fini(struct pcs_host_map *map)
{
    free(map->of_rank);
    free(map->numbers);
    pcs_hostfile_fini(&map->file);
}

struct pcs_host_name pcs_host_map_name(const struct pcs_host_map *map, int host)
{
    struct pcs_host_name name;

    if (map->prefix)
        snprintf(name.text, sizeof name.text, "%s%d", map->prefix, map->numbers[host]);
    else
        snprintf(name.text, sizeof name.text, "%s",
                 (const char *)pcs_dictionary_key(&map->file.names, host));
    return name;
}

/** @return the name without the leading zeros of its first number */
static struct pcs_host_name without_zeros(const char *name)
{
    const int letters = (int)strcspn(name, "0123456789");
    const char *number = name + letters;
    struct pcs_host_name plain;

    while (number[0] == '0' && isdigit((unsigned char)number[1]))
        number++;
    snprintf(plain.text, sizeof plain.text, "%.*s%s", letters, name, number);
    return plain;
}

static int find_in_file(const struct pcs_dictionary *names, const char *name)
{
    const struct pcs_host_name plain = without_zeros(name);
    int found = pcs_dictionary_find(names, name, strlen(name));

    for (int host = 0; found < 0 && host < names->n; host++) {
        if (strcmp(without_zeros(pcs_dictionary_key(names, host)).text, plain.text) == 0)
            found = host;
    }
    return found;
}

int pcs_host_map_find(const struct pcs_host_map *map, const char *name)
{
    char pattern[32];
    int number = 0, host = map->hosts_n - 1;

    if (!map->prefix)
        return find_in_file(&map->file.names, name);
    snprintf(pattern, sizeof pattern, "%s#", map->prefix);
    if (!pcs_name_matches(name, pattern, &number))
        return -1;
    while (host >= 0 && map->numbers[host] != number)
        host--;
    return host;
}
