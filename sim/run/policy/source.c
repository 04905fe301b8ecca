#include "sim/run/policy/source.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/quantity.h"
#include "sim/run/policy/interpreter.h"
#include "sim/run/policy/plan.h"
#include "sim/run/policy/process.h"

#define DEFAULT_TIMEOUT_S 30

static const char *read_variable(const char *name)
{
    const char *value = getenv(name);

    return value && *value ? value : NULL;
}

int pcs_policy_timeout(double *seconds, struct pcs_error *error)
{
    const char *text = read_variable(PCS_POLICY_TIMEOUT_VARIABLE);

    *seconds = DEFAULT_TIMEOUT_S;
    if (text && pcs_quantity_number(text, seconds) && pcs_quantity_seconds(text, seconds))
        return pcs_error_set(
            error, PCS_POLICY_TIMEOUT_VARIABLE " is %s; expected seconds, or 0 for no limit",
            pcs_quote(text).text);
    return 0;
}

/* @return what is wrong with the file, or NULL */
static const char *find_fault(const char *path)
{
    struct stat status;

    if (stat(path, &status) < 0 || access(path, R_OK) < 0)
        return strerror(errno);
    if (!S_ISREG(status.st_mode))
        return "not a regular file; expected a program, or a table whose name ends in .csv";
    if (!pcs_policy_is_plan(path) && access(path, X_OK) < 0)
        return "not executable; expected a program after `chmod +x`, with a first line such as "
               "#!/usr/bin/env python3, or a table whose name ends in .csv";
    if (!pcs_policy_is_plan(path) && pcs_policy_has_broken_first_line(path))
        return PCS_POLICY_CRLF_FAULT;
    return NULL;
}

/** The user's own entries come first. */
static void offer_python_package(const char *directory)
{
    const char *own = read_variable("PYTHONPATH");

    if (!directory || !pcs_path_has(directory, "pcollsim/policy.py"))
        return;
    [[gnu::cleanup(pcs_free)]] char *value =
        pcs_text_format("%s%s%s", own ? own : "", own ? ":" : "", directory);
    if (setenv("PYTHONPATH", value, 1) < 0)
        pcs_exit_without_memory();
}

enum pcs_status pcs_policy_source_find(struct pcs_policy_source *source, const char *option,
                                       const char *python, struct pcs_error *error)
{
    const char *name = option ? option : read_variable(PCS_POLICY_VARIABLE);
    double timeout_s;

    *source->file.text = '\0';
    if (!name)
        return PCS_OK;
    const char *fault = find_fault(name), *slash = strrchr(name, '/');
    [[gnu::cleanup(pcs_free)]] char *directory =
        fault ? NULL : pcs_path_absolute(pcs_path_directory(name).text);
    if (!directory)
        return PCS_REFUSE(error, "%s%s: %s", option ? "--policy " : PCS_POLICY_VARIABLE "=", name,
                          fault ? fault : strerror(errno));
    /* A link keeps its own name, which says whether it is a table. */
    source->file = pcs_path("%s/%s", directory[1] ? directory : "", slash ? slash + 1 : name);
    offer_python_package(python);
    return pcs_policy_timeout(&timeout_s, error) < 0 ? PCS_BAD_INPUT : PCS_OK;
}

enum pcs_status pcs_policy_source_check_unused(const char *option,
                                               const struct pcs_notices *notices,
                                               struct pcs_error *error)
{
    if (option)
        return PCS_REFUSE(error,
                          "--policy %s: no scenario has a policy; expected a label such as --set "
                          "collective.policy=mine, and a kind with partial rounds: solo, majority, "
                          "quorum or backup-workers",
                          option);
    if (read_variable(PCS_POLICY_VARIABLE))
        pcs_notify(notices, "warning: " PCS_POLICY_VARIABLE
                            " is ignored, because no scenario has the key collective.policy");
    return PCS_OK;
}

enum pcs_status pcs_policy_check_file(const struct pcs_scenario *scenario, struct pcs_error *error)
{
    if (!scenario->collective.policy || scenario->policy_file)
        return PCS_OK;
    return PCS_REFUSE(error,
                      "collective.policy: %s is only a label, and a scenario cannot start a "
                      "program; expected --policy FILE or the variable " PCS_POLICY_VARIABLE
                      ", with the policy's program or the decisions.csv of a run",
                      pcs_quote(scenario->collective.policy).text);
}
