"""The figures hold for the loop as it is, and the answer names what a removal would gain."""
import random
import re
import unittest
from pathlib import Path

from loops import SITE, draw_stalls, quorum_gain, write_loop
from recordings import Case, commands

TIMES = draw_stalls()
FIFTH = range(0, 160, 5)
ALWAYS = range(160)
QUORUM = "quorum 75%"


def removal_gain(text):
    return int(re.search(r"Without (?:it|them), .*? (\d+) % more", text)[1])


class Loop(Case):
    def test_gains_follow_the_protocol(self):
        irregular = random.Random(2).sample(ALWAYS, 50)
        for number, joins in enumerate([FIFTH, irregular]):
            recording = write_loop(f"times{number}", TIMES, joins)
            for machine in "rounds", "built-in":
                self.compare(recording, "--machine", machine, "--seeds", 1)
                for rule, quorum in (QUORUM, 3), ("quorum 50%", 2), ("quorum 20%", 1):
                    self.assertAlmostEqual(self.figure(rule), quorum_gain(TIMES, joins, quorum),
                                           delta=0.005)
                self.assertIn(f"{SITE} ({len(joins)} of 160 steps)", self.text)
                self.assertAlmostEqual(removal_gain(self.text), 100 * quorum_gain(TIMES, (), 3),
                                       delta=1)
                self.assertEqual(self.rows[QUORUM]["caveats"], "loop-collectives")
                self.assertLess(self.figure(QUORUM, "on_time_share"), 0.77)

    def test_the_machines_agree_for_every_sort_of_rule(self):
        rules = ["local-sgd", "hierarchical-sgd levels=2x2/8x4", "backup-workers 3 late=accumulate",
                 "solo max_staleness=1", "solo late=drop"]
        write_loop("times", TIMES, random.Random(3).sample(ALWAYS, 40), sum_s=0)
        gains = {}
        for machine in "rounds", "built-in":
            self.compare("times", "--machine", machine, "--seeds", 1, "--rules", ",".join(rules))
            gains[machine] = [self.figure(rule) for rule in rules]
        self.compare(write_loop("free", TIMES, sum_s=0), "--seeds", 1, "--rules", ",".join(rules))
        for rule, by_rounds, by_messages in zip(rules, *gains.values()):
            self.assertAlmostEqual(by_rounds, by_messages, delta=0.01, msg=rule)
            self.assertLess(by_rounds, self.figure(rule) - 0.03, rule)

    def test_a_collective_in_every_step_leaves_no_gain(self):
        for number, early_s in enumerate([None, lambda seconds: seconds - 0.3]):
            self.compare(write_loop(f"times{number}", TIMES, ALWAYS, sum_s=0.05, early_s=early_s))
            self.assertRegex(self.lines[0], "^Keep waiting for all: a gain requires removing")
            self.assertIsNone(self.advised)
            self.assertNotIn("attach(", self.text)
            self.assertGreater(removal_gain(self.text), 30)
            for rule in QUORUM, "quorum 20%":
                self.assertAlmostEqual(self.figure(rule), 0, delta=0.002)

    def test_settings_of_ddp_come_with_their_cure(self):
        others = {f"train.py:{line}": 160 for line in range(3)}
        for name, sites in ("broadcast_buffers", {}), ("find_unused_parameters", others):
            self.compare(write_loop(name, TIMES, ALWAYS,
                                    collectives={**sites, f"DDP's {name}": 160}))
            for text in self.text, Path("compare.html").read_text():
                self.assertIn(f"Give DDP {name}=False, and record again", text)
                self.assertEqual("replicas can diverge" in text, name == "broadcast_buffers")

    def test_a_run_without_the_collectives_is_predicted_without_them(self):
        self.compare(write_loop("times", TIMES, ALWAYS),
                     "--measured", write_loop("real", TIMES, rule=QUORUM))
        self.assertAlmostEqual(float(re.search(r"predicted: (\S+) %", self.text)[1]),
                               100 * quorum_gain(TIMES, (), 3), delta=1)
        for text in self.text, Path("compare.html").read_text():
            self.assertRegex(text, "real ran another loop.* predicted without them")

    def test_a_run_of_another_loop_is_marked(self):
        write_loop("times", TIMES, FIFTH)
        for number, (times, joins, keys, difference) in enumerate([
                (draw_stalls(steps=21, seed=5), range(0, 21, 5), {}, None),
                (TIMES, ALWAYS, {}, "collectives in 100 % of its steps instead of 20 %"),
                (TIMES, (), {"rule": "ddp"}, "collectives in 0 % of its steps instead of 20 %"),
                (TIMES, FIFTH, {"gradient_bytes": 8000}, "8000 bytes instead of 4000")]):
            real = write_loop(f"real{number}", times, joins, **{"rule": QUORUM, **keys})
            self.compare("times", "--measured", real, "--rules", QUORUM)
            self.assertEqual("another loop" in self.text, bool(difference), self.text)
            self.assertIn(difference or f"{real}: {QUORUM}", self.text)

    def test_no_rank_runs_ahead_of_a_stall_that_precedes_the_collective(self):
        saves = range(3, 160, 10)
        times = [[0.3 + 2 * (step - rank in saves and rank < 2) + 0.001 * rank
                  for rank in range(4)] for step in ALWAYS]
        joins = range(3, 160, 5)  # They separate the stalls of rank 0 from those of rank 1.
        self.compare(write_loop("times", times, joins, early_s=lambda seconds: seconds - 0.3),
                     "--rules", "solo")
        self.assertAlmostEqual(self.figure("solo"), 0, delta=0.01)

    @commands.costly
    def test_a_large_job_stays_on_the_rounds_machine(self):
        job = ["--ranks", 1024, "--seeds", 1, "--rules", f"{QUORUM}, local-sgd"]
        self.compare(write_loop("free", TIMES), *job)
        free = self.figure(QUORUM)
        self.compare(write_loop("times", TIMES, FIFTH), *job)
        self.assertEqual({row["machine"] for row in self.rows.values()}, {"rounds"})
        self.assertLess(self.figure(QUORUM), free / 2)
        self.assertAlmostEqual(removal_gain(self.text), 100 * free, delta=0.5)

    def test_an_exported_scenario_has_the_barriers(self):
        self.compare(write_loop("times", TIMES, FIFTH), "--rules", "solo", "--schedules")
        [scenario] = Path("schedules").glob("*solo-scenario.yaml")
        self.assertIn("barrier_steps: [0, 5, 10,", scenario.read_text())
        self.pcollsim("run", scenario, "-o", "solo")
        [summary] = commands.read("solo/summary.csv")
        steps = scenario.read_text().split("\nsteps: ")[1].split()[0]
        self.assertAlmostEqual(float(summary["sim_time_s"]) / int(steps),
                               self.figure("solo", "step_s"), delta=0.002)

    def test_barrier_steps_must_ascend(self):
        for steps in [4, 4], [4, 2], [-1], ["x"], [[1]]:
            file = self.write("bad.yaml", {"ranks": 2, "barrier_steps": steps})
            self.assertRegex(self.refused("run", file),
                             r"bad.yaml:1:\d+: barrier_steps: .*ascending list")

    def test_the_fit_leaves_out_the_collectives(self):
        rates = []
        for number, loop in enumerate([{}, {"cost_s": 0.2}, {"early_s": lambda s: s % 0.3}]):
            self.compare(write_loop(f"times{number}", TIMES, ALWAYS if loop else (), sum_s=0.1,
                                    hosts=4, gradient_bytes=4_000_000, **loop), "--seeds", 1)
            rates.append(float(re.search(r"fitted ([\d.]+) MB/s", self.text)[1]))
            self.assertRegex(self.text, r"sync [\d.]+ s [\d.]+ s [+-]0.0 %")
        for rate in rates[1:]:
            self.assertAlmostEqual(rate / rates[0], 1, delta=0.01)

    def test_the_collectives_of_a_trainer_cost_only_the_baseline(self):
        self.compare(write_loop("free", TIMES))
        steps_s = {rule: self.figure(rule, "step_s") for rule in ("sync", QUORUM)}
        self.compare(write_loop("times", TIMES, cost_s=0.05, trainer="transformers"))
        self.assertAlmostEqual(self.figure("sync", "step_s"), steps_s["sync"] + 0.05, delta=1e-4)
        self.assertAlmostEqual(self.figure(QUORUM, "step_s"), steps_s[QUORUM], delta=1e-4)
        self.assertIn("4 % of a step that the trainer spends in collectives", self.text)
        self.assertEqual(self.rows[QUORUM]["caveats"], "")

    def test_a_rule_that_attach_cannot_run_keeps_the_collectives_of_a_trainer(self):
        rule = "backup-workers 3"
        self.compare(write_loop("free", TIMES), "--rules", rule)
        free_s = self.figure(rule, "step_s")
        self.compare(write_loop("times", TIMES, cost_s=0.05, trainer="transformers"),
                     "--rules", rule)
        self.assertNotIn("attach(trainer, ", self.text)
        self.assertAlmostEqual(self.figure(rule, "step_s"), free_s + 0.05, delta=1e-4)


