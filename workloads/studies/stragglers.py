#!/usr/bin/env python3
"""Makes the table of docs/guides/delays.md, and a picture of each cause.

    stragglers.py DIR

Runs the sweep `stragglers` in DIR, or resumes it. Then writes DIR/table.md, and for each cause
DIR/straggler-NAME.png with the compute times of its first run. PCOLLSIM names the program; the
default is the one in build, or else the installed one.
"""
import csv
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Dict, List, Union

Row = Dict[str, str]

DATA = Path(__file__).resolve().parents[2]
SWEEP = DATA / "workloads/sweeps/stragglers.yaml"
PLOT = DATA / "analysis/plots/compute_times.gp"
BUILT = DATA / "build/pcollsim"
PROGRAM = os.environ.get("PCOLLSIM") or (BUILT if BUILT.exists() else "pcollsim")


def pcollsim(*arguments: Union[str, Path]) -> str:
    """Returns the standard output. Messages are shown only after a failure."""
    result = subprocess.run([PROGRAM, *arguments], capture_output=True, encoding="utf-8")
    if result.returncode != 0:
        sys.stderr.write(result.stderr)
        sys.exit(result.returncode)
    return result.stdout


def gain(speedup: Row) -> str:
    value, low, high = (100 * (float(speedup[key]) - 1) for key in ("value", "ci_low", "ci_high"))
    return f"{value:.1f} % ({low:.1f} to {high:.1f})"


def table(report: List[Row]) -> str:
    groups = {(row["name"], row["kind"], row["metric"]): row for row in report if not row["run_id"]}
    lines = ["| cause | step of sync | gain of majority | gain of solo |", "|---|--:|--:|--:|"]
    for name in dict.fromkeys(name for name, _, _ in groups):
        goodput = groups[name, "sync", "goodput"]
        step_ms = 1000 * int(goodput["ranks"]) / float(goodput["value"])
        gains = (gain(groups[name, kind, "speedup_goodput"]) for kind in ("majority", "solo"))
        lines.append(f"| {name} | {step_ms:.0f} ms | {' | '.join(gains)} |")
    return "\n".join(lines) + "\n"


def draw(run_id: str, picture: Path) -> None:
    """A sweep keeps no steps, so the run is repeated."""
    with tempfile.TemporaryDirectory() as scratch:
        scenario, run = Path(scratch, "scenario.yaml"), Path(scratch, "run")
        scenario.write_text(pcollsim("sweep", SWEEP, "--scenario", run_id), "utf-8")
        pcollsim("run", scenario, "-o", run)
        subprocess.run(["gnuplot", "-e", "formats='png'", "-c", PLOT, run / "steps.csv", picture],
                       check=True)


def make_gallery(folder: Path) -> None:
    pcollsim("sweep", SWEEP, "-o", folder)
    report = list(csv.DictReader(pcollsim("report", folder, "--format", "csv").splitlines()))
    (folder / "table.md").write_text(table(report), "utf-8")
    first_runs = {row["name"]: row["run_id"] for row in reversed(report) if row["run_id"]}
    for name, run_id in first_runs.items():
        draw(run_id, folder / f"straggler-{name}")
    print(f"The table and {len(first_runs)} pictures are in {folder}.")


def main() -> int:
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        print("usage: stragglers.py DIR", file=sys.stderr)
        return 2
    try:
        make_gallery(Path(sys.argv[1]))
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"stragglers.py: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
