"""Sweeps and reports compare parameter servers with other kinds for equal numbers of gradients."""
import unittest
from pathlib import Path

from commands import first_paragraph, one_line, read
from jobs import SERVER, ServerCase, job, training

KINDS = {"collective.kind": ["sync", SERVER]}


class Comparisons(ServerCase):
    def test_separate_runs_are_paired_and_named_by_their_arrivals(self):
        sync = self.simulate(job("sync", steps=20), name="sync")
        self.simulate(job(steps=160), name="one")
        half = self.simulate(job(steps=40, collective={"arrivals": 4}), name="half")
        self.simulate(job(steps=20, collective={"arrivals": 8}), name="all")
        self.assert_near(self.value("speedup_goodput", SERVER, "sync", "all"), 1)
        self.assert_near(self.value("speedup_goodput", SERVER, "sync", "half"),
                         float(sync["step_time_s"]) / float(half["step_time_s"]))
        text = self.pcollsim("report", "sync", "one", "half", "all")
        self.assertIn("kind, arrivals ", text)
        self.assertIn("updates for parameter-server", one_line(text))
        self.assertNotIn("Caveat", text)

    def test_a_kind_without_buckets_is_marked_beside_a_baseline_with_two(self):
        self.simulate(job("sync", steps=20, collective={"buckets": 2}), name="sync")
        self.simulate(job(steps=160), name="one")
        [row] = self.groups("speedup_goodput", "sync", "one")
        self.assertIn("other buckets", row["method"])

    def test_equal_steps_are_unequal_work(self):
        text = one_line(self.sweep(job(steps=96), KINDS))
        self.assertIn("per rank is 12 with parameter-server, but 96 with sync", text)
        self.assertIn("give parameter-server steps: 768.", text)
        self.assertEqual(self.caveats("sweep"), {"sync": [], SERVER: ["unequal-work"]})

    def test_epochs_are_equal_work(self):
        self.assertNotIn("Caveat", self.sweep(job(train=training(epochs=4)), KINDS))
        self.assertEqual([row["steps"] for row in read("sweep/results.csv")], ["32", "256"])

    def test_losses_of_unequal_work_are_marked(self):
        scenario = job(steps=96, train=training())
        self.assertIn("The losses are not comparable", first_paragraph(self.sweep(scenario, KINDS)))


class Plots(ServerCase):
    def test_plots_follow_the_arrivals(self):
        for name, kind, k in ("sync", "sync", 8), ("one", SERVER, 1), ("half", SERVER, 4):
            self.simulate(job(kind, steps=160 // k,
                              collective={"arrivals": k} if kind == SERVER else {}), name=name)
        self.pcollsim("report", "sync", "one", "half", "--plots", "plots")
        self.assertIn("arrivals that start a round", Path("plots/step-time.gp").read_text())
        for row in read("plots/tradeoff.csv"):  # It counts steps of P gradients: 1 - K/P.
            self.assertLess(float(row["staleness_mean"]), 7 / 8 + 0.01)


unittest.main()
