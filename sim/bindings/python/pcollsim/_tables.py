"""Reads pcollsim's CSV tables, with or without pandas."""
from __future__ import annotations

import csv
import io
import re
from typing import TYPE_CHECKING, Any

from . import Error

if TYPE_CHECKING:
    from pandas import DataFrame

# Their cells may look like numbers or like missing values: 1e5, 007, NA.
TEXT_COLUMNS = frozenset({"name", "run_id", "kind", "schedule", "caveats", "network", "machine",
                          "collective.policy", "grace_from"})


def to_text(cell: str) -> str:
    """Removes the apostrophe that protects a text from spreadsheets."""
    return re.sub(r"^'(?='*[-=+@])", "", cell)


def to_number(cell: str) -> Any:
    for convert in int, float:
        try:
            return convert(cell)
        except ValueError:
            pass
    return to_text(cell) or None


def read_rows(table: bytes) -> list[dict[str, Any]]:
    return [{name: to_text(cell) if name in TEXT_COLUMNS else to_number(cell)
             for name, cell in row.items()}
            for row in csv.DictReader(io.StringIO(table.decode(errors="replace")))]


def read_frame(table: bytes, *more_text: str) -> DataFrame:
    try:
        import pandas
    except ImportError as error:
        raise Error("a DataFrame needs pandas (`pip install pandas`); without it, use "
                    "`run.summary`, or the CSV files in the result's `path`") from error
    columns = next(csv.reader(io.TextIOWrapper(io.BytesIO(table), "utf-8", "replace")))
    texts = TEXT_COLUMNS.union(more_text).intersection(columns)
    return pandas.read_csv(
        io.BytesIO(table), converters=dict.fromkeys(texts, to_text), keep_default_na=False,
        na_values={name: [""] for name in columns if name not in texts},
        float_precision="round_trip", low_memory=False)
