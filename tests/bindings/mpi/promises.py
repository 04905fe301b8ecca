"""compare and report keep their promises to programs with rests, other MPI calls or delays."""
import re
import shutil
import unittest
from pathlib import Path

import commands
import reports

BLIND = "cannot see other MPI calls"
EXCESS = "probably waiting in other MPI calls"
NOISE = "includes the noise of the host"
SLEEPS, DELAYS = {"table": "1.csv"}, {"pcoll_delays": "1.csv"}


class Case(reports.Case):
    def setUp(self):
        super().setUp()
        self.draw(1)

    def draw(self, seed, samples=1024):
        self.pcollsim("workload", "{distribution: lognormal, median: 10ms, sigma: 0.4}",
                      "--ranks=8", f"--samples={samples}", f"--seed={seed}", f"--draws={seed}.csv")

    def step_s(self, rule, *options, **habits):
        """Returns the step time by the program's own clock."""
        return float(self.record(rule, *options, program="epochs", **habits))

    def speedup(self, *options, **habits):
        shutil.rmtree("runs", ignore_errors=True)
        return self.step_s("sync", *options, **habits) / self.step_s("solo", *options, **habits)

    def promise(self, recording, is_fitted=False):
        self.answer = self.compare(recording, *[] if is_fitted else ["--platform=cray-xc"],
                                   "-o", "answer")
        [solo] = [row for row in commands.read("answer/compare.csv") if row["rule"] == "solo"]
        return 1 + float(solo["more_samples"])

    def both_answers(self):
        return self.report("runs"), self.compare("runs/sync", "--platform=cray-xc",
                                                 "--measured=runs/solo")


