"""The bytes of whole runs stand beside their steps if those differ."""
import unittest

from commands import read
from plot_case import PlotCase

JOB = {"format": 2, "ranks": 4, "steps": 3,
       "collective": {"kind": "topka", "bytes": "64KiB", "density": 0.01}}
REMARK = "The runs differ in length"


class UnequalSteps(PlotCase):
    def setUp(self):
        super().setUp()
        self.pcollsim("run", self.write("job.yaml", JOB), "-o", "runs/1")

    def add_run(self, steps):
        self.pcollsim("run", "job.yaml", "--set=collective.kind=oktopk", f"--set=steps={steps}",
                      "-o", "runs/2")
        self.scripts("runs")

    def test_the_table_the_page_and_the_plot_give_the_steps(self):
        self.add_run(17)
        self.assertRegex(self.pcollsim("report", "runs"),
                         r"bytes sent .*\ntopka .*B in 3 steps .*\noktopk .*B in 17 steps .*\n")
        for option in "--detail", "--format=html":
            self.assertIn("B in 17 steps", self.told("report", "runs", option))
        texts = self.texts("bytes-sent")
        self.assertIn(REMARK, " ".join(texts))
        self.assertIn("17", texts)
        self.assertEqual([float(row["value"]) for row in read("plots/bytes-sent.csv")],
                         [float(read(f"runs/{i}/summary.csv")[0]["bytes_sent"]) for i in (1, 2)])

    def test_equal_runs_get_no_remark(self):
        self.add_run(3)
        self.assertRegex(self.pcollsim("report", "runs"),
                         r"bytes sent .*\ntopka .*B[ \d]*\noktopk .*B[ \d]*\n")
        self.assertNotIn(REMARK, " ".join(self.texts("bytes-sent")))


if __name__ == "__main__":
    unittest.main()
