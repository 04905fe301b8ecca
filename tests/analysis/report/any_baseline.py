"""`report --baseline KEY=VALUE` compares with any setting."""
import csv
import random
import unittest
from pathlib import Path
from statistics import harmonic_mean

from commands import Case, first_paragraph, lognormal, one_line, read

JOB = {"format": 2, "ranks": 4, "steps": 16, "collective": {"kind": "sync", "bytes": "4MiB"},
       "workload": {"compute": lognormal("2ms", 0.4)}}
KIND, SCHEDULE, ARRIVALS = "collective.kind", "collective.schedule", "collective.arrivals"
AXES = {KIND: ["sync", "majority"], SCHEDULE: ["ring", "recursive-doubling"], "ranks": ["4", "8"],
        "platform.preset": ["edr-fat-tree", "a100-hdr"], "workload.compute.sigma": ["0.1", "0.4"]}
QUORUMS = {KIND: ["sync", "solo", "quorum"], ARRIVALS: ["50%", "75%"], "ranks": [4, 8]}


class AnyBaseline(Case):
    def rows(self, *arguments):
        text = self.pcollsim("report", *arguments, "--format", "wide")
        return [{KIND: row["kind"], **row} for row in csv.DictReader(text.splitlines())]

    def check_speedups(self, keys, option, baseline_of, *options):
        """`baseline_of` gives the values in which a setting's baseline differs from it."""
        runs = read("sweep/results.csv")

        def goodputs(setting):
            found = {run["seed"]: float(run["goodput"]) for run in runs
                     if all(run[key] == setting[key] for key in keys)}
            return [found[seed] for seed in sorted(found)]

        rows = self.rows("sweep", "--baseline", option, *options)
        for row in rows:
            own, other = goodputs(row), goodputs({**row, **baseline_of(row)})
            speedup = harmonic_mean(own) / harmonic_mean(other)
            self.assert_near(row["speedup_goodput"], speedup, 1e-9)
            if own != other:
                ratios = [a / b for a, b in zip(own, other, strict=True)]
                self.assertLess(float(row["speedup_goodput_low"]), min(ratios))
                self.assertGreater(float(row["speedup_goodput_high"]), max(ratios))
        return rows

    def test_a_run_is_paired_with_the_value_and_its_other_keys(self):
        rng = random.Random(1)
        self.sweep(JOB, AXES, repeat=2)
        for key, values in AXES.items():
            value, name = rng.choice(values), rng.choice([key, key.split(".")[-1]])
            rows = self.check_speedups(AXES, f"{name}={value}", lambda row: {key: value})
            self.assertEqual(len(rows), 32)
        rows = self.check_speedups(AXES, "schedule=ring", lambda row: {SCHEDULE: "ring"},
                                   "--where=schedule=recursive-doubling", "--where=ranks=8")
        self.assertEqual(len(rows), 16)

    def test_the_key_of_one_kind_gives_the_baseline_of_all_kinds(self):
        self.sweep(JOB, QUORUMS, repeat=2)
        rows = self.check_speedups(QUORUMS, "arrivals=75%",
                                   lambda row: {KIND: "quorum", ARRIVALS: "75%"})
        self.assertEqual(len(rows), 8)

    def test_keys_that_are_zipped_with_it_may_differ(self):
        zipped = {"name": ["a", "b", "c"], KIND: ["sync", "sync", "local-sgd"],
                  SCHEDULE: ["ring", "recursive-doubling", "ring"]}
        self.pcollsim("sweep", self.write("sweep.yaml", {
            "scenario": JOB, "zip": zipped, "vary": {"ranks": [4, 8]}, "repeat": 2}), "-o", "sweep")
        self.check_speedups(["name", "ranks"], "name=b", lambda row: {"name": "b"})

    def test_the_size_follows_from_the_elements_or_the_layers(self):
        for key, values in (("collective.elements", ["1000", "1000000"]),
                            ("collective.layers", ["lstm", "resnet50"])):
            self.sweep(JOB, {key: values}, repeat=2)
            self.check_speedups([key], f"{key}={values[0]}", lambda row: {key: values[0]})

    def test_folders_without_a_fitting_baseline_get_no_speedup(self):
        for name, keys in {"ring": ["schedule=ring"], "other": ["schedule=recursive-doubling"],
                           "larger": ["schedule=recursive-doubling", "bytes=8MiB"]}.items():
            self.pcollsim("run", self.write("job.yaml", JOB), "-o", name,
                          *(f"--set=collective.{key}" for key in keys))
        ring, other = (float(read(f"{name}/summary.csv")[0]["goodput"])
                       for name in ("ring", "other"))
        rows = self.rows("ring", "other", "larger", "--baseline", "schedule=ring")
        speedups = {row["speedup_goodput"]: row["caveats"] for row in rows}
        self.assertIn("no-baseline", speedups.pop(""))
        del speedups["1"]
        self.assert_near(*speedups, other / ring, 1e-9)

    def test_a_kind_without_a_baseline_stays_out_of_the_headline(self):
        self.sweep({**JOB, "steps": 64}, {KIND: ["sync", "solo", "majority"],
                                          "collective.max_staleness": [1, 2]}, "--set=format=2",
                   repeat=3)
        text = self.pcollsim("report", "sweep", "--baseline=max_staleness=2", "--detail")
        self.assertNotIn("sync", first_paragraph(text).split("Caveat")[0])
        self.assertIn("no speedup for sync, because several runs of max_staleness=2",
                      one_line(text))

    def test_a_model_without_a_cut_can_be_the_baseline(self):
        self.sweep(JOB, {"workload.compute.max": [None, "2ms"]}, repeat=2)
        self.assertEqual([float(row["speedup_goodput"]) > 1
                          for row in self.rows("sweep", "--baseline=max=none")], [False, True])

    def test_the_headline_the_page_and_the_plots_follow_it(self):
        self.sweep({**JOB, "ranks": 16, "workload": {"compute": lognormal("1ms", 0.01)}},
                   {SCHEDULE: AXES[SCHEDULE], "collective.bytes": ["16MiB", "64MiB"]}, repeat=3)
        option = "--baseline=schedule=recursive-doubling"
        self.pcollsim("report", "sweep", option, "--plots=plots")
        self.assertRegex(first_paragraph(self.pcollsim("report", "sweep", option)),
                         r"^schedule=ring gives .* as much goodput as schedule=recursive-")
        self.assertIn("Keep schedule=ring: no other value",
                      self.told("report", "sweep", "--baseline=schedule=ring"))
        self.assertIn("as schedule=recursive-doubling",
                      one_line(self.pcollsim("report", "sweep", option, "--format=html")))
        self.assertIn("over schedule=recursive-doubling",
                      Path("plots/speedup-goodput.gp").read_text())
        self.assertCountEqual([row["value"] for row in read("plots/speedup-goodput.csv")],
                              [row["speedup_goodput"] for row in self.rows("sweep", option)])

    def test_what_cannot_be_a_baseline_is_refused(self):
        self.sweep(JOB, QUORUMS, repeat=2)
        for option, cause in (("arrivals=85%", "such as 50% or 75%"), ("arrival=75%", "the key"),
                              ("seed=1", "its own seed"), ("ranks=4,8", "several values"),
                              ("kind=majority", "sync, solo or quorum")):
            self.assertIn(cause, self.refused("report", "sweep", "--baseline", option))


unittest.main()
