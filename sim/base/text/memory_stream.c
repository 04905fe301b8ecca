#define _GNU_SOURCE /* fopencookie */
#include "sim/base/text/memory_stream.h"

#include <stdlib.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"

struct memory {
    struct pcs_string written;
    char **text;
    size_t *length;
};

static void publish(const struct memory *memory)
{
    *memory->text = memory->written.bytes;
    *memory->length = memory->written.length;
}

static ssize_t write_memory(void *cookie, const char *bytes, size_t size)
{
    struct memory *memory = cookie;

    pcs_string_add_bytes(&memory->written, bytes, size);
    publish(memory);
    return (ssize_t)size;
}

static int seek_memory(void *cookie, off64_t *offset, int whence)
{
    struct pcs_string *written = &((struct memory *)cookie)->written;

    *offset += whence == SEEK_SET ? 0 : (off64_t)written->length;
    if (*offset < 0 || (size_t)*offset > written->length)
        return -1;
    written->length = (size_t)*offset;
    return 0;
}

static int close_memory(void *cookie)
{
    struct memory *memory = cookie;

    pcs_string_add_bytes(&memory->written, "", 0); /* An empty text is allocated too. */
    publish(memory);
    free(memory);
    return 0;
}

FILE *pcs_memory_stream_open(char **text, size_t *length)
{
    const cookie_io_functions_t functions = {
        .write = write_memory, .seek = seek_memory, .close = close_memory};
    struct memory *memory = PCS_NEW(struct memory, 1);

    *memory = (struct memory){.text = text, .length = length};
    publish(memory);
    return pcs_or_exit(fopencookie(memory, "w", functions));
}
