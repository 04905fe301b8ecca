"""A key shares its axis, its line or its panel with the key on which it depends."""
import itertools
import re
import unittest
from pathlib import Path

from commands import lognormal, read
from plot_case import PlotCase

JOB = {"ranks": 2, "steps": 4, "collective": {"kind": "sync", "bytes": "1KiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
KINDS = {"collective.kind": ["sync", "solo"]}
CLUSTERS = {"platform.preset": ["cray-xc", "edr-fat-tree"], "platform.taper": [1, 2]}
NAMES = ["cray-xc", "edr-fat-tree, taper = 1", "edr-fat-tree, taper = 2"]


def column(name, plot="step-time"):
    return list(dict.fromkeys(row[name] for row in read(f"plots/{plot}.csv")))


class DependentKeys(PlotCase):
    def assert_axis(self, names, *operands):
        self.scripts(*operands)
        script = Path("plots/step-time.gp").read_text()
        tics = re.findall(r'^set xtics add \("(.*)" \d+\)', script, re.M)
        self.assertEqual([re.sub(r"(?<=[-_])\\n", "", tic).replace("\\n", " ") for tic in tics],
                         names)
        self.assertNotIn("rotate", script)
        self.assertEqual(column("panel"), [""])

    def test_the_order_of_the_keys_and_the_chosen_one_do_not_matter(self):
        for keys in itertools.permutations(CLUSTERS.items()):
            self.assertIn("\nsync, cray-xc, - ", self.sweep(JOB, {**KINDS, **dict(keys)}))
            for axis in [], ["--axis=taper"], ["--axis=platform.taper"], ["--axis=preset"]:
                self.assert_axis(NAMES, "sweep", *axis)
                for row in read("plots/step-time.csv"):
                    self.assertEqual(round(float(row["x"])), 1 + int(row["platform.taper"] or 0))
            self.assertEqual(column("panel", "tradeoff"), NAMES)

    def test_beside_a_numeric_axis_they_share_a_line_or_a_panel(self):
        self.sweep(JOB, {**CLUSTERS, "ranks": [2, 3]}, "--keep-runs")
        self.assert_axis(["2", "3"], "sweep")
        for plot in "step-time", "time-breakdown":
            self.assertEqual(column("series", plot), [f"sync, {name}" for name in NAMES])
        self.sweep(JOB, {**KINDS, **CLUSTERS, "ranks": [2, 3]})
        self.scripts("sweep")
        self.assertEqual(column("panel"), NAMES)

    def test_models_are_named_instead_of_their_sizes(self):
        models, sizes = ["resnet50", "vgg16"], ["5MiB", "25MiB", "none"]
        job = {**JOB, "collective": {"kind": "sync", "layers": "lstm", "bucket_bytes": "25MiB"}}
        self.sweep(job, {**KINDS, "collective.layers": models})
        self.assert_axis(models, "sweep")
        self.sweep(job, {**KINDS, "collective.layers": models, "collective.bucket_bytes": sizes})
        self.scripts("sweep")
        self.assertEqual(column("panel"), models)
        for model in models:
            self.pcollsim("run", self.write("job.yaml", job), f"--set=collective.layers={model}",
                          "-o", f"runs/{model}")
        self.assert_axis(models, "runs")

    def test_the_parameters_of_distributions_in_separate_folders(self):
        times = ["{distribution: exponential, mean: 1s}", "{distribution: exponential, mean: 2s}",
                 *(f"{{distribution: lognormal, median: 1s, sigma: {s}}}" for s in (0.1, 0.5))]
        for i, time in enumerate(times):
            self.pcollsim("run", self.write("job.yaml", JOB), f"--set=workload.compute={time}",
                          "-o", f"runs/{i}")
        for axis in [], ["--axis=sigma"]:
            self.assert_axis(["exponential, mean = 1s", "exponential, mean = 2s",
                              "lognormal, sigma = 0.1", "lognormal, sigma = 0.5"], "runs", *axis)

    def test_a_default_beside_an_independent_key_is_no_dependence(self):
        self.sweep({**JOB, "collective": {"kind": "solo", "bytes": "1KiB"}},
                   {"collective.late": ["accumulate", "replace"],
                    "collective.max_staleness": [None, 2]})
        self.assert_axis(["accumulate", "replace"], "sweep")

    def test_whole_sections_have_the_same_labels(self):
        trees = [{"preset": "edr-fat-tree", "taper": taper} for taper in (1, 2)]
        for first in "cray-xc", {"preset": "cray-xc"}:
            self.sweep(JOB, {**KINDS, "platform": [first, *trees]})
            for axis in [], ["--axis=platform"], ["--axis=taper"], ["--axis=platform.taper"]:
                self.assert_axis(NAMES, "sweep", *axis)
        self.assertIn("expected one of", self.refused("report", "sweep", "--plots=p", "--axis=per"))

    def test_whole_collectives_share_a_panel(self):
        solo = {"kind": "solo", "bytes": "1KiB"}
        self.sweep(JOB, {"collective": [JOB["collective"], solo, {**solo, "max_staleness": 1}],
                         "ranks": [2, 3]})
        self.assert_axis(["2", "3"], "sweep")
        self.assertEqual(column("series"), ["sync", "solo", "solo, max_staleness = 1"])


if __name__ == "__main__":
    unittest.main()
