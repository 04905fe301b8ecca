/*
 * Finding files that come with the program.
 */
#include "sim/cli/data_files.h"

#include <ctype.h>
#include <errno.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/installed.h"
#include "sim/base/version/result_names.h"
#include "sim/scenario/keys/nearest.h"
#include "sim/sweep/unfinished.h"

#define EXTENSION ".yaml"

char *pcs_data_file(const char *name)
{
    char *path = pcs_installed_data(name);

    if (path && access(path, R_OK) == 0)
        return path;
    fprintf(stderr, "pcollsim: cannot read %s: %s; PCOLLSIM_DATA names another folder\n",
            path ? path : name, strerror(errno));
    free(path);
    return NULL;
}

/* ---- by name ----------------------------------------------------------------------------------
 */

int pcs_shipped_files(const char *folder, const char *name, glob_t *found)
{
    char *path = pcs_data_file(folder);

    if (!path)
        return -1;
    pcs_installed_yaml(path, name, found);
    free(path);
    return 0;
}

/** Cut a path to the name that stands for it. */
static const char *cut(char *path)
{
    path[strlen(path) - strlen(EXTENSION)] = '\0';
    return strrchr(path, '/') + 1;
}

static void refuse(const char *folder, const char *operand)
{
    const char *nearest = NULL;
    size_t least = PCS_WORD_FAR;
    glob_t found = {0};

    pcs_shipped_files(folder, "*", &found);
    fprintf(stderr, "pcollsim: no file %s here, and no %s of this name; expected a file or one of",
            operand, strcmp(folder, PCS_SWEEPS) == 0 ? "sweep" : "scenario");
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *name = cut(found.gl_pathv[i]);
        fprintf(stderr, "%s %s", i ? "," : "", name);
        if (pcs_word_is_nearer(operand, name, &least))
            nearest = name;
    }
    if (nearest)
        fprintf(stderr, " (did you mean %s?)", nearest);
    fputc('\n', stderr);
    globfree(&found);
}

bool pcs_operand_is_result_folder(const char *operand)
{
    return pcs_path_has(operand, PCS_SCENARIO_YAML) && pcs_path_has(operand, PCS_MANIFEST_YAML);
}

static const char *advise_on_directory(const char *directory, bool wants_sweep)
{
    if (pcs_path_has(directory, PCS_SWEEP_YAML) || pcs_path_has(directory, "results.csv") ||
        pcs_sweep_is_unfinished(directory))
        return wants_sweep ? "run the original command, `pcollsim sweep FILE -o DIR`, once more, "
                             "which stores that file; --collect only writes the table"
                           : "it is a sweep folder, which `pcollsim sweep` takes";
    if (pcs_operand_is_result_folder(directory))
        return "it is a result folder, which `pcollsim run`, a sweep with --vary or --repeat, and "
               "the "
               "key `scenario` of a sweep take";
    return wants_sweep ? "expected a sweep file or a sweep folder"
                       : "expected a scenario file or a result folder";
}

char *pcs_stored_input_file(const char *folder, const char *operand)
{
    const bool wants_sweep = strcmp(folder, PCS_SWEEPS) == 0;
    const char *name = wants_sweep ? PCS_SWEEP_YAML : PCS_SCENARIO_YAML;
    const struct pcs_file_path path =
        pcs_path("%s%s%s", operand, operand[strlen(operand) - 1] == '/' ? "" : "/", name);

    if (access(path.text, F_OK) == 0 || errno != ENOENT) /* Its reader reports other errors. */
        return pcs_text_copy(path.text);
    fprintf(stderr, "%s: this directory has no %s; %s\n", operand, name,
            advise_on_directory(operand, wants_sweep));
    return NULL;
}

void pcs_note_hidden_folder(const char *name, const char *what)
{
    fprintf(stderr, "pcollsim: note: %s means the shipped %s; write ./%s for your folder\n", name,
            what, name);
}

char *pcs_input_file(const char *folder, const char *operand)
{
    const bool is_name =
        *operand && operand[strspn(operand, "abcdefghijklmnopqrstuvwxyz0123456789-")] == '\0';
    const bool is_directory = pcs_path_is_directory(operand);
    char *path = NULL;
    glob_t found;

    if (!is_directory && (!is_name || access(operand, F_OK) == 0))
        return pcs_text_copy(operand);
    if (!is_name)
        return pcs_stored_input_file(folder, operand);
    if (pcs_shipped_files(folder, operand, &found) < 0)
        return NULL;
    if (found.gl_pathc == 1 && strcmp(folder, PCS_SCENARIOS) == 0 &&
        pcs_path_has(operand, PCS_SCENARIO_YAML))
        pcs_note_hidden_folder(operand, "scenario");
    if (found.gl_pathc == 1)
        path = pcs_text_copy(found.gl_pathv[0]);
    else if (is_directory)
        path = pcs_stored_input_file(folder, operand);
    else
        refuse(folder, operand);
    globfree(&found);
    return path;
}

/** The first sentence of the comment at the head of a file, on one line. */
static void print_sentence(FILE *in)
{
    bool is_between = false;
    int c, before = ' ';

    while ((c = fgetc(in)) != EOF && !(isspace(c) && strchr(".?", before))) {
        if (!isspace(c) && c != '#') {
            if (is_between && before != ' ')
                putchar(' ');
            putchar(c);
            before = c;
        }
        is_between = isspace(c) || c == '#';
    }
    putchar('\n');
}

int pcs_input_files_print(const char *folder)
{
    glob_t found;

    if (pcs_shipped_files(folder, "*", &found) < 0)
        return -1;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        FILE *in = fopen(found.gl_pathv[i], "re");
        if (!in)
            continue;
        printf("  %-22s", cut(found.gl_pathv[i]));
        print_sentence(in);
        fclose(in);
    }
    globfree(&found);
    return 0;
}
