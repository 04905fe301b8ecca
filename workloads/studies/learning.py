#!/usr/bin/env python3
"""Condenses the folder of the sweep `learning` into a Markdown table for docs/evidence/studies.md.

    learning.py DIR TARGET_LOSS

The column `name` tells the methods apart, and `workload.id` the stragglers. Each seed is judged at
the learning rate that is best on the other seeds, so that a lucky run cannot choose its own rate.
"""
import csv
import math
import sys
from pathlib import Path
from statistics import mean, stdev
from typing import Dict, List, NamedTuple, Optional, Tuple

Row = Dict[str, str]

BASELINE = "sync"
# Student's t for 95 % intervals, from one degree of freedom. The last is slightly wide for more.
STUDENT = (12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262, 2.228, 2.201, 2.179,
           2.160, 2.145, 2.131, 2.120, 2.110, 2.101, 2.093)


class Arrival(NamedTuple):
    """When a run reached the target. A step stands for one gradient per rank."""
    time_s: float
    steps: float


Grid = Dict[float, Dict[int, Optional[Arrival]]]  # by rate and seed; None is a miss
Study = Dict[str, Dict[str, Dict[str, Grid]]]  # by straggler, network and method


class Outcome(NamedTuple):
    """One method in one job, with the seeds in ascending order."""
    rates: List[float]
    arrivals: List[Arrival]
    misses: int
    is_at_edge: bool


def read_rows(path: Path, *columns: str) -> List[Row]:
    with open(path, encoding="utf-8-sig", errors="replace", newline="") as file:
        reader = csv.DictReader(file, restval="")
        rows = list(reader)
    if not rows:
        raise ValueError(f"{path}: no rows")
    for column in columns:
        if column not in rows[0]:
            raise ValueError(f"{path}:1: no column {column}")
    return rows


def gradient_share(run: Row) -> float:
    """The gradients per rank in one `step` of training.csv, which is an update for servers."""
    if run["kind"] != "parameter-server":
        return 1
    if not run.get("collective.arrivals", "").isdigit():
        raise ValueError("parameter-server needs a number of ranks in collective.arrivals")
    return int(run["collective.arrivals"]) / int(run["ranks"])


def find_arrival(path: Path, target: float, step_share: float) -> Optional[Arrival]:
    """The first crossing of the target, interpolated in the logarithm of the loss."""
    before: Optional[Tuple[float, Arrival]] = None
    for line, row in enumerate(read_rows(path, "step", "time_s", "loss"), 2):
        try:
            loss = float(row["loss"])
            now = Arrival(float(row["time_s"]), (int(row["step"]) + 1) * step_share)
        except ValueError as error:
            raise ValueError(f"{path}:{line}: {error}") from error
        if loss <= target:
            if before is None:
                raise ValueError(f"{path}:{line}: the first loss is already at the target, so its "
                                 "time is unknown; lower the target or train.eval_every")
            if loss <= 0 or not math.isfinite(before[0]):
                return now
            share = math.log(before[0] / target) / math.log(before[0] / loss)
            return Arrival(*(old + share * (new - old) for old, new in zip(before[1], now)))
        before = loss, now
    return None


def read_study(folder: Path, target: float) -> Study:
    study: Study = {}
    path = folder / "results.csv"
    runs = read_rows(path, "workload.id", "network", "name", "train.rate", "seed", "run_id", "kind",
                     "ranks")
    for line, run in enumerate(runs, 2):
        try:
            rate, seed = float(run["train.rate"]), int(run["seed"])
            share = gradient_share(run)
        except ValueError as error:
            raise ValueError(f"{path}:{line}: {error}") from error
        methods = study.setdefault(run["workload.id"], {}).setdefault(run["network"], {})
        seeds = methods.setdefault(run["name"], {}).setdefault(rate, {})
        if seed in seeds:
            raise ValueError(f"{path}:{line}: a second run with this workload.id, network, name, "
                             "rate and seed")
        seeds[seed] = find_arrival(folder / "runs" / run["run_id"] / "training.csv", target, share)
    check_complete(path, study)
    return study


def check_complete(path: Path, study: Study) -> None:
    """The comparison is fair only if all methods had the same rates and seeds in all jobs."""
    cells = {(straggler, network, method, rate, seed)
             for straggler, networks in study.items() for network, methods in networks.items()
             for method, grid in methods.items() for rate, seeds in grid.items() for seed in seeds}
    axes = [set(values) for values in zip(*cells)]
    missing = math.prod(map(len, axes)) - len(cells)
    if missing:
        raise ValueError(f"{path}: {missing} of {missing + len(cells)} combinations are missing; "
                         "expected the same rates and seeds for all methods and jobs")
    if BASELINE not in axes[2]:
        raise ValueError(f"{path}: no run has the name {BASELINE}")
    if len(axes[4]) < 2:
        raise ValueError(f"{path}: one seed cannot both choose a rate and judge it; expected more")


