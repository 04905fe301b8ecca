#include "platforms/simgrid/host_speeds.h"

#include <ctype.h>
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/hostfile.h"
#include "platforms/simgrid/xml.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"

/* One speed that is written in two units can differ by rounding. */
#define SPEED_TOLERANCE 1e-12

/** A rank whose host has some property, and the line that gives it; line 0 if there is none. */
struct finding {
    int rank, line;
    double flops;
};

struct survey {
    const char *const *hosts;
    struct pcs_dictionary names; /**< of the hosts that have a rank */
    int *first_ranks;            /**< for each name */
    struct finding slowest, fastest, speed_profile, state_profile;
};

/* ---- speeds ---------------------------------------------------------------------------------- */

static bool is_joined(const char *text, size_t length, const char *start, const char *end)
{
    return length == strlen(start) + strlen(end) && pcs_starts_with(text, start) &&
           pcs_starts_with(text + strlen(start), end);
}

/** Read a speed as SimGrid does, up to a comma. @return NAN for one that is refused */
static double read_flops(const char *text)
{
    static const char *const prefixes[][2] = {{"", ""},      {"k", "kilo"}, {"M", "mega"},
                                              {"G", "giga"}, {"T", "tera"}, {"P", "peta"},
                                              {"E", "exa"},  {"Z", "zeta"}, {"Y", "yotta"}};
    char *unit;
    double flops = strtod(text, &unit);
    const size_t length = strcspn(unit, ", ");

    for (size_t i = 0; unit != text && flops >= 0 && i < countof(prefixes); i++) {
        if (length == 0 || is_joined(unit, length, prefixes[i][0], "f") ||
            is_joined(unit, length, prefixes[i][1], "flops"))
            return flops;
        flops *= 1000;
    }
    return (double)NAN;
}

/* The attribute speed lists one speed for each power state, of which pstate selects one. */
static double initial_flops(const struct pcs_xml_element *element)
{
    const char *speed = pcs_xml_value(element, "speed");

    for (long state = strtol(pcs_xml_value(element, "pstate"), NULL, 10); state > 0; state--) {
        speed = strchr(speed, ',');
        if (!speed)
            return (double)NAN;
        speed++;
    }
    return read_flops(speed);
}

/* ---- the hosts of an element ----------------------------------------------------------------- */

/** @param radical  numbers and ranges, such as "0-3,7" */
static bool is_in_radical(long number, const char *radical)
{
    for (;;) {
        char *end;
        const long first = strtol(radical, &end, 10);
        end += strspn(end, " ");
        const long last = *end == '-' ? strtol(end + 1, &end, 10) : first;
        if (first <= number && number <= last)
            return true;
        radical = strchr(end, ',');
        if (!radical)
            return false;
        radical++;
    }
}

/* A cluster names its hosts PREFIX NUMBER SUFFIX, without leading zeros in the number. */
static bool is_in_cluster(const char *host, const struct pcs_xml_element *cluster)
{
    const char *prefix = pcs_xml_value(cluster, "prefix");
    const char *suffix = pcs_xml_value(cluster, "suffix");
    const size_t length = strlen(host), around = strlen(prefix) + strlen(suffix);
    char digits[16] = "", *end;

    if (length <= around || length - around >= sizeof digits || !pcs_starts_with(host, prefix) ||
        strcmp(host + length - strlen(suffix), suffix) != 0)
        return false;
    memcpy(digits, host + strlen(prefix), length - around);
    const long number = strtol(digits, &end, 10);
    return isdigit((unsigned char)*digits) && !*end && (*digits != '0' || !digits[1]) &&
           is_in_radical(number, pcs_xml_value(cluster, "radical"));
}

static int rank_on_host(const struct survey *s, const char *host)
{
    const int number = pcs_dictionary_find(&s->names, host, strlen(host));

    return number < 0 ? -1 : s->first_ranks[number];
}

/** @return the first rank on the hosts that @p element creates, or -1 */
static int rank_on_element(const struct survey *s, const struct pcs_xml_element *element)
{
    if (strcmp(element->name, "host") == 0 || strcmp(element->name, "peer") == 0)
        return rank_on_host(s, pcs_xml_value(element, "id"));
    if (strcmp(element->name, "cluster") != 0 && strcmp(element->name, "cabinet") != 0)
        return -1;
    for (int i = 0; i < s->names.n; i++) {
        if (is_in_cluster(s->hosts[s->first_ranks[i]], element))
            return s->first_ranks[i];
    }
    return -1;
}

/* ---- the survey ------------------------------------------------------------------------------ */

static void note_profile(struct finding *finding, int rank, const struct pcs_xml_attribute *source)
{
    if (!finding->line && rank >= 0 && source && *source->value)
        *finding = (struct finding){.rank = rank, .line = source->line};
}

static void note_connected_trace(struct survey *s, const struct pcs_xml_element *element)
{
    const char *kind = pcs_xml_value(element, "kind");
    const int rank = rank_on_host(s, pcs_xml_value(element, "element"));

    if (strcmp(kind, "SPEED") == 0)
        note_profile(&s->speed_profile, rank, pcs_xml_find(element, "trace"));
    else if (!*kind || strcmp(kind, "HOST_AVAIL") == 0)
        note_profile(&s->state_profile, rank, pcs_xml_find(element, "trace"));
}

