"""Usage: validation_page.py TABLE...

The validation page summarises the stored validation.csv, and the given tables of `pcollsim
validate` have the stored rows of their experiments.
"""
import csv
import math
import os
import re
import sys
from pathlib import Path

FOLDER = Path(os.environ["PCS_SOURCE"], "docs/evidence")
ROLES = "prediction", "simulated", "revised", "implied", "input"  # The strongest evidence first.


def read(path):
    experiments = {}
    for row in csv.DictReader(Path(path).read_text().splitlines()):
        if row["published"]:
            experiments.setdefault(row["experiment"], []).append(row)
    assert experiments, path
    return experiments


def summarise(rows):
    role = next(role for role in ROLES if any(row["role"] == role for row in rows))
    rows = [row for row in rows if row["role"] == role]
    verdicts = {row["measurement"]: row["reproduced"] == "true" for row in rows}
    worst = max((float(row["deviation"]) for row in rows), key=abs)
    return f"{role} | {sum(verdicts.values())} of {len(verdicts)} | {100 * worst:+.0f} %"


def compare(new, stored):
    """Deviations may differ by 0.05 points, as congested times do between builds."""
    for name in stored.keys() - {"low", "high", "free_messages"}:
        assert new[name] == stored[name] or name.endswith("deviation") and math.isclose(
            float(new[name]), float(stored[name]), abs_tol=5e-4), (name, new, stored)


def main():
    stored = read(FOLDER / "validation.csv")
    shown = dict(re.findall(r"^\| `([\w-]+)` \| [^|]+ \| (\w+ \| \d+ of .*) \|$",
                            (FOLDER / "validation.md").read_text(), re.M))
    expected = {name: summarise(rows) for name, rows in stored.items()}
    assert shown == expected, shown.items() ^ expected.items()
    for path in sys.argv[1:]:
        for name, rows in read(path).items():
            for pair in zip(rows, stored[name], strict=True):
                compare(*pair)


if __name__ == "__main__":
    main()
