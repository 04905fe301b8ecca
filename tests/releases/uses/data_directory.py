"""Reports draw their plots if PCOLLSIM_DATA names a copy of an earlier release's data directory.

If the scripts of the last release fail here, update NEWEST_FUNCTION in compat/data_tree.c.
"""
import os
import shutil
import unittest
from pathlib import Path
from unittest import mock

from commands import Case, lognormal

HERE = Path(__file__).resolve().parent
JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "sync", "bytes": "4MB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
NOTE = "the installed ones are used"
EDIT = "# the user's own style\n"


class DataDirectory(Case):
    def plot_with(self, release):
        """Returns the number of notes, and whether the directory's style was used."""
        shutil.copytree(HERE / f"plots-{release}", "data/analysis/plots")
        with open("data/analysis/plots/style.gp", "a") as style:
            style.write(EDIT)
        self.sweep(JOB, {"collective.kind": ["sync", "solo"]}, "--keep-runs")
        with mock.patch.dict(os.environ, PCOLLSIM_DATA=os.path.abspath("data")):
            self.assertIn("<img", self.pcollsim("report", "sweep", "--format=html"))
            self.pcollsim("report", *Path("sweep/runs").glob("*/"), "--plots=plots")
        for name in "goodput", "speedup", "tradeoff", "idle-1":
            self.assertIn("</svg>", Path(f"plots/{name}.svg").read_text("utf-8"))
        return self.errors.count(NOTE), EDIT in Path("plots/goodput.gp").read_text("utf-8")

    def test_scripts_that_are_too_old_are_replaced_with_a_note(self):
        self.assertEqual(self.plot_with("1.2.0"), (1, False))

    def test_scripts_that_still_work_are_used(self):
        self.assertEqual(self.plot_with("1.3.0"), (0, True))


if __name__ == "__main__":
    unittest.main()
