"""Sets and reads ACLs without setfacl, and holds the cases that every writer of files must pass."""
import errno
import os
import stat
import struct
import tempfile
import unittest
from pathlib import Path

ACCESS, DEFAULT = "system.posix_acl_access", "system.posix_acl_default"


def acl(owner, colleague, group, others, colleagues=1):
    """Returns an ACL with these rights, whose mask is what setfacl computes."""
    entries = [(1, owner, -1), *((2, colleague, 5000 + i) for i in range(colleagues)),
               (4, group, -1), (16, colleague | group, -1), (32, others, -1)]
    return struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)


def set_acl(path, name, value):
    try:
        os.setxattr(path, name, value)
    except OSError as error:
        if error.errno != errno.ENOTSUP:
            raise
        raise unittest.SkipTest("the file system has no ACLs") from None


def permissions(path):
    status = os.stat(path)
    acls = {name: os.getxattr(path, name) for name in os.listxattr(path) if "acl" in name}
    return stat.filemode(status.st_mode), status.st_gid, acls


def other_group():
    """Returns a group that we may give to a file. It is our own only if we have no other."""
    groups = [4321] if os.geteuid() == 0 else os.getgroups()
    return next((group for group in groups if group != os.getegid()), os.getegid())


class FileRules:
    """For a test case whose method replace(path, *launcher) writes a file in a new process."""

    def shared_file(self, value):
        Path("table.csv").touch()
        set_acl("table.csv", ACCESS, value)
        return permissions("table.csv")

    def test_a_file_keeps_its_acl_and_its_group(self):
        self.shared_file(acl(6, 6, 0, 0))
        os.chown("table.csv", -1, other_group())
        before = permissions("table.csv")
        self.replace("table.csv")
        self.assertEqual(permissions("table.csv"), before)

    def test_a_file_keeps_an_acl_that_is_larger_than_a_page(self):
        with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:  # ext4 has room for 4 KiB.
            path = Path(folder, "table.csv")
            path.touch()
            set_acl(path, ACCESS, acl(6, 6, 0, 0, colleagues=2000))
            before = permissions(path)
            self.replace(path)
            self.assertEqual(permissions(path), before)

    def test_entries_that_were_removed_do_not_come_back(self):
        Path("table.csv").touch(0o640)
        before = permissions("table.csv")
        set_acl(".", DEFAULT, acl(7, 7, 0, 0))
        self.replace("table.csv")
        self.assertEqual(permissions("table.csv"), before)

    def test_a_file_is_private_if_its_acl_cannot_be_copied(self):
        self.shared_file(acl(6, 6, 0, 4))
        self.replace("table.csv", "env", "ASAN_OPTIONS=verify_asan_link_order=0",
                     f"LD_LIBRARY_PATH={os.environ['PCS_BUILD']}/tests/helpers",
                     "LD_PRELOAD=libno_new_acls.so")
        self.assertEqual(permissions("table.csv")[0], "-rw-------")

    def test_another_group_gains_nothing_and_the_colleagues_lose_nothing(self):
        if os.geteuid() != 0:
            self.skipTest("only root can give a file to a group of which it is no member")
        self.shared_file(acl(6, 6, 6, 4))
        os.chown("table.csv", -1, other_group())
        self.replace("table.csv", "setpriv", "--bounding-set=-chown", "--clear-groups")
        self.assertEqual(permissions("table.csv"),
                         ("-rw-rw-r--", os.getegid(), {ACCESS: acl(6, 6, 4, 4)}))
