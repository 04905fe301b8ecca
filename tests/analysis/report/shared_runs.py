"""A run that several inputs of a report hold counts once."""
import csv
import shutil
import unittest
from pathlib import Path

from commands import Case, lognormal, read

JOB = {"format": 2, "ranks": 4, "steps": 12, "collective": {"bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.5)}}
FIGURES = "kind", "runs", "step_time_s", "speedup_goodput", "speedup_goodput_low"


class SharedRuns(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)
        self.against_sync("solo", "a", "--keep-runs")

    def against_sync(self, kind, folder, *options):
        self.pcollsim("sweep", "job.yaml", f"--vary=collective.kind=sync,{kind}", "--repeat=3",
                      "-o", folder, *options)

    def figures(self, *operands):
        rows = csv.DictReader(self.pcollsim("report", *operands, "--format", "wide").splitlines())
        return sorted(tuple(row[name] for name in FIGURES) for row in rows)

    def test_two_sweeps_with_one_baseline_give_the_figures_of_each(self):
        for name, axes in (("same-keys", []), ("more-sizes", ["--vary=ranks=4,8"]),
                           ("more-keys", ["--vary=collective.max_staleness=1,3"])):
            self.against_sync("majority", name, *axes)
            expected = sorted({*self.figures("a"), *self.figures(name)})
            for operands in ("a", name), (name, "a"):
                with self.subTest(operands):
                    self.assertEqual(self.figures(*operands), expected)

    def test_the_seeds_of_a_setting_stay_together_in_either_order(self):
        for axis in "collective.bytes=64B,1KiB", "workload.compute.sigma=0.5,0.6":
            for seeds in 2, 3, 4:
                self.pcollsim("sweep", "job.yaml", "--vary=collective.kind=sync,solo", "-o", "b",
                              f"--vary={axis}", f"--repeat={seeds}")
                with self.subTest(axis, seeds=seeds):
                    rows = self.figures("a", "b")
                    self.assertEqual(rows, self.figures("b", "a"))
                    self.assertEqual(sorted(int(row[1]) for row in rows),
                                     2 * [seeds] + 2 * [max(seeds, 3)])

    def test_a_copy_or_a_result_folder_adds_nothing(self):
        shutil.copytree("a", "copy")
        shutil.copy("a/results.csv", "alone.csv")
        for other in "a", "copy", "alone.csv", "a/runs":
            with self.subTest(other):
                self.assertEqual(self.figures("a", other), self.figures("a"))

    def test_other_figures_under_one_id_are_refused(self):
        figure = read("a/results.csv")[-1]["latency_p99_s"]
        self.write_text("edited.csv", Path("a/results.csv").read_text().replace(figure, "0.5"))
        self.assertIn("but with other figures", self.refused("report", "a", "edited.csv"))


if __name__ == "__main__":
    unittest.main()