class Rests(Case):
    def test_periods(self):
        for epoch in 1, 2, 4, 7, 16, 128:
            with self.subTest(epoch):
                real = self.speedup(epoch=epoch, rest=1, other="allreduce", **SLEEPS)
                self.assert_near(self.promise("runs/sync"), real, 0.03)
                self.assertEqual(re.findall(r"pcoll_rest\(\) \((\d+) of 128", self.answer),
                                 [str(127 // epoch)] if epoch < 128 else [])

    def test_vectors_and_loops(self):
        for habits in ({"vectors": 3, "rest": 7}, {"vectors": 2, "rest": 2}, {"buckets": 4},
                       {"loops": 2}, {"other": "vector"}):
            with self.subTest(habits):
                real = self.speedup(**{"epoch": 4, "rest": 1, **habits, **SLEEPS})
                self.assert_near(self.promise("runs/sync"), real, 0.03)

    def test_recordings_under_rules(self):
        for other in "none", "vector":
            habits = {"epoch": 8, "rest": 1, "other": other, **SLEEPS}
            real = self.speedup(**habits)
            for rule in "majority", "backup-workers", "solo next_step=newest":
                with self.subTest(rule=rule, other=other):
                    self.step_s(rule, **habits)
                    self.assert_near(self.promise(f"runs/{rule}"), real, 0.05)
                    found = self.pcollsim("workload", "import", f"runs/{rule}", "-o", "t.csv")
                    steps = len(commands.read("t.csv")) // 8 + (other == "vector")
                    self.assertIn(f"in {(steps - 1) // 8} of the steps", found)

    def test_a_rest_costs_a_round(self):
        slow = "--cfg=smpi/bw-factor:0:0.005"
        for epoch in 2, 8:
            with self.subTest(epoch):
                real = self.speedup(slow, epoch=epoch, rest=1, elements=16384, **SLEEPS)
                self.assert_near(self.promise("runs/sync", is_fitted=True), real, 0.02)

    def test_a_real_run_without_the_rests_is_another_loop(self):
        self.step_s("sync", epoch=4, rest=1, **SLEEPS)
        self.step_s("solo", **SLEEPS)
        self.assertIn("ran another loop", self.both_answers()[1])


class OtherCalls(Case):
    def test_without_delays_the_cause_is_named(self):
        for epoch in 1, 4:
            self.speedup(other="allreduce", epoch=epoch, **SLEEPS)
            report, answer = self.both_answers()
            self.assertIn("Cannot tell", report)
            self.assertEqual(answer.count(BLIND), 1)
            for text in report, answer:
                self.assertIn(EXCESS, text)
                self.assertNotIn("Record equal work", text)

    def test_a_loss_before_the_gradient(self):
        real = self.speedup(other="allreduce", before=1, **SLEEPS)
        self.assert_near(self.figure("speedup_goodput", "runs"), real, 0.01)
        self.assertIn(BLIND, self.compare("runs/sync"))

    def test_timed_computation(self):
        self.step_s("sync", *reports.CHARGED, spin=100, ranks=2)
        self.assertIn(NOISE, self.report("runs"))
        self.assertIn(NOISE, self.compare("runs/sync"))
        self.pcollsim("workload", "import", "runs/sync")
        self.assertIn(NOISE, self.errors)


class Delays(Case):
    def test_other_calls_do_not_void_a_speedup(self):
        for other, epoch in [("allreduce", 1), ("allreduce", 4), ("allreduce", 20), ("bcast", 1),
                             ("reduce", 1), ("none", 1)]:
            with self.subTest(other=other, epoch=epoch):
                real = self.speedup(other=other, epoch=epoch, **DELAYS)
                self.assert_near(self.figure("speedup_goodput", "runs"), real, 0.01)
                for text in self.both_answers():
                    self.assertNotRegex(text, "Cannot tell|equal.work|work differs|no bucket")
                    self.assertNotIn(NOISE, text)
                    self.assertEqual(EXCESS in text, other != "none", text)

    def test_shorter_own_times_void_it(self):
        self.step_s("sync", **DELAYS, **SLEEPS)
        self.step_s("solo", **DELAYS)
        report, answer = self.both_answers()
        self.assertRegex(report, "Cannot tell.*own sleeps")
        self.assertIn("its work differs", answer)

    def test_timed_computation_has_no_excuse(self):
        self.step_s("sync", *reports.CHARGED, **DELAYS)
        self.step_s("solo", *reports.CHARGED, **DELAYS, **SLEEPS)
        self.assertNotIn("With equal delays", self.report("runs"))

    def test_skipped_steps_are_no_other_calls(self):
        for rule in "sync", "backup-workers", "solo next_step=newest":
            self.step_s(rule, epoch=128, **DELAYS)
        self.assertNotRegex(self.report("runs"), f"{EXCESS}|no-baseline")

    def test_only_equal_tables_are_a_pair(self):
        self.draw(2)
        first = self.step_s("sync", **DELAYS)
        second = 1 / self.step_s("solo", pcoll_delays="2.csv")
        digests = [re.search(r'delays_digest: "(\w+)', file.read_text())[1]
                   for file in sorted(Path("runs").glob("*/recording.yaml"))]
        report, answer = self.both_answers()
        self.assertIn("Cannot tell", report)
        self.assertIn("its work differs", answer)
        for text in report, answer:
            self.assertRegex(text, "tables in PCOLL_DELAYS differ.*" + ".*".join(digests))
        second *= self.step_s("sync", pcoll_delays="2.csv")
        self.assert_near(self.value("speedup_goodput", "solo", "runs"), second, 0.01)
        first /= self.step_s("solo", **DELAYS)
        self.assertIn("Means over 2 runs", self.report("runs"))
        self.assert_near(self.value("speedup_goodput", "solo", "runs"), (first + second) / 2, 0.01)

    def test_an_import_replays_its_recording(self):
        for habits in {}, {"buckets": 4}, {"vectors": 3}, {"rest": 1, "epoch": 4}:
            with self.subTest(habits):
                shutil.rmtree("runs", ignore_errors=True)
                real = self.step_s("sync", **habits, **SLEEPS)
                self.pcollsim("workload", "import", "runs/sync", "-o", "t.csv")
                replay = self.step_s("sync", name="runs/replay", pcoll_delays="t.csv", **habits)
                self.assert_near(replay, real, 0.01 if "vectors" in habits else 1e-4)
                self.assertEqual("no bucket overlaps" in self.report("runs/replay"),
                                 "buckets" in habits or "vectors" in habits)

    def test_draws_fill_their_last_step(self):
        self.draw(1, samples=1019)
        self.assert_near(self.step_s("solo", **DELAYS), self.step_s("solo", **SLEEPS))


if __name__ == "__main__":
    unittest.main()
