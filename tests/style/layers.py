"""Checks that includes point one way. Run it in the root of the source tree.

A directory belongs to the nearest part above it. A part may include only the parts listed for it,
directly or through them.
"""
import graphlib
import re
import sys
from pathlib import Path

USES = {
    "sim/text": [],
    "sim/kinds": [],
    "sim/version": [],
    "sim/pcoll": [],
    "sim/compat": ["sim/text"],
    "sim/rules": ["sim/kinds", "sim/pcoll", "sim/text"],
    "sim/torch": ["sim/rules"],
    "workloads": ["sim/text"],
    "workloads/import": ["workloads"],
    "platforms": ["workloads"],
    "analysis": ["sim/kinds", "sim/text"],
    "sim/train": ["workloads"],
    "sim/machine/mpi": ["sim/pcoll"],
    "sim/machine": ["sim/pcoll", "platforms"],
    "sim/library": ["sim/machine/mpi", "sim/rules"],
    "sim/scenario": ["platforms", "sim/compat", "sim/rules", "sim/train", "sim/version",
                     "workloads/import"],
    "sim/store": ["sim/scenario", "analysis"],
    "sim/compat/stored": ["sim/store"],
    "sim/app/results": ["sim/store"],
    "sim/app/rank": ["sim/app/results"],
    "sim/app/launch": ["sim/app/rank", "sim/machine/mpi"],
    "sim/rounds": ["sim/app/rank", "sim/machine"],
    "sim/app": ["sim/app/launch", "sim/rounds"],
    "sim/compare": ["sim/app"],
    "sim/cli": ["sim/compare", "sim/compat/stored"],
}


def part_of(path):
    return next((str(parent) for parent in Path(path).parents if str(parent) in USES), None)


def problems():
    allowed = {}
    for part in graphlib.TopologicalSorter(USES).static_order():  # This fails on a cycle.
        allowed[part] = {part}.union(*(allowed[used] for used in USES[part]))
        if not Path(part).is_dir():
            yield f"there is no directory {part}"
    for top in "analysis", "platforms", "sim", "workloads":
        for source in sorted(Path(top).rglob("*")):
            if source.suffix not in (".c", ".h", ".cpp"):
                continue
            part = part_of(source)
            for header in re.findall(r'^#include "(.*/.*)"', source.read_text("utf-8"), re.M):
                if part_of(header) not in allowed.get(part, ()):
                    yield f"{source}: {part} must not include {header}"


sys.exit("\n".join(problems()) or 0)
