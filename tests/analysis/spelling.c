/*
 * Labels show stored quantities as they were typed, and leave all other text alone.
 */
#include <criterion/criterion.h>

#include "analysis/labels/dimension.h"
#include "analysis/labels/spelling.h"
#include "sim/base/text/quantity.h"
#include "sim/scenario/keys/key.h"

static const char *item(const void *values, int i, const char *)
{
    return ((const char *const *)values)[i];
}

/** @param expected  the labels of the two values, with " | " between them */
static void check(const char *key, const char *first, const char *second, const char *expected)
{
    struct pcs_dimension axis;
    char labels[256];

    pcs_dimension_init(&axis, key, (const char *[]){first, second}, 2, item);
    snprintf(labels, sizeof labels, "%s | %s", pcs_string_text(&axis.levels[0].label),
             pcs_string_text(&axis.levels[1].label));
    cr_expect_str_eq(labels, expected, "%s: %s instead of %s", key, labels, expected);
    pcs_dimension_fini(&axis);
}

Test(spelling, every_tenth_of_a_percent_is_as_typed)
{
    for (int tenths = 1; tenths <= 1000; tenths++) {
        char typed[32], stored[64] = "", expected[64];
        struct pcs_amount amount;
        FILE *out = fmemopen(stored, sizeof stored, "w");
        snprintf(typed, sizeof typed, "%g%%", tenths / 10.0);
        cr_assert(pcs_amount_read(typed, &amount));
        pcs_key_amount.print(&amount, out);
        fclose(out);
        snprintf(expected, sizeof expected, "%s | 3", typed);
        check("collective.arrivals", stored, "3", expected);
        check("drawn", typed, "3", expected);
    }
}

Test(spelling, the_type_of_each_key_decides)
{
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const struct pcs_key_type *type = key->type;
        if (type->number || type == &pcs_key_bytes || type == &pcs_key_amount ||
            type == &pcs_key_times || type->tree == PCS_NODE_MAPPING) {
            cr_expect(pcs_key_holds_quantity(key->path), "%s", key->path);
        } else if (!key->names && type != &pcs_key_count && type != &pcs_key_preset) {
            check(key->path, "5e-02", "lr 1e-05s v2", "5e-02 | lr 1e-05s v2");
            check(key->path, "1024KiB", "2048", "1024KiB | 2048");
        }
    }
    check("workload.delay.of[1].file", "/a/1e-03", "{seed} 1e-03 b", "1e-03 | {seed} 1e-03 b");
    check("run_id", "1e+01", "2e+01", "1e+01 | 2e+01");
    check("cost [EUR]", "1e+01", "5e+01%", "1e+01 | 5e+01%");
}

Test(spelling, an_axis_has_one_style_of_time)
{
    check("workload.delay", "1e-05s", "0.0001s", "10us | 100us");
    check("collective.grace", "0s", "7e-05s", "0s | 70us");
    check("collective.grace", "0.0123s", "2.5e-07s", "12.3ms | 250ns");
    check("platform.between[0]", "2e-06s + 2.5e+10Bps", "0.0001s + 1073741824Bps",
          "2us + 25GBps | 100us + 1GiBps");
}

Test(spelling, good_labels_stay)
{
    check("collective.grace", "0.001s", "1e+01s", "0.001s | 10s");
    check("collective.grace", "10us", "0.5s", "10us | 0.5s");
    check("collective.grace", "1e-05s", "1000us", "10us | 1000us");
    check("collective.arrivals", "50.0%", "7.50%", "50.0% | 7.50%");
    check("platform.link_bandwidth", "100Gbps", "1.024e+09Bps", "100Gbps | 1.024GBps");
    check("collective.bytes", "65536", "1MiB", "64 KiB | 1 MiB");
}

Test(spelling, the_members_of_a_mapping_have_their_own_keys)
{
    check("workload", "{id: 1e-03, delay: 1e-05s}", "{id: 1e-02, delay: 0.001s}",
          "id: 1e-03, delay: 10us | id: 1e-02, delay: 1ms");
    check("workload.delay", "{distribution: trace, file: a 1e-03 b}",
          "{distribution: trace, file: c}", "a 1e-03 b | c");
}
