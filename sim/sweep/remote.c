#include "sim/sweep/remote.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/app/launch/shell_word.h"

/* Slurm accepts array indices up to 1,000 unless a site raises MaxArraySize. */
#define PARTS_MAX 1000
/* Several parts per host let fast hosts take more of the work. */
#define PARTS_PER_HOST 4
/* GNU parallel exits with the number of failed jobs up to this, and with more after an error. */
#define FAILED_JOBS_MAX 101

static struct pcs_file_path absolute(const char *path, const char *otherwise)
{
    struct pcs_file_path found;

    return realpath(path, found.text) ? found : pcs_path("%s", otherwise);
}

struct pcs_file_path pcs_sweep_program(void)
{
    return absolute("/proc/self/exe", "pcollsim");
}

int pcs_sweep_count_parts(const struct pcs_plan *plan, uint64_t chunk, int usual_max)
{
    const uint64_t wanted = chunk ? (plan->runs_n - 1) / chunk + 1 : plan->runs_n;
    const int most = chunk || usual_max > PARTS_MAX ? PARTS_MAX : usual_max;

    if (chunk && wanted > PARTS_MAX)
        fprintf(stderr,
                "pcollsim sweep: note: at most %d jobs are started, so each gets more runs than "
                "--chunk says\n",
                PARTS_MAX);
    return wanted < (uint64_t)most ? (int)wanted : most;
}

bool pcs_sweep_part_has_work(const struct pcs_plan *plan, struct pcs_sweep_part part)
{
    for (size_t i = (size_t)part.i - 1; i < plan->runs_n; i += (size_t)part.n) {
        if (plan->runs[i].is_selected)
            return true;
    }
    return false;
}

static void print_quoted(const char *before, const char *value, FILE *out)
{
    if (!value)
        return;
    fputs(before, out);
    pcs_shell_word_print(value, out);
}

static void print_options(const struct pcs_sweep_options *o, FILE *out)
{
    print_quoted(" --output=", o->output, out);
    print_quoted(" --machine=", o->machine_name, out);
    print_quoted(" --time-limit=", o->time_limit, out);
    for (int i = 0; i < o->set.items_n; i++)
        print_quoted(" --set=", o->set.items[i], out);
    if (o->jobs)
        fprintf(out, " --jobs=%" PRIu64, o->jobs);
    if (o->memory_bytes)
        fprintf(out, " --memory=%" PRIu64, o->memory_bytes);
    fprintf(out, " --quiet%s%s%s%s", o->retry ? " --retry" : "",
            o->redo_stale ? " --redo-stale" : "", o->keep_runs ? " --keep-runs" : "",
            o->yes ? " --yes" : "");
}

void pcs_sweep_add_part_command(struct pcs_words *words, const char *prefix,
                                const struct pcs_sweep_options *options, const char *variable,
                                int parts)
{
    static const char *const environment[] = {"PCOLLSIM_SMPIRUN", "PCOLLSIM_RANK", "PCOLLSIM_MPI",
                                              "PCOLLSIM_DATA", "PCOLLSIM_SPECS"};
    char *command = NULL;
    size_t length;
    FILE *out = open_memstream(&command, &length);

    words->failed |= !out;
    if (!out)
        return;
    print_quoted("cd ", absolute(".", ".").text, out);
    for (size_t i = 0; i < sizeof environment / sizeof *environment; i++)
        print_quoted(pcs_path(" && export %s=", environment[i]).text, getenv(environment[i]), out);
    print_quoted(" && exec ", pcs_sweep_program().text, out);
    fprintf(out, " sweep --part \"$%s\"/%d", variable, parts);
    print_options(options, out);
    print_quoted(" -- ", options->path, out);
    if (fclose(out) == 0)
        pcs_words_add(words, "%s%s", prefix, command);
    else
        words->failed = true;
    free(command);
}

int pcs_sweep_call(struct pcs_words *words, const char *directory, struct pcs_child_result *result)
{
    const struct pcs_child child = {
        .argv = (const char *const *)words->items, .folder = directory, .keeps_stdout = true};
    int code = PCS_EXIT_FAILED;

    if (words->failed)
        fprintf(stderr, "pcollsim sweep: out of memory\n");
    else if (pcs_child_run(&child, result) < 0)
        fprintf(stderr, "pcollsim sweep: cannot run %s: %s\n", words->items[0], strerror(errno));
    else
        code = PCS_EXIT_GOOD;
    pcs_words_fini(words);
    return code;
}

/* ---- GNU parallel ------------------------------------------------------------------------- */

static int count_hosts(const char *path)
{
    FILE *in = fopen(path, "re");
    int n = 0;

    if (!in)
        return 1;
    for (int c; n < PARTS_MAX && (c = fgetc(in)) != EOF;)
        n += c == '\n';
    fclose(in);
    return n > 0 ? n : 1;
}

int pcs_sweep_run_on_hosts(const struct pcs_plan *plan, const struct pcs_sweep_options *options)
{
    static const char *const fixed[] = {"PARALLEL_SHELL=/bin/sh",
                                        "setpriv",
                                        "--pdeathsig",
                                        "TERM",
                                        "parallel",
                                        "--plain",
                                        "--jobs",
                                        "1",
                                        "--env",
                                        "PCOLLSIM_PART",
                                        "--sshloginfile"};
    const int parts =
        pcs_sweep_count_parts(plan, options->chunk, PARTS_PER_HOST * count_hosts(options->hosts));
    struct pcs_words words = {0};
    struct pcs_child_result result;

    /* The command travels in a variable, because parallel would expand braces in the user's text.
     */
    pcs_words_add(&words, "env");
    pcs_sweep_add_part_command(&words, "PCOLLSIM_PART=", options, "1", parts);
    for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
        pcs_words_add(&words, "%s", fixed[i]);
    pcs_words_add(&words, "%s", absolute(options->hosts, options->hosts).text);
    pcs_words_add(&words, "sh -c \"$PCOLLSIM_PART\" sh {}");
    pcs_words_add(&words, ":::");
    for (int i = 1; i <= parts; i++) {
        if (pcs_sweep_part_has_work(plan, (struct pcs_sweep_part){i, parts}))
            pcs_words_add(&words, "%d", i);
    }
    if (pcs_sweep_call(&words, NULL, &result) != PCS_EXIT_GOOD)
        return PCS_EXIT_FAILED;
    const bool has_run = result.exit_code >= 0 && result.exit_code <= FAILED_JOBS_MAX;
    if (result.exit_code != 0)
        fputs(result.messages, stderr);
    if (!has_run)
        fprintf(stderr, "pcollsim sweep: GNU parallel (Debian package parallel) failed\n");
    pcs_child_fini(&result);
    return has_run ? PCS_EXIT_GOOD : PCS_EXIT_FAILED;
}