static int note_element(void *context, const struct pcs_xml_element *element)
{
    struct survey *s = context;
    const struct pcs_xml_attribute *speed = pcs_xml_find(element, "speed");
    const int rank = rank_on_element(s, element);

    if (strcmp(element->name, "trace_connect") == 0)
        note_connected_trace(s, element);
    if (rank < 0 || !speed)
        return 0;
    const struct finding found = {rank, speed->line, initial_flops(element)};
    if (found.flops < s->slowest.flops)
        s->slowest = found;
    if (found.flops > s->fastest.flops)
        s->fastest = found;
    note_profile(&s->speed_profile, rank, pcs_xml_find(element, "speed_file"));
    note_profile(&s->speed_profile, rank, pcs_xml_find(element, "availability_file"));
    note_profile(&s->state_profile, rank, pcs_xml_find(element, "state_file"));
    return 0;
}

static void index_hosts(struct survey *s, int ranks)
{
    for (int rank = 0; rank < ranks; rank++) {
        int known_n = s->names.n;
        if (pcs_dictionary_add_text(&s->names, s->hosts[rank]) == known_n)
            *PCS_PUSH(s->first_ranks, known_n) = rank;
    }
}

static bool send_notices(const struct survey *s, const char *platform,
                         const struct pcs_notices *notices)
{
    const struct finding *slow = &s->slowest, *speed = &s->speed_profile,
                         *state = &s->state_profile;
    const bool are_unequal = slow->flops < s->fastest.flops * (1 - SPEED_TOLERANCE);

    if (are_unequal)
        pcs_notify(notices,
                   "%s:%d: host '%s' has %.4g %% of the speed of '%s', but speeds are not used, "
                   "because compute times come from the workload; for a slow rank, set "
                   "workload.delay to {distribution: slow-rank, rank: %d, value: TIME}, or use the "
                   "delay model 'where' for several ranks",
                   platform, slow->line, s->hosts[slow->rank], 100 * slow->flops / s->fastest.flops,
                   s->hosts[s->fastest.rank], slow->rank);
    if (speed->line)
        pcs_notify(notices,
                   "%s:%d: the speed profile of host '%s' is not used, because compute times come "
                   "from the workload; to slow down rank %d at times, use the delay model 'where', "
                   "'markov' or 'trace' in workload.delay",
                   platform, speed->line, s->hosts[speed->rank], speed->rank);
    if (state->line)
        pcs_notify(notices,
                   "%s:%d: the state profile of host '%s' cannot pause a rank, and the run fails "
                   "if it turns the host off; to stall rank %d at times, use the delay model "
                   "'where' or 'markov' in workload.delay",
                   platform, state->line, s->hosts[state->rank], state->rank);
    return are_unequal || speed->line || state->line;
}

bool pcs_host_speeds_tell(const char *platform, const char *const *hosts, int ranks,
                          const struct pcs_notices *notices)
{
    struct survey s = {.hosts = hosts, .slowest.flops = (double)INFINITY};
    struct pcs_error ignored; /* The run itself reports a file that cannot be read. */

    index_hosts(&s, ranks);
    const bool has_notice = pcs_xml_walk(platform, note_element, &s, &ignored) == 0 &&
                            send_notices(&s, platform, notices);
    pcs_dictionary_fini(&s.names);
    free(s.first_ranks);
    return has_notice;
}

/* ---- scenarios ------------------------------------------------------------------------------- */

/** @return whether this file has had no notice, and has not been surveyed for these hosts yet */
static bool add_if_new(const struct pcs_platform_spec *spec, int ranks, struct pcs_dictionary *seen)
{
    const int known_n = seen->n;

    if (pcs_dictionary_find(seen, spec->file, strlen(spec->file)) >= 0)
        return false;
    [[gnu::cleanup(pcs_free)]] char *job =
        pcs_text_format("%d\n%s\n%s", ranks, spec->file, spec->hostfile);
    return pcs_dictionary_add_text(seen, job) == known_n;
}

void pcs_host_speeds_tell_of_spec(const struct pcs_platform_spec *spec, int ranks,
                                  struct pcs_dictionary *seen, const struct pcs_notices *notices)
{
    [[gnu::cleanup(pcs_hostfile_fini)]] struct pcs_hostfile file = {};
    struct pcs_error ignored;

    if (spec->model != PCS_PLATFORM_FILE || (seen && !add_if_new(spec, ranks, seen)) ||
        pcs_hostfile_read(spec->hostfile, ranks, &file, &ignored) < 0)
        return;
    [[gnu::cleanup(pcs_free)]] const char **hosts = PCS_NEW(const char *, ranks);
    for (int rank = 0; rank < ranks; rank++)
        hosts[rank] = file.hosts[rank].name;
    if (pcs_host_speeds_tell(spec->file, hosts, ranks, notices) && seen)
        pcs_dictionary_add_text(seen, spec->file);
}
