"""The printed figures and their intervals, against the independent model of oracle.py."""
import csv
import os
import random
import shutil
import unittest
from pathlib import Path
from statistics import fmean
from typing import NamedTuple

import numpy as np

import oracle
from commands import Case
from edited_results import rewrite
from workloads import TUNING, axis, random_workloads, rules

# The random workloads of seed 1 were used to develop short-run, so they are no test of it.
SEED = int(os.environ.get("PCS_VERDICTS_SEED", 2))


class SameTimes(Case):
    """The program replays the oracle's times. Majority draws its own ranks, so Coverage has it."""

    def check(self, times, machine):
        steps, seeds, ranks = times.shape
        for seed in range(seeds):
            Path(f"t{seed + 1}.csv").write_text("rank,step,seconds\n" + "".join(
                f"{rank},{step},{times[step, seed, rank]:.17g}\n"
                for rank, step in np.ndindex(ranks, steps)))
        chosen = [rule for rule in rules(ranks) if rule["kind"] != "majority"] + [{"kind": "solo"}]
        workload = {"compute": {"distribution": "trace", "file": "t{seed}.csv"}, "skip_times": True}
        text = self.sweep({"ranks": ranks, "steps": steps, "warmup": 0, "workload": workload},
                          axis(chosen), "--machine", machine, repeat=seeds)
        expected = [oracle.figures(times, rule) for rule in chosen]
        for figures, line in zip(expected[1:], text.split("\n\n")[1].splitlines()[2:], strict=True):
            printed = line.rstrip(" !").rsplit("  ", 1)[0].split()[-1]
            self.assertAlmostEqual(float(printed), figures["goodput"] / expected[0]["goodput"],
                                   delta=0.0051, msg=line)
        for metric in expected[0]:
            for figures, row in zip(expected, self.groups(metric, "sweep"), strict=True):
                if metric in figures:
                    self.assert_near(row["value"], figures[metric], 1e-4)
        shutil.rmtree("sweep")

    def test_speedup_and_staleness(self):
        rng = np.random.default_rng(SEED)
        for model in random_workloads(rng):
            # Beside steps of hours, messages are free.
            times = 1e5 * oracle.draw(model, (rng.integers(20, 70), 3, rng.choice([8, 12])), rng)
            for machine in "built-in", "rounds":
                with self.subTest(model=model, machine=machine):
                    self.check(times, machine)


class Outcome(NamedTuple):
    """A speedup over five seeds."""
    is_covered: bool
    error: float
    bias: float  # the mean error of its setting
    caveats: list


class Coverage(Case):
    """This prints the coverage that docs/reference/metrics.md states."""
    SEEDS, BATCHES, LENGTHS = 5, 20, (64, 256, 1024)

    def outcomes(self, model, ranks, steps, truths):
        job = {"ranks": ranks, "steps": steps, "workload": {"compute": model, "skip_times": True},
               "seed": self.rng.integers(10 ** 9).item()}
        self.sweep(job, axis(rules(ranks)), "--machine", "rounds", "--quiet",
                   repeat=self.SEEDS * self.BATCHES)
        rewrite("sweep/results.csv",
                lambda i, cells: [(i - 1) // self.SEEDS % self.BATCHES if i else "batch", *cells])
        rows = list(csv.DictReader(self.pcollsim("report", "sweep", "--format=wide").splitlines()))
        shutil.rmtree("sweep")
        self.assertEqual(len(rows), self.BATCHES * (1 + len(truths)))
        for number, truth in enumerate(truths, 1):
            own = rows[number * self.BATCHES:][:self.BATCHES]
            errors = [float(row["speedup_goodput"]) / truth - 1 for row in own]
            for row, error in zip(own, errors):
                low, high = (float(row[f"speedup_goodput_{end}"]) for end in ("low", "high"))
                yield Outcome(low <= truth <= high, error, fmean(errors), row["caveats"].split())

    def measure(self, name, jobs):
        self.rng = np.random.default_rng(SEED)
        found = {steps: [] for steps in self.LENGTHS}
        for model, ranks in jobs:
            times = oracle.draw(model, (16384, 24, ranks), self.rng)
            sync, *others = (oracle.figures(times, rule, self.rng)["goodput"]
                             for rule in rules(ranks))
            for steps in found:
                found[steps] += self.outcomes(model, ranks, steps, [own / sync for own in others])
        return {steps: self.summarize(name, steps, found[steps]) for steps in found}

    def summarize(self, name, steps, outcomes):
        covered = fmean(one.is_covered for one in outcomes)
        marks = [bool(one.caveats) for one in outcomes
                 if not one.is_covered and abs(one.error) > 0.03]
        needless = fmean("short-run" in one.caveats for one in outcomes if abs(one.bias) < 0.01)
        print(f"| {name} | {steps:,} | {100 * covered:.0f} % | {sum(marks)} of {len(marks)} | "
              f"{100 * needless:.0f} % |")
        return covered, fmean(marks or [1]), needless

    def test_the_workloads_of_the_thresholds(self):
        results = self.measure("tuning", [(model, 16) for model in TUNING])
        self.assertGreaterEqual(results[1024][0], 0.9)

    def test_other_workloads(self):
        rng = random.Random(SEED)
        results = self.measure("others", [(model, ranks) for ranks in (8, 24)
                                          for model in random_workloads(rng)])
        _, marked, needless = results[64]
        self.assertGreaterEqual(marked, 0.9)
        self.assertLessEqual(needless, 0.2)
        self.assertGreaterEqual(results[1024][0], 0.9)


if __name__ == "__main__":
    unittest.main()
