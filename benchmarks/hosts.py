"""Does the printed line deliver its gain? Runs DDP jobs on test hosts with shaped links.

    export PYTHONPATH=build/python PATH="build:$PATH"
    python3 benchmarks/hosts.py        # about ten minutes, on an idle machine

Each job is recorded, `pcollsim compare` is asked without options, and the job runs again with the
same sleeps and the printed code.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple, Optional

from advice import ask_compare

BED = Path(__file__).resolve().parents[1] / "tests" / "hosts"
MEDIAN_S = 0.2
PAYLOAD_SHARE = 1448 / 1514  # of an Ethernet frame


class Job(NamedTuple):
    hosts: int
    communication: float  # the allreduce as a share of the median compute time
    stalls: str

    @property
    def mbit(self) -> int:
        return 100 if self.communication < 0.5 else 40

    @property
    def gradient_bytes(self) -> int:
        sent = self.communication * MEDIAN_S * PAYLOAD_SHARE * self.mbit * 1e6 / 8
        return round(sent * self.hosts / (2 * (self.hosts - 1)) / 16) * 16


JOBS = [Job(4, 0.1, "before"), Job(4, 0.1, "inside"), Job(4, 0.5, "inside"), Job(4, 1.5, "before"),
        Job(8, 0.1, "inside"), Job(8, 0.5, "before"), Job(8, 0.5, "inside"), Job(8, 1.5, "inside")]


def measure_step(job: Job, seed: int, code: str, directory: Path) -> float:
    paths = os.environ.get("PYTHONPATH", "").split(os.pathsep)
    environment = dict(os.environ, OMP_NUM_THREADS="1",
                       PYTHONPATH=os.pathsep.join(map(os.path.abspath, paths)))
    subprocess.run(["bash", str(BED / "bed.sh"), str(job.hosts), str(job.mbit), sys.executable,
                    "-B", str(BED / "job.py"), "result.json", code, f"--bytes={job.gradient_bytes}",
                    f"--median={MEDIAN_S}", f"--stalls={job.stalls}", f"--seed={seed}"],
                   cwd=directory, env=environment, check=True)
    return float(json.loads((directory / "result.json").read_text())["step_s"])


def run_job(job: Job, seed: int, directory: Path) -> Optional[float]:
    """Print the job's row. Return the error of the real speedup, or None if no code is advised."""
    plain_s = measure_step(job, seed, "pcoll_torch.record(model, 'times')", directory)
    advice = ask_compare(directory)
    label = f"| {job.hosts} | {100 * job.communication:.0f} % | {job.stalls} |"
    if not advice.code:
        print(f"{label} {advice.headline} | | | |", flush=True)
        return None
    real = 100 * (plain_s / measure_step(job, seed, advice.code, directory) - 1)
    error = (100 + real) / (100 + advice.gain) - 1
    print(f"{label} {advice.cells} | {real:.1f} % | {100 * error:+.1f} % |", flush=True)
    return error


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keep", type=Path, help="a new directory for the recordings and answers")
    keep = parser.parse_args().keep
    print("| hosts | communication | stalls | advised | promised gain | real gain | error of the "
          "speedup |\n|--:|--:|---|---|--:|--:|--:|", flush=True)
    errors = []
    with tempfile.TemporaryDirectory() as scratch:
        for number, job in enumerate(JOBS, 1):
            directory = Path(keep or scratch, f"job-{number}").absolute()
            directory.mkdir(parents=True)
            error = run_job(job, number, directory)
            errors += [] if error is None else [100 * abs(error)]
    print(f"\nThe error is {statistics.mean(errors):.1f} % on average and "
          f"{max(errors):.1f} % at worst.")


if __name__ == "__main__":
    main()
