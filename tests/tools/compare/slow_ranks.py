"""Whom an answer names, in which steps, and with which gain."""
import random
import unittest
from pathlib import Path

from commands import costly
from recordings import Case, draw_times, write_log, write_recording


def change(times, function):
    """Passes each usual time through function(time, rank, step)."""
    return [[(function(usual, rank, step), stall) for rank, (usual, stall) in enumerate(row)]
            for step, row in enumerate(times)]


def slow_down(times, factor, is_slow):
    return change(times, lambda time, rank, step: time * (factor if is_slow(rank, step) else 1))


EVEN = draw_times(32, 400, 0.5, 0.02)


class Answers(Case):
    def answer(self, times, *options):
        self.compare(write_log("steps.csv", times), "--seeds", 1, "--platform", "h100-ndr",
                     *options)
        self.page = " ".join(Path("compare.html").read_text("utf-8").split())

    def assert_repair(self, who, gain, when):
        self.assertRegex(self.lines[0], f"^Fix {who}: [0-9.]+ (% more|times the) samples per hour")
        self.assertAlmostEqual(self.figure("sync evened out"), gain, delta=0.01)
        self.assertIn(when, self.text)
        self.assertIn(when, self.page)
        self.assertRegex(self.text, "Cure: repair slow ranks")
        self.assertNotIn("pipeline", self.text)

    def test_a_rank_that_begins_to_throttle(self):
        for first, gain in (120, 0.24), (240, 0.14):
            self.answer(slow_down(EVEN, 1.4, lambda rank, step: rank == 5 and step >= first))
            self.assert_repair("rank 5", gain, f"1.4 times as long from step {first + 1} of 400 on")
            self.assertIn("Rank 5 is slow part of the time", self.page)

    def test_a_node_that_is_slow_at_times_is_no_stage(self):
        self.answer(slow_down(EVEN, 1.5, lambda rank, step: 16 <= rank < 24 and step % 100 < 45))
        self.assert_repair(r"ranks 16 to 23 \(probably one node\)", 0.22,
                           "in steps 1 to 45, 101 to 145, 201 to 245 and 301 to 345 of 400")

    def test_a_rank_that_evaluates(self):
        times = change(EVEN, lambda time, rank, step: time + 30 * (rank == 0 and step % 100 == 99))
        self.answer(times)
        self.assert_repair("rank 0", 0.575, "in every 100th step from step 100 on")
        self.answer(times, "--ranks", 64)
        self.assertNotIn("copied too", self.text)

    def test_each_of_several_ranks_has_its_own_steps(self):
        self.answer(slow_down(EVEN, 1.5, lambda rank, step: rank == 3 and step < 150
                              or rank == 9 and step >= 250))
        self.assert_repair("ranks 3 and 9", 0.33,
                           "Rank 3 takes 1.5 times as long in steps 1 to 150")
        self.assertIn("Rank 9 takes 1.5 times as long from step 251 of 400 on", self.text)

    def test_a_noisy_job_is_not_promised_the_median(self):
        healthy = draw_times(4, 400, 0.5, 0.3)
        self.answer(healthy)
        healthy_s = self.figure("sync", "step_s")
        self.answer(slow_down(healthy, 2, lambda rank, step: rank == 2 and step >= 200))
        self.assertAlmostEqual(self.figure("sync evened out"),
                               self.figure("sync", "step_s") / healthy_s - 1, delta=0.01)

    def test_a_small_repair_is_named_beside_a_better_rule(self):
        times = draw_times(32, 400, 0.5, 0.02, stall_s=1, stall_share=0.02)
        self.answer(slow_down(times, 1.5, lambda rank, step: rank == 5 and step >= 200))
        self.assertRegex(self.lines[0], "^Waiting for")
        self.assertRegex(self.text, "Fixing rank 5 gives [5-9] % more .* from step 201 of 400 on")
        self.assertIn("Fixing rank 5", self.page)
        self.assertIn("sync evened out", self.rows)

    def test_a_rank_that_only_holds_the_rules_back(self):
        self.answer(slow_down(draw_times(256, 96, 0.5, 0.15), 1.3, lambda rank, step: rank == 7))
        self.assertNotIn("sync evened out", self.rows)
        self.assertIn("Fixing rank 7 would let the rules gain more. It always takes 1.3", self.text)

    def test_a_node_that_is_always_slow_may_be_a_stage(self):
        self.answer(slow_down(EVEN, 1.5, lambda rank, step: rank >= 24))
        self.assertRegex(self.lines[0], "^Even out ranks 24 to 31: at most 37 %")
        self.assertIn("If ranks 24 to 31 are slower machines, their repair gives 48 %", self.text)

    def test_a_recording_knows_its_nodes(self):
        times = slow_down(draw_times(6, 96, 0.5, 0.02), 1.5, lambda rank, step: rank // 2 == 1)
        self.compare(write_recording("times", times, 4000, 1e9, hosts=3))
        self.assertRegex(self.lines[0], r"^Fix ranks 2 and 3 \(one node\)")

    def test_one_stall_accuses_nobody(self):
        self.answer(change(EVEN, lambda time, rank, step: time + 30 * ((rank, step) == (7, 50))))
        self.assertNotIn("Fix", self.text)
        self.assertIn("No repair can be advised", self.page)
        self.assertIn("rank 7 is the slowest", self.page)

    def test_the_timeline_shows_typical_steps(self):
        self.answer(slow_down(draw_times(8, 100, 0.5, 0.02), 20,
                              lambda rank, step: step < 6 or step % 10 == 0))
        self.assertRegex(self.page, r"Wait for all 8: 4 steps in 2\.[01]")
        self.assertRegex(self.page, "The picture begins with step ([1-9][2-7]|7) of 100")


class Scaling(Case):
    """Each of 16 nodes stalls for 1 s in 2 % of the steps."""

    @costly
    def test_few_nodes_cannot_tell_their_stalls_from_those_of_the_job(self):
        draws = random.Random(3)
        stalls = [[draws.random() < 0.02 for _ in range(16)] for _ in range(600)]
        write_log("steps.csv", change(draw_times(128, 600, 0.5, 0.03),
                                      lambda time, rank, step: time + stalls[step][rank // 8]))
        options = ["steps.csv", "--ranks", 128, "--rules", "quorum 80%", "--seeds", 5]
        self.compare(*options)
        truth = self.figure("quorum 80%")
        self.assertNotIn("measured node", self.text)
        for nodes in 1, 2, 4:
            self.compare(*options, "--only-ranks", f"0-{8 * nodes - 1}")
            self.assertGreater(self.figure("quorum 80%", "more_steps_high"), 0.85 * truth)
            self.assertEqual(f"With {nodes} measured node" in self.text, nodes < 4)
            self.assertEqual("If each node stalls on its own" in self.text, nodes == 1)
            if nodes > 1:
                self.assertAlmostEqual(self.figure("quorum 80%"), truth, delta=0.15 * truth)
            self.assertEqual("few-nodes" in self.rows["sync"]["caveats"], nodes < 4)

    @costly
    def test_without_common_stalls_the_note_follows_the_table(self):
        self.compare(write_log("steps.csv", draw_times(8, 480, 0.5, 0.01)), "--ranks", 64)
        self.assertRegex(self.text, "wait for .* With 1 measured node")
        self.assertNotIn("If each node", self.text)
        self.compare("steps.csv", "--only-ranks", "0-3", "--ranks", 8)
        self.assertNotIn("measured node", self.text)

    def test_a_recording_counts_its_hosts(self):
        for hosts in 2, 4:
            write_recording(f"on{hosts}", draw_times(4, 96, 0.5, 0.1), 4000, 1e9, hosts=hosts)
            self.compare(f"on{hosts}", "--ranks", 8, "--seeds", 1)
            self.assertEqual("measured nodes" in self.text, hosts == 2)

    def test_a_scenario_with_a_trace_is_warned_too(self):
        write_log("steps.csv", draw_times(8, 96, 0.5, 0.1))
        Path("job.yaml").write_text(
            "ranks: 64\nworkload:\n  compute: {distribution: trace, file: steps.csv}\n"
            "  delay: {distribution: exponential, mean: 10ms}\n")
        self.compare("job.yaml", "--gradient", "1MB", "--platform", "h100-ndr", "--seeds", 1)
        self.assertIn("With 1 measured node", self.text)


class Rounding(Case):
    def test_rounding_creates_no_ties(self):
        times = draw_times(32, 400, 1.2, 0.01, stall_s=2, stall_share=0.003)
        self.compare(write_log("exact.csv", times), "--seeds", 1)
        on_time, step_s = self.figure("solo", "on_time_share"), self.figure("sync", "step_s")
        self.assertNotIn("Rounding:", Path("compare.html").read_text("utf-8"))
        for digits in 0, 1, 2:
            rounded = change(times, lambda time, rank, step: round(time, digits))
            self.compare(write_log("rounded.csv", rounded), "--seeds", 1, "--times-are-compute")
            self.assertAlmostEqual(self.figure("solo", "on_time_share"), on_time, delta=0.05)
            self.assertNotIn("ties", self.rows["solo"]["caveats"])
            self.assertIn("Rounding:", Path("compare.html").read_text("utf-8"))
        self.assertAlmostEqual(self.figure("sync", "step_s"), step_s, delta=0.002)

    def test_the_trace_of_a_scenario_stays_exact(self):
        write_log("steps.csv", draw_times(8, 64, 1.2, 0))
        Path("job.yaml").write_text(
            "ranks: 8\nworkload:\n  compute: {distribution: trace, file: steps.csv}\n")
        self.compare("job.yaml", "--gradient", "1MB", "--seeds", 1)
        self.assertAlmostEqual(self.figure("sync", "computing_s"), 1.2, delta=1e-9)
        self.assertIn("ties", self.rows["solo"]["caveats"])


if __name__ == "__main__":
    unittest.main()
