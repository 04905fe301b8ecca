"""Reads the tables of docs/algorithms/catalogue.md."""
import re

from commands import SOURCE


def rows_with(heading):
    """Returns the rows of all tables that have this column, each as a list of its cells."""
    rows = []
    page = (SOURCE / "docs/algorithms/catalogue.md").read_text()
    for table in re.findall(r"(?m)(?:^\|.*\n)+", page):
        head, _, *body = ([cell.strip() for cell in line.split("|")[1:-1]]
                          for line in table.splitlines())
        rows += body if heading in head else []
    assert rows, f"no table has the column {heading}"
    return rows
