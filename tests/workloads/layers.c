/*
 * Layer tables: the published numbers of parameters, and files.
 */
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "workloads/layers.h"

static uint64_t elements_of(const struct pcs_layers *layers, size_t i)
{
    return layers->starts[i + 1] - layers->starts[i];
}

Test(layers, models_have_the_published_number_of_parameters)
{
    static const struct {
        const char *name;
        size_t tensors;
        uint64_t elements;
    } models[] = {{"resnet50", 161, 25559081},
                  {"vgg16", 32, 138357544},
                  {"lstm", 40, 27569568},
                  {"bert-base", 207, 133547324}};

    for (size_t i = 0; i < sizeof models / sizeof *models; i++) {
        struct pcs_layers *layers = pcs_layers_builtin(models[i].name);
        cr_assert(ne(ptr, layers, NULL));
        cr_expect(eq(sz, layers->n, models[i].tensors), "%s", models[i].name);
        cr_expect(eq(u64, pcs_layers_elements(layers), models[i].elements), "%s", models[i].name);
        cr_expect(eq(u64, layers->starts[0], 0));
        pcs_layers_destroy(layers);
    }
    cr_expect_null(pcs_layers_builtin("resnet"));
}

/* Of the published 161 tensors the largest has 2,359,296 elements, and 107 have at most 2,048. */
Test(layers, tensors_of_resnet50)
{
    struct pcs_layers *layers = pcs_layers_builtin("resnet50");
    uint64_t largest = 0;
    int small = 0;

    cr_assert(ne(ptr, layers, NULL));
    for (size_t i = 0; i < layers->n; i++) {
        const uint64_t elements = elements_of(layers, i);
        largest = elements > largest ? elements : largest;
        small += elements <= 2048;
    }
    cr_expect(eq(u64, largest, 2359296));
    cr_expect(eq(int, small, 107));
    pcs_layers_destroy(layers);
}

/* Without the heads of pre-training, which are the last eight tensors. */
Test(layers, bert_base_without_heads)
{
    struct pcs_layers *layers = pcs_layers_builtin("bert-base");

    cr_assert(ne(ptr, layers, NULL));
    cr_expect(eq(u64, layers->starts[layers->n - 8], 109482240));
    pcs_layers_destroy(layers);
}

static int parse(const char *text, struct pcs_layers **layers, struct pcs_error *error)
{
    FILE *in = tmpfile();

    cr_assert(ne(ptr, in, NULL));
    fputs(text, in);
    rewind(in);
    const int rc = pcs_layers_read(in, "l.csv", layers, error);
    fclose(in);
    return rc;
}

Test(layers, files)
{
    struct pcs_layers *layers;
    struct pcs_error error;

    cr_assert(eq(int, parse("# of a net\nname,elements\nw, 12\n\nb,3\n", &layers, &error), 0));
    cr_expect(eq(sz, layers->n, 2));
    cr_expect(eq(u64, elements_of(layers, 0), 12));
    cr_expect(eq(u64, elements_of(layers, 1), 3));
    pcs_layers_destroy(layers);
}

Test(layers, spreadsheet_with_total)
{
    struct pcs_layers *layers;
    struct pcs_error error;

    cr_assert(eq(int,
                 parse("Model\nName;Elements\nw;12.288\nmean;3\nTotal;12.291\n", &layers, &error),
                 0),
              "%s", error.text);
    cr_expect(eq(sz, layers->n, 2));
    cr_expect(eq(u64, pcs_layers_elements(layers), 12291));
    cr_expect(eq(int, layers->total_line, 5));
    pcs_layers_destroy(layers);
}

/* Gradients are there from the last tensor to the first. */
Test(layers, backward_parts)
{
    struct pcs_layers *layers;
    struct pcs_error error;

    cr_assert(eq(int, parse("name,elements\nw,12\nb,4\n", &layers, &error), 0));
    cr_expect(eq(dbl, pcs_layers_backward_part(layers, 0), 0.75));
    cr_expect(eq(dbl, pcs_layers_backward_part(layers, 1), 0.25));
    pcs_layers_destroy(layers);
    cr_assert(
        eq(int, parse("name,elements,ready\nw,12,1\nb,4,0.5\nc,4,0.125\n", &layers, &error), 0));
    cr_expect(eq(dbl, pcs_layers_backward_part(layers, 0), 0.5));
    cr_expect(eq(dbl, pcs_layers_backward_part(layers, 1), 0.375));
    cr_expect(eq(dbl, pcs_layers_backward_part(layers, 2), 0.125));
    pcs_layers_destroy(layers);
}

Test(layers, bad_files)
{
    static const struct {
        const char *text, *message;
    } files[] = {
        {"", "1:1: empty file"},
        {"name,elements\n", "2:1: no tensors"},
        {"w,1\nb\n", "2:2: 1 field, expected 2"},
        {"w\n", "1:2: 1 column and no header, expected the 2 columns name, elements"},
        {"w,1\n,4\n", "2:1: name is empty, expected one"},
        {"w,0\n", "1:3: elements is \"0\", expected 1 or more"},
        {"w,1.5\n", "1:3: elements is \"1.5\", expected a whole number"},
        {"w,-1\n", "1:3: elements is \"-1\", expected 0 to"},
        {"w,nan\n", "1:3: elements is \"nan\""},
        {"w,\n", "1:3: elements is empty"},
        {"w,1,1\nb,1\n", "2:4: 2 fields, expected 3"},
        {"w,1\nb,1,0.5\n", "2:5: more fields"},
        {"w,1,0.9\n", "1:5: ready is \"0.9\", expected 1 for the first tensor"},
        {"w,1,1\nb,1,0.5\nc,1,0.6\n", "3:5: ready is \"0.6\", expected at most 0.5"},
        {"w,10000000000000\n", "1:3: elements is \"10000000000000\", expected 0 to 1000000000000"},
    };

    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct pcs_layers *layers = NULL;
        struct pcs_error error = {.text = ""};
        char message[128];
        snprintf(message, sizeof message, "l.csv:%s", files[i].message);
        cr_expect(eq(int, parse(files[i].text, &layers, &error), -1), "%s", files[i].text);
        cr_expect(eq(int, strncmp(error.text, message, strlen(message)), 0), "%s, not %s",
                  error.text, message);
    }
}
