#!/usr/bin/env python3
"""Measures what PCOLL_DELAYS adds to the time and memory of a run with sleeps, under SMPI."""
import argparse
import os
import subprocess
import tempfile
from pathlib import Path
from statistics import median


def write_table(ranks: int, steps: int) -> None:
    """These are the times for which tests/bindings/mpi/delayed.c sleeps by hand."""
    with open("delays.csv", "w") as out:
        out.write("rank,step,seconds\n")
        for rank in range(ranks):
            for step in range(steps):
                microseconds = 1000 + (rank + 3) * (step + 7) * 7919 % 2**32 % 9001
                out.write(f"{rank},{step},{microseconds / 1e6}\n")


def measure(command: list[str], variables: dict[str, str]) -> tuple[float, float, list[str]]:
    """Returns the processor seconds, the peak memory in MiB and the clocks of the ranks."""
    with open("clocks", "w") as out:
        child = subprocess.Popen(command, stdout=out, env={**os.environ, **variables})
        _, status, usage = os.wait4(child.pid, 0)
    if status != 0:
        raise SystemExit("smpirun failed")
    return (usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024,
            sorted(Path("clocks").read_text().splitlines()))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=lambda name: Path(name).resolve())
    parser.add_argument("--ranks", type=int, default=1024)
    parser.add_argument("--steps", type=int, default=8, help="of the run; the table has 1,024")
    parser.add_argument("--pairs", type=int, default=3)
    options = parser.parse_args()
    ranks = str(options.ranks)
    command = ["smpirun", "-np", ranks, "-platform", "net.xml", "-hostfile", "hosts.txt",
               "--log=root.thres:warning", f"{options.build}/tests/library/library_delayed-smpi"]
    os.environ.update(RULE="solo", STEPS=str(options.steps))
    with tempfile.TemporaryDirectory() as directory:
        os.chdir(directory)
        subprocess.run([options.build / "pcollsim", "platform", "cray-xc", "--ranks", ranks,
                        "-o", "net.xml", "--hostfile", "hosts.txt"], check=True)
        write_table(options.ranks, max(options.steps, 1024))
        pairs = [(measure(command, {"BY_HAND": "1"}),
                  measure(command, {"PCOLL_DELAYS": "delays.csv"})) for _ in range(options.pairs)]
    for hand, table in pairs:
        print(f"sleeps: {hand[0]:.2f} s, {hand[1]:.0f} MiB; table: {table[0]:.2f} s, "
              f"{table[1]:.0f} MiB; equal clocks: {hand[2] == table[2]}")
    print(f"median ratios: {median(table[0] / hand[0] for hand, table in pairs):.3f} in time, "
          f"{median(table[1] / hand[1] for hand, table in pairs):.3f} in memory")


if __name__ == "__main__":
    main()
