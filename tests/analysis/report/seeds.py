"""An interval says what the seeds have varied, and {seed} gives each seed its own data file."""
import ctypes
import math
import os
import random
import shutil
import statistics
import struct
import unittest
from pathlib import Path

from commands import Case, lognormal, one_line, read

KINDS = {"collective.kind": ["sync", "majority"]}
FIXED = "The delays were the same fixed trace"
STUDENT_3 = 3.182446305284263
IN_OPEN, IN_CLOSE_NOWRITE = 0x20, 0x10


def job(file, kind="sync"):
    return {"ranks": 4, "steps": 16, "collective": {"kind": kind, "bytes": "1KiB"},
            "workload": {"compute": {"distribution": "trace", "file": file}}}


def write_trace(path, seed):
    draw = random.Random(seed)
    rows = (f"{rank},{step},{draw.uniform(0.01, 0.03):.6f}\n" for rank in range(4)
            for step in range(16))
    Path(path).parent.mkdir(exist_ok=True)
    Path(path).write_text("rank,step,seconds\n" + "".join(rows))


class Variation(Case):
    def setUp(self):
        super().setUp()
        write_trace("trace.csv", 0)

    def test_seeds_that_change_nothing_give_no_interval(self):
        text = one_line(self.sweep(job("trace.csv"), {"collective.kind": ["sync", "solo"]},
                                   repeat=3))
        self.assertNotIn("95 %", text)
        self.assertIn("The seeds changed no step time", text)
        rows = self.groups("goodput", "sweep") + self.groups("speedup_goodput", "sweep")
        self.assertEqual([(row["ci_low"], row["ci_high"], row["method"]) for row in rows],
                         [("", "", "the seeds changed nothing: no interval")] * 3)

    def test_unequal_numbers_of_runs_are_not_called_one_of_each(self):
        for name, kind, seed in ("a", "sync", 1), ("b", "majority", 1), ("c", "majority", 2):
            scenario = self.write("job.yaml", {**job("trace.csv", kind), "seed": seed})
            self.pcollsim("run", scenario, "-o", name)
        self.assertIn("One run of each.", one_line(self.pcollsim("report", "a", "b")))
        self.assertIn("Some settings have only one run.",
                      one_line(self.pcollsim("report", "a", "b", "c")))

    def test_a_fixed_trace_is_named_if_only_initiators_vary(self):
        self.assertIn(FIXED, one_line(self.sweep(job("trace.csv"), KINDS, repeat=3)))
        self.assertIn("initiators", self.pcollsim("report", "sweep", "--format", "html"))
        [speedup] = self.groups("speedup_goodput", "sweep")
        self.assertLess(float(speedup["ci_low"]), float(speedup["ci_high"]))
        self.assertIn("fixed delays", speedup["method"])
        os.remove("sweep/sweep-clusters")  # Earlier releases did not store that delays were fixed.
        self.assertIn(FIXED, one_line(self.pcollsim("report", "sweep")))

    def test_a_fixed_trace_is_named_without_a_baseline(self):
        scenario = job("trace.csv", "majority")
        self.assertIn(FIXED, one_line(self.sweep(scenario, {"steps": [16]}, repeat=3)))
        for seed in "1", "2":
            self.pcollsim("run", self.write("job.yaml", scenario), f"--set=seed={seed}", "-o", seed)
        self.assertIn(FIXED, one_line(self.pcollsim("report", "1", "2")))

    def test_random_delays_beside_a_trace_need_no_note(self):
        scenario = job("trace.csv")
        scenario["workload"]["delay"] = lognormal("1ms", 0.5)
        self.assertNotIn("Note", self.sweep(scenario, KINDS, repeat=3))

    def test_a_loss_keeps_its_interval_if_only_the_times_are_equal(self):
        train = {"model": "hyperplane", "dimensions": 8, "points": 64, "batch": 8, "eval_points": 8}
        self.sweep({**job("trace.csv"), "collective": {"kind": "sync"}, "train": train},
                   {"steps": [8]}, repeat=3)
        self.assertEqual(self.groups("goodput", "sweep")[0]["ci_low"], "")
        self.assertNotEqual(self.groups("loss_final", "sweep")[0]["ci_low"], "")


