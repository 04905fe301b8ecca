"""Checks every metric of a report, for every kind with every key.

Usage: metrics.py [I/N | KIND...], where I/N selects one of N shards.
PCS_SEED=N tries only a sample of the keys, with other random times, and no speedups.
"""
import os
import sys
import zlib

import checks
from jobs import kind_named
from product import Catalogue
from rows import COMBINATIONS, KINDS, ROWS
from tally import Tally, open_subject, select
from variants import Variant

SEED = os.environ.get("PCS_SEED", "")
SAMPLE_PERIOD = 8


def draw_variants(subject):
    """Yields the plain job, and the job of each key that has an effect.

    A hash draws the sample and the seeds, so that a new row does not change them for the others.
    """
    yield Variant.of(subject, subject.job, {}, SEED or 1)
    for row in ROWS + COMBINATIONS:
        draw = zlib.crc32(f"{SEED} {subject.kind.name} {row.key} {row.value}".encode())
        if SEED and draw % SAMPLE_PERIOD:
            continue
        cell = subject.cell_of(row)
        if cell.after.code == 0 and cell.after.digest != cell.before.digest:
            yield Variant.of(subject, cell.job, cell.override, draw // SAMPLE_PERIOD % 1000)


def main(operands):
    catalogue, tally = Catalogue(), Tally()
    selected = checks.OF_METRICS if SEED else checks.OF_METRICS + checks.OF_SPEEDUPS
    for name in select([kind.name for kind in KINDS], operands):
        with open_subject(catalogue, kind_named(name)) as subject:
            for variant in draw_variants(subject):
                tally.run(name, selected, variant)
    return tally.finish()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
