"""The metrics of arrivals follow from the rule and from the times of the calls.

The expected values do not use the column start_s, from which a report counts.
"""
import collections
import math
import re

from outcome import fault, sound
from variants import REMOVED

# The seeds are fixed. With other seeds, one tested job in 100,000 would fail by chance.
P_VALUE_MIN = 1e-5
ROUNDING = 1e-9


def count_of(text, ranks):
    return math.ceil(float(text[:-1]) * ranks / 100) if text.endswith("%") else int(text)


def rule_of(run):
    """Returns the ranks, how many are drawn, and how many of those start a round."""
    ranks, kind = int(run.summary["ranks"]), run.summary["kind"]
    drawn = count_of(run.stored_value("collective.drawn") or "100%", ranks)
    needed = count_of(run.stored_value("collective.arrivals") or "1", drawn)
    if kind == "backup-workers":
        needed = min(needed, drawn - 1)
    return ranks, 1 if kind == "majority" else drawn, needed


def grace_s_of(run):
    return float((run.stored_value("collective.grace") or "0s")[:-1])


def warmup_rounds(run):
    """A parameter server's step has as many updates as use one gradient for each rank."""
    warmup, (ranks, _, needed) = int(run.stored_value("warmup")), rule_of(run)
    if run.summary["kind"] != "parameter-server" or run.stored_value("format").startswith("1"):
        return warmup
    return math.ceil(warmup * ranks / needed)


def partial_rounds(run):
    """Yields each measured partial round's initiator, and the times of its calls by rank."""
    steps = run.table("steps.csv")
    deciding = str(max(int(row["bucket"]) for row in steps))
    calls = collections.defaultdict(dict)
    for row in steps:
        if row["bucket"] == deciding and row["taken_round"] != "-3":
            calls[row["step"]][row["rank"]] = float(row["arrive_s"])
    first = warmup_rounds(run)
    for row in run.table("rounds.csv"):
        if row["bucket"] == deciding and row["initiator"] != "-1" and int(row["round"]) >= first:
            yield row["initiator"], calls[row["round"]]


def possible_arrivals(run, initiator, calls):
    """Only if some but not all ranks are drawn, the trace does not tell the exact number."""
    ranks, drawn, needed = rule_of(run)
    times = sorted(calls.values())
    if run.summary["kind"] == "parameter-server":
        return range(needed, needed + 1)
    if drawn == 1:
        start_s = calls[initiator]
    elif drawn == ranks:
        base_s = times[0 if run.stored_value("collective.grace_from") == "first" else needed - 1]
        start_s = max(times[needed - 1], base_s + grace_s_of(run))
    else:
        return range(needed, (ranks if grace_s_of(run) else ranks - drawn + needed) + 1)
    arrived = sum(time <= start_s for time in times)
    return range(arrived, arrived + 1)


def expected_ranges(run, rounds):
    """Returns the least and the greatest value of each metric."""
    ranks, drawn, needed = rule_of(run)
    possible = [possible_arrivals(run, *one) for one in rounds]
    ranges = {f"arrived_share[arrived={n}]": (
        sum(list(numbers) == [n] for numbers in possible) / len(rounds),
        sum(n in numbers for numbers in possible) / len(rounds)) for n in range(1, ranks + 1)}
    return {**ranges,
            "arrived_mean": [sum(map(end, possible)) / len(rounds) for end in (min, max)],
            "arrived_expected": [needed * (ranks + 1) / (drawn + 1)] * 2,
            "arrived_impossible": (0, 0), "arrived_p_value": (P_VALUE_MIN, 1)}


def judge(variant, machine):
    run = variant.run(machine)
    if run.code == 2:
        return
    values = {name: metric.value for name, metric in variant.metrics(machine).items()
              if name.startswith("arrived_")}
    rounds, what = list(partial_rounds(run)), f"the count on {machine}"
    if variant.subject.kind.waits or not rounds:
        yield (fault(f"{what} is needless", "arrived_mean", variant.settings, values) if values else
               sound("no partial round"))
        return
    for name, (least, most) in expected_ranges(run, rounds).items():
        # A report omits empty classes, and the closed form of a rule that has none.
        value = values.get(name, 0 if name.startswith(("arrived_share", "arrived_mean")) else least)
        if not least - ROUNDING <= value <= most + ROUNDING:
            yield fault(f"{what} is wrong", re.sub(r"=\d+", "", name), variant.settings,
                        f"{name} is {value} instead of {least} to {most}")
    yield sound(f"{what} is checked")


def check_arrivals(variant):
    """Under SMPI, the metrics are those of built-in, which same_metrics checks."""
    free = variant.on_free_network()
    variants = [free]
    if free.allows("collective.overlap") and not variant.subject.kind.waits:
        variants += [free.with_keys(buckets="4", bucket_bytes=REMOVED, overlap="true"),
                     free.with_keys(max_staleness="1")]
    for one in variants:
        for machine in "built-in", "rounds":
            yield from judge(one, machine)
