"""Edits results as a user would, or so that they look like those of an earlier release."""
import csv
import re
from pathlib import Path

from commands import read


def rewrite(path, change):
    """Replaces each row, including the header, by change(number, cells)."""
    with open(path) as file:
        rows = list(csv.reader(file))
    with open(path, "w") as file:
        csv.writer(file, lineterminator="\n").writerows(change(*row) for row in enumerate(rows))


def make_table_old(path, first_missing="network_revision"):
    """Removes a column and all later ones. By default, those of release 1.2.0 remain."""
    end = list(read(path)[0]).index(first_missing)
    rewrite(path, lambda _, cells: cells[:end])


def mark_release(folder, release):
    """Lets a result folder pass for one of a release before 2.0.0."""
    edit(f"{folder}/manifest.yaml", r"(?m)^program: .*", f"program: '{release}'")
    column = list(read(f"{folder}/summary.csv")[0]).index("network_revision")
    rewrite(f"{folder}/summary.csv",
            lambda number, cells: [*cells[:column], "0", *cells[column + 1:]] if number else cells)


def edit(path, pattern, replacement):
    """Replaces all matches of a regular expression, of which there must be at least one."""
    text, matches_n = re.subn(pattern, replacement, Path(path).read_text())
    assert matches_n > 0, text
    Path(path).write_text(text)
