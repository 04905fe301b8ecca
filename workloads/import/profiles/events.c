#define _GNU_SOURCE /* strcasestr */
#include "workloads/import/profiles/events.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

static void copy(const struct pcs_json *json, char *to, size_t size)
{
    const size_t length = json->length < size - 1 ? json->length : size - 1;

    memcpy(to, json->text, length);
    to[length] = '\0';
}

/* Larger numbers are neither times nor sizes, and sums of them could overflow. */
#define NUMBER_MAX 1e18

static double read_number(const char *text)
{
    const double value = strtod(text, NULL);

    return fabs(value) < NUMBER_MAX ? value : 0;
}

/* @return the size of a type such as "BFloat16", "c10::Half" or "float32"; 0 if it is unknown */
static int read_type_size(const char *type)
{
    static const struct {
        const char *part;
        int bytes;
    } sizes[] = {{"8", 1},    {"16", 2},   {"64", 8},   {"half", 2}, {"short", 2}, {"double", 8},
                 {"long", 8}, {"byte", 1}, {"char", 1}, {"bool", 1}, {"float", 4}, {"int", 4}};

    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        if (strcasestr(type, sizes[i].part))
            return sizes[i].bytes;
    }
    return 0;
}

/* @return the product of the numbers in a text such as "[172, 4096]" */
static double read_shape(const char *text)
{
    double elements = 1;

    for (; (text = strpbrk(text, "0123456789")) != NULL; text += strspn(text, "0123456789"))
        elements = fmin(elements * read_number(text), NUMBER_MAX);
    return elements;
}

static void take_metadata(const struct pcs_json *json, const char *key, struct pcs_event *event)
{
    const char *text = json->text;

    if (strcmp(key, "In msg nelems") == 0) {
        event->elements = read_number(text);
    } else if (strcmp(key, "shape") == 0) {
        event->shape_elements = read_shape(text);
    } else if (strcmp(key, "dtype") == 0) {
        event->element_bytes = read_type_size(text);
    } else if (strcmp(key, "Collective name") == 0) {
        copy(json, event->collective, sizeof event->collective);
    } else if (strcmp(key, "Group size") == 0) {
        event->group.size = read_number(text);
    } else if (strcmp(key, "Process Group Name") == 0) {
        for (; *text; text++)
            event->group.id = 131 * event->group.id + (unsigned char)*text;
    } else if (strcmp(key, "Process Group Ranks") == 0 && strchr(text, ',')) {
        event->group.first = read_number(text + 1);
        event->group.stride = read_number(strchr(text, ',') + 1) - event->group.first;
    }
}

/* Read the rest of an array. The lists of inputs give the first tensor's size and type. */
static void read_array(struct pcs_json *json, const char *key, struct pcs_event *event)
{
    bool wants_shape = strcmp(key, "Input Dims") == 0, wants_type = strcmp(key, "Input type") == 0;
    double elements = 0;

    for (int64_t depth = 1; depth > 0;) {
        const enum pcs_json_token token = pcs_json_next(json);
        if (token == PCS_JSON_END)
            return;
        depth += (token == PCS_JSON_ARRAY) - (token == PCS_JSON_ARRAY_END);
        if (wants_shape && token == PCS_JSON_WORD)
            elements = fmin(fmax(elements, 1) * read_number(json->text), NUMBER_MAX);
        if (wants_shape && token == PCS_JSON_ARRAY_END) {
            event->shape_elements = elements;
            wants_shape = false;
        }
        if (wants_type && token == PCS_JSON_STRING && event->element_bytes == 0)
            event->element_bytes = read_type_size(json->text);
        wants_type = false;
    }
}

static void take_value(const struct pcs_json *json, const char *key, struct pcs_event *event)
{
    if (strcmp(key, "ph") == 0)
        event->phase = json->text[0];
    else if (strcmp(key, "cat") == 0)
        copy(json, event->category, sizeof event->category);
    else if (strcmp(key, "name") == 0)
        copy(json, event->name, sizeof event->name);
    else if (strcmp(key, "ts") == 0)
        event->start_us = read_number(json->text);
    else if (strcmp(key, "dur") == 0)
        event->length_us = fmax(read_number(json->text), 0);
    else if (strcmp(key, "pid") == 0)
        event->process = strtoll(json->text, NULL, 10);
    else if (strcmp(key, "tid") == 0)
        event->thread = strtoll(json->text, NULL, 10);
    else if (strcmp(key, "correlation") == 0)
        event->correlation = (uint32_t)strtoul(json->text, NULL, 10);
    else
        take_metadata(json, key, event);
}

/* The rest of an event; its arguments are read like its own values. Values without a key, as
 * decimal commas make them, are passed over. */
static void read_event(struct pcs_json *json, struct pcs_event *event)
{
    char key[32] = "";

    for (int depth = 1; depth > 0;) {
        const enum pcs_json_token token = pcs_json_next(json);
        depth += (token == PCS_JSON_OBJECT) - (token == PCS_JSON_OBJECT_END);
        if (token == PCS_JSON_END)
            return;
        if (token == PCS_JSON_ARRAY)
            read_array(json, key, event);
        if (token == PCS_JSON_STRING || token == PCS_JSON_WORD)
            take_value(json, key, event);
        key[0] = '\0';
        if (token == PCS_JSON_KEY)
            copy(json, key, sizeof key);
    }
}

/* Read over the rest of an array. */
static void skip_array(struct pcs_json *json)
{
    enum pcs_json_token token;

    for (int depth = 1; depth > 0 && (token = pcs_json_next(json)) != PCS_JSON_END;)
        depth += pcs_json_depth_change(token);
}

/* The rest of the array of events. */
static void read_events(struct pcs_json *json, pcs_event_function *take, void *context,
                        struct pcs_events_header *header)
{
    enum pcs_json_token token;

    header->has_events = true;
    while ((token = pcs_json_next(json)) != PCS_JSON_ARRAY_END && token != PCS_JSON_END) {
        struct pcs_event event = {0};
        if (token != PCS_JSON_OBJECT)
            continue;
        read_event(json, &event);
        take(context, &event);
    }
}

void pcs_events_read(FILE *in, pcs_event_function *take, void *context,
                     struct pcs_events_header *header)
{
    enum pcs_json_token token;
    struct pcs_json json;
    char key[32] = "";
    int depth = 0;

    *header = (struct pcs_events_header){.rank = -1};
    pcs_json_init(&json, in);
    do { /* the file is an array of events, or an object that has it */
        token = pcs_json_next(&json);
        depth += (token == PCS_JSON_OBJECT) - (token == PCS_JSON_OBJECT_END);
        if (token == PCS_JSON_ARRAY && (depth == 0 || strcmp(key, "traceEvents") == 0)) {
            read_events(&json, take, context, header);
        } else if (token == PCS_JSON_ARRAY) {
            skip_array(&json);
        } else if (token == PCS_JSON_WORD && strcmp(key, "rank") == 0) {
            header->rank = strtoll(json.text, NULL, 10);
        } else if (token == PCS_JSON_WORD && strcmp(key, "world_size") == 0) {
            header->ranks = strtoll(json.text, NULL, 10);
        }
        key[0] = '\0';
        if (token == PCS_JSON_KEY)
            copy(&json, key, sizeof key);
    } while (token != PCS_JSON_END && depth > 0);
    header->is_whole = token == PCS_JSON_OBJECT_END;
}
