"""Results from before and after a correction of the network are never compared silently."""
import shutil
import unittest

from commands import SOURCE, Case, lognormal, read
from edited_results import make_sweep_old, make_table_old

OLD_TREE = SOURCE / "tests/releases/1.2.0/results/messages"
JOB = {"ranks": 4, "steps": 4, "collective": {"kind": "sync", "bytes": "64KiB"},
       "workload": {"compute": lognormal("1ms", 0.3)}}
KINDS = {"collective.kind": ["sync", "solo"]}


class Revisions(Case):
    def verdict(self, *operands):
        """Returns whether the report has the caveat, and whether it has a speedup."""
        text = self.pcollsim("report", *operands, "--format", "csv")
        return "mixed-revisions" in text, ",speedup_" in text

    def run_job(self, folder, platform, *settings):
        self.pcollsim("run", self.write("job.yaml", {**JOB, "platform": platform}), "-o", folder,
                      *(f"--set={setting}" for setting in settings))
        return read(f"{folder}/summary.csv")[0]["network_revision"]

    def test_each_link_class_has_its_revision(self):
        for links, revision in {"aries": "0", "10gbe": "0", "slingshot-11": "0", "edr": "1",
                                "hdr": "1", "100gbe": "1"}.items():
            self.assertEqual(self.run_job(links, {"model": "flat", "links": links}), revision)
        self.assertEqual(self.run_job("gpus", {"preset": "a100-hdr"}), "0")
        self.assertEqual(self.verdict("aries", "edr", "gpus"), (False, False))

    def test_an_old_run_is_neither_a_baseline_nor_a_duplicate(self):
        self.pcollsim("run", OLD_TREE / "scenario.yaml", "-o", "sync")
        self.pcollsim("run", OLD_TREE / "scenario.yaml", "--set=collective.kind=solo", "-o", "solo")
        self.assertEqual(*(read(f"{folder}/summary.csv")[0]["run_id"]
                           for folder in (OLD_TREE, "sync")))
        self.assertEqual(self.verdict("sync", "solo"), (False, True))
        self.assertEqual(self.verdict(OLD_TREE, "solo"), (True, False))
        self.assertEqual(self.value("speedup_goodput", "solo", OLD_TREE, "sync", "solo"),
                         self.value("speedup_goodput", "solo", "sync", "solo"))
        self.assertIn("more goodput", self.pcollsim("report", OLD_TREE, "sync", "solo"))
        self.assertEqual(len(self.groups("sim_time_s", OLD_TREE, "sync", "--by", "ranks")), 2)

    def test_the_page_of_an_old_run_says_that_it_is_outdated(self):
        self.assertIn("edr have been corrected",
                      self.pcollsim("report", OLD_TREE, "--format", "html"))
        self.run_job("new", {"model": "fat-tree"})
        self.assertNotIn("corrected", self.pcollsim("report", "new", "--format", "html"))

    def test_an_uncorrected_class_compares_as_before(self):
        self.run_job("old", {"model": "aries"})
        make_table_old("old/summary.csv")
        self.assertNotIn("network_revision", read("old/summary.csv")[0])
        self.run_job("new", {"model": "aries"}, "collective.kind=solo")
        self.assertEqual(self.verdict("old", "new"), (False, True))

    def test_a_resumed_sweep_keeps_its_rows_and_warns(self):
        scenario = {**JOB, "platform": {"model": "fat-tree"}}
        self.sweep(scenario, {"collective.kind": ["sync"]}, repeat=2)
        make_sweep_old("sweep")
        self.sweep(scenario, KINDS, repeat=2)
        self.assertRegex(self.errors, "warning: 2 kept runs are uncorrected.*--redo-stale")
        self.assertEqual([row["network_revision"] for row in read("sweep/results.csv")],
                         ["", "", "1", "1"])
        self.assertEqual(self.verdict("sweep"), (True, False))
        shutil.copy("sweep/results.csv", "alone.csv")
        self.assertEqual(self.verdict("alone.csv"), (True, False))
        self.sweep(scenario, KINDS, "--redo-stale", repeat=2)
        self.assertIn("2 to do", self.errors)
        self.sweep(scenario, KINDS, repeat=2)
        self.assertNotIn("uncorrected", self.errors)
        self.assertEqual(self.verdict("sweep"), (False, True))


if __name__ == "__main__":
    unittest.main()
