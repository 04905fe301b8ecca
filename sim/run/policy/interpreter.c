#include "sim/run/policy/interpreter.h"

#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/compare.h"

/* Linux reads this much of a script's first line. */
#define LINE_SIZE 256
#define BLANKS " \t\r"

struct first_line {
    char interpreter[LINE_SIZE]; /* "" if it is unknown */
    bool is_searched;            /* by env, in PATH */
    bool has_arguments;
    bool passes_return; /* its last word ends with a carriage return */
};

static const char *base_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash ? slash + 1 : path;
}

static struct first_line parse_line(char *text)
{
    struct first_line line = {.passes_return = strchr(text, '\r') != NULL};
    char *rest;
    const char *word = strtok_r(text, BLANKS, &rest);

    if (word && strcmp(base_name(word), "env") == 0) {
        word = strtok_r(NULL, BLANKS, &rest);
        if (word && *word == '-') /* Its option -S takes a carriage return for a blank. */
            line.passes_return = false;
        if (word && strcmp(word, "-S") == 0)
            word = strtok_r(NULL, BLANKS, &rest);
        line.is_searched = word && !strchr(word, '/');
    }
    if (word && !strchr(word, '='))
        memcpy(line.interpreter, word, strlen(word) + 1);
    line.has_arguments = word && strtok_r(NULL, BLANKS, &rest);
    return line;
}

static struct first_line read_first_line(const char *path)
{
    char text[LINE_SIZE];

    pcs_path_read_start(path, text, sizeof text);
    text[strcspn(text, "\n")] = '\0';
    return pcs_starts_with(text, "#!") ? parse_line(text + 2) : (struct first_line){};
}

bool pcs_policy_has_broken_first_line(const char *path)
{
    const struct first_line line = read_first_line(path);

    return line.passes_return && !line.has_arguments;
}

/* Links are not followed, because the link decides which virtual environment Python uses. */
static struct pcs_file_path locate(const struct first_line *line)
{
    struct pcs_file_path path;

    return line->is_searched && pcs_path_find_program(".", line->interpreter, &path) == 0
               ? path
               : pcs_path("%s", line->interpreter);
}

void pcs_policy_advise(const char *path, bool has_failed_import, struct pcs_string *text)
{
    const struct first_line line = read_first_line(path);

    if (has_failed_import && pcs_starts_with(base_name(line.interpreter), "python"))
        pcs_string_add(text,
                       "; it ran in %s, so install the module for that Python, or name another one "
                       "in the policy's first line%s",
                       locate(&line).text, line.is_searched ? " or first in PATH" : "");
    else if (has_failed_import)
        pcs_string_add(text, "; install the module for the Python that this program starts");
    else if (line.passes_return)
        pcs_string_add(text, "; " PCS_POLICY_CRLF_FAULT);
}
