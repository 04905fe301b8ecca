/*
 * Byte-range locks on regular files. NFS passes these to its server, whereas a lock on a directory
 * stays on one host. A lock ends when its descriptor is closed or its process dies.
 */
#ifndef PCS_STORE_FILE_LOCK_H
#define PCS_STORE_FILE_LOCK_H

enum pcs_lock_result {
    PCS_LOCK_HELD,
    PCS_LOCK_BUSY,       /**< another process holds it */
    PCS_LOCK_UNSUPPORTED /**< the file system cannot lock */
};

enum pcs_lock_mode {
    PCS_LOCK_TRY,        /**< exclusive, without waiting */
    PCS_LOCK_WAIT,       /**< exclusive */
    PCS_LOCK_WAIT_SHARED /**< also turns an exclusive lock into a shared one */
};

/** Lock one byte of a file that is open for reading and writing. */
enum pcs_lock_result pcs_file_lock(int fd, int byte, enum pcs_lock_mode mode);
void pcs_file_unlock(int fd, int byte);

#define PCS_MOUNT_TABLE "/proc/self/mountinfo"

/**
 * @param mount_table  PCS_MOUNT_TABLE, or a file in its format
 * @return whether the file is on a shared file system whose locks other hosts do not see: Lustre
 *         with `localflock`, or NFS with `nolock` or `local_lock`
 */
bool pcs_file_lock_is_local(int fd, const char *mount_table);

#endif
