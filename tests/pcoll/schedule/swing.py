"""Swing on even numbers of ranks that are no power of two, through the commands."""
import unittest

from commands import lognormal
from tables import IDEAL, TableCase


def job(ranks, **collective):
    return {"ranks": ranks, "steps": 2, "platform": {"model": "flat"}, "costs": IDEAL,
            "collective": {"kind": "sync", "bytes": "48MB", "schedule": "swing", **collective}}


def training(ranks, **collective):
    return {"ranks": ranks, "steps": 8, "collective": {"type": "float64", **collective},
            "workload": {"compute": lognormal("10ms", 0.5)},
            "train": {"model": "hyperplane", "dimensions": 36, "points": 8 * ranks,
                      "batch": 2 * ranks, "rate": 0.01}}


class Swing(TableCase):
    def test_on_one_switch_it_is_as_fast_as_the_ring(self):
        for ranks in 12, 30:
            ring_s = self.seconds(job(ranks), schedule="ring")
            for machine in "built-in", "smpi", "rounds":
                with self.subTest(ranks=ranks, machine=machine):
                    self.assert_near(self.seconds(job(ranks), "--machine", machine), ring_s, 0.03)

    def test_the_estimate_has_the_traffic_of_the_run(self):
        summary = self.simulate(job(30, bytes=4 * 1013))
        estimate = self.pcollsim("run", "job.yaml", "--estimate")
        self.assertIn(f"messages: {summary['messages']}\n", estimate)
        self.assertIn(f"bytes: {summary['bytes_sent']}\n", estimate)

    def test_it_trains_like_the_ring(self):
        partial = {"kind": "majority", "result": "in-order"}
        groups = {"kind": "hierarchical-sgd", "levels": "1x14/4x28"}
        for ranks, keys, machine in ((14, {"kind": "sync"}, "smpi"), (22, partial, "built-in"),
                                     (28, groups, "built-in")):
            with self.subTest(keys=keys):
                scenario = {**training(ranks, **keys), "costs": IDEAL}
                ring, swing = (self.simulate(scenario, "--machine", machine, schedule=name)
                               for name in ("ring", "swing"))
                self.assert_near(swing["loss_final"], float(ring["loss_final"]), 1e-9)
                self.assertEqual(swing["active_mean"], ring["active_mean"])

    def test_a_table_of_several_ranges_says_that_it_has_more_steps(self):
        table = self.table(self.built_in("swing", 14))
        self.assertRegex(self.errors, "takes 14 steps .* sends in 8")
        self.assertRegex(self.pcollsim("schedule", table), r"0 to 13 +14 .* 1\.857")
        self.built_in("swing", 12)
        self.assertEqual(self.errors, "")


unittest.main()
