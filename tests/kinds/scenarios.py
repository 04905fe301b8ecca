"""Cancelling, local steps and neighbours in the commands and on each machine."""
import unittest
from pathlib import Path

from commands import Case, lognormal, read

CANCEL = {"kind": "quorum", "arrivals": 4, "late": "drop", "cancel": True}


class Scenarios(Case):
    def job(self, collective, compute=None, **keys):
        return self.write("job.yaml", {
            "ranks": 7, "steps": 24, "collective": {"bytes": "100KB", **collective},
            "workload": {"compute": compute or lognormal("100ms", 0.5)}, **keys})

    def steps(self, machine, *options):
        self.pcollsim("run", "job.yaml", "--machine", machine, "-o", machine, "--force", *options)
        return read(f"{machine}/steps.csv")

    def assert_agree(self, machine, tolerance_s):
        for ours, theirs in zip(self.steps("built-in"), self.steps(machine), strict=True):
            self.assertEqual(ours["taken_round"], theirs["taken_round"])
            for column in "compute_s", "return_s":
                self.assertAlmostEqual(float(ours[column]), float(theirs[column]),
                                       delta=tolerance_s)

    def test_smpi_agrees(self):
        for collective in (CANCEL, {"kind": "majority", "every": 3, "buckets": 2},
                           {"kind": "d-psgd", "blocks": 2}, {"kind": "sgp", "blocks": 2}):
            with self.subTest(collective):
                self.job(collective)
                self.assert_agree("smpi", 1e-8)

    def test_staleness_of_neighbours_comes_with_a_note(self):
        for kind in "sync", "solo", "d-psgd", "gossip":
            self.job({"kind": kind}, ranks=8)
            text = " ".join(self.pcollsim("run", "job.yaml", "-o", kind).split())
            self.assertEqual(f"as {kind}, a round averages only some ranks" in text,
                             kind in ("d-psgd", "gossip"), text)

    def test_no_note_where_a_round_averages_all_ranks(self):
        for collective, ranks, has_note in [
                ({"kind": "d-psgd"}, 3, False), ({"kind": "sgp"}, 3, True),
                ({"kind": "gossip"}, 2, False), ({"kind": "wagma", "group": 8}, 8, False),
                ({"kind": "hierarchical-sgd", "levels": "2xall"}, 8, False),
                ({"kind": "hierarchical-sgd", "levels": "1x4/2xall"}, 8, True)]:
            self.job(collective, ranks=ranks)
            text = " ".join(self.pcollsim("run", "job.yaml", "-o", "run", "--force").split())
            self.assertEqual("a round averages only some ranks" in text, has_note, text)

    def test_range_of_staleness_names_both_units(self):
        for kind in "solo", "parameter-server":
            self.job({"kind": kind}, ranks=8)
            self.pcollsim("run", "job.yaml", "-o", kind)
        self.assertRegex(" ".join(self.pcollsim("report", "solo", "parameter-server").split()),
                         r"mean staleness: \S+ to \S+ steps \(updates for parameter-server\)")

    def test_rounds_cancels_the_same_steps(self):
        for collective in (CANCEL, {**CANCEL, "grace": "10ms", "sync_period": 5},
                           {"kind": "backup-workers", "cancel": True}):
            with self.subTest(collective):
                self.job(collective)
                self.assert_agree("rounds", 1e-3)

    def test_the_estimate_counts_the_messages_of_neighbours(self):
        for kind in "d-psgd", "sgp":
            self.job({"kind": kind, "blocks": 3})
            self.steps("built-in")
            [summary] = read("built-in/summary.csv")
            self.assertIn(f"messages: {summary['messages']}\nbytes: {summary['bytes_sent']}\n",
                          self.pcollsim("run", "job.yaml", "--estimate"))
            self.assertEqual(summary["schedule"], "none")

    def test_unsupported_settings_are_refused_with_the_reason(self):
        for collective, options, reason in (
                ({**CANCEL, "late": "replace"}, [], "expected collective.late: drop"),
                ({**CANCEL, "buckets": 2}, [], "each bucket has its own round"),
                ({**CANCEL, "every": 2}, [], "covers several steps"),
                ({"kind": "backup-workers", "every": 2}, [], "next_step: own"),
                ({"kind": "solo", "every": 2, "policy": "mine"}, [], "a round for each step"),
                ({"kind": "solo", "every": 2}, ["--machine", "rounds"], "collective.every"),
                ({"kind": "sgp"}, ["--machine", "rounds"], "different rounds"),
                ({"kind": "sgp"}, ["--set", "ranks=2"], "expected at least 3"),
                ({"kind": "d-psgd", "schedule": "ring"}, [], "schedule does not apply"),
                ({"kind": "gossip", "blocks": 2}, [], "d-psgd or sgp")):
            with self.subTest(collective):
                self.assertIn(reason, self.refused("run", self.job(collective), *options))

    def test_local_steps_of_a_blocking_kind_do_not_pass_to_a_partial_one(self):
        """Release 1.2.0 left them out, so its commands and sweeps keep their results."""
        solo = "--set", "collective.kind=solo"
        self.job({"kind": "solo"})
        plain = self.steps("built-in")
        self.job({"kind": "local-sgd", "every": 4, "average": "weights"})
        self.assertEqual(self.steps("built-in", *solo), plain)
        self.assertIn("collective.every is left out", self.errors)
        local = self.steps("built-in", *solo, "--set", "collective.every=4")
        self.assertEqual(len(read("built-in/rounds.csv")), 6)
        self.job({"kind": "majority", "every": 4})
        self.assertEqual(self.steps("built-in", "--set", "collective.kind=sync", *solo), local)

    def test_local_steps_alone_do_not_count_as_growing_staleness(self):
        collective = {"kind": "solo", "every": 16}
        self.job(collective, lognormal("100ms", 0.01), steps=320)
        self.steps("built-in")
        self.assertNotIn("growing-staleness", Path("built-in/summary.csv").read_text())
        self.job({**collective, "every": 2}, lognormal("100ms", 1), steps=640)
        self.steps("built-in")
        self.assertIn("growing-staleness", Path("built-in/summary.csv").read_text())


if __name__ == "__main__":
    unittest.main()
