#!/usr/bin/env python3
"""Measures large runs on the machine `rounds`, and reports of one, beside another build.

    benchmarks/rows.py build/pcollsim OTHER_BUILD/pcollsim [PAIRS]

Each line gives the median processor times of three alternating pairs, including gnuplot's, and the
median of their ratios. It fails if the two programs write different traces or figures. Columns and
metrics that only one program writes are not compared, and neither is the wording of reports.
"""
import filecmp
import resource
import shutil
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path

from accuracy import read

JOB = """format: 2
ranks: 1024
steps: 256
platform: {preset: edr-fat-tree}
placement: random
collective: {kind: solo, bytes: 16MiB}
workload: {compute: {distribution: lognormal, median: 10ms, sigma: 0.3}}
"""
SIZES = {"256 x 256, 16 buckets": "ranks=256 collective.buckets=16",
         "1,024 x 256": "",
         "4,096 x 1,024, summary": "ranks=4096 steps=1024 output.trace=summary placement=block"}
KINDS = {"sync": "", "solo": "", "majority": "", "quorum": "collective.arrivals=50%"}
REPORTS: dict[str, list[str]] = {
    "table": [], "page": ["--format", "html"], "plots": ["--plots", "out"]}
RUN = ["run", "../job.yaml", "--machine", "rounds"]


class Build:
    """A program with its own directory, in which `out` and `stdout` are its latest outputs."""

    def __init__(self, program: str, directory: Path):
        self.program = Path(program).resolve()
        self.directory = directory
        self.out = directory / "out"
        directory.mkdir()

    def run(self, arguments: list[str]) -> float:
        """Returns the processor time in seconds."""
        shutil.rmtree(self.out, ignore_errors=True)
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        with open(self.directory / "stdout", "wb") as stdout:
            result = subprocess.run([self.program, *arguments], cwd=self.directory, stdout=stdout,
                                    stderr=subprocess.PIPE, text=True, check=False)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        if result.returncode != 0:
            sys.exit(f"{self.program} failed: {result.stderr}")
        return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime

    def summary(self) -> dict[str, str]:
        row = read(self.out / "summary.csv")[0]
        return {name: cell for name, cell in row.items()
                if name != "caveats" and not name.endswith("_revision")}

    def metrics(self) -> dict[str, str]:
        self.run(["report", "../stored", "--format", "csv", "--detail"])
        return {f"{row['metric']} {column}": row[column]
                for row in read(self.directory / "stdout")
                for column in ("value", "ci_low", "ci_high")}


def differing_cells(new: dict[str, str], old: dict[str, str]) -> list[str]:
    return [name for name in old if name in new and new[name] != old[name]]


def differing_files(new: Build, old: Build) -> list[str]:
    names = {path.name for path in old.out.glob("*.csv")} - {"summary.csv", "report.csv"}
    _, different, missing = filecmp.cmpfiles(new.out, old.out, names, shallow=False)
    return different + missing


def measure(name: str, new: Build, old: Build, arguments: list[str], pairs: int) -> None:
    times = [(new.run(arguments), old.run(arguments)) for _ in range(pairs)]
    new_s, old_s = map(statistics.median, zip(*times))
    speedup = statistics.median(other / this for this, other in times)
    print(f"{name:34}{new_s:9.2f}{old_s:10.2f}{speedup:9.2f}", flush=True)


def compare(new: Build, old: Build, pairs: int) -> list[str]:
    """Prints the times, and returns the outputs that differ."""
    differences = []
    print(f"{'job':34}{'this, s':>9}{'other, s':>10}{'speedup':>9}")
    for size, size_keys in SIZES.items():
        for kind, kind_keys in KINDS.items():
            keys = f"collective.kind={kind} {kind_keys} {size_keys}".split()
            name = f"{size}, {kind}"
            measure(name, new, old, [*RUN, "-o", "out", *(f"--set={key}" for key in keys)], pairs)
            found = differing_files(new, old) + differing_cells(new.summary(), old.summary())
            differences += [f"{name}: {what}" for what in found]
    old.run([*RUN, "-o", "../stored"])
    for name, options in REPORTS.items():
        measure(f"report of 1,024 x 256, {name}", new, old, ["report", "../stored", *options],
                pairs)
    found = differing_files(new, old) + differing_cells(new.metrics(), old.metrics())
    return differences + [f"report: {what}" for what in found]


def main() -> None:
    pairs = sys.argv[3] if len(sys.argv) == 4 else "3"
    if len(sys.argv) not in (3, 4) or not pairs.isdecimal() or int(pairs) == 0:
        sys.exit(__doc__)
    with tempfile.TemporaryDirectory() as work:
        Path(work, "job.yaml").write_text(JOB)
        differences = compare(Build(sys.argv[1], Path(work, "new")),
                              Build(sys.argv[2], Path(work, "old")), int(pairs))
    if differences:
        sys.exit("\n  ".join(["These outputs differ:", *differences]))
    print("The traces and figures are equal.")


if __name__ == "__main__":
    main()
