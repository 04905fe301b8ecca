"""On a sample of the cells, the other machines agree with built-in, warn or refuse."""
import zlib

from jobs import accepted
from outcome import fault, sound

# Each machine has its relative tolerance, and takes one of so many cells.
MACHINES = (("rounds", 0.05, 3), ("smpi", 1e-4, 20))


def judge(product, cell, machine, tolerance):
    other = product.run(cell.job, cell.override, machine)
    if other.code == 2:
        return sound(f"{machine} refuses")
    if other.code:
        return fault(f"{machine} fails", cell.key, cell.job, other.messages)
    error = other.step_s / cell.after.step_s - 1
    if abs(error) < tolerance:
        return sound(f"{machine} agrees")
    if "approximate" in other.summary["caveats"].split() or "machine" in other.messages:
        return sound(f"{machine} warns")
    return fault(f"{machine} differs", cell.key, cell.job, error)


def check_cells(subject, cells):
    """A hash draws the sample, so that a new row does not change it for the others."""
    if subject.kind.name == "mpi":  # It always runs under SMPI.
        return
    for cell in accepted(cells):
        draw = zlib.crc32(f"{sorted(cell.job.items())} {cell.key}".encode())
        if cell.after.digest != cell.before.digest and cell.after.step_s > 0:
            yield from (judge(subject.product, cell, machine, tolerance)
                        for machine, tolerance, period in MACHINES if draw % period == 0)
