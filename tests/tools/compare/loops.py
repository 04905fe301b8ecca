"""Makes recordings of loops with collectives of their own, and of the other kinds of job."""
import json
import random
from pathlib import Path

SITE = "/home/a/train.py:41"
COLUMNS = ("rank,step,compute_s,wait_s,round,taken_round,first_bucket_s,run,synchronized,"
           "replica_wait_s,collective_s")


def draw_stalls(ranks=4, steps=160, seed=1):
    """A step takes 0.32 s, or 1.92 s with probability 0.2."""
    draws = random.Random(seed)
    return [[0.32 + 1.6 * (draws.random() < 0.2) + 0.005 * draws.random() for _ in range(ranks)]
            for _ in range(steps)]


def write_loop(name, times, joins=(), sum_s=0.002, cost_s=0, early_s=None, members=1, **manifest):
    """The steps in `joins` run a collective that takes `cost_s`, and `sum_s` sums the gradients.

    The collective opens its step, unless `early_s` gives the part of a time that precedes it.
    A `cost_s` is paid in all steps if the job has a trainer. Replicas have `members` ranks.
    """
    ranks, directory = len(times[0]), Path(name)
    keys = {"format": 1, "rule": "ddp", "ranks": ranks, "gradient_bytes": 4000, "hosts": 1,
            "device": "cpu", "backend": "gloo", "run": 123456789, "job": "ddp", "trainer": "",
            "layout": f"dp={ranks}", "subgroups": False, "sharded_optimizer": False,
            "collectives": {SITE: len(joins)} if joins else {}, "other_collectives": bool(joins),
            **manifest}
    directory.mkdir(parents=True)
    (directory / "recording.yaml").write_text("".join(
        f"{key}: {json.dumps(value, ensure_ascii=False)}\n" for key, value in keys.items()
        if value is not None), encoding="utf-8")
    files = [[COLUMNS] for _ in range(ranks)]
    for step, work in enumerate(times):
        own = [max(work[rank - rank % members:][:members]) for rank in range(ranks)]
        runs = step in joins or keys["trainer"]
        before = [early_s(seconds) if runs and early_s else 0 for seconds in own]
        inside = [max(before) - seconds + cost_s if runs else 0 for seconds in before]
        end = max(map(sum, zip(own, inside))) + sum_s
        for rank, rows in enumerate(files):
            rows.append(f"{rank},{step},{own[rank]:.6f},{end - own[rank]:.6f},{step},{step},"
                        f"{own[rank]:.6f},123456789,{int(step in joins)},"
                        f"{own[rank] - work[rank]:.6f},{inside[rank]:.6f}")
    for rank, rows in enumerate(files):
        (directory / f"rank-{rank}.csv").write_text("\n".join(rows) + "\n")
    return name


def quorum_gain(times, barriers, quorum):
    """The gain of a quorum on a network that takes no time, from the protocol's definition."""
    clocks = [0] * len(times[0])
    for step, row in enumerate(times):
        if step in barriers:
            clocks = [max(clocks)] * len(clocks)
        arrivals = [clock + seconds for clock, seconds in zip(clocks, row)]
        end = sorted(arrivals)[-1 if step % 32 == 31 else quorum - 1]
        clocks = [max(arrival, end) for arrival in arrivals]
    return sum(map(max, times)) / max(clocks) - 1
