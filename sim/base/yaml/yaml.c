/*
 * YAML text to a tree with places, by libyaml.
 *
 * The tree is built from libyaml's events and not from its documents: only events show aliases
 * and tags, and nesting can be cut off before it is stored.
 */
#include "sim/base/yaml/yaml.h"

#include <stdlib.h>
#include <string.h>

#include <yaml.h>

#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/yaml/yaml_reuse.h"

struct reader {
    struct pcs_document *document;
    const struct pcs_source *source;
    const char *text;
    yaml_parser_t parser;
    int documents_n;
    int depth;                   /* in the text; a node's level is its depth in the finished tree */
    const struct pcs_node *last; /* the node that was begun last, or NULL */
    yaml_mark_t last_end;
    struct pcs_anchors anchors;
    struct pcs_error *error;
};

static struct pcs_place place_of(const struct reader *reader, const yaml_mark_t *mark)
{
    return (struct pcs_place){reader->source, (int)mark->line + 1, (int)mark->column + 1};
}

static int report_bytes(const struct reader *reader)
{
    struct pcs_place place = {reader->source, 1, 1};

    for (size_t i = 0; i < reader->parser.problem_offset; i++) {
        if (reader->text[i] == '\n')
            place = (struct pcs_place){reader->source, place.line + 1, 1};
        else if (((unsigned char)reader->text[i] & 0xc0) != 0x80)
            place.column++;
    }
    return pcs_error_at(reader->error, place, "not a text file: %s; expected YAML text",
                        reader->parser.problem);
}

static int report_syntax(const struct reader *reader)
{
    const yaml_parser_t *parser = &reader->parser;

    if (parser->error == YAML_MEMORY_ERROR || !parser->problem)
        pcs_exit_without_memory();
    if (parser->error == YAML_READER_ERROR)
        return report_bytes(reader);
    if (reader->last && reader->last->is_folded &&
        parser->problem_mark.line == reader->last_end.line)
        return pcs_error_at(reader->error, place_of(reader, &parser->problem_mark),
                            "this line continues the value in line %d, which gives %s; expected %s",
                            reader->last->place.line, pcs_quote(reader->last->text).text,
                            parser->context && strstr(parser->context, "flow")
                                ? "a comma or a closing bracket between them"
                                : "the keys of a mapping to have the same indentation, and a colon "
                                  "and a blank after each");
    if (strstr(parser->problem, "cannot start any token"))
        return pcs_error_at(reader->error, place_of(reader, &parser->problem_mark),
                            "a tab or another character that cannot stand here; expected spaces, "
                            "or quotes around it");
    return pcs_error_at(reader->error, place_of(reader, &parser->problem_mark),
                        "not YAML: %s%s%s; expected valid YAML", parser->problem,
                        parser->context ? " " : "", parser->context ? parser->context : "");
}

static const char *anchor_of(const yaml_event_t *event)
{
    switch (event->type) {
    case YAML_SCALAR_EVENT:
        return (const char *)event->data.scalar.anchor;
    case YAML_MAPPING_START_EVENT:
        return (const char *)event->data.mapping_start.anchor;
    case YAML_SEQUENCE_START_EVENT:
        return (const char *)event->data.sequence_start.anchor;
    default:
        return NULL;
    }
}

static int check_one_line(const struct reader *reader, const yaml_event_t *scalar)
{
    const char *text = (const char *)scalar->data.scalar.value;

    if (strlen(text) == scalar->data.scalar.length && pcs_text_is_line(text))
        return 0;
    return pcs_error_at(reader->error, place_of(reader, &scalar->start_mark),
                        "a line end or control character in a value; expected one line%s",
                        scalar->data.scalar.style == YAML_FOLDED_SCALAR_STYLE ? ", as >- gives it"
                                                                              : "");
}

