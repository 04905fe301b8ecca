#!/usr/bin/env python3
"""Writes the whole steps and the calls of a job of 4 ranks, and its own times as own.csv."""
import random

random.seed(1)
own = [[round(100 * (1 + 0.3 * (rank == 2) + 0.2 * random.random()), 3) for rank in range(4)]
       for step in range(40)]
for name, header, cells in [
        ("own.csv", "seconds", lambda time, whole: [time / 1000]),
        ("steps.csv", "step_ms", lambda time, whole: [round(whole, 3)]),
        ("calls.csv", "op,gpu_ms", lambda time, whole: ["all_reduce", round(whole - time, 3)])]:
    with open(name, "w") as file:
        print("rank,step," + header, file=file)
        for step, times in enumerate(own):
            for rank, time in enumerate(times):
                print(rank, step, *cells(time, max(times) + 2), sep=",", file=file)
