#include "sim/base/text/failure.h"

#include <errno.h>
#include <stdcountof.h>
#include <string.h>

static const char *const names[PCS_FAILURES] = {"run", "time-limit", "memory", "disk", "resources"};

const char *pcs_failure_name(enum pcs_failure failure)
{
    return names[failure];
}

enum pcs_failure pcs_failure_find(const char *name)
{
    for (enum pcs_failure failure = PCS_FAILURE_RUN; failure < PCS_FAILURES; failure++) {
        if (strcmp(name, names[failure]) == 0)
            return failure;
    }
    return PCS_FAILURE_RUN;
}

enum pcs_failure pcs_failure_of_errno(int number)
{
    if (number == ENOMEM)
        return PCS_FAILURE_MEMORY;
    if (number == ENOSPC || number == EDQUOT)
        return PCS_FAILURE_DISK;
    return number == EMFILE || number == ENFILE || number == EAGAIN ? PCS_FAILURE_RESOURCES
                                                                    : PCS_FAILURE_RUN;
}

enum pcs_failure pcs_failure_guess(const char *text)
{
    static const struct {
        const char *words;
        enum pcs_failure failure;
    } signs[] = {{"No space left", PCS_FAILURE_DISK},
                 {"disk is full", PCS_FAILURE_DISK},
                 {"quota exceeded", PCS_FAILURE_DISK},
                 {"signal 9", PCS_FAILURE_MEMORY},
                 {"out of memory", PCS_FAILURE_MEMORY},
                 {"Cannot allocate", PCS_FAILURE_MEMORY},
                 {"bad_alloc", PCS_FAILURE_MEMORY},
                 {"iB of memory", PCS_FAILURE_MEMORY},
                 {"memory mappings", PCS_FAILURE_MEMORY},
                 {"Too many open files", PCS_FAILURE_RESOURCES},
                 {"temporarily unavailable", PCS_FAILURE_RESOURCES}};

    for (size_t i = 0; i < countof(signs); i++) {
        if (strstr(text, signs[i].words))
            return signs[i].failure;
    }
    return PCS_FAILURE_RUN;
}