/* The node that an event begins; NULL if it begins none. */
static int begin_node(struct reader *reader, const yaml_event_t *event, struct pcs_node **node)
{
    const struct pcs_place place = place_of(reader, &event->start_mark);
    const yaml_char_t *tag = NULL;
    enum pcs_node_kind kind = PCS_NODE_SCALAR;
    const char *text = "";

    switch (event->type) {
    case YAML_DOCUMENT_START_EVENT:
        if (reader->documents_n++ == 0)
            return 0;
        return pcs_error_at(reader->error, place, "a second document; expected only one");
    case YAML_SCALAR_EVENT:
        text = (const char *)event->data.scalar.value;
        tag = event->data.scalar.tag;
        break;
    case YAML_MAPPING_START_EVENT:
        kind = PCS_NODE_MAPPING;
        tag = event->data.mapping_start.tag;
        break;
    case YAML_SEQUENCE_START_EVENT:
        kind = PCS_NODE_LIST;
        tag = event->data.sequence_start.tag;
        break;
    default:
        return 0;
    }
    if (tag)
        return pcs_error_at(reader->error, place, "a tag (!); expected a value without one");
    if (kind == PCS_NODE_SCALAR && check_one_line(reader, event) < 0)
        return -1;
    *node = pcs_node_create(reader->document, kind, place, text, strlen(text));
    (*node)->plain = kind == PCS_NODE_SCALAR && event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
    /* A scalar begins at its anchor, which may be in the line above. Folded lines leave a blank. */
    (*node)->is_folded =
        (*node)->plain && event->end_mark.line > event->start_mark.line && strchr(text, ' ');
    reader->last = *node;
    reader->last_end = event->end_mark;
    return 0;
}

static int check_key(const struct reader *reader, const struct pcs_node *mapping,
                     const struct pcs_node *key)
{
    const bool is_merge = pcs_yaml_is_merge_key(key);
    int n = !is_merge;

    if (key->kind != PCS_NODE_SCALAR)
        return pcs_error_at(reader->error, key->place, "%s as a key; expected a word",
                            pcs_node_kind_name(key));
    for (const struct pcs_node *other = mapping->children; other; other = other->next) {
        const bool is_other_merge = pcs_yaml_is_merge_key(other->key);
        if (is_merge == is_other_merge && strcmp(other->key->text, key->text) == 0)
            return pcs_error_at(
                reader->error, key->place, "the key %s is there twice; expected it once%s",
                pcs_quote(key->text).text, is_merge ? ", with a list such as [*a, *b]" : "");
        n += !is_other_merge;
    }
    if (n > PCS_YAML_ENTRIES_MAX)
        return pcs_error_at(reader->error, key->place,
                            "too many keys in one mapping; expected at most %d",
                            PCS_YAML_ENTRIES_MAX);
    return 0;
}

/* Where a node goes. */
struct position {
    int level;      /* the mappings and lists around it */
    bool is_merged; /* it is the value of a merge key */
};

/* A merged mapping, and a list of such, add no level to the mapping that gets their entries. */
static int level_of(const struct pcs_node *node, struct position at)
{
    return !at.is_merged ? at.level : at.level - (node->kind == PCS_NODE_LIST ? 2 : 1);
}

static int read_alias(struct reader *reader, const yaml_event_t *event, struct position at,
                      struct pcs_node **node)
{
    const struct pcs_place place = place_of(reader, &event->start_mark);
    const struct pcs_node *named =
        pcs_anchors_find(&reader->anchors, (const char *)event->data.alias.anchor, place);

    *node = named ? pcs_anchors_copy(&reader->anchors, named, place, level_of(named, at)) : NULL;
    return *node ? 0 : -1;
}

static int read_children(struct reader *reader, struct pcs_node *parent, int level);

static int read_value(struct reader *reader, const yaml_event_t *event, struct position at,
                      struct pcs_node **node)
{
    const char *anchor = anchor_of(event);
    const int rc = begin_node(reader, event, node);

    if (rc < 0 || !*node)
        return rc;
    if (anchor)
        pcs_anchors_begin(&reader->anchors, anchor, *node);
    if ((*node)->kind != PCS_NODE_SCALAR &&
        read_children(reader, *node, level_of(*node, at) + 1) < 0)
        return -1;
    if (anchor)
        pcs_anchors_end(&reader->anchors, anchor);
    return 0;
}

