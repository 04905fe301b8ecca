"""A loop over result folders shows a stated default, as the equal sweep does."""
import csv
import os
import random
import re
import shutil
import unittest
from pathlib import Path

import smpirun_case
from commands import lognormal, read
from plot_case import PlotCase

JOB = {"format": 1, "ranks": 4, "steps": 8, "collective": {"kind": "solo", "bytes": "64KiB"},
       "workload": {"compute": lognormal("2ms", 0.3)}, "output": {"trace": "summary"}}
TREE = {"model": "fat-tree", "leaf_hosts": 2}
BUSY = {**TREE, "background": "leaf-up"}

# Each key has the spellings of its default, other values, and the platform that it needs.
LOOPS = {
    "platform.slow_hosts": ([0], [1, 2, 3], {**TREE, "slow_factor": 2}),
    "platform.background_share": ([0, 0.0], [0.2, 0.5], BUSY),
    "platform.background_spread": ([0], [0.05, 0.1], {**BUSY, "background_share": 0.3}),
    "platform.reduced_links": ([0], [1, 2], {**TREE, "reduced": "leaf-up", "reduced_to": 0.5}),
    "platform.message_delay": (["0s", "0us"], ["1us", "20us"], TREE),
    "platform.routing": (["static"], ["adaptive"], TREE),
    "collective.grace": (["0s", "0ms"], ["100us", "1ms"], TREE),
    "collective.model_sync_period": ([0], [2, 4], TREE),
    "collective.max_staleness": (["none"], [1, 2], TREE),
    "costs.round": (["0s", "0us"], ["10us", "1ms"], TREE),
    "replica_gpus": ([1], [2, 4], {"preset": "h100-ndr"}),
}
UNITS = {"": 1, "s": 1, "ms": 1e-3, "us": 1e-6}


def meaning(cell):
    number = re.fullmatch(r"([\d.e+-]+)([mu]?s)?", cell)
    return f"{float(number[1]) * UNITS[number[2] or '']:.9g}" if number else cell


