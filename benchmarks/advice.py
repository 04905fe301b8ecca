"""Reads the advice of `pcollsim compare`, for the benchmarks that test its promise."""
import csv
import subprocess
from pathlib import Path
from typing import NamedTuple

CODE_STARTS = ("pcoll_torch.", "from torch.")


class Advice(NamedTuple):
    headline: str
    code: str = ""  # It is empty if no rule is advised.
    gain: float = 0  # in percent
    cells: str = ""  # the rule and its gain with the interval, for a Markdown table


def ask_compare(directory: Path) -> Advice:
    """Compare the recording `times` in the directory without options, and keep the answer there."""
    lines = subprocess.run(["pcollsim", "compare", str(directory / "times"), "-o", str(directory)],
                           check=True, capture_output=True, text=True).stdout.splitlines()
    start = next((i for i, line in enumerate(lines) if line.startswith(CODE_STARTS)), None)
    if start is None:
        return Advice(lines[0])
    with (directory / "compare.csv").open() as file:
        advised = next(row for row in csv.DictReader(file) if row["role"] == "advised")
    gain, low, high = (100 * float(advised[f"more_steps{end}"]) for end in ("", "_low", "_high"))
    return Advice(lines[0], "\n".join(lines[start:]), gain,
                  f"`{advised['rule']}` | {gain:.1f} % ({low:.0f} to {high:.0f})")
