"""A round counts once in the statistics of arrivals, however many buckets it has.

A trace separates the ranks' compute times by far more than a message takes, so no further rank
arrives while a round is starting. After a barrier, the ranks arrive in the order of these times.
"""
import csv
import itertools
import random
import unittest
from collections import Counter

from commands import read
from plot_case import PlotCase

RANKS, STEPS = 8, 80
DRAW = random.Random(1)
PLACES = [DRAW.sample(range(1, RANKS + 1), RANKS) for _ in range(STEPS)]  # by step and rank
TRACE = "rank,step,seconds\n" + "".join(
    f"{rank},{step},{10 + place + DRAW.random() / 2:.6f}\n"
    for step, places in enumerate(PLACES) for rank, place in enumerate(places))
JOB = {"format": 2, "ranks": RANKS, "steps": STEPS, "warmup": 0, "platform": {"model": "flat"},
       "workload": {"compute": {"distribution": "trace", "file": "times.csv"}}}


class Arrivals(PlotCase):
    def folders(self, barrier, **rule):
        """Yields a result folder for each number of buckets, with and without overlap."""
        self.write_text("times.csv", TRACE)
        for buckets, overlap in itertools.product([1, 2, 4], [False, True]):
            collective = {"bytes": "64KiB", "buckets": buckets, "overlap": overlap, **rule}
            folder = f"{buckets}-{overlap}"
            self.write("job.yaml", {**JOB, "barrier": barrier, "collective": collective})
            self.pcollsim("run", "job.yaml", "-o", folder)
            yield folder

    def check(self, folder, arrivals):
        """Compares the report and its plot with the arrivals of each round. Returns the metrics."""
        text = self.pcollsim("report", folder, "--detail", "--format", "csv")
        metrics = {row["metric"]: float(row["value"] or "nan")
                   for row in csv.DictReader(text.splitlines()) if row["run_id"]}
        shares = {n: count / len(arrivals) for n, count in Counter(arrivals).items()}
        self.assert_near(metrics["arrived_mean"], sum(arrivals) / len(arrivals), 1e-5)
        self.assertEqual(metrics.get("arrived_impossible", 0), 0)
        self.scripts(folder)
        self.assertEqual({int(row["low"]): float(row["arrived"])
                          for row in read("plots/participation.csv") if float(row["arrived"])},
                         shares)
        return metrics

    def test_majority_starts_with_its_drawn_rank(self):
        arrivals, p_values = None, set()
        for folder in self.folders(barrier=True, kind="majority"):
            # The draws depend only on the seed, so the run with one bucket gives them for all.
            arrivals = arrivals or [places[int(row["initiator"])]
                                    for places, row in zip(PLACES, read(f"{folder}/rounds.csv"))]
            with self.subTest(folder):
                metrics = self.check(folder, arrivals)
                expected = STEPS / RANKS  # Each number of arrivals is equally likely.
                self.assert_near(metrics["arrived_chi_square"],
                                 sum((arrivals.count(n) - expected) ** 2 / expected
                                     for n in range(1, RANKS + 1)), 1e-5)
                self.assertEqual(metrics["arrived_degrees"], RANKS - 1)
                p_values.add(metrics["arrived_p_value"])
        self.assertEqual(len(p_values), 1)

    def test_a_quorum_starts_with_its_arrivals(self):
        for folder in self.folders(barrier=True, kind="quorum", drawn=RANKS, arrivals=4):
            with self.subTest(folder):
                self.check(folder, [4])

    def test_backup_workers_start_with_their_arrivals(self):
        for folder in self.folders(barrier=False, kind="backup-workers", arrivals=6):
            with self.subTest(folder):
                self.check(folder, [6])

    def test_a_share_of_backup_workers_spares_one_rank(self):
        for folder in self.folders(barrier=True, kind="backup-workers", next_step="own"):
            with self.subTest(folder):
                self.assertEqual(self.check(folder, [RANKS - 1])["arrived_expected"], RANKS - 1)


if __name__ == "__main__":
    unittest.main()
