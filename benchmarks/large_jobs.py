#!/usr/bin/env python3
"""Prints the error of `rounds` beside `built-in` on short runs of the study of large jobs."""
import argparse
import subprocess
from pathlib import Path

from accuracy import Row, print_table, read

STUDY = Path(__file__).resolve().parent.parent / "workloads/studies/large-jobs.yaml"
KINDS = ["majority", "solo", "pipe-sgd"]
Rows = dict[str, Row]


def run(program: str, file: Path, machine: str) -> dict[tuple[str, str], Rows]:
    """Returns the rows of each network and size, by kind."""
    folder = file.with_name(machine)
    subprocess.run([program, "sweep", file, "--machine", machine, "-o", folder, "-q",
                    "--set=steps=12", "--set=warmup=1"], check=True, stdout=subprocess.DEVNULL)
    jobs: dict[tuple[str, str], Rows] = {}
    for row in read(folder / "results.csv"):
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
    print_table(["network"], ["ranks", *KINDS],
                ([network, f"{int(ranks):,}",
                  *(describe_errors(rows, model[network, ranks], kind) for kind in KINDS)]
                 for (network, ranks), rows in exact.items()))


if __name__ == "__main__":
    main()