class ControlPoints(PlotCase, smpirun_case.Case):
    def run_folder(self, *settings):
        folder = f"runs/{len(list(Path().glob('runs/*')))}"
        self.pcollsim("run", "job.yaml", "-o", folder, *(f"--set={one}" for one in settings))
        return folder

    def table(self, form, *operands):
        text = self.pcollsim("report", *operands, "--format", form)
        return list(csv.DictReader(text.splitlines()))

    def cells(self, key, *operands):
        return [(row["kind"], row[key], row["runs"]) for row in self.table("wide", *operands)]

    def shown(self, operand, key):
        """Returns the key's cells in both CSV forms and in a plot's data, and the x values."""
        shutil.rmtree("plots", ignore_errors=True)
        self.scripts(operand)
        points = read("plots/step-time.csv")
        tables = self.table("wide", operand), self.table("csv", operand), points
        column = key if key in points[0] else f"{key}.value"
        return ([{(row.get("kind"), meaning(row[column])) for row in table} for table in tables],
                sorted((row["series"], meaning(row[column]), row["x"], row["value"])
                       for row in points))

    def test_random_loops_equal_their_sweeps(self):
        for seed in range(len(LOOPS) * (1 if "PCS_QUICK" in os.environ else 4)):
            draw = random.Random(seed)
            key = list(LOOPS)[seed % len(LOOPS)]
            spellings, others, platform = LOOPS[key]
            values = [spellings[0], *draw.sample(others, draw.randint(1, len(others)))]
            draw.shuffle(values)
            kinds = draw.choice([["solo"], ["sync", "solo"]])
            job = {**JOB, "platform": platform}
            with self.subTest(seed=seed, key=key):
                shutil.rmtree("runs", ignore_errors=True)
                self.write("job.yaml", job)
                for kind in kinds:
                    is_idle = (kind, key) == ("sync", "collective.grace")
                    for value in [None] if is_idle else values:
                        spelled = draw.choice(spellings) if value == spellings[0] else value
                        self.run_folder(f"collective.kind={kind}",
                                        *([] if is_idle else [f"{key}={spelled}"]))
                self.sweep(job, {"collective.kind": kinds, key: values}, name=f"sweep{seed}")
                self.assertEqual(self.shown("runs", key), self.shown(f"sweep{seed}", key))

    def test_runs_that_omit_the_default_or_respell_it_stay_in_their_group(self):
        self.write("job.yaml", JOB)
        self.run_folder("collective.kind=sync")
        for seed, settings in enumerate([[], ["collective.grace=0"], ["collective.grace=0ms"]]):
            self.run_folder(f"seed={seed + 1}", *settings)
        self.run_folder("collective.grace=1ms")
        self.assertEqual(self.cells("collective.grace", "runs"),
                         [("sync", "", "1"), ("solo", "0s", "3"), ("solo", "0.001s", "1")])
        self.assertRegex(self.pcollsim("report", "runs"), r"\nsolo, 0 ?s ")

    def test_a_stated_none_keeps_the_column_of_numbers(self):
        self.write("job.yaml", {**JOB, "platform": {**TREE, "ranks_per_node": 2},
                                "workload": {**JOB["workload"], "compute_parts": 4}})
        for key, unit, numbers in [
                ("collective.bucket_bytes", "B", {"16KiB": 16384, "32KiB": 32768}),
                ("workload.compute_limit", "s", {"2ms": 0.002, "3ms": 0.003}),
                ("platform.node_bandwidth", "Bps", {"1GBps": 1e9, "2GBps": 2e9})]:
            shutil.rmtree("runs", ignore_errors=True)
            for value in "none", *numbers:
                self.run_folder(f"{key}={value}")
            self.scripts("runs")
            for form, table in [("wide", self.table("wide", "runs")),
                                ("csv", self.table("csv", "runs")),
                                ("plot", read("plots/step-time.csv"))]:
                with self.subTest(key=key, form=form):
                    cells = {(row[key], row[f"{key}_{unit}"]) for row in table}
                    self.assertIn(("none", ""), cells)
                    self.assertCountEqual([float(cell) for text, cell in cells if text != "none"],
                                          numbers.values())

    def test_a_default_that_nobody_states_stays_empty(self):
        self.write("job.yaml", JOB)
        folders = self.run_folder(), self.run_folder("collective.model_sync_period=2")
        self.assertEqual(self.cells("collective.model_sync_period", *folders),
                         [("solo", "", "1"), ("solo", "2", "1")])

    def test_a_default_does_not_enter_another_model(self):
        self.write("job.yaml", JOB)
        for delay in "0s", "1us", "{distribution: exponential, mean: 1us}":
            self.run_folder(f"platform.message_delay={delay}")
        self.assertEqual([cell[1] for cell in self.cells("platform.message_delay.value", "runs")],
                         ["0s", "1e-06s", ""])
        folders = [self.run_folder("platform=cray-xc")] + [
            self.run_folder("platform=fat-tree", f"platform.routing={routing}")
            for routing in ("static", "adaptive")]
        self.assertEqual([cell[1] for cell in self.cells("platform.routing", *folders)],
                         ["", "static", "adaptive"])

    def test_a_key_that_is_never_stored_is_no_default(self):
        self.sweep(JOB, {"platform.preset": ["daint-like", "theta-like"]})
        self.write("job.yaml", JOB)
        folders = self.run_folder("platform=cray-xc"), self.run_folder("platform=lumi-like")
        self.assertEqual([cell[1] for cell in self.cells("platform.preset", "sweep", *folders)],
                         ["daint-like", "theta-like", "", ""])

    @unittest.skipUnless(shutil.which(os.getenv("PCS_SMPIRUN", "")), "it needs smpirun")
    def test_a_stated_key_that_a_platform_file_has_replaced_is_no_default(self):
        self.write("job.yaml", {**JOB, "platform": {**TREE, "taper": 2}})
        self.pcollsim("platform", "job.yaml", "--set=platform.taper=1", "-o", "net.xml",
                      "--hostfile", "net.hosts")
        result = self.attempt_smpirun(4, "net.hosts", "job.yaml", "-o", "foreign")
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertEqual([cell[1] for cell in self.cells("platform.taper", "foreign",
                                                         self.run_folder())], ["", "2"])


if __name__ == "__main__":
    unittest.main()
