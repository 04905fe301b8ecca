"""Staleness counts steps. CSV files call them rounds only where each step has a round."""
import csv
import shutil
import unittest

from commands import lognormal, read
from plot_case import PlotCase

JOB = {"ranks": 4, "steps": 32, "workload": {"compute": lognormal("10ms", 0.3)}}
LOCAL = [{"kind": "solo", "every": 8, "max_staleness": 2}, {"kind": "sync", "every": 2},
         {"kind": "local-sgd"}, {"kind": "diloco", "every": 16},
         {"kind": "hierarchical-sgd", "levels": "2x2/4x4"}]
EACH_STEP = [*({"kind": kind} for kind in ("sync", "solo", "pipe-sgd", "gossip", "wagma",
                                           "backup-workers", "parameter-server", "oktopk")),
             {"kind": "local-sgd", "every": 1}, {"kind": "majority", "buckets": 2},
             {"kind": "hierarchical-sgd", "levels": "1x2/4x4"}]


class Unit(PlotCase):
    def units(self, operand, start="staleness"):
        rows = csv.DictReader(self.pcollsim("report", operand, "--format=csv").splitlines())
        return {row["unit"] for row in rows if row["metric"].startswith(start)}

    def test_runs_their_traces_and_sweeps(self):
        for number, collective in enumerate(LOCAL + EACH_STEP):
            name, unit = f"s{number}", "steps" if collective in LOCAL else "rounds"
            scenario = {**JOB, "collective": {"bytes": 4000, **collective}}
            self.pcollsim("run", self.write("job.yaml", scenario), "-o", f"run{number}")
            self.sweep(scenario, {"seed": [1, 2]}, name=name)
            operands = [f"run{number}", name]
            if collective["kind"] != "parameter-server":  # It has no such trace by default.
                operands.append(shutil.copy(f"run{number}/steps.csv", "steps.csv"))
            if collective is not LOCAL[0]:  # Nothing in this table tells its local steps.
                operands.append(shutil.copy(f"{name}/results.csv", "results.csv"))
            for operand in operands:
                self.assertEqual(self.units(operand), {unit}, (collective, operand))
        self.assertEqual(self.units("run0", "lag_"), {"rounds"})
        detail = self.pcollsim("report", "run0", "--detail")
        self.assertRegex(detail, r"(?m)^staleness_max +\d+ steps ")
        self.assertRegex(detail, r"(?m)^lag_max +\d+ rounds ")

    def test_each_row_of_a_plot_has_its_own_unit(self):
        self.sweep({**JOB, "collective": {"bytes": 64}}, {"collective.kind": ["solo", "local-sgd"]})
        self.scripts("sweep")
        self.assertEqual([row["unit"] for row in read("plots/staleness.csv")], ["rounds", "steps"])
        self.assertIn("staleness (steps)", " ".join(self.texts("staleness")))

    def test_info(self):
        text = self.pcollsim("info", "staleness")
        self.assertEqual((text.count("a metric, in steps"), text.count("in rounds")), (4, 0))


unittest.main()
