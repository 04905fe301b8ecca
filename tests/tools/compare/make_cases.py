#!/usr/bin/env python3
"""make_cases.py DIRECTORY writes the logs that cases.sh compares, as rank,step,seconds.

NAME-all.csv is the whole job of which NAME.csv has the first ranks: both must give the same answer.
"""
import math
import os
import random
import sys


def job(seed, ranks, steps, median, sigma, change=lambda x, rank, step: x):
    """Lognormal times, as [rank][step], each passed through `change`."""
    g = random.Random(seed)
    return [[change(median * math.exp(g.gauss(0, sigma)), r, t) for t in range(steps)]
            for r in range(ranks)]


def cases():
    g = random.Random(0)
    level = [math.exp(g.gauss(0, 0.25)) for _ in range(200)]
    phase = [g.randrange(40) for _ in range(32)]
    yield "even", job(1, 32, 192, 1, 0.02)
    yield "uneven", job(2, 32, 192, 1, 0.12)
    for seed, (name, sigma, change) in enumerate([
        ("checkpoint", 0.02, lambda x, r, t: x + 5 * (t % 50 == 49)),
        ("rank0-saves", 0.02, lambda x, r, t: x + 5 * (t % 50 == 49 and r == 0)),
        ("lengths", 0.02, lambda x, r, t: x * level[t]),
        ("warm-up", 0.02, lambda x, r, t: x * (20, 4, 2, 1.5, 1.2, 1)[min(t, 5)]),
        ("independent", 0.15, lambda x, r, t: x),
    ], 3):
        times = job(seed, 64, 200, 0.5, sigma, change)
        yield name, times[:8]
        yield name + "-all", times
    yield "one-stall", job(8, 32, 100, 0.5, 0.02, lambda x, r, t: x + 30 * ((r, t) == (5, 60)))
    yield "long", job(9, 16, 10000, 0.5, 0.02,  # the file system is busy for 1,000 steps
                      lambda x, r, t: x + (g.expovariate(2) if 4000 <= t < 5000 else 0))
    yield "gc", job(11, 32, 200, 0.5, 0.02, lambda x, r, t: x + 0.3 * (t % 40 == phase[r]))
    yield "gc-together", job(11, 32, 200, 0.5, 0.02, lambda x, r, t: x + 0.3 * (t % 40 == 0))
    times = list(map(max, *job(10, 8, 200, 0.5, 0.15)))  # each rank reads its clock a little late
    lags = [[g.expovariate(50) for _ in range(201)] for _ in range(8)]
    yield "whole-steps", [[x + lag[t + 1] - lag[t] for t, x in enumerate(times)] for lag in lags]
    times = job(12, 64, 192, 1, 0.1)
    yield "shards", times
    yield "shards-replicas", [list(map(max, *times[r:r + 8])) for r in range(0, 64, 8)]


def nccl_tests(ranks=32, bus=30e9):
    """Lines as all_reduce_perf prints them, of a made-up cluster."""
    for r in range(ranks):
        yield (f"#  Rank {r:2} Group  0 Pid {100 + r:6} on node{r // 8} "
               f"device  {r % 8} [0x1{r % 8}] NVIDIA A100\n")
    yield "#" + "out-of-place".rjust(62) + "in-place".rjust(30) + "\n"
    yield "#       size       count   type  redop  root"
    yield "      time   algbw   busbw #wrong" * 2 + "\n"
    yield "#        (B)  (elements)                    "
    yield "      (us)  (GB/s)  (GB/s)       " * 2 + "\n"
    factor = 2 * (ranks - 1) / ranks
    for size in (1 << i for i in range(3, 34)):
        us = 150 + factor * size / bus * 1e6
        figures = f"{us:10.1f}{size / us / 1e3:8.2f}{factor * size / us / 1e3:8.2f}      0"
        yield f"{size:12}{size // 4:12}  float    sum    -1{figures * 2}\n"


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    os.makedirs(sys.argv[1], exist_ok=True)
    with open(f"{sys.argv[1]}/nccl.txt", "w") as out:
        out.writelines(nccl_tests())
    for name, times in cases():
        with open(f"{sys.argv[1]}/{name}.csv", "w") as out:
            out.write("rank,step,seconds\n")
            for r, own in enumerate(times):
                out.writelines(f"{r},{t},{x:.5f}\n" for t, x in enumerate(own))
