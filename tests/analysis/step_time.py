"""The interval of one run's step time, against the closed form for independent steps.

A step of sync on two ranks is the maximum of two exponential times. With a mean of 1 s each, it has
the mean 1.5 s and the variance 1.25 s^2. Correct intervals fail for under 1 % of all sets of seeds.
"""
import csv
import statistics
import unittest
from pathlib import Path

from commands import Case

RUNS, STEPS = 100, 400
STUDENT_19 = 2.093  # The interval uses 20 batches.
JOB = {"ranks": 2, "steps": STEPS, "warmup": 0, "collective": {"kind": "sync", "bytes": 8},
       "workload": {"compute": {"distribution": "exponential", "mean": "1s"}},
       "output": {"trace": "steps"}}


class StepTime(Case):
    def test_the_interval_has_its_coverage_and_width(self):
        self.sweep(JOB, {"collective.kind": ["sync"]}, repeat=RUNS)
        text = self.pcollsim("report", *Path("sweep/runs").glob("*/"), "--format=csv")
        intervals = [(float(row["ci_low"]), float(row["ci_high"]))
                     for row in csv.DictReader(text.splitlines())
                     if row["metric"] == "step_time_s" and row["run_id"] and row["ci_low"]]
        self.assertGreaterEqual(len(intervals), 0.95 * RUNS)
        self.assertGreaterEqual(statistics.fmean(a <= 1.5 <= b for a, b in intervals), 0.88)
        self.assert_near(statistics.fmean((b - a) / 2 for a, b in intervals),
                         STUDENT_19 * (1.25 / STEPS) ** 0.5, 0.07)


if __name__ == "__main__":
    unittest.main()