class SeedFiles(Case):
    def setUp(self):
        super().setUp()
        for seed in range(1, 6):
            write_trace(f"traces/t-{seed}.csv", seed)
        self.job = job("traces/t-{seed}.csv")

    def run_job(self, scenario, kind, seed, *options):
        folder = f"{kind}-{seed}"
        self.pcollsim("run", self.write("job.yaml", scenario), f"--set=seed={seed}", "--force",
                      f"--set=collective.kind={kind}", "-o", folder, *options)
        return float(read(f"{folder}/summary.csv")[0]["throughput_job"])

    def expected_interval(self, seeds):
        own, other = ([1 / self.run_job(job(f"traces/t-{seed}.csv"), kind, seed) for seed in seeds]
                      for kind in ("majority", "sync"))
        deviations = [b / statistics.mean(other) - a / statistics.mean(own)
                      for a, b in zip(own, other)]
        half = STUDENT_3 * statistics.stdev(deviations) / 2
        return [sum(other) / sum(own) * math.exp(side * half) for side in (-1, 1)]

    def check_speedup(self, expected, *operands):
        [row] = self.groups("speedup_goodput", *operands)
        self.assert_near(row["ci_low"], expected[0], 1e-4)
        self.assert_near(row["ci_high"], expected[1], 1e-4)
        self.assertNotRegex(self.pcollsim("report", *operands), "Note|-data")

    def test_a_sweep_has_one_group_and_a_true_interval(self):
        self.sweep({**self.job, "seed": 2}, KINDS, repeat=4)
        self.check_speedup(self.expected_interval(range(2, 6)), "sweep")
        self.sweep(self.job, {**KINDS, "seed": [2, 3, 4, 5]}, name="listed")
        self.check_speedup(self.expected_interval(range(2, 6)), "listed")
        self.sweep({**self.job, "seed": 2}, KINDS, repeat=4)
        self.assertIn("0 to do", self.errors)

    def test_two_sweeps_are_paired(self):
        for kind in "sync", "majority":
            self.sweep(self.job, {"collective.kind": [kind]}, repeat=4, name=kind)
        self.check_speedup(self.expected_interval(range(1, 5)), "sync", "majority")

    def test_folders_are_grouped_and_paired(self):
        expected = self.expected_interval(range(1, 5))
        for seed in range(1, 5):
            for kind in "sync", "majority":
                self.run_job(self.job, kind, seed, *(["--machine=smpi"] if seed == 2 else []))
        folders = [str(path) for path in Path().glob("*-[1-4]")]
        self.check_speedup(expected, *folders)
        write_trace("traces/t-3.csv", 99)
        self.run_job(self.job, "sync", 3)
        self.assertIn("unequal-data", self.pcollsim("report", *folders))
        self.assertEqual(self.pcollsim("report", *folders, "--where=seed=1", "--format=wide"),
                         self.pcollsim("report", "sync-1", "majority-1", "--format=wide"))

    def test_a_stored_scenario_keeps_the_mark_and_follows_a_moved_project(self):
        speed = self.run_job(self.job, "sync", 2)
        self.assertIn(f'"{os.getcwd()}/traces/t-{{seed}}.csv"',
                      Path("sync-2/scenario.yaml").read_text())
        self.pcollsim("run", "sync-2/scenario.yaml", "-o", "again")
        self.assertEqual(read("again/summary.csv"), read("sync-2/summary.csv"))
        os.mkdir("moved")
        for name in "traces", "sync-2":
            shutil.move(name, "moved")
        self.pcollsim("run", "moved/sync-2/scenario.yaml", "-o", "there")
        self.assertEqual(float(read("there/summary.csv")[0]["throughput_job"]), speed)

    def test_the_mark_works_in_directories_links_and_inner_models(self):
        for seed in 1, 2:
            os.mkdir(f"s{seed}")
            os.symlink(f"../traces/t-{seed + 1}.csv", f"s{seed}/t.csv")
        inner = {"distribution": "trace", "file": "s{seed}/t.csv"}
        scenario = {**self.job, "workload": {"compute": {"distribution": "sum", "of": [inner]}}}
        for seed in 1, 2:
            self.assertEqual(self.run_job(job(f"traces/t-{seed + 1}.csv"), "sync", seed),
                             self.run_job(scenario, "sync", seed))
        self.assertEqual(len(self.groups("goodput", "sync-1", "sync-2")), 1)

    def test_a_file_that_is_spelled_with_the_mark_is_read_by_every_seed(self):
        expected = self.run_job(job("traces/t-5.csv"), "sync", 1)
        shutil.copy("traces/t-5.csv", "traces/t-{seed}.csv")
        self.assertEqual([self.run_job(self.job, "sync", seed) for seed in (1, 9)], [expected] * 2)
        self.assertIn(FIXED, one_line(self.sweep(self.job, KINDS, repeat=3)))
        write_trace("traces/t-{seed}.csv", 99)
        self.run_job(self.job, "sync", 9)
        self.assertIn("unequal-data", self.pcollsim("report", "sync-1", "sync-9"))

    def test_a_project_may_lie_in_a_directory_that_is_spelled_with_the_mark(self):
        write_trace("{seed}/t.csv", 0)
        self.pcollsim("run", self.write("{seed}/job.yaml", job("t.csv")), "-o", "first")
        self.pcollsim("run", "first/scenario.yaml", "-o", "again")
        self.assertEqual(read("again/summary.csv"), read("first/summary.csv"))

    def test_workload_reads_the_file_of_its_seed(self):
        model = '{distribution: trace, file: "traces/t-%s.csv"}'
        expected = self.pcollsim("workload", model % 3, "--samples=64")
        for operands in [model % "{seed}"], [self.write("job.yaml", self.job), "--of=compute"]:
            self.assertEqual(self.pcollsim("workload", *operands, "--samples=64", "--seed=3"),
                             expected)

    def test_a_missing_file_is_refused_before_any_run(self):
        file = self.write("sweep.yaml", {"scenario": self.job, "vary": KINDS, "repeat": 6})
        self.assertRegex(self.refused("sweep", file, "-o", "sweep"), "t-6.csv.*No such file")
        self.assertFalse(Path("sweep/results.csv").exists())


