"""Inside bed.sh: a DDP job with one rank per test host, in which sleeping stands in for computing.

    job.py OUTPUT CODE [--bytes N] ...

CODE is Python that runs before the loop, such as the line that `pcollsim compare` prints. OUTPUT
receives the step time from a clock of its own. Equal seeds give equal sleeps under any CODE.
"""
import argparse
import contextlib
import ctypes
import json
import multiprocessing
import os
import random
import socket
import time
from pathlib import Path

import torch
import torch.distributed as dist
from torch.nn.parallel import DistributedDataParallel

import pcoll_torch

WARMUP, BUCKETS = 3, 4
CLONE_NEWNET, CLONE_NEWUTS = 0x40000000, 0x04000000
RANKS = int(os.environ["PCS_BED_HOSTS"])


def enter_host(rank):
    """Move this forked process to its host, so that PyTorch is imported only once."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open(f"/run/netns/h{rank}") as namespace:
        if libc.setns(namespace.fileno(), CLONE_NEWNET) or libc.unshare(CLONE_NEWUTS):
            raise OSError(ctypes.get_errno(), f"cannot enter h{rank}")
    socket.sethostname(f"h{rank}")
    os.setsid()  # Linux shares busy cores between process groups of this kind first.


def join_job(rank, **options):
    dist.init_process_group("gloo", "tcp://h0:29500", rank=rank, world_size=RANKS, **options)


def start_ranks(body, *arguments):
    with contextlib.suppress(ImportError):
        __import__("torch._dynamo")  # DDP would import it in every rank.
    context = multiprocessing.get_context("fork")
    ranks = [context.Process(target=body, args=(rank, *arguments)) for rank in range(RANKS)]
    for process in ranks:
        process.start()
    return ranks


class SleepUntil(torch.autograd.Function):
    """A layer whose gradient is ready at a given time."""

    @staticmethod
    def forward(context, value, weights, ready):
        context.size, context.ready = weights.numel(), ready
        return value.clone()

    @staticmethod
    def backward(context, gradient):
        time.sleep(max(0, context.ready - time.monotonic()))
        return gradient, torch.full((context.size,), context.ready % 1), None


class Sleeper(torch.nn.Module):
    """Has one layer per bucket. The buckets are ready during the second half of a step."""

    def __init__(self, size):
        super().__init__()
        self.layers = torch.nn.ParameterList(
            torch.nn.Parameter(torch.zeros(size // 4 // BUCKETS)) for _ in range(BUCKETS))

    def forward(self, seconds, before=0, inside=0):
        value, start = torch.zeros(()), time.monotonic() + before
        for number, weights in enumerate(self.layers):
            stall = inside if number < BUCKETS - 1 else 0
            ready = start + stall + seconds * (1 - number / (BUCKETS - 1) / 2)
            value = SleepUntil.apply(value, weights, ready)
        return value


def make_model(size):
    cap = int(0.9 * size / BUCKETS)
    dist._DEFAULT_FIRST_BUCKET_BYTES = cap  # PyTorch 1.13 would put 1 MiB into the first bucket.
    return DistributedDataParallel(Sleeper(size), bucket_cap_mb=cap / 2**20)


def run_rank(rank, options):
    enter_host(rank)
    join_job(rank)
    model = make_model(options.bytes)
    names = {"pcoll_torch": pcoll_torch, "model": model, "rank": rank,
             "optimizer": torch.optim.SGD(model.parameters(), lr=1)}
    exec(options.code, names)
    draws = random.Random(1000 * options.seed + rank)
    for step in range(WARMUP + options.steps):
        if step == WARMUP:
            start = time.monotonic()
        seconds = options.median * draws.lognormvariate(0, options.sigma)
        stall = options.median if draws.random() < options.stall_share else 0
        model.zero_grad()
        model(seconds, **{options.stalls: stall}).backward()
        names["optimizer"].step()
    own_step_s, results = (time.monotonic() - start) / options.steps, [None] * RANKS
    checksum = sum(each.double().sum().item() for each in model.parameters())
    dist.all_gather_object(results, (own_step_s, checksum))
    if rank == 0:
        options.output.write_text(json.dumps({
            "step_s": max(step_s for step_s, _ in results),
            "weights_are_equal": len({total for _, total in results}) == 1}))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("output", type=Path)
    parser.add_argument("code")
    parser.add_argument("--stalls", choices=("before", "inside"), default="before")
    for name, default in {"bytes": 400000, "steps": 64, "seed": 1, "median": 0.2, "sigma": 0.2,
                          "stall-share": 0.06}.items():
        parser.add_argument(f"--{name}", type=type(default), default=default)
    ranks = start_ranks(run_rank, parser.parse_args())
    for process in ranks:
        process.join()
    raise SystemExit(any(process.exitcode for process in ranks))


if __name__ == "__main__":
    main()
