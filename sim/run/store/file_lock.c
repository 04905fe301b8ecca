#define _GNU_SOURCE /* F_OFD_SETLK, strsep */
#include "sim/run/store/file_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "sim/base/text/compare.h"

enum pcs_lock_result pcs_file_lock(int fd, int byte, enum pcs_lock_mode mode)
{
    struct flock lock = {.l_type = mode == PCS_LOCK_WAIT_SHARED ? F_RDLCK : F_WRLCK,
                         .l_whence = SEEK_SET,
                         .l_start = byte,
                         .l_len = 1};

    while (fcntl(fd, mode == PCS_LOCK_TRY ? F_OFD_SETLK : F_OFD_SETLKW, &lock) < 0) {
        if (errno == EAGAIN || errno == EACCES)
            return PCS_LOCK_BUSY;
        if (errno != EINTR) /* File systems answer ENOSYS, ENOLCK, EINVAL or 524. */
            return PCS_LOCK_UNSUPPORTED;
    }
    return PCS_LOCK_HELD;
}

void pcs_file_unlock(int fd, int byte)
{
    fcntl(fd, F_OFD_SETLK,
          &(struct flock){.l_type = F_UNLCK, .l_whence = SEEK_SET, .l_start = byte, .l_len = 1});
}

static bool has_local_option(char *options)
{
    static const char *const local[] = {"localflock", "nolock", "local_lock=all",
                                        "local_lock=posix", NULL};

    for (const char *option; (option = strsep(&options, " ,\n"));) {
        if (pcs_is_among(option, local))
            return true;
    }
    return false;
}

bool pcs_file_lock_is_local(int fd, const char *mount_table)
{
    struct stat status;
    FILE *in = fstat(fd, &status) == 0 ? fopen(mount_table, "re") : NULL;
    char device[32], *line = NULL;
    size_t capacity = 0;
    bool is_local = false;

    if (!in)
        return false;
    snprintf(device, sizeof device, " %u:%u ", major(status.st_dev), minor(status.st_dev));
    while (!is_local && getline(&line, &capacity, in) > 0)
        is_local = strstr(line, device) && has_local_option(strrchr(line, ' '));
    free(line);
    fclose(in);
    return is_local;
}
