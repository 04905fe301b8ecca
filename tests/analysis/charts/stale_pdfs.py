"""`--plots` names each PDF whose data it changes, and never touches it."""
import re
import unittest
from pathlib import Path

from commands import lognormal
from plot_case import PlotCase

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "sync", "bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.5)}}
KINDS = {"collective.kind": ["sync", "solo"]}


class StalePdfs(PlotCase):
    def make(self, *names):
        for name in names:
            Path(f"plots/{name}.pdf").write_text(name)

    def named(self, *operands):
        def state():
            return {file: (file.read_text(), file.stat().st_mtime_ns)
                    for file in Path("plots").glob("*.pdf")}

        before = state()
        names = re.findall(r"(\S+)\.pdf", self.scripts(*operands))
        self.assertEqual(state(), before)
        return names

    def test_more_seeds(self):
        self.sweep(JOB, KINDS)
        self.scripts("sweep")
        self.make("speedup-latency", "tradeoff", "tradeoff-page-2", "paper", "report")
        self.assertEqual(self.named("sweep"), [])
        self.sweep(JOB, KINDS, repeat=2)
        self.assertCountEqual(self.named("sweep"),
                              ["speedup-latency", "tradeoff", "tradeoff-page-2"])
        self.assertEqual(self.named("sweep"), [])

    def test_only_the_plots_of_the_run_that_changed(self):
        file = self.write("job.yaml", JOB)
        for folder in "a", "b", "c":
            self.pcollsim("run", file, "--set", f"seed={ord(folder)}", "-o", folder)
        self.scripts("a", "b")
        self.make("idle-1", "idle-2", "traffic-2")
        self.assertEqual(self.named("a", "c"), ["idle-2", "traffic-2"])

    def test_a_plot_that_goes_and_returns_and_a_copy_of_a_script(self):
        self.sweep(JOB, KINDS)
        self.sweep(JOB, {"ranks": [2, 4]}, name="other")
        self.scripts("sweep")
        Path("plots/mine.gp").write_text(Path("plots/latency.gp").read_text("utf-8"), "utf-8")
        self.make("mine", "tradeoff")
        self.assertEqual(self.named("other"), ["mine", "tradeoff"])
        self.sweep(JOB, KINDS, repeat=2)
        self.assertEqual(self.named("sweep"), ["mine", "tradeoff"])


unittest.main()
