#include "sim/run/launch/platform_config.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/file.h"

#define PLATFORM_BYTES_MAX ((size_t)1 << 32)
#define BLANKS " \t\r\n"

static bool starts_with_name(const char *text, const char *name)
{
    const size_t length = strlen(name);

    return strncmp(text, name, length) == 0 && text[length] && strchr(BLANKS "=/>", text[length]);
}

/** @return the value of an attribute of the tag at @p at, which has @p length bytes; or NULL */
static const char *find_attribute(const char *at, const char *name, int *length)
{
    for (at += strcspn(at, BLANKS ">");;) {
        const char *attribute = at + strspn(at, BLANKS);
        const char *quote = attribute + strcspn(attribute, "\"'>");
        const char *end = *quote && *quote != '>' ? strchr(quote + 1, *quote) : NULL;
        if (!end)
            return NULL;
        *length = (int)(end - quote - 1);
        if (starts_with_name(attribute, name))
            return quote + 1;
        at = end + 1;
    }
}

static void add_setting(const char *tag, struct pcs_words *config)
{
    int name_length, value_length;
    const char *name = find_attribute(tag, "id", &name_length);
    const char *value = find_attribute(tag, "value", &value_length);

    if (name && value)
        pcs_words_add(config, "%.*s:%.*s", name_length, name, value_length, value);
}

void pcs_platform_config_parse(const char *xml, struct pcs_words *config)
{
    bool is_inside = false;

    for (const char *at = xml; at && (at = strchr(at, '<'));) {
        at++;
        if (strncmp(at, "!--", strlen("!--")) == 0)
            at = strstr(at, "-->");
        else if (is_inside && starts_with_name(at, "prop"))
            add_setting(at, config);
        else if (!starts_with_name(at, "/prop")) /* Any other tag ends a <config>. */
            is_inside = starts_with_name(at, "config");
    }
}

int pcs_platform_config_read(const char *path, struct pcs_words *config, struct pcs_error *error)
{
    char *xml = NULL;
    size_t length;

    if (pcs_text_file_read(&(struct pcs_source){.name = path}, PLATFORM_BYTES_MAX, &xml, &length,
                           error) < 0)
        return -1;
    pcs_platform_config_parse(xml, config);
    free(xml);
    return config->failed ? pcs_error_set(error, "out of memory") : 0;
}
