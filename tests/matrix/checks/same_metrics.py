"""Runs that mean the same have the same metrics, whichever metrics a report prints.

A fault names a metric, such as `lag_mean` or `lag_mean[rank]`, in place of a key.
"""
import math
import re

from outcome import fault, sound
from product import LAZY_SMPI
from variants import REMOVED, BesideSync

BUCKETS = 4
COLUMNS = "on_time_share", "staleness_p99", "words_per_step", "words_bound"
# This share of a step, or of a metric without the unit of time, is taken for equal.
EQUAL = 1e-4

# docs/reference/machines.md states these limits. The first pattern that matches a name applies.
ROUNDS_TOLERANCES = ((r"latency_(p\d+|max)", 0.25), ("latency_mean|idle_fraction", 0.07),
                     ("", 0.01))
ROUNDS_LATENCY_S = 1e-6
CLOSE_CALL_STEP_TIME, CLOSE_CALL_ON_TIME = 0.036, 0.02


def are_equal(name, right, got, step_s):
    if name == "speedup_latency" and min(right.value, got.value) > 1 / EQUAL:
        return True  # Both divide by a latency that is taken for 0.
    least = EQUAL * {"s": step_s, "1": 1}.get(right.unit, 0)
    return math.isclose(right.value, got.value, rel_tol=EQUAL, abs_tol=least)


def are_close_on_rounds(name, right, got, step_s):
    tolerance = next(value for pattern, value in ROUNDS_TOLERANCES if re.match(pattern, name))
    return math.isclose(right.value, got.value, rel_tol=tolerance,
                        abs_tol=ROUNDS_LATENCY_S if right.unit == "s" else 0)


def name_difference(right, got):
    """These words let an exception accept only the difference that the manual explains."""
    if not got or not right:
        return "lacks" if right else "adds"
    return "multiplies" if got.value == BUCKETS * right.value else "changes"


def check_columns(what, variant, machine):
    """summary.csv is written during the run, whereas the report reads the traces."""
    summary, metrics = variant.run(machine).summary, variant.metrics(machine)
    for name in COLUMNS:
        cell, metric = summary[name], metrics.get(name)
        if (float(cell) if cell else None) != (metric and metric.value):
            yield fault(f"{what} has another column", name, variant.settings, (cell, metric))


def compare(what, first, second, machine=None, agree=are_equal):
    """Compares the second variant on a machine with the first one on built-in."""
    reference, run = first.run(), second.run(machine)
    for one in reference, run:
        if one.code:
            yield (sound(f"{what} is refused") if one.code == 2 else
                   fault(f"{what} fails", "", second.settings, one.messages))
            return
    rights, gots, faults = first.metrics(), second.metrics(machine), {}
    step_s = reference.time_s / int(reference.summary["steps"])
    for name in sorted(rights.keys() | gots.keys()):
        right, got = rights.get(name), gots.get(name)
        if not (right and got and agree(name, right, got, step_s)):
            faults.setdefault((name_difference(right, got), re.sub(r"=\d+", "", name)),
                              f"{name} is {got and got.value} instead of {right and right.value}")
    for (difference, metric), detail in faults.items():
        yield fault(f"{what} {difference}", metric, second.settings, detail)
    if not isinstance(second, BesideSync):  # That has only the speedups.
        yield from check_columns(what, first, None)
        yield from check_columns(what, second, machine)
    yield sound(f"{what} is compared")


def decisions_of(run):
    return [row["taken_round"] for row in run.table("steps.csv")]


def judge_close_calls(variant):
    """After one call that falls differently, all later steps of the two machines can differ."""
    right, got = variant.metrics(), variant.metrics("rounds")
    errors = (got["step_time_s"].value / right["step_time_s"].value - 1,
              got["on_time_share"].value - right["on_time_share"].value)
    if abs(errors[0]) <= CLOSE_CALL_STEP_TIME and abs(errors[1]) <= CLOSE_CALL_ON_TIME:
        return sound("rounds has close calls")
    return fault("rounds is far off", "step_time_s", variant.settings, errors)


def is_approximate(run):
    return run.code == 0 and "approximate" in run.summary["caveats"].split()


def check_rounds(variant):
    """On a free network the machines must agree. On a real one, rounds has its stated errors."""
    free, realistic = variant.on_free_network(), variant.realistic()
    for job in free, realistic:
        run = job.run("rounds")
        if is_approximate(run):
            yield sound("rounds warns")
        elif job is free or run.code:
            yield from compare("rounds", job, job, "rounds")
            if run.code:
                return
        elif decisions_of(run) != decisions_of(job.run()):
            yield judge_close_calls(job)
        else:
            yield from compare("rounds on a real network", job, job, "rounds", are_close_on_rounds)


def check_smpi(variant):
    """A nanosecond of rounding can change the order of events. The metrics must then be equal under
    the lazy update, which rounds as the built-in machine does (sim/machine/README.md)."""
    if variant.subject.kind.name == "mpi":  # It always runs under SMPI.
        return
    outcomes = list(compare("smpi", variant, variant, "smpi"))
    if any(outcome.is_fault for outcome in outcomes):
        yield sound("smpi rounds otherwise")
        outcomes = compare("smpi", variant, variant, LAZY_SMPI)
    yield from outcomes


def check_buckets(variant):
    """Each bucket would pay the stated costs, so those keys are left out."""
    if variant.allows("collective.buckets") and not any(key.startswith("costs.")
                                                        for key in variant.settings):
        one, several = (variant.on_free_network().with_keys(buckets=str(n), bucket_bytes=REMOVED)
                        for n in (1, BUCKETS))
        yield from compare("bucketing", one, several)


def check_rules(variant):
    free, kind = variant.on_free_network(), variant.subject.kind.name
    sync = free.with_keys(kind="sync", in_place="false")  # Partial kinds always copy.
    if kind in ("solo", "majority", "quorum"):
        yield from compare("waiting for all", sync, free.with_keys(max_staleness="0"))
    if kind == "quorum":
        yield from compare("waiting for all", sync, free.with_keys(drawn="100%", arrivals="100%"))
    if kind == "solo":
        yield from compare("a quorum of 1", variant, variant.with_keys(kind="quorum", arrivals="1"))


def check_speedups(variant):
    """Each machine, and each number of buckets, has a baseline of its own."""
    paired = BesideSync(*variant)
    if variant.subject.kind.name == "sync" or paired.baseline().run().code == 2:
        return
    if paired.run().code == 0 and not paired.metrics():
        yield fault("no speedup", "speedup_goodput", variant.settings, paired.baseline().settings)
    free = paired.on_free_network()
    if not any(is_approximate(job.run("rounds")) for job in (free, free.baseline())):
        yield from compare("rounds", free, free, "rounds")
    yield from check_smpi(paired)
    yield from check_buckets(paired)
