#include "sim/migrate/former_ids.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/quantity.h"
#include "sim/base/version/stored_format.h"

#define DRAWN "  drawn: "
#define ARRIVALS "  arrivals: "

static_assert(PCS_MODEL_RELEASE == 20100, "The previous model needs a row in this table.");

const struct pcs_former_ids pcs_former_ids[] = {
    {.model = 20000},
    {.format = "1"},
    {.format = "2"}, /* The user has since deleted the key. */
    {.format = "1", .lacks_mixed_radix = true},
    {.format = "0"},
    {.format = "0", .has_candidates = true},
    {},
};

static const char *value_after(const char *key, const char *line)
{
    return strncmp(line, key, strlen(key)) == 0 ? line + strlen(key) : NULL;
}

/* Releases before 2.0.0 omitted these. */
static void drop_former_defaults(char *text)
{
    static const char *const parts[] = {"  in_place: false\n", "  lead_in: 0\n",
                                        "  skip_times: false\n", ", copies: shifted"};

    for (size_t i = 0; i < countof(parts); i++) {
        const size_t length = strlen(parts[i]);
        for (char *at = text; (at = strstr(at, parts[i]));)
            memmove(at, at + length, strlen(at + length) + 1);
    }
}

/* They wrote no format, and 5e+01% for 50%. */
static char *form_before_2(const struct pcs_former_ids *ids, char *text)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string former = {};
    const char *drawn = NULL;
    char *rest;

    drop_former_defaults(text);
    for (const char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        const char *arrivals = drawn ? value_after(ARRIVALS, line) : NULL;
        const bool is_first = arrivals && strcmp(arrivals, "1") == 0;
        if (ids->has_candidates && value_after(DRAWN, line)) {
            drawn = value_after(DRAWN, line);
            pcs_string_add(&former, "  candidates: %s\n", drawn);
        } else if (is_first || (arrivals && strcmp(arrivals, drawn) == 0)) {
            pcs_string_add(&former, "  trigger: %s\n", is_first ? "first" : "last");
        } else if ((value_after(DRAWN, line) || value_after(ARRIVALS, line)) && strchr(line, '%')) {
            const char *value = strrchr(line, ' ');
            pcs_string_add(&former, "%.*s %s%%\n", (int)(value - line), line,
                           pcs_quantity_print(strtod(value, NULL)).text);
        } else if (!value_after("format: ", line)) {
            pcs_string_add(&former, "%s\n", line);
        }
    }
    return pcs_text_copy(pcs_string_text(&former));
}

/* The last word of the first line is the model. */
char *pcs_former_canonical_form(const struct pcs_former_ids *ids, char *text)
{
    if (pcs_former_ids_are_before_2(ids))
        return form_before_2(ids, text);
    const char *rest = strchr(text, '\n'), *model = rest;
    while (model[-1] != ' ')
        model--;
    return pcs_text_format("%.*s" PCS_RELEASE_FORM "%s", (int)(model - text), text,
                           PCS_RELEASE_PARTS(ids->model), rest);
}
