#include "platforms/simgrid/user_files.h"

#include <float.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/hostfile.h"
#include "platforms/simgrid/xml.h"
#include "sim/base/system/path.h"

/* ---- numbers of the platform ------------------------------------------------------------------
 */

/** What is looked at: attributes of links and hosts, and settings that are tables. */
static const struct rule {
    const char *name;
    int numbers;  /**< behind the size in each row of a table; 0: the value is one number */
    double least; /**< of all numbers, but see is_good_row() */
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

/** Take a number with its unit, if it has one. @return NAN if it is not a finite number */
static double take_number(const char **text)
{
    char *end;
    const double number = strtod(*text, &end);
    const bool is_number = end != *text && isfinite(number);

    *text = end + strcspn(end, ":;");
    return is_number ? number : (double)NAN;
}

/* Overheads are fitted lines, so the slope or the intercept of a segment may be negative. SMPI
   takes a negative overhead for 0. */
static bool is_good_row(const char **text, const struct rule *rule)
{
    int n = 0;

    for (; **text == ':'; n++) {
        ++*text;
        const double number = take_number(text);
        if (isnan(number) || (rule->numbers == 1 && number < rule->least))
            return false;
    }
    return n >= rule->numbers;
}

static bool is_good(const char *value, const struct rule *rule)
{
    if (rule->numbers == 0)
        return take_number(&value) >= rule->least;
    value += strspn(value, ";"); /* SMPI skips empty rows. */
    while (*value) {
        char *end;
        const long size = strtol(value, &end, 10);
        value = end + strspn(end, " ");
        if (size < 0 || size > INT_MAX || !is_good_row(&value, rule) || (*value && *value != ';'))
            return false;
        value += strspn(value, ";");
    }
    return true;
}

/** Tables are settings, <prop id="NAME" value="TABLE"/>; single numbers are attributes. */
static const struct rule *find_rule(const struct pcs_xml_element *element, const char *attribute)
{
    const bool is_setting = strcmp(element->name, "prop") == 0 && strcmp(attribute, "value") == 0;
    const char *name = is_setting ? pcs_xml_value(element, "id") : attribute;

    for (size_t i = 0; i < sizeof rules / sizeof *rules; i++)
        if ((rules[i].numbers > 0) == is_setting && strcmp(rules[i].name, name) == 0)
            return &rules[i];
    return NULL;
}

struct check {
    const char *path;
    struct pcs_error *error;
};

static int check_element(void *context, const struct pcs_xml_element *element)
{
    const struct check *check = context;

    for (int i = 0; i < element->attributes_n; i++) {
        const struct pcs_xml_attribute *attribute = &element->attributes[i];
        const struct rule *rule = find_rule(element, attribute->name);
        if (rule && !is_good(attribute->value, rule))
            return pcs_error_set(check->error, "%s:%d: %s: '%s'; expected %s", check->path,
                                 attribute->line, rule->name, attribute->value, rule->expected);
    }
    return 0;
}

int pcs_user_files_check(const struct pcs_platform_spec *spec, int ranks, struct pcs_error *error)
{
    struct pcs_hostfile hostfile;
    char start[2];

    /* SimGrid reads this file itself, and aborts at the first byte of any mark. */
    if (pcs_path_read_start(spec->file, start, sizeof start) && *start &&
        strchr("\xef\xfe\xff", *start))
        return pcs_error_set(error,
                             "%s:1: a byte order mark, which SimGrid cannot read; save the file as "
                             "UTF-8 without that mark",
                             spec->file);
    if (pcs_xml_walk(spec->file, check_element, &(struct check){spec->file, error}, error) < 0 ||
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

/** @return the line of the first attribute whose name or value contains @p word, or 0 */
static int find_attribute(void *word, const struct pcs_xml_element *element)
{
    for (int i = 0; i < element->attributes_n; i++) {
        const struct pcs_xml_attribute *attribute = &element->attributes[i];
        if (strstr(attribute->name, word) || strstr(attribute->value, word))
            return attribute->line;
    }
    return 0;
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
        line = *word ? pcs_xml_walk(path, find_attribute, word, error) : 0;
    }
    if (line > 0)
        pcs_error_set(error, "%s:%d: %s", path, line, said.text);
    else
        pcs_error_set(error, "%s: %s", path, said.text);
}
