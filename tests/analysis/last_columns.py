"""The share on time, the percentile of staleness and the words agree with the traces."""
import csv
import math
import random
import shutil
import unittest
from collections import defaultdict
from statistics import fmean

from commands import SOURCE, Case, costly, lognormal, read
from edited_results import edit, make_table_old, rewrite

LAST = ["on_time_share", "staleness_p99", "words_per_step", "words_bound"]
JOB = {"format": 2, "ranks": 6, "steps": 40, "warmup": 3,
       "collective": {"kind": "solo", "bytes": "4KiB"},
       "workload": {"compute": lognormal("1ms", 0.8)}}
N, K = 4000, 40
SPARSE = {**JOB, "ranks": 4, "steps": 8, "warmup": 1,
          "collective": {"kind": "oktopk", "elements": N, "density": "1%", "tau_prime": 3}}
BOUNDS = {"dense": lambda p: 2 * N * (p - 1) / p, "topka": lambda p: 2 * K * (p - 1),
          "topkdsa": lambda p: (2 * K + N) * (p - 1) / p, "gaussiank": lambda p: 2 * K * (p - 1),
          "gtopk": lambda p: 4 * K * math.ceil(math.log2(p)),
          "oktopk": lambda p: 6 * K * (p - 1) / p}


def percentile_in(folder, warmup):
    values = sorted(int(row["staleness"]) for row in read(f"{folder}/steps.csv")
                    if int(row["step"]) >= warmup and row["staleness"])
    return values[-(-99 * len(values) // 100) - 1]


def share_in(folder, warmup, steps, gradients):
    return fmean(int(row["active"]) for row in read(f"{folder}/rounds.csv")
                 if warmup <= int(row["round"]) < steps) / gradients


def words_in(folder, warmup):
    steps = defaultdict(dict)
    for row in read(f"{folder}/sparse.csv"):
        steps[int(row["step"])][row["phase"]] = int(row["cost_words"])
    return fmean(sum(cost for phase, cost in phases.items() if phase not in ("sizes", "boundaries"))
                 for step, phases in steps.items() if step >= warmup and "threshold" not in phases)


class Columns(Case):
    def summary(self, scenario, *settings, machine="built-in"):
        self.pcollsim("run", self.write("job.yaml", scenario), "-o", "run", "--force", "--machine",
                      machine, *(f"--set={setting}" for setting in settings))
        [row] = read("run/summary.csv")
        self.assertEqual(list(row)[-5:], ["metrics_revision", *LAST])
        return row

    def wide(self, *operands):
        text = self.pcollsim("report", *operands, "--format=wide")
        return list(csv.DictReader(text.splitlines()))

    def check_staleness(self, machine, seed):
        draw = random.Random(seed)
        settings = [f"seed={seed}", f"collective.kind={draw.choice(['solo', 'majority', 'sync'])}",
                    f"collective.buckets={draw.choice([1, 3])}"]
        row = self.summary(JOB, *settings, machine=machine)
        self.assertEqual(float(row["staleness_p99"]), percentile_in("run", 3), settings)
        self.assert_near(row["on_time_share"], share_in("run", 3, 40, 6), 1e-12)
        self.assertEqual(row["words_per_step"] + row["words_bound"], "")
        output = draw.choice(["output.trace=summary", "output.sample=7"])
        other = self.summary(JOB, *settings, output, machine=machine)
        self.assertEqual([other[name] for name in LAST], [row[name] for name in LAST])

    def test_staleness_on_our_machines(self):
        for seed in range(12):
            self.check_staleness(["built-in", "rounds"][seed % 2], seed)

    @costly
    def test_staleness_under_smpi(self):
        for seed in range(3):
            self.check_staleness("smpi", seed)

    def test_the_share_of_a_parameter_server_counts_the_gradients_of_an_update(self):
        row = self.summary({**JOB, "format": 1}, "collective.kind=parameter-server",
                           "collective.arrivals=2")
        self.assert_near(row["on_time_share"], share_in("run", 3, 40, 2), 1e-12)
        self.assertEqual(self.wide("run")[0]["on_time_share"], row["on_time_share"])

    def test_the_words_of_each_sparse_kind(self):
        for kind, bound in BOUNDS.items():
            for ranks in 4, 7:
                settings = f"collective.kind={kind}", f"ranks={ranks}"
                row = self.summary(SPARSE, *settings)
                self.assert_near(row["words_per_step"], words_in("run", 1), 1e-12)
                self.assert_near(row["words_bound"], bound(ranks), 1e-12)
                self.assertEqual(self.summary(SPARSE, *settings, "output.trace=summary")
                                 ["words_per_step"], row["words_per_step"])

    def test_the_words_follow_the_warmup_and_are_found_for_an_older_folder(self):
        row = self.summary(SPARSE)
        self.assertNotEqual(words_in("run", 5), words_in("run", 1))
        self.assert_near(self.wide("run", "--warmup=5")[0]["words_per_step"], words_in("run", 5),
                         1e-12)
        self.assertRegex(self.pcollsim("report", "run"), r"words +bound\n.* 180\n")
        make_table_old("run/summary.csv", "on_time_share")
        [old] = self.wide("run")
        self.assertEqual([old[name] for name in LAST], [row[name] for name in LAST])

    def test_without_a_step_between_exact_ones_there_are_no_words(self):
        row = self.summary(SPARSE, "collective.tau_prime=1")
        self.assertEqual((row["words_per_step"], row["words_bound"]), ("", "180"))

    def test_a_setting_has_the_extremes_of_its_runs_and_the_mean_of_their_percentiles(self):
        train = {"model": "hyperplane", "dimensions": 4, "points": 240, "batch": 6}
        self.sweep({**JOB, "collective": {"kind": "majority"}, "train": train}, {}, "--keep-runs",
                   repeat=6)
        rows = list(csv.DictReader(self.pcollsim("report", "sweep", "--format=csv").splitlines()))
        for metric, pool in (("staleness_max", max), ("lag_max", max), ("latency_max_s", max),
                             ("weights_distance_max", max), ("active_min", min),
                             ("staleness_p99", fmean)):
            *runs, group = (row for row in rows if row["metric"] == metric)
            self.assert_near(group["value"], pool([float(run["value"]) for run in runs]), 1e-12)
            self.assertEqual(bool(group["ci_low"]), pool is fmean, metric)
        greatest = [int(row["staleness_max"]) for row in read("sweep/results.csv")]
        self.assertLess(min(greatest), max(greatest))
        self.assertEqual(self.wide("sweep")[0]["staleness_max"], str(max(greatest)))

    def test_a_spreadsheet_may_omit_the_empty_words(self):
        self.sweep(JOB, {"collective.kind": ["sync", "solo"]})
        expected = self.wide("sweep")
        edit("sweep/results.csv", r",,\n", "\n")
        self.assertEqual(self.wide("sweep"), expected)

    def test_an_older_sweep_keeps_its_share_and_the_users_namesakes(self):
        shutil.copytree(SOURCE / "tests/releases/1.7.5/sweep-finished", "old")
        rewrite("old/results.csv",
                lambda number, cells: cells + (["a", "7"] if number else LAST[:2]))
        self.assertEqual({row["staleness_p99"] for row in self.wide("old")}, {""})
        self.pcollsim("sweep", "old", "--collect")
        with open("old/results.csv") as file:
            header, *rows = csv.reader(file)
        self.assertEqual(header[-6:], LAST + [f"user.{name}" for name in LAST[:2]])
        for cells in rows:
            self.assertEqual(cells[-5:], ["", "", "", "a", "7"])
            self.assertEqual(float(cells[-6]), float(cells[header.index("active_mean")]) /
                             int(cells[header.index("ranks")]))


if __name__ == "__main__":
    unittest.main()
