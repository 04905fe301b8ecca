/*
 * Growing strings, streams into memory, and the shortening of messages.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/error.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/memory_stream.h"

Test(string, grows_through_every_length)
{
    struct pcs_string string = {};

    cr_expect(eq(chr, *pcs_string_text(&string), '\0'));
    for (size_t length = 1; length <= 3000; length++) {
        pcs_string_add(&string, "%c", 'x');
        cr_assert(eq(sz, strspn(pcs_string_text(&string), "x"), length));
        cr_assert(eq(sz, string.length, length));
    }
    pcs_string_set(&string, "<%s>", pcs_string_text(&string) + 2998);
    cr_expect(eq(str, string.bytes, "<xx>"));
    pcs_string_fini(&string);
}

Test(memory_stream, discards_what_follows_a_seek)
{
    char *text;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);

    fputs("kept", out);
    const long end = ftell(out);
    fprintf(out, "%20000s", "dropped");
    cr_assert(zero(int, fseek(out, end, SEEK_SET)));
    fputs(".", out);
    cr_assert(zero(int, fclose(out)));
    cr_expect(eq(str, text, "kept."));
    cr_expect(eq(sz, length, 5));
    free(text);
}

Test(quote, keeps_both_ends_of_a_long_text)
{
    char name[300] = "";

    memset(name, 'x', 255);
    cr_expect(eq(sz, strlen(pcs_quote(name).text), 257));
    stpcpy(name + 255, "-12");
    struct pcs_quoted quoted = pcs_quote(name);
    cr_expect(ne(ptr, strstr(quoted.text, "x...x"), NULL));
    cr_expect(eq(str, strrchr(quoted.text, '-'), "-12\""));
}

Test(quote, cuts_between_characters)
{
    char name[400] = "x";

    for (char *end = name + 1; end < name + 390;)
        end = stpcpy(end, "é");
    cr_expect(pcs_text_is_line(pcs_quote(name).text));
}

Test(error, keeps_its_cause_through_its_callers)
{
    struct pcs_error error;

    pcs_error_memory(&error, "log.csv");
    pcs_error_prefix(&error, "--measured");
    cr_expect(eq(str, error.text, "--measured: log.csv: out of memory" PCS_MEMORY_REMEDY));
    cr_expect(eq(int, error.failure, PCS_FAILURE_MEMORY));
    pcs_error_system(&error, ENOSPC, "cannot write %s", "rows");
    pcs_error_blame_key(&error, "hostfile");
    pcs_error_prefix(&error, "sync");
    cr_expect(eq(int, error.failure, PCS_FAILURE_DISK));
    cr_expect(eq(str, (char *)error.key, "hostfile"));
}

Test(error, takes_no_cause_from_its_words)
{
    struct pcs_error error;

    pcs_error_memory(&error, nullptr);
    pcs_error_blame_key(&error, "hostfile");
    pcs_error_set(&error, "cannot find the folder %s", "out of memory");
    cr_expect(eq(int, error.failure, PCS_FAILURE_RUN));
    cr_expect(zero(ptr, (void *)error.key));
}

Test(error, knows_where_the_words_after_an_option_begin)
{
    const struct pcs_source option = {.name = "--set a={b: c}", .is_option = true};
    struct pcs_error error;

    pcs_error_in(&error, &option, "wrong");
    cr_expect(eq(str, error.text + error.option_length, "wrong"));
    pcs_error_in(&error, &(struct pcs_source){.name = "--set.yaml"}, "wrong");
    cr_expect(zero(sz, error.option_length));
}
