#!/usr/bin/env python3
"""Writes the logs of 4 ranks on a slow network, their summaries, and their own times as own.csv."""
import json
import os
import random

random.seed(1)
own = [[round(30 * (1 + 5 * (rank == 2) + 0.2 * random.random()), 3) for rank in range(4)]
       for step in range(40)]
with open("own.csv", "w") as file:
    print("rank,step,seconds", file=file)
    for step, times in enumerate(own):
        for rank, time in enumerate(times):
            print(rank, step, time / 1000, sep=",", file=file)
os.makedirs("logs", exist_ok=True)
for rank in range(4):
    with open(f"logs/rank{rank}.csv", "w") as file:
        print("rank,step,throughput_samp_s,comm_ms,step_ms", file=file)
        for step, times in enumerate(own):
            whole = max(times) + 345
            print(rank, step, round(32000 / whole, 2), round(whole - times[rank], 3),
                  round(whole, 3), sep=",", file=file)
    with open(f"logs/rank{rank}_summary.json", "w") as file:
        json.dump({"rank": rank, "total_compute_time": sum(row[rank] for row in own) / 1000}, file)
