#include "platforms/user_files.h"

#include <errno.h>
#include <float.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/hostfile.h"

/* ---- numbers of the platform ------------------------------------------------------------------
 */

/** What is looked at: attributes of links and hosts, and settings that are tables. */
static const struct rule {
    const char *name;
    int numbers;  /**< behind the size in each row of a table; 0: the value is one number */
    double least; /**< of all numbers */
    const char *expected;
} rules[] = {
    {"bandwidth", 0, DBL_MIN, "a finite number above 0"},
    {"bw", 0, DBL_MIN, "a finite number above 0"},
    {"latency", 0, 0, "a finite number, 0 or more"},
    {"lat", 0, 0, "a finite number, 0 or more"},
    {"speed", 0, 0, "a finite number, 0 or more"},
    {"smpi/bw-factor", 1, DBL_MIN, "SIZE:FACTOR;..., factors above 0"},
    {"smpi/lat-factor", 1, 0, "SIZE:FACTOR;..."},
    {"smpi/os", 2, 0, "SIZE:SECONDS:SECONDS_A_BYTE;..."},
    {"smpi/ois", 2, 0, "SIZE:SECONDS:SECONDS_A_BYTE;..."},
    {"smpi/or", 2, 0, "SIZE:SECONDS:SECONDS_A_BYTE;..."},
};

/** Take a number with its unit, if it has one. */
static bool take_number(const char **text, double least)
{
    char *end;
    const double number = strtod(*text, &end);
    const bool is_good = end != *text && isfinite(number) && number >= least;

    *text = end + strcspn(end, ":;");
    return is_good;
}

static bool is_good(const char *value, const struct rule *rule)
{
    if (rule->numbers == 0)
        return take_number(&value, rule->least);
    while (*value) {
        char *end;
        const long size = strtol(value, &end, 10);
        int n = 0;
        for (value = end + strspn(end, " "); *value == ':'; n++) {
            value++;
            if (!take_number(&value, rule->least))
                return false;
        }
        if (size < 0 || size > INT_MAX || n < rule->numbers || (*value && *value != ';'))
            return false;
        value += *value == ';';
    }
    return true;
}

/** Of an attribute, or of a setting, which stands as id="NAME" value="VALUE". */
static const struct rule *find_rule(const char *name)
{
    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if (strcmp(rules[i].name, name) == 0)
            return &rules[i];
    return NULL;
}

/** Look at all that is written as NAME="VALUE" in a line. */
static int check_line(char *line, struct pcs_error *error)
{
    const char *setting = "";
    char *equals;

    while ((equals = strchr(line, '='))) {
        char *value = equals + 2, *end = equals[1] ? strchr(value, equals[1]) : NULL;
        char *name = equals;
        if (!strchr("\"'", equals[1]) || !end) {
            line = equals + 1;
            continue;
        }
        while (name > line && !strchr(" \t", name[-1]))
            name--;
        *equals = *end = '\0';
        const struct rule *rule = find_rule(strcmp(name, "value") == 0 ? setting : name);
        if (rule && !is_good(value, rule))
            return pcs_error_set(error, "%s: '%s'; expected %s", rule->name, value, rule->expected);
        setting = strcmp(name, "id") == 0 ? value : "";
        line = end + 1;
    }
    return 0;
}

static int check_platform(const char *path, struct pcs_error *error)
{
    FILE *in = fopen(path, "re");
    char *line = NULL;
    size_t size = 0;
    struct pcs_error wrong;
    int rc = 0;

    if (!in)
        return pcs_error_set(error, "%s: %s", path, strerror(errno));
    for (int number = 1; rc == 0 && getline(&line, &size, in) >= 0; number++)
        if (check_line(line, &wrong) < 0)
            rc = pcs_error_set(error, "%s:%d: %s", path, number, wrong.text);
    if (rc == 0 && !feof(in))
        rc = pcs_error_set(error, "%s: %s", path, strerror(errno));
    free(line);
    fclose(in);
    return rc;
}

int pcs_user_files_check(const struct pcs_platform_spec *spec, int ranks, struct pcs_error *error)
{
    struct pcs_hostfile hostfile;

    if (check_platform(spec->file, error) < 0 ||
        pcs_hostfile_read(spec->hostfile, ranks, &hostfile, error) < 0)
        return -1;
    pcs_hostfile_fini(&hostfile);
    return 0;
}

/* ---- what SimGrid says ------------------------------------------------------------------------
 */

/** @return the first line that has @p word, or 0 */
static int find_line(const char *path, const char *word)
{
    FILE *in = fopen(path, "re");
    char *line = NULL;
    size_t size = 0;
    int number = 0, found = 0;

    while (in && !found && getline(&line, &size, in) >= 0) {
        number++;
        found = strstr(line, word) ? number : 0;
    }
    free(line);
    if (in)
        fclose(in);
    return found;
}

void pcs_user_files_add_place(const struct pcs_platform_spec *spec, struct pcs_error *error)
{
    const struct pcs_error said = *error;
    const char *path = spec->hostfile, *quote = strchr(said.text, '\'');
    char word[64] = "";
    int line = 0;

    if (quote && sscanf(quote, "'%63[^']'", word) == 1)
        line = find_line(path, word);
    if (!line) {
        path = spec->file;
        line = *word ? find_line(path, word) : 0;
    }
    if (line)
        pcs_error_set(error, "%s:%d: %s", path, line, said.text);
    else
        pcs_error_set(error, "%s: %s", path, said.text);
}
