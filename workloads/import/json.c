#include "workloads/import/json.h"

#include <string.h>

void pcs_json_init(struct pcs_json *json, FILE *in)
{
    json->in = in;
    json->next = json->end = json->buffer;
    json->length = json->lines = 0;
}

/* @return whether there is a character at `next` */
static inline bool is_there(struct pcs_json *json)
{
    if (json->next < json->end)
        return true;
    json->next = json->buffer;
    json->end = json->buffer + fread(json->buffer, 1, sizeof json->buffer, json->in);
    return json->next < json->end;
}

static inline bool is_between(char c)
{
    return c == ' ' || c == '\n' || c == ',' || c == '\t' || c == '\r' || c == ':';
}

static void keep(struct pcs_json *json, const char *first, size_t length)
{
    const size_t room = PCS_JSON_TEXT_MAX - json->length;
    const size_t kept = length < room ? length : room;

    memcpy(json->text + json->length, first, kept);
    json->length += kept;
    if (kept < length)
        memset(json->text + PCS_JSON_TEXT_MAX - 3, '.', 3);
}

/* Behind the first quote. Escapes are kept as they are written. */
static void read_string(struct pcs_json *json)
{
    bool is_escaped = false;

    while (is_there(json)) {
        const char *c = json->next;
        while (c < json->end && (is_escaped || *c != '"')) {
            is_escaped = !is_escaped && *c == '\\';
            c++;
        }
        keep(json, json->next, (size_t)(c - json->next));
        json->next = c;
        if (c < json->end) {
            json->next++;
            return;
        }
    }
}

static void read_word(struct pcs_json *json)
{
    while (is_there(json)) {
        const char *c = json->next;
        while (c < json->end && !is_between(*c) && !strchr("{}[]\"", *c))
            c++;
        keep(json, json->next, (size_t)(c - json->next));
        json->next = c;
        if (c < json->end)
            return;
    }
}

static bool is_key(struct pcs_json *json)
{
    while (is_there(json) && (*json->next == ' ' || *json->next == '\n'))
        json->lines += *json->next++ == '\n';
    return is_there(json) && *json->next == ':';
}

enum pcs_json_token pcs_json_next(struct pcs_json *json)
{
    while (is_there(json) && is_between(*json->next))
        json->lines += *json->next++ == '\n';
    if (!is_there(json))
        return PCS_JSON_END;
    json->length = 0;
    switch (*json->next++) {
    case '{':
        return PCS_JSON_OBJECT;
    case '}':
        return PCS_JSON_OBJECT_END;
    case '[':
        return PCS_JSON_ARRAY;
    case ']':
        return PCS_JSON_ARRAY_END;
    case '"':
        read_string(json);
        json->text[json->length] = '\0';
        return is_key(json) ? PCS_JSON_KEY : PCS_JSON_STRING;
    case '\0': /* strchr() finds it in every list */
        json->text[0] = '\0';
        return PCS_JSON_WORD;
    default:
        json->next--;
        read_word(json);
        json->text[json->length] = '\0';
        return PCS_JSON_WORD;
    }
}
