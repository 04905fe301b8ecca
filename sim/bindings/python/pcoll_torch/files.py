"""Reading CSV files with precise errors, and writing files without destroying the user's."""
import csv
import io
import math
import os
import secrets
import stat
from contextlib import suppress
from pathlib import Path
from typing import Iterator, Sequence, Union

PathLike = Union[str, "os.PathLike[str]"]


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


def write_atomically(path: Path, text: str) -> None:
    """Replace a file, which passes on its permissions. Process ids can repeat in containers."""
    mode = path.stat().st_mode if path.exists() else None
    if mode is not None and not mode & stat.S_IWUSR:
        raise PermissionError(f"will not replace {path}: it is read-only")
    temporary = path.with_name(f".{path.name}.{secrets.token_hex(4)}.tmp")
    temporary.touch(0o666 if mode is None else 0o600, exist_ok=False)
    try:
        temporary.write_text(text, encoding="utf-8")
        if mode is not None:
            with suppress(OSError):  # Some file systems have no permissions.
                temporary.chmod(stat.S_IMODE(mode))
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)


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
