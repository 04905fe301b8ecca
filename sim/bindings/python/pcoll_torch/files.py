"""Reading CSV files with precise errors, and writing files without destroying the user's."""
import csv
import errno
import io
import math
import os
import secrets
import stat
from contextlib import suppress
from pathlib import Path
from typing import Iterator, Sequence, Union

PathLike = Union[str, "os.PathLike[str]"]

_POSIX_ACL, _NFS4_ACL = "system.posix_acl_access", "system.nfs4_acl"
_ACL_GROUP_OBJ = 4


def check_replaceable(path: Path, marker: str) -> None:
    """Raise FileExistsError unless `path` is absent, is empty, or has `marker` near its start."""
    if not path.exists():
        return
    if path.is_file():
        with path.open("rb") as file:
            start = file.read(2048)
        if not start or marker.encode() in start:
            return
    raise FileExistsError(f"{path} was not written by pcoll_torch and would be replaced; choose "
                          "another directory")


def make_directory(path: Path) -> None:
    """Create a directory and its parents, or the directory to which a link leads."""
    path.parent.mkdir(parents=True, exist_ok=True)
    _follow(path).mkdir(exist_ok=True)


def write_atomically(path: Path, text: str) -> None:
    """Replace a file by the rules of sim/base/system/output_file.c."""
    target = _follow(path)
    is_new = not os.path.lexists(target)
    if target.is_file() and not target.stat().st_mode & stat.S_IWUSR:
        raise PermissionError(f"will not replace {path}: it is read-only")
    if not is_new and not stat.S_ISREG(target.lstat().st_mode):
        with open(_open_in_place(target), "w", encoding="utf-8") as file:
            file.write(text)
        return
    # Process ids can repeat in containers.
    draft = target.with_name(f".{target.name}.{secrets.token_hex(4)}.tmp")
    descriptor = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if is_new else 0o600)
    try:
        with open(descriptor, "w", encoding="utf-8") as file:
            with suppress(OSError):  # The draft stays private, or there is nothing to inherit.
                _inherit(draft, target)
            file.write(text)
            file.flush()
            os.fsync(descriptor)
        draft.replace(target)
    finally:
        draft.unlink(missing_ok=True)


def _follow(path: Path) -> Path:
    """Return where the links at the end of `path` lead. Those of /proc name open files."""
    while path.is_symlink() and not path.parent.resolve().is_relative_to("/proc"):
        with suppress(FileNotFoundError):
            path.stat()  # This raises if the system refuses to follow the link.
        path = path.parent / path.readlink()
    return path


def _open_in_place(path: Path) -> int:
    with suppress(FileNotFoundError):
        if path.is_symlink() and path.samefile(f"/proc/self/fd/{path.name}"):
            return os.dup(int(path.name))
    return os.open(path, os.O_WRONLY | os.O_APPEND)


def _inherit(draft: Path, old: Path) -> None:
    """Pass on the owner, the mode and the ACL. Another group must not gain access."""
    status = old.stat()
    for owner in -1, status.st_uid:  # Only root can keep the owner.
        with suppress(OSError):
            os.chown(draft, owner, status.st_gid)
    has_group = draft.stat().st_gid == status.st_gid
    of_group = 0o7 if has_group else status.st_mode & 0o7
    if acl := _read_acl(old, _POSIX_ACL):
        for entry in range(4, len(acl), 8):  # An entry starts with its tag and its rights.
            if acl[entry] == _ACL_GROUP_OBJ:
                acl[entry + 2] &= of_group
        os.setxattr(draft, _POSIX_ACL, acl)
    elif has_group and (acl := _read_acl(old, _NFS4_ACL)):
        os.setxattr(draft, _NFS4_ACL, acl)
    else:
        if _read_acl(draft, _POSIX_ACL):  # It comes from the directory's default ACL.
            os.removexattr(draft, _POSIX_ACL)
        draft.chmod(status.st_mode & (0o707 | of_group << 3))


def _read_acl(path: Path, name: str) -> bytearray:
    try:
        return bytearray(os.getxattr(path, name) if hasattr(os, "getxattr") else b"")
    except OSError as error:
        if error.errno not in (errno.ENODATA, errno.ENOTSUP):
            raise
        return bytearray()


def read_text(path: Path) -> str:
    return path.read_text(encoding="utf-8-sig", errors="replace")


class Row:
    """A line of a CSV file that reports a bad field with its position."""

    def __init__(self, path: Path, line: int, fields: dict[str, str]) -> None:
        self._path, self._line, self.fields = path, line, fields

    def error(self, column: str, expected: str) -> ValueError:
        return ValueError(f"{self._path}:{self._line}: {column} {self.fields[column]!r}: expected "
                          f"{expected}")

    def number(self, column: str) -> float:
        try:
            value = float(self.fields[column].replace(",", "."))
        except ValueError:
            value = math.nan
        if not math.isfinite(value):
            raise self.error(column, "a number")
        return value

    def integer(self, column: str, minimum: int) -> int:
        value = self.number(column)
        if not value.is_integer() or value < minimum or "," in self.fields[column]:
            raise self.error(column, f"a whole number of at least {minimum}")
        return int(value)


def parse_csv(path: Path, text: str, columns: Sequence[str]) -> Iterator[Row]:
    """Yield the rows of `text`, the content of `path`, which a spreadsheet may have saved."""
    delimiter = max(",;\t", key=text.lstrip().partition("\n")[0].count)
    reader = csv.reader(io.StringIO(text, newline=None), delimiter=delimiter, skipinitialspace=True)
    lines = filter(any, ([field.strip() for field in line] for line in reader))
    try:
        header = [name.lower() for name in next(lines, [])]
        for column in columns:
            if header.count(column) != 1:
                raise ValueError(f"{path}:{reader.line_num or 1}: expected one column {column!r}")
        for fields in lines:
            if len(fields) != len(header):
                raise ValueError(f"{path}:{reader.line_num}: expected {len(header)} fields, found "
                                 f"{len(fields)}")
            yield Row(path, reader.line_num, dict(zip(header, fields)))
    except csv.Error as error:
        raise ValueError(f"{path}:{reader.line_num}: {error}") from None