/* The next node with all below it; NULL if another event comes, such as the end of its parent. */
static int read_node(struct reader *reader, struct position at, struct pcs_node **node)
{
    yaml_event_t event;

    *node = NULL;
    if (!yaml_parser_parse(&reader->parser, &event))
        return report_syntax(reader);
    const int rc = event.type == YAML_ALIAS_EVENT ? read_alias(reader, &event, at, node)
                                                  : read_value(reader, &event, at, node);
    yaml_event_delete(&event);
    return rc;
}

static int read_children(struct reader *reader, struct pcs_node *parent, int level)
{
    struct pcs_node *key = NULL;

    if (reader->depth++ == PCS_YAML_DEPTH_MAX)
        return pcs_error_at(reader->error, parent->place,
                            "nested too deeply; expected at most %d levels", PCS_YAML_DEPTH_MAX);
    for (struct pcs_node **end = &parent->children;; end = &(*end)->next) {
        if (parent->kind == PCS_NODE_MAPPING) {
            if (read_node(reader, (struct position){.level = level}, &key) < 0 ||
                (key && check_key(reader, parent, key) < 0))
                return -1;
            if (!key)
                break;
        }
        struct pcs_node *child;
        if (read_node(reader, (struct position){level, key && pcs_yaml_is_merge_key(key)}, &child) <
            0)
            return -1;
        if (!child)
            break;
        child->key = key;
        *end = child;
    }
    reader->depth--;
    return parent->kind == PCS_NODE_MAPPING
               ? pcs_yaml_merge(reader->document, parent, reader->error)
               : 0;
}

/* @return the root; a null without one */
static struct pcs_node *read_text(struct pcs_document *document, const struct pcs_source *source,
                                  const char *text, size_t length, struct pcs_error *error)
{
    struct reader reader = {document, source, text, .error = error,
                            .anchors = {.document = document, .error = error, .bytes = length}};
    struct pcs_node *root =
        pcs_node_create(document, PCS_NODE_SCALAR, (struct pcs_place){source, 1, 1}, "", 0);
    int rc = 0;

    if (!yaml_parser_initialize(&reader.parser))
        pcs_exit_without_memory();
    root->plain = true;
    yaml_parser_set_input_string(&reader.parser, (const unsigned char *)text, length);
    /* The starts of stream and document, the root, and their ends. */
    for (int i = 0; rc == 0 && i < 5; i++) {
        struct pcs_node *node;
        rc = read_node(&reader, (struct position){0}, &node);
        root = node ? node : root;
    }
    pcs_anchors_fini(&reader.anchors);
    yaml_parser_delete(&reader.parser);
    return rc == 0 ? root : NULL;
}

static struct pcs_source *add_source(struct pcs_document *document, const char *name)
{
    struct pcs_source *source = pcs_document_alloc(document, sizeof *source + strlen(name) + 1);

    source->name = strcpy((char *)(source + 1), name);
    return source;
}

struct pcs_node *pcs_document_read(struct pcs_document *document, const char *path,
                                   struct pcs_error *error)
{
    return pcs_document_read_limited(document, path, PCS_YAML_BYTES_MAX, error);
}

struct pcs_node *pcs_document_read_limited(struct pcs_document *document, const char *path,
                                           size_t bytes_max, struct pcs_error *error)
{
    struct pcs_source *source = add_source(document, path);
    size_t length;
    char *text;

    if (pcs_file_read(source, bytes_max, &text, &length, error) < 0)
        return NULL;
    source->has_places = true;
    struct pcs_node *root = read_text(document, source, text, length, error);
    free(text);
    if (!root || !pcs_node_is_null(root))
        return root;
    pcs_error_at(error, root->place, "the file is empty; expected keys and their values");
    return NULL;
}

struct pcs_node *pcs_document_parse(struct pcs_document *document, const char *name,
                                    const char *text, struct pcs_error *error)
{
    struct pcs_source *source = add_source(document, name);

    source->is_option = true;
    return read_text(document, source, text, strlen(text), error);
}
