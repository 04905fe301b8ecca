#!/usr/bin/env python3
"""Prints how well allreduce times are predicted with default costs, and after a fit.

    benchmarks/predictions.py build/pcollsim

These are tables of docs/evidence/network-models.md. benchmarks/data/README.md has the sources.
"""
import json
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from accuracy import DATA, Keys, Row, argument_parser, print_table, read, run
from networks import LARGE_BYTES, spread

PLATFORMS = json.loads((DATA / "predictions.json").read_text("utf-8"))
LIBRARIES = {"cpu": "MPI", "gpu": "NCCL"}
HUGE_BYTES = 32 << 20
SIZES = {"below 1 MiB": range(LARGE_BYTES), "1 to 16 MiB": range(LARGE_BYTES, HUGE_BYTES),
         "from 32 MiB": range(HUGE_BYTES, sys.maxsize),
         "all from 1 MiB": range(LARGE_BYTES, sys.maxsize)}


def scenario(row: Row) -> Keys:
    per_node = int(row["ranks_per_node"])
    platform = PLATFORMS[f"{row['machine']} {row['device']}"]
    return {"ranks": int(row["nodes"]) * per_node, "steps": 1, "warmup": 0,
            "platform": {**platform, "ranks_per_node": per_node},
            "collective": {"kind": "sync", "bytes": int(row["bytes"])},
            "output": {"trace": "summary"}}


def ratio(program: str, row: Row, *options: str) -> float:
    """The simulated time over the measured one."""
    [summary] = run(program, scenario(row), options=options)["summary"]
    column = "sim_time_s" if row["statistic"] == "slowest" else "latency_mean_s"
    return 1e6 * float(summary[column]) / float(row["time_us"])


def print_defaults(program: str, rows: list[Row]) -> None:
    ratios = [(row, ratio(program, row)) for row in rows]
    table = []
    for device, library in LIBRARIES.items():
        for name, sizes in SIZES.items():
            own = [found for row, found in ratios
                   if row["device"] == device and int(row["bytes"]) in sizes]
            table.append([library, name, len(own), sum(found < 1 for found in own),
                          f"{median(max(found, 1 / found) for found in own):.1f}"])
    print_table(["library", "size"], ["times", "simulated too fast", "typical factor"], table)


def fitted_ratio(program: str, row: Row, benchmark: Row) -> float:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "job.yaml").write_text(json.dumps(scenario(row)))
        Path(folder, "osu.txt").write_text(
            "# OSU MPI Allreduce Latency Test\n# Size       Avg Latency(us)\n"
            f"{benchmark['bytes']} {benchmark['time_us']}\n")
        printed = subprocess.run(
            [program, "platform", "job.yaml", "--fit", "osu.txt", "--benchmark-nodes",
             benchmark["nodes"]], cwd=folder, text=True, capture_output=True, check=True).stdout
    [line] = [line for line in printed.splitlines() if line.startswith("costs: ")]
    return ratio(program, row, "--set", line.replace(": ", "=", 1))


def job_of(row: Row, divisor: int = 1) -> tuple[object, ...]:
    return row["machine"], int(row["nodes"]) / divisor, row["ranks_per_node"], row["bytes"]


def print_fits(program: str, rows: list[Row]) -> None:
    large = [row for row in rows if row["device"] == "cpu" and int(row["bytes"]) >= LARGE_BYTES]
    benchmarks = {job_of(row): row for row in large if int(row["nodes"]) >= 4}
    table = []
    for divisor in 2, 4, 8:
        errors = [100 * abs(fitted_ratio(program, row, benchmarks[job_of(row, divisor)]) - 1)
                  for row in large if job_of(row, divisor) in benchmarks]
        table.append([f"1/{divisor}", len(errors), spread(errors)])
    print_table(["benchmark's share of the job's nodes"], ["times", "error after the fit"], table)


def main() -> None:
    program = argument_parser(__doc__).parse_args().program
    rows = read(DATA / "predictions.csv")
    print_defaults(program, rows)
    print_fits(program, rows)


if __name__ == "__main__":
    main()
