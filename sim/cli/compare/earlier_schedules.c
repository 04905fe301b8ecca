#include "sim/cli/compare/earlier_schedules.h"

#include <errno.h>
#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/system/output_file.h"
#include "sim/base/system/path.h"
#include "sim/studies/compare/schedules.h"

static bool is_exported(const char *directory, const char *name)
{
    return (strcmp(name, PCS_SCHEDULES_INDEX) == 0 || fnmatch("[0-9][0-9]*-*", name, 0) == 0) &&
           pcs_output_has_signature(pcs_path("%s/%s", directory, name).text,
                                    PCS_SCHEDULES_SIGNATURE);
}

static int make_target(const char *directory, struct pcs_file_path *target)
{
    int rc, n = 0;

    do {
        *target = pcs_path("%s-before-%d", directory, ++n);
        rc = mkdir(target->text, 0777);
    } while (rc < 0 && errno == EEXIST);
    if (rc == 0)
        pcs_output_inherit(target->text, directory);
    return rc;
}

/** @return 0, or the value of errno */
static int move_file(void *context, const char *directory, const char *name)
{
    struct pcs_file_path *target = context;

    if (!is_exported(directory, name))
        return 0;
    if ((!*target->text && make_target(directory, target) < 0) ||
        rename(pcs_path("%s/%s", directory, name).text,
               pcs_path("%s/%s", target->text, name).text) < 0)
        return errno;
    return 0;
}

enum pcs_status pcs_earlier_schedules_move(const char *directory, const struct pcs_notices *notices,
                                           struct pcs_error *error)
{
    struct pcs_file_path target = {""};
    const int reason = pcs_path_visit(directory, move_file, &target);

    if (reason > 0)
        return PCS_FAIL(error, "cannot move the earlier schedules out of %s: %s", directory,
                        strerror(reason));
    if (*target.text) {
        pcs_notify(notices, "the schedules of the earlier answer are now in %s", target.text);
        rmdir(directory); /* It stays if the user has files there. */
    }
    return PCS_OK;
}
