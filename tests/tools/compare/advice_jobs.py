"""Draws small jobs for compare, and restates them as scenarios whose runs give the true figures."""
import random
from pathlib import Path
from statistics import fmean
from types import SimpleNamespace

import commands

STEPS = 192  # As many as compare draws.
NODE_RANKS = {"fat-tree": (1, 2, 4), "cray-xc": (1,), "h100-ndr": (8,), "gh200-ss11": (4,)}
WHOLE = {"buckets": 1, "overlap": False, "in_turn": False}
DELAYS = {"rare": {"distribution": "bernoulli", "probability": 0.01, "value": "200ms"},
          "steady": commands.lognormal("60ms", 0.05)}


def draw(seed):
    """A pause is part of the logged times, and a delay stands beside them in the scenario."""
    pick = random.Random(seed).choice
    j = SimpleNamespace(seed=seed, cluster=pick(list(NODE_RANKS)), gpus=pick([1, 1, 2, 4]))
    j.node = pick(NODE_RANKS[j.cluster])
    j.replicas = pick([4, 6]) * max(j.node // j.gpus, 1)
    j.times = pick(["drawn", "drawn", "trace", "log"])
    j.delay = pick([None, None, "rare", "steady"]) if j.times != "log" else None
    j.slow = pick(["none", "times", "number", "name", *["delay"] * (j.times == "drawn")])
    if j.times == "log" and j.cluster != "fat-tree":  # A preset cannot take slow hosts.
        j.slow = pick(["none", "times"])
    j.factor, j.sigma, j.bytes = pick([1.5, 3]), pick([0.03, 0.15]), pick([4 << 20, 128 << 20])
    if j.node >= 4 and j.cluster != "fat-tree" and j.bytes > 4 << 20:
        j.bytes = pick([j.bytes, 4 << 30])  # Only so much is not hidden on GPUs.
    j.axes = pick(["dp,tp", "dp,tp", "dp,pp", "pp,dp", None]) if j.gpus > 1 else None
    if j.times == "log" and j.gpus > 1:
        j.axes = j.axes or "dp,tp"
    is_replayed = j.times != "drawn" and not j.delay
    if is_replayed and j.slow != "none" and j.axes and (j.gpus > j.node or j.axes == "pp,dp"):
        j.slow = "times"  # A slow host would count among the replicas' hosts, and not the GPUs'.
    j.hosts = pick([None, None, "reversed", "cyclic"])
    if j.times == "log" or (j.hosts == "cyclic" and j.gpus > j.node):
        j.hosts = None
    j.stated = pick([1, 1, 1, 2, 0.5]) if j.axes != "pp,dp" else 1  # --ranks replaces this size.
    j.pauses = is_replayed and j.stated >= 1 and (j.axes or j.gpus == 1) and pick([False, True])
    # A layout merges delays into the times, in which only outliers are recognised as pauses.
    j.buckets = 1 if j.axes and (j.delay == "steady" or j.slow == "delay") else pick([1, 4])
    j.rule = pick([None, "solo", "quorum 75%", "local-sgd", "backup-workers late=accumulate"])
    return j


def trace(name, times):
    rows = (f"{r},{t},{s:.12g}\n" for r, row in enumerate(times) for t, s in enumerate(row))
    Path(name).write_text("rank,step,seconds\n" + "".join(rows))
    return {"distribution": "trace", "file": name}


def stages_of(j):
    return j.gpus if "pp" in (j.axes or "") else 1


def host_name(j, number):
    return f"nid{number}" if j.cluster == "cray-xc" else f"node-{number}"


def write_hosts(j, name, numbers):
    Path(name).write_text("\n".join(host_name(j, number) for number in numbers))
    return name


def place(j, ranks):
    """Returns the host of each rank."""
    share, together = max(j.node * ranks // (j.replicas * j.gpus), 1), ranks // j.replicas
    if j.hosts == "cyclic":
        return [rank // together % (ranks // share) for rank in range(ranks)]
    return [(ranks - 1 - rank) // share for rank in range(ranks)]


def logged_times(j, slow, has_pauses):
    chance = random.Random(j.seed)

    def time_s(gpu):
        work_s, is_paused = chance.lognormvariate(0, j.sigma) / 10, chance.random() < 0.005
        return work_s * (j.factor if (slow, gpu) == ("times", 1) else 1) + (
            0.5 if is_paused and has_pauses else 0)
    gpus = int(j.replicas * j.stated) * j.gpus
    return [[time_s(gpu) for _ in range(STEPS)] for gpu in range(gpus)]


def workload_of(j, slow, has_stalls):
    compute, delays = commands.lognormal("100ms", j.sigma), [DELAYS[j.delay]] if j.delay else []
    extra = {"distribution": "where", "ranks": 1,
             "of": commands.lognormal(f"{50 * j.factor}ms", j.sigma)}
    if j.times != "drawn":
        compute = trace(f"{slow}-{has_stalls}.csv", logged_times(j, slow, j.pauses and has_stalls))
        compute.update({"copies": "aligned"} if j.stated < 1 else {})
    elif slow == "times":
        compute = {"distribution": "sum", "of": [compute, extra]}
    delays += [extra] * (slow == "delay")
    if not (delays and has_stalls):
        return {"compute": compute}
    return {"compute": compute,
            "delay": {"distribution": "sum", "of": delays} if delays[1:] else delays[0]}


def describe(j, slow, has_stalls=True):
    """Returns the scenario, with a rank per GPU if it gets --layout, and otherwise per replica."""
    ranks = j.replicas * j.gpus if j.axes else j.replicas
    platform = {"model" if j.cluster == "fat-tree" else "preset": j.cluster,
                "ranks_per_node": j.node}
    if slow in ("number", "name"):
        platform.update({"slow_hosts": 1} if slow == "number" else
                        {"slow_host_names": host_name(j, 2)}, slow_factor=j.factor)
    if j.hosts:
        platform["placement_file"] = write_hosts(j, "job.hosts", place(j, ranks))
    return {"format": 2, "seed": 1 if j.times == "log" else j.seed, "steps": STEPS, "warmup": 0,
            "ranks": ranks, "replica_gpus": j.replicas * j.gpus // ranks, "platform": platform,
            "placement": "file" if j.hosts else "block",
            "workload": workload_of(j, slow, has_stalls),
            "collective": {"kind": "sync", "bytes": j.bytes, "buckets": j.buckets,
                           "overlap": j.buckets > 1, "in_turn": j.buckets > 1}}


def combine(j, times):
    """Returns the times of the replicas, and those of a balanced one in each step."""
    stages = stages_of(j)
    batches = 4 * stages
    balanced = [fmean(step) * (1 + (stages - 1) / batches) for step in zip(*times)]
    if not j.axes:
        return times, balanced
    replicas = (times[r::j.replicas] if j.axes == "pp,dp" else times[r * j.gpus:(r + 1) * j.gpus]
                for r in range(j.replicas))
    return [[max(step) + (stages > 1) * (sum(step) - max(step)) / batches for step in zip(*members)]
            for members in replicas], balanced


def replaying(j, job, name, times, work):
    """Returns a job without slow hosts whose replicas take these times, and stall beyond `work`."""
    platform = {key: value for key, value in job["platform"].items() if "slow" not in key}
    if j.hosts and j.axes:  # A replica that fills several nodes counts as one host.
        hosts = (host // max(j.gpus // j.node, 1) for host in place(j, job["ranks"])[::j.gpus])
        platform["placement_file"] = write_hosts(j, "replicas.hosts", hosts)
    stalls = [[max(all_s - work_s, 0) for all_s, work_s in zip(*rows)] for rows in zip(times, work)]
    workload = {"per": "replica", "compute": trace(f"{name}-work.csv", work),
                "delay": trace(f"{name}-stalls.csv", stalls)}
    if stages_of(j) > 1:  # Only the last micro-batch overlaps.
        workload["backward_share"] = 2 / 3 / (5 * stages_of(j) - 1)
    return {**job, "ranks": j.replicas, "replica_gpus": j.gpus, "platform": platform,
            "workload": workload}
