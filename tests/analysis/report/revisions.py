"""Results of releases with different models are never compared silently."""
import shutil
import unittest

from commands import SOURCE, Case, lognormal, one_line, read

RELEASES = SOURCE / "tests/releases"
OLD_TREE = RELEASES / "1.2.0/results/messages"
JOB = {"ranks": 4, "steps": 4, "collective": {"kind": "sync", "bytes": "64KiB"},
       "workload": {"compute": lognormal("1ms", 0.3)}}


class Revisions(Case):
    def verdict(self, *operands):
        """Returns whether the report has the caveat, and whether it has a speedup."""
        text = self.pcollsim("report", *operands, "--format", "csv")
        return "mixed-revisions" in text, ",speedup_" in text

    def run_job(self, folder, platform):
        self.pcollsim("run", self.write("job.yaml", {**JOB, "platform": platform}), "-o", folder)
        return read(f"{folder}/summary.csv")[0]["network_revision"]

    def test_all_networks_have_one_model(self):
        models = {self.run_job(links, {"model": "flat", "links": links})
                  for links in ("aries", "edr")}
        self.assertEqual({self.run_job("gpus", {"preset": "a100-hdr"})}, models)
        self.assertEqual(self.verdict("aries", "edr", "gpus"), (False, False))

    def test_an_old_run_is_neither_a_baseline_nor_a_duplicate(self):
        self.pcollsim("run", OLD_TREE / "scenario.yaml", "-o", "sync")
        self.pcollsim("run", OLD_TREE / "scenario.yaml", "--set=collective.kind=solo", "-o", "solo")
        self.assertEqual(self.verdict("sync", "solo"), (False, True))
        self.assertEqual(self.verdict(OLD_TREE, "solo"), (True, False))
        self.assertEqual(self.value("speedup_goodput", "solo", OLD_TREE, "sync", "solo"),
                         self.value("speedup_goodput", "solo", "sync", "solo"))
        self.assertIn("more goodput", self.pcollsim("report", OLD_TREE, "sync", "solo"))
        self.assertEqual(len(self.groups("sim_time_s", OLD_TREE, "sync", "--by", "ranks")), 2)

    def test_releases_with_one_model_are_paired(self):
        sync, quorum = RELEASES / "1.7.5/results/sync", RELEASES / "1.7.1/results/quorum"
        self.assertEqual(self.verdict(sync, quorum), (False, True))
        [slow], [fast] = read(sync / "summary.csv"), read(quorum / "summary.csv")
        self.assert_near(self.value("speedup_goodput", "quorum", sync, quorum),
                         float(fast["goodput"]) / float(slow["goodput"]), 1e-9)
        self.pcollsim("run", quorum, "-o", "today")
        self.assertEqual(self.verdict(sync, "today"), (True, False))

    def test_the_page_of_an_old_run_names_its_release(self):
        self.assertRegex(self.pcollsim("report", OLD_TREE, "--format", "html"),
                         r"from release\W+1\.2\.0, whose results can differ")
        self.run_job("new", {"model": "fat-tree"})
        self.assertNotIn("can differ", self.pcollsim("report", "new", "--format", "html"))

    def test_a_table_without_its_rows_is_dated_by_its_columns(self):
        for release, name in (("1.1.0", "1.2.0 or earlier"), ("1.3.0", "1.3.0"),
                              ("1.7.5", "1.4.0 to 1.7.5")):
            shutil.copy(RELEASES / release / "sweep-finished/results.csv", "alone.csv")
            self.assertIn(f"from release {name},", one_line(self.pcollsim("report", "alone.csv")))

    def test_the_two_tables_of_a_resumed_sweep_are_not_averaged(self):
        shutil.copytree(RELEASES / "1.7.5/sweep-finished", "sweep")
        self.assertNotIn("can differ", one_line(self.pcollsim("sweep", "sweep")))
        self.assertEqual(self.verdict("sweep"), (False, True))
        tables = "sweep/results-before-1.csv", "sweep/results.csv"
        self.assertEqual(sorted(float(row["value"]) for row in self.groups("goodput", *tables)),
                         sorted(self.value("goodput", kind, table)
                                for kind in ("sync", "solo") for table in tables))


if __name__ == "__main__":
    unittest.main()
