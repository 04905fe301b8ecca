"""Checks that no format cuts a text at a fixed length, as "%.60s" does.

A name that is cut can read as another name. Build the sentence in a struct pcs_string instead.
Run this in the root of the source tree.
"""
import re
import sys
from pathlib import Path

# These take a fixed number of digits from a hash or from the id of a run.
HASHES = {"sim/tools/compare/schedules.c", "sim/sweep/previous_table.c"}


def find_cuts():
    for top in "analysis", "platforms", "sim", "workloads":
        for source in sorted(Path(top).rglob("*.[ch]")):
            for number, line in enumerate(source.read_text("utf-8").splitlines(), 1):
                if re.search(r"%-?\d*\.\d+s", line) and str(source) not in HASHES:
                    yield f"{source}:{number}: this format cuts a text: {line.strip()}"


sys.exit("\n".join(find_cuts()) or 0)