class Names(Case):
    def test_the_three_most_frequent_sites_are_named(self):
        sites = {"a.py:1": 2, "/" + "ü" * 300 + "/b.py:2": 32, "c.py:3": 1, "<b>%s&.py:4": 16,
                 "DDP's broadcast_buffers": 8, "never.py:5": 0}
        self.compare(write_loop("times", TIMES, FIFTH, collectives=sites))
        self.assertRegex(self.text, r": /ü{300}/b.py:2 \(32 of 160 steps\), <b>%s&.py:4 \(16 of "
                                    r"160 steps\), DDP's broadcast_buffers \(8 of 160 steps\) and "
                                    "2 more. .* Without them, waiting")
        self.assertIn("&#60;b&#62;%s&#38;.py:4", Path("compare.html").read_text("utf-8"))

    def test_counts_may_lag_behind_the_rows(self):
        for name, sites, says in ("few", {SITE: 3}, SITE), ("none", {}, "was not recorded"):
            self.compare(write_loop(name, TIMES, FIFTH, collectives=sites))
            self.assertIn(f"{says} (32 of 160 steps)", self.text)

    def test_sites_count_without_the_column(self):
        write_loop("times", TIMES, FIFTH)
        for file in Path("times").glob("rank-*.csv"):
            file.write_text(file.read_text().replace("synchronized", "other"))
        self.compare("times")
        self.assertAlmostEqual(self.figure(QUORUM), quorum_gain(TIMES, range(4, 160, 5), 3),
                               delta=0.005)

    def test_a_harmless_collective_follows_the_table(self):
        even = [[0.3 + 0.001 * rank for rank in range(4)] for _ in ALWAYS]
        self.compare(write_loop("times", even, FIFTH))
        self.assertNotIn("requires", self.text)
        self.assertRegex(self.text, "all, balanced.*Removing it would gain little")

    def test_only_an_untimed_collective_may_hide_stragglers(self):
        for name, sites in ("timed", {}), ("untimed", None):
            self.compare(write_loop(name, TIMES, collectives=sites, other_collectives=True))
            self.assertEqual("hide stragglers" in self.text, sites is None)
            self.assertEqual(self.rows["sync"]["caveats"], "")


class Profiles(Case):
    def test_a_token_count_must_be_removed(self):
        self.compare(commands.SOURCE / "tests/data/import/token-count")
        # The gradient's allreduce takes 49 of 361 ms even on the last rank, and 7 of 8 are saved.
        self.assertRegex(self.lines[0], "^Averaging every 8th step may give 1[3-6] %")
        self.assertEqual(round(self.figure(QUORUM), 2), 0)
        self.assertIn("all_reduce before the backward pass (31 of 31 steps)", self.text)
        self.assertNotIn("attach(", self.text)
        self.assertAlmostEqual(removal_gain(self.text), 26, delta=7)  # as in a real run

    def test_sharding_under_gloo_rules_out_not_waiting(self):
        self.compare(commands.SOURCE / "tests/data/import/sharded")
        self.assertIn("can use no other rule", self.lines[0])
        self.assertIn("gradient: 526336 bytes", self.errors)
        self.assertEqual(list(self.rows), ["sync", "sync balanced"])


if __name__ == "__main__":
    unittest.main()
