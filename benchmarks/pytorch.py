"""Benchmarks of pcoll_torch with four real ranks on loopback. Run them on an idle machine.

    export PYTHONPATH=build/python PATH="build:$PATH"
    python3 benchmarks/pytorch.py prediction   # real throughput against `pcollsim compare`
    python3 benchmarks/pytorch.py overhead     # step time without imbalance against plain DDP
"""
import argparse
import csv
import os
import random
import statistics
import subprocess
import tempfile
import time
from pathlib import Path
from typing import Any, Callable, Sequence

import torch
import torch.distributed
from torch.nn.parallel import DistributedDataParallel

import pcoll_torch

dist: Any = torch.distributed

RANKS, WARMUP, LAYERS = 4, 3, 6
RULES = ["sync", "solo", "majority", "quorum 50%", "quorum 75%"]
WIDTHS = {"88 kB": 60, "25 MB": 1020}
BLOCK_STEPS = 32  # the default sync_period, so that each block ends with all ranks level


class Job:
    """A DDP model with its training loop, in which sleeping stands in for the work of a GPU."""

    def __init__(self, width: int) -> None:
        self.model = DistributedDataParallel(
            torch.nn.Sequential(*(torch.nn.Linear(width, width) for _ in range(LAYERS))))
        self.optimizer = torch.optim.SGD(self.model.parameters(), lr=1e-3)
        self.batch = torch.randn(4, width)

    def train(self, sleeps: Sequence[float]) -> None:
        for seconds in sleeps:
            time.sleep(seconds)
            self.optimizer.zero_grad()
            self.model(self.batch).square().mean().backward()
            self.optimizer.step()

    def time_block(self) -> float:
        dist.barrier()
        start = time.perf_counter()
        self.train([0.05] * BLOCK_STEPS)
        dist.barrier()
        return (time.perf_counter() - start) / BLOCK_STEPS


def measure_overhead(directory: Path, blocks: int) -> None:
    """Alternate between the variants, so that a change in the machine's load affects all."""
    for size, width in WIDTHS.items():
        rules = ("sync", "solo", "quorum 50%")
        jobs = {name: Job(width) for name in ("plain DDP", "record", *rules)}
        handles: list[Any] = [pcoll_torch.attach(jobs[rule].model, rule) for rule in rules]
        handles.append(pcoll_torch.record(jobs["record"].model, directory / "times"))
        for job in jobs.values():
            job.train([0] * WARMUP)
        samples = [{name: job.time_block() for name, job in jobs.items()} for _ in range(blocks)]
        for handle in handles:
            handle.close()
        for name in jobs if dist.get_rank() == 0 else ():
            ratios = [sample[name] / sample["plain DDP"] for sample in samples]
            step_ms = 1000 * statistics.median(sample[name] for sample in samples)
            print(f"{size}  {name:12}{step_ms:6.1f} ms per step  {statistics.median(ratios):.3f} "
                  f"times plain DDP ({min(ratios):.3f} to {max(ratios):.3f})", flush=True)


def record_rules(directory: Path, blocks: int) -> None:
    """Record plain DDP and each rule, all with the same sleeps."""
    generator = random.Random(dist.get_rank())
    sleeps = [generator.uniform(0.05, 0.3) for _ in range(WARMUP + blocks * BLOCK_STEPS)]
    for rule in ("ddp", *RULES):
        job = Job(WIDTHS["88 kB"])
        handle: Any = (pcoll_torch.record(job.model, directory / rule) if rule == "ddp" else
                       pcoll_torch.attach(job.model, rule, record=directory / rule))
        job.train(sleeps)
        handle.close()
    if dist.get_rank() == 0:
        own_s = [float(row["compute_s"]) for row in read_csv(directory / "ddp/rank-0.csv")]
        excess_s = statistics.fmean(own_s) - statistics.fmean(sleeps[WARMUP:])
        print(f"Recorded own time exceeds the sleeps by {1000 * excess_s:.1f} ms on average.")


def read_csv(path: Path) -> list[dict[str, str]]:
    with path.open() as file:
        return list(csv.DictReader(file))


def run_rank(rank: int, body: Callable[[Path, int], None], directory: Path, blocks: int) -> None:
    dist.init_process_group("gloo", store=dist.FileStore(str(directory / "rendezvous"), RANKS),
                            rank=rank, world_size=RANKS)
    body(directory, blocks)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("benchmark", choices=["prediction", "overhead"])
    parser.add_argument("--blocks", type=int, default=6, help="blocks of 32 steps (default: 6)")
    arguments = parser.parse_args()
    os.environ["GLOO_SOCKET_IFNAME"] = "lo"
    torch.set_num_threads(1)
    body = record_rules if arguments.benchmark == "prediction" else measure_overhead
    processes: Any = torch.multiprocessing
    with tempfile.TemporaryDirectory() as name:
        directory = Path(name)
        processes.start_processes(run_rank, (body, directory, arguments.blocks), nprocs=RANKS,
                                  start_method="fork")
        if arguments.benchmark == "prediction":
            measured = [f"--measured={directory / rule}" for rule in RULES]
            subprocess.run(["pcollsim", "compare", str(directory / "ddp"), "--rules",
                            ",".join(RULES), *measured, "--platform", "h100-ndr", "-o",
                            str(directory / "answer")], check=True)


if __name__ == "__main__":
    main()
