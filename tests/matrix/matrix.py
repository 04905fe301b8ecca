"""Tries every kind with every key, and every cluster preset with every key of the platform.

Usage: matrix.py [I/N | KIND_OR_PRESET...], where I/N selects one of N shards.
"""
import sys

import checks
from jobs import kind_named
from product import Catalogue
from rows import COMBINATIONS, KINDS, PRESETS, ROWS
from tally import Tally, open_subject, select


def main(operands):
    catalogue, tally = Catalogue(), Tally()
    presets = {preset.name: preset for preset in PRESETS}
    for name in select([one.name for one in KINDS + PRESETS], operands):
        preset = presets.get(name)
        with open_subject(catalogue, kind_named("sync" if preset else name), preset) as subject:
            cells = [subject.cell_of(row) for row in ROWS + COMBINATIONS
                     if row.is_of_platform == bool(preset)]
            tally.run(name, checks.OF_CELLS, subject, cells)
            tally.run(name, checks.OF_PRESET if preset else checks.OF_KIND, subject)
    return tally.finish()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
