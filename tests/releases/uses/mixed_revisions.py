"""A sweep that release 1.3.0 ran in part keeps the speedups that no correction has touched."""
import shutil
import unittest
from pathlib import Path

from commands import Case, first_paragraph

HERE = Path(__file__).resolve().parent


class HalfFinishedSweep(Case):
    def voided(self, *options):
        return sorted(row["kind"] for row in self.groups("sim_time_s", "out", *options)
                      if "mixed-revisions" in row["caveats"])

    def test_only_the_uncorrected_runs_are_void(self):
        shutil.copytree(HERE / "half-1.3.0", ".", dirs_exist_ok=True)
        text = self.pcollsim("sweep", "sweep.yaml", "-o", "out")
        self.assertRegex(first_paragraph(text), "^majority.* 37 % more")
        self.assertIn("mixed-revisions", text)
        self.assertEqual(self.voided(), ["backup-workers"])
        self.assertEqual(self.voided("--by=ranks"), ["backup-workers"])
        speedup = self.value("speedup_goodput", "majority", "out")
        self.pcollsim("sweep", "sweep.yaml", "-o", "out", "--redo-stale")
        self.assertEqual(self.voided(), [])
        self.assert_near(self.value("speedup_goodput", "majority", "out"), speedup, 1e-9)


if __name__ == "__main__":
    unittest.main()