class Reading(Case):
    def count_opens(self, path, action):
        libc = ctypes.CDLL(None)
        watcher = libc.inotify_init1(os.O_NONBLOCK)
        if watcher < 0:
            self.skipTest("this system has no inotify")
        with open(watcher, "rb", buffering=0) as events:
            libc.inotify_add_watch(watcher, path.encode(), IN_OPEN | IN_CLOSE_NOWRITE)
            action()
            return sum(mask == IN_OPEN
                       for _, mask, _, _ in struct.iter_unpack("iIII", events.read(1 << 20)))

    def test_more_runs_open_no_file_more_often(self):
        write_trace("trace.csv", 0)
        Path("values.csv").write_text("1\n2\n3\n")
        Path("ring.csv").write_text(self.pcollsim("schedule", "ring", "--ranks", "4"))
        scenario = job("trace.csv")
        scenario["workload"]["delay"] = {"distribution": "empirical", "file": "values.csv",
                                         "unit": "1ms"}
        scenario["collective"]["schedule_file"] = "ring.csv"
        for path in "trace.csv", "values.csv", "ring.csv":
            few, many = (self.count_opens(path, lambda: self.sweep(
                scenario, {"steps": steps}, "--keep-runs", repeat=len(steps),
                name=f"{path[0]}{len(steps)}")) for steps in ([4], [4, 8, 12]))
            self.assertGreater(few, 0)
            self.assertEqual(many, few, path)


if __name__ == "__main__":
    unittest.main()
