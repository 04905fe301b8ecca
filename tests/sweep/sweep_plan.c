/*
 * Planning a sweep without a command line: which runs it has, and which of them remain to be done.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdlib.h>

#include "sim/base/version/version.h"
#include "sim/run/store/stored_run.h"
#include "sim/sweep/lookup.h"
#include "tests/helpers/scenario_file.h"

#define BASE "scenario: {format: 1, ranks: 4, collective: {kind: solo, bytes: 64}}\n"

TestSuite(plan, .init = folder_enter, .fini = folder_leave);

struct planned {
    struct pcs_sweep_request request;
    struct pcs_sweep sweep;
    struct pcs_plan plan;
    struct pcs_error error;
};

static void keep_last_notice(const void *path, enum pcs_notice_kind, const char *text)
{
    file_write(path, text, strlen(text));
}

static bool last_notice_has(const char *words)
{
    char text[512];

    return pcs_path_read_start("notice", text, sizeof text) && strstr(text, words);
}

static enum pcs_status make(struct planned *p, const char *text)
{
    p->request.path = "sweep.yaml";
    p->request.part = (struct pcs_sweep_part){1, 1};
    p->request.notices = (struct pcs_notices){keep_last_notice, "notice"};
    file_write(p->request.path, text, strlen(text));
    cr_assert(zero(int, pcs_sweep_read(&p->sweep, p->request.path, &p->error)), "%s",
              p->error.text);
    const enum pcs_status status = pcs_sweep_request_apply(&p->request, &p->sweep, &p->error);
    return status == PCS_OK ? pcs_plan_make(&p->sweep, &p->request, &p->plan, &p->error) : status;
}

static void release(struct planned *p)
{
    pcs_plan_fini(&p->plan);
    pcs_sweep_fini(&p->sweep);
}

/** @return a finished run of this build, as a row file would hold it */
static struct pcs_stored_run finished(const struct planned *p, int run)
{
    return (struct pcs_stored_run){.id = p->plan.runs[run].id,
                                   .program = pcs_version_text(),
                                   .format = PCS_STORED_FORMAT,
                                   .machine = "built-in",
                                   .data = PCS_NO_DATA,
                                   .text = ",,,,,,,,,,,,,,,,,,,,,,,,,"};
}

static void store(const struct pcs_stored_run *runs, int n)
{
    FILE *out = fopen("rows-1-of-1", "w");

    if (!out)
        abort();
    for (int i = 0; i < n; i++) {
        char *line = pcs_stored_run_format(&runs[i]);
        fputs(line, out);
        free(line);
    }
    fclose(out);
}

/** @param expected  has an x for each run that is to be done, and a dash for each other one */
static void expect_selected(struct planned *p, char *expected)
{
    char selected[16] = "";

    cr_assert(eq(int, pcs_lookup_runs(&p->plan, ".", &p->error), PCS_OK), "%s", p->error.text);
    pcs_lookup_select(&p->plan, &p->request);
    for (size_t i = 0; i < p->plan.runs_n; i++)
        selected[i] = p->plan.runs[i].is_selected ? 'x' : '-';
    cr_expect(eq(str, selected, expected));
}

Test(plan, has_each_run_once_and_in_order)
{
    struct planned p = {};

    cr_assert(eq(int,
                 make(&p, BASE "vary: {collective.bytes: [1KiB, 1024, 8, 16]}\n"
                               "exclude: [{collective.bytes: 8}]\nrepeat: 2\n"),
                 PCS_OK));
    cr_assert(eq(sz, p.plan.runs_n, 4));
    for (int i = 0; i < 4; i++) {
        cr_expect_str_eq(p.plan.runs[i].values[0], i < 2 ? "1KiB" : "16");
        cr_expect(eq(u64, p.plan.runs[i].seed, 1 + i % 2));
        cr_expect(eq(ptr, pcs_plan_find(&p.plan, p.plan.runs[i].id), &p.plan.runs[i]));
    }
    cr_expect(last_notice_has("2 combinations are the same run"));
    release(&p);
}

Test(plan, chooses_machines_and_names_the_run_that_a_forced_one_refuses)
{
    static const char text[] = BASE "vary: {collective.kind: [sync, mpi]}\n";
    struct planned p = {},
                   forced = {.request = {.is_machine_forced = true, .machine = PCS_ON_BUILT_IN}};

    cr_assert(eq(int, make(&p, text), PCS_OK));
    cr_expect(p.plan.runs[0].machine == PCS_ON_BUILT_IN && p.plan.runs[1].machine == PCS_ON_SMPI);
    cr_expect(eq(int, make(&forced, text), PCS_BAD_INPUT));
    cr_expect(forced.plan.has_refused && forced.plan.refused_index == 1);
    cr_expect_not_null(strstr(forced.error.text, "needs the machine smpi"));
    release(&p);
    release(&forced);
}

Test(plan, refuses_to_override_a_varied_key_or_to_exclude_everything)
{
    struct planned p = {.request = {.overrides = (const char *[]){"ranks=8"}, .overrides_n = 1}};
    struct planned empty = {};

    cr_expect(eq(int, make(&p, BASE "vary: {ranks: [2, 4]}\n"), PCS_BAD_INPUT));
    cr_expect_not_null(strstr(p.error.text, "the sweep varies ranks"));
    cr_expect(
        eq(int, make(&empty, BASE "vary: {ranks: [2]}\nexclude: [{ranks: 2}]\n"), PCS_BAD_INPUT));
    cr_expect_not_null(strstr(empty.error.text, "every combination is excluded"));
    release(&p);
    release(&empty);
}

Test(plan, selects_only_the_runs_that_are_due)
{
    struct planned p = {};
    struct pcs_stored_run runs[6];

    cr_assert(eq(int, make(&p, BASE "repeat: 6\n"), PCS_OK));
    for (int i = 0; i < 6; i++)
        runs[i] = finished(&p, i % 5);
    runs[1].exit_code = PCS_FAILED;
    runs[2].program = "another build";
    runs[3].machine = "rounds";
    runs[4].data = "0123456789abcdef";
    runs[5].exit_code = PCS_FAILED; /* A later failure does not undo the first run. */
    store(runs, 6);
    expect_selected(&p, "---xxx");
    pcs_lookup_send_notices(&p.plan, &p.request.notices);
    cr_expect(last_notice_has("keeping 1 run of another version"));
    p.request.retry = true;
    expect_selected(&p, "-x-xxx");
    p.request.redo_stale = true;
    expect_selected(&p, "-xxxxx");
    p.request.part = (struct pcs_sweep_part){2, 3};
    expect_selected(&p, "-x--x-");
    release(&p);
}
