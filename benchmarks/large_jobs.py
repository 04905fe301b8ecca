#!/usr/bin/env python3
"""Prints the error of `rounds` beside `built-in` on short runs of the study of large jobs."""
import argparse
import csv
import subprocess
from pathlib import Path

STUDY = Path(__file__).resolve().parent.parent / "workloads/studies/large-jobs.yaml"
KINDS = ["majority", "solo", "pipe-sgd"]
Rows = dict[str, dict[str, str]]


def run(program: str, file: Path, machine: str) -> dict[tuple[str, str], Rows]:
    """Returns the rows of each network and size, by kind."""
    folder = file.with_name(machine)
    subprocess.run([program, "sweep", file, "--machine", machine, "-o", folder, "-q",
                    "--set=steps=12", "--set=warmup=1"], check=True, stdout=subprocess.DEVNULL)
    jobs: dict[tuple[str, str], Rows] = {}
    for row in csv.DictReader((folder / "results.csv").read_text().splitlines()):
        jobs.setdefault((row["network"], row["ranks"]), {})[row["kind"]] = row
    return jobs


def speedup(rows: Rows, kind: str) -> float:
    return float(rows[kind]["goodput"]) / float(rows["sync"]["goodput"])


def describe_errors(exact: Rows, model: Rows, kind: str) -> str:
    """Returns the error of the speedup, and that of the mean staleness in steps."""
    percent = 100 * (speedup(model, kind) / speedup(exact, kind) - 1)
    steps = float(model[kind]["staleness_mean"]) - float(exact[kind]["staleness_mean"])
    return f"{percent:+z.1f} % ({steps:+z.2f})"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("folder", type=Path, help="keeps the runs, which take some minutes")
    options = parser.parse_args()
    options.folder.mkdir(exist_ok=True)
    file = options.folder / "short.yaml"
    file.write_text(STUDY.read_text().replace("repeat: 3", "repeat: 1"))
    exact, model = (run(options.program, file, machine) for machine in ("built-in", "rounds"))
    print("| network | ranks |", " | ".join(KINDS), "|\n|---|--:|--:|--:|--:|")
    for job, rows in exact.items():
        errors = " | ".join(describe_errors(rows, model[job], kind) for kind in KINDS)
        print(f"| {job[0]} | {int(job[1]):,} | {errors} |")


if __name__ == "__main__":
    main()
