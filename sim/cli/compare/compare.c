/*
 * pcollsim compare: measured times in, an answer out.
 */
#define _GNU_SOURCE /* asprintf */
#include <errno.h>
#include <langinfo.h>
#include <limits.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/app/launch/shell_word.h"
#include "sim/cli/command.h"
#include "sim/compare/comparison.h"
#include "sim/cli/output_file.h"

#define STEPS 192
#define RANKS_AT_ONCE 100 /* take some seconds */

#define VALUE(member) .type = PCS_OPTION_TEXT, .offset = offsetof(struct pcs_compare_values, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "ranks", .argument = "N", VALUE(ranks),
     .help = "ranks of the job; default: as many as were measured, otherwise 64"},
    {.name = "platform", .argument = "NAME", VALUE(platform),
     .help = "network, one of `pcollsim info presets`; default: h100-ndr"},
    {.name = "gradient", .argument = "SIZE", VALUE(gradient),
     .help = "that a rank sends in a step, such as 400MB, or a model: resnet50, vgg16, lstm, bert-base; default: 400MB"},
    {.name = "rules", .argument = "LIST", VALUE(rules),
     .help = "to compare with waiting for all, such as 'solo, quorum 90%, local-sgd every=4'"},
    {.name = "seeds", .argument = "N", .type = PCS_OPTION_COUNT,
     .offset = offsetof(struct pcs_compare_values, seeds),
     .standard = 5, .least = 1, .most = PCS_ANSWER_SEEDS_MAX,
     .help = "simulations of each rule; default: 5"},
    PCS_IMPORT_OPTIONS(struct pcs_compare_values, import),
    {.name = "output", .letter = 'o', .argument = "DIR", VALUE(output),
     .help = "folder for compare.html and compare.csv; default: this one"},
    {.name = NULL},
};
/* clang-format on */

static int fail(const char *why)
{
    fprintf(stderr, "pcollsim compare: %s\n", why);
    return PCS_EXIT_FAILED;
}

/* ---- output ---------------------------------------------------------------------------------- */

static int write_csv(const void *answer, FILE *out)
{
    return pcs_answer_csv(answer, out);
}

static int write_page(const void *answer, FILE *out)
{
    pcs_answer_page(answer, out);
    return 0;
}

static int write_files(const struct pcs_comparison *c, const struct pcs_answer *answer)
{
    const char *folder = c->values->output ? c->values->output : ".";
    char *csv = NULL, *page = NULL;
    int code = PCS_EXIT_FAILED;

    if (mkdir(folder, 0777) < 0 && errno != EEXIST) {
        fprintf(stderr, "pcollsim compare: cannot make %s: %s\n", folder, strerror(errno));
        code = PCS_EXIT_BAD;
    } else if (asprintf(&csv, "%s/compare.csv", folder) >= 0 &&
               asprintf(&page, "%s/compare.html", folder) >= 0) {
        code = pcs_output_file_write("compare", csv, write_csv, answer);
        if (code == PCS_EXIT_GOOD)
            code = pcs_output_file_write("compare", page, write_page, answer);
    }
    if (code == PCS_EXIT_GOOD)
        printf("%d ranks, %s, %s of gradients. More: %s%scompare.html, compare.csv\n",
               answer->ranks, c->platform, c->gradient, c->values->output ? c->values->output : "",
               c->values->output ? "/" : "");
    free(csv);
    free(page);
    return code;
}

/* What gives the same answer again. @return NULL if the system does not tell */
static char *read_command(void)
{
    FILE *in = fopen("/proc/self/cmdline", "re");
    char *command = NULL, *word = NULL;
    size_t size, room = 0;
    FILE *out = in ? open_memstream(&command, &size) : NULL;

    for (int i = 0; out && getdelim(&word, &room, '\0', in) > 0; i++) {
        if (i > 0)
            fputc(' ', out);
        pcs_shell_word_print(i > 0 ? word : "pcollsim", out);
    }
    free(word);
    if (in)
        fclose(in);
    return out && fclose(out) == 0 ? command : NULL;
}

/* ---- the command ----------------------------------------------------------------------------- */

/* @param out  the files are written only if this is stdout. @return an exit code, after a message
 */
static int answer_question(struct pcs_comparison *c, FILE *out)
{
    struct pcs_words assumptions = {.items = NULL};
    struct pcs_answer answer;
    int code = pcs_compare_simulate(c);

    if (code == PCS_EXIT_GOOD && pcs_compare_conclude(c, &assumptions, &answer) < 0)
        code = fail("out of memory");
    if (code == PCS_EXIT_GOOD)
        pcs_answer_print(&answer, strcmp(nl_langinfo(CODESET), "UTF-8") == 0, out);
    if (code == PCS_EXIT_GOOD && out == stdout)
        code = write_files(c, &answer);
    pcs_words_fini(&assumptions);
    pcs_compare_forget(c);
    return code;
}

/* Many ranks take minutes: a few steps of each rule say soon what to expect. */
static int answer_in_turn(struct pcs_comparison *c)
{
    const bool is_large = c->rules[0].scenario.ranks > RANKS_AT_ONCE;
    const int seeds = c->seeds;

    if (is_large) {
        c->seeds = 2;
        c->steps = PCS_COMPARE_MEETING;
        const int code = answer_question(c, stderr);
        if (code != PCS_EXIT_GOOD)
            return code;
        fputs("\nThis was a first answer, from a few steps. The full one follows.\n\n", stderr);
    }
    c->seeds = seeds;
    c->steps = is_large ? STEPS / 2 : STEPS;
    return answer_question(c, stdout);
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct pcs_compare_values *values = parsed;
    struct pcs_comparison c = {
        .values = values, .command = read_command(), .seeds = (int)values->seeds};

    setlocale(LC_CTYPE, ""); /* bars */
    int code = pcs_compare_read_work(&c, operands_n, operands);
    if (code == PCS_EXIT_GOOD)
        code = pcs_compare_read_rules(&c);
    if (code == PCS_EXIT_GOOD) {
        pcs_compare_tell_work(&c);
        code = c.names.failed ? fail("out of memory") : answer_in_turn(&c);
    }
    for (int i = 0; i < c.rules_n; i++)
        pcs_scenario_fini(&c.rules[i].scenario);
    if (c.measured.table)
        pcs_import_result_fini(&c.measured);
    pcs_words_fini(&c.names);
    pcs_words_fini(&c.settings);
    free(c.path);
    free(c.command);
    return code;
}

const struct pcs_command pcs_command_compare = {
    .usage =
        {
            .name = "compare",
            .synopsis = "WORKLOAD... [--ranks N] [--platform NAME] [--gradient SIZE]",
            .summary = "what not waiting for the slowest ranks gains, and what it costs",
            .details =
                "WORKLOAD is how long ranks compute in each step: logs or profiles that `pcollsim\n"
                "workload import` reads, a distribution such as\n"
                "'{distribution: lognormal, median: 400ms, sigma: 0.2}', or a scenario file.\n"
                "Simulates waiting for all and other rules, says which one pays, and writes\n"
                "compare.html and compare.csv.",
            .options = options,
            .operands_min = 1,
            .operands_max = INT_MAX,
        },
    .values_size = sizeof(struct pcs_compare_values),
    .run = run,
};
