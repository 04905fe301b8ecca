#!/usr/bin/env python3
"""Measures how sparse runs and training runs grow with the ranks.

    benchmarks/growth.py build/pcollsim

Each line is the ratio of a large run to a small one, beside its target. It is the median of five
pairs of runs. Times are processor times of the whole process, and memory is its peak resident size.
"""
import json
import re
import resource
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

REPEATS = 5
Scenario = dict[str, object]


class Cost(NamedTuple):
    seconds: float
    mib: float


def sparse(kind: str, ranks: int) -> Scenario:
    return {"ranks": ranks, "steps": 4, "collective": {"kind": kind, "elements": 1000000}}


def training(ranks: int) -> Scenario:
    return {"ranks": ranks, "steps": 50, "collective": {"kind": "sync"},
            "train": {"model": "softmax", "batch": 320}}


# The name, the large and the small run, and the targets for the fields of Cost.
CASES: list[tuple[str, Scenario, Scenario, dict[str, float]]] = [
    ("topka, 80 / 10 ranks", sparse("topka", 80), sparse("topka", 10), {"seconds": 16, "mib": 9}),
    ("oktopk / gtopk, 72 ranks", sparse("oktopk", 72), sparse("gtopk", 72), {"mib": 2}),
    ("training with sync, 48 / 4 ranks", training(48), training(4), {"seconds": 3.5}),
]


def children_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def run(program: str, scenario: Scenario, work: Path) -> Cost:
    file, result = work / "job.yaml", work / "result"
    file.write_text(json.dumps(scenario))
    before = children_s()
    subprocess.run([program, "run", str(file), "-q", "--force", "-o", str(result)], check=True,
                   stdout=subprocess.DEVNULL)
    seconds = children_s() - before
    peak = re.findall(r"memory_bytes: (\d+)", (result / "manifest.yaml").read_text())
    return Cost(seconds, int(peak[0]) / 2**20)


def main() -> None:
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(f"{'case':33} {'unit':7} {'large':>8} {'small':>8} {'ratio':>6} {'target':>6}")
    with tempfile.TemporaryDirectory() as work:
        for name, large, small, targets in CASES:
            pairs = [[run(sys.argv[1], scenario, Path(work)) for scenario in (large, small)]
                     for _ in range(REPEATS)]
            for unit, target in targets.items():
                values = [[getattr(cost, unit) for cost in pair] for pair in pairs]
                high, low = (statistics.median(column) for column in zip(*values))
                ratio = statistics.median(a / b for a, b in values)
                print(f"{name:33} {unit:7} {high:8.3f} {low:8.3f} {ratio:6.1f} {target:6.1f}",
                      flush=True)


if __name__ == "__main__":
    main()
