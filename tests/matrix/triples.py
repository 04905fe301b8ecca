"""Applies the checks of the matrix to random triples of keys, on a random kind and preset.

Usage: triples.py [I/N | SEED...], where I/N selects one of N shards.
"""
import random
import sys

import checks
from product import Catalogue
from rows import GPUS, KINDS, PRESETS, ROWS
from tally import Tally, open_subject, select

SEEDS = range(12 * len(KINDS))


def draw_triple(subject, generator, rows=ROWS):
    """Returns three cells that each have an effect alone, and that can be stated together."""
    triple = []
    for row in generator.sample(rows, len(rows)):
        if not subject.allows(subject.with_context(subject.job, row), row.key):
            continue
        cell = subject.cell_of(row)
        if cell.after.code == 2 or cell.after.digest == cell.before.digest:
            continue
        if subject.product.run(join(subject, triple + [cell])).code != 2:
            triple.append(cell)
        if len(triple) == 3:
            break
    return triple


def join(subject, cells, without=None):
    """Returns the job with the contexts and the values of the cells, except for one value."""
    job = subject.job
    for cell in cells:
        job = subject.with_context(job, cell.row)
    return {**job, **{cell.key: cell.value for cell in cells if cell is not without}}


def cells_of(subject, triple):
    """Each key in turn overrides a job that has the other two."""
    for cell in triple:
        job = join(subject, triple, without=cell)
        if subject.product.run(job).code != 2 and job.get(cell.key) == cell.job.get(cell.key):
            yield subject.cell_in(job, cell.row)


def main(operands):
    catalogue, tally = Catalogue(), Tally()
    for seed in map(int, select(SEEDS, operands)):
        generator = random.Random(seed)
        kind = KINDS[seed % len(KINDS)]
        # The kind mpi refuses GPU clusters.
        preset = generator.choice([one for one in PRESETS
                                   if (kind.name, one.model) != ("mpi", GPUS)])
        with open_subject(catalogue, kind, preset) as subject:
            cells = list(cells_of(subject, draw_triple(subject, generator)))
            tally.run(seed, checks.OF_CELLS, subject, cells)
    return tally.finish()


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