def best_rate(grid: Grid, without_seed: int) -> float:
    """The rate with the fewest misses, and among those the one with the least time."""
    def cost(rate: float) -> Tuple[int, float]:
        others = [arrival for seed, arrival in grid[rate].items() if seed != without_seed]
        return others.count(None), sum(arrival.time_s for arrival in others if arrival)
    return min(sorted(grid), key=cost)


def judge(grid: Grid) -> Outcome:
    seeds = sorted(grid[min(grid)])
    rates = [best_rate(grid, seed) for seed in seeds]
    arrivals = [grid[rate][seed] for rate, seed in zip(rates, seeds)]
    return Outcome(rates, [arrival for arrival in arrivals if arrival], arrivals.count(None),
                   min(grid) in rates or max(grid) in rates)


def mean_time(outcome: Outcome) -> float:
    return mean(arrival.time_s for arrival in outcome.arrivals)


def speedup(outcome: Outcome, over: Outcome) -> Tuple[float, float, float]:
    """The ratio of the total times, and the ends of its 95 % interval by the delta method."""
    ratio = mean_time(over) / mean_time(outcome)
    deviations = [other.time_s / mean_time(over) - own.time_s / mean_time(outcome)
                  for own, other in zip(outcome.arrivals, over.arrivals)]
    seeds = len(deviations)
    half = STUDENT[min(seeds - 1, len(STUDENT)) - 1] * stdev(deviations) / math.sqrt(seeds)
    return ratio, ratio * math.exp(-half), ratio * math.exp(half)


def describe(outcome: Outcome, baseline: Outcome, fastest: Outcome) -> List[str]:
    if outcome.misses:
        return ["", "", f"missed in {outcome.misses} of {len(outcome.rates)} seeds", ""]
    rates = "/".join(f"{rate:g}" for rate in sorted(set(outcome.rates)))
    spread = stdev(arrival.time_s for arrival in outcome.arrivals)
    time = f"{1000 * mean_time(outcome):.1f} ± {1000 * spread:.1f}"
    has_gain = outcome is not baseline and not baseline.misses
    return [rates + (" (edge of the grid)" if outcome.is_at_edge else ""),
            f"{mean(arrival.steps for arrival in outcome.arrivals):.0f}",
            time if speedup(fastest, outcome)[1] > 1 else f"**{time}**",
            "{:.2f} ({:.2f} to {:.2f})".format(*speedup(outcome, baseline)) if has_gain else ""]


def compare(methods: Dict[str, Grid]) -> Dict[str, List[str]]:
    """The cells of each method in one job on one network."""
    outcomes = {method: judge(grid) for method, grid in methods.items()}
    fastest = min((outcome for outcome in outcomes.values() if not outcome.misses), key=mean_time,
                  default=outcomes[BASELINE])
    return {method: describe(outcome, outcomes[BASELINE], fastest)
            for method, outcome in outcomes.items()}


def print_table(study: Study) -> None:
    networks = list(next(iter(study.values())))
    print("| straggler | method |"
          + "".join(f" {network}: rate | steps | time (ms) | speedup |" for network in networks))
    print("|---|---|" + "--:|" * 4 * len(networks))
    for straggler, jobs in study.items():
        columns = [compare(jobs[network]) for network in networks]
        for method in columns[0]:
            cells = [cell for column in columns for cell in column[method]]
            print("| " + " | ".join([straggler, method, *cells]) + " |")


def main() -> int:
    try:
        target = float(sys.argv[2]) if len(sys.argv) == 3 else math.nan
    except ValueError:
        target = math.nan
    if not 0 < target < math.inf:
        print("usage: learning.py DIR TARGET_LOSS, with a loss of more than 0", file=sys.stderr)
        return 2
    try:
        study = read_study(Path(sys.argv[1]), target)
    except (OSError, csv.Error) as error:
        print(f"{error}; expected the folder of the sweep learning", file=sys.stderr)
        return 2
    except ValueError as error:
        print(error, file=sys.stderr)
        return 2
    print_table(study)
    return 0


if __name__ == "__main__":
    sys.exit(main())
