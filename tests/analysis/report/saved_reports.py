"""A report that is saved in its folder under the name of a result's file is taken for no result."""
import shutil
import unittest
from pathlib import Path

from commands import Case

JOB = {"ranks": 2, "steps": 4, "collective": {"kind": "solo", "bytes": 64},
       "workload": {"compute": "1ms"}}
KINDS = ["sync", "solo"]
NAMES = ["summary.csv", "steps.csv", "rounds.csv", "results.csv", "failed.csv", "scenario.yaml",
         "manifest.yaml", "recording.yaml", "sweep.yaml"]


class SavedReports(Case):
    def assert_unchanged_by_reports(self, folder):
        expected = self.told("report", folder, "--partial")
        paths = [Path(folder, name) for name in NAMES if not Path(folder, name).exists()]
        for path in paths:
            for form in "table", "wide", "csv", "html", "tex", "md":
                self.pcollsim("report", folder, "-o", path, "--format", form)
                self.assertEqual(self.told("report", folder, "--partial"), expected, path)
        for path in paths:
            path.unlink()

    def test_a_sweep(self):
        self.sweep(JOB, {"collective.kind": KINDS})
        self.assert_unchanged_by_reports("sweep")
        self.write("sweep/scenario.yaml", JOB)
        self.assert_unchanged_by_reports("sweep")

    def test_a_result_and_a_directory_of_results(self):
        for kind in KINDS:
            self.pcollsim("run", self.write("job.yaml", JOB), f"--set=collective.kind={kind}",
                          "-o", f"runs/{kind}")
        self.assert_unchanged_by_reports("runs")
        self.assert_unchanged_by_reports("runs/solo")

    def test_a_summary_of_the_user_does_not_hide_a_sweep(self):
        self.sweep(JOB, {"collective.kind": KINDS})
        expected = self.told("report", "sweep")
        shutil.copy("sweep/results.csv", "sweep/summary.csv")
        self.assertEqual(self.told("report", "sweep"), expected)


if __name__ == "__main__":
    unittest.main()
