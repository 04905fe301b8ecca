"""A unique ending of a key means exactly what the whole key does."""
import re
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, lognormal, read

JOB = {"ranks": 4, "steps": 4, "collective": {"kind": "solo", "bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.3)}}
NOISY = "delay={distribution: lognormal, median: 1ms, sigma: 1}"


class Endings(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)

    def scenario(self, *settings):
        self.pcollsim("run", "job.yaml", "-o", "run", "--force", *(f"--set={s}" for s in settings))
        return Path("run/scenario.yaml").read_text()

    def test_an_ending_gives_the_scenario_of_its_key(self):
        for whole, ending, value in (
                ("collective.kind", "kind", "sync"), ("collective.bytes", "gradient", 128),
                ("collective.overlap", "overlap", "True"), ("platform.model", "model", "flat"),
                ("workload.compute.sigma", "sigma", 0.5), ("workload.delay", "delay", "1ms"),
                ("workload.compute.sigma", "compute.sigma", 0.5), ("costs.call", "call", "1ms"),
                ("workload.compute.max", "compute.max", "9ms")):
            self.assertEqual(self.scenario(f"{ending}={value}"), self.scenario(f"{whole}={value}"))

    def test_each_key_is_found_or_offered(self):
        keys = re.findall(r"(?m)^  (\w+\.(\w+))$", self.pcollsim("info", "keys"))
        self.assertGreater(len(keys), 100)
        for key, ending in keys:
            if [name for _, name in keys].count(ending) == 1:
                whole, short = (subprocess.run(
                    [PCOLLSIM, "run", "job.yaml", "--estimate", f"--set={name}=[[]]"], text=True,
                    capture_output=True).stderr for name in (key, ending))
                self.assertEqual(short, whole)

    def test_an_ambiguous_ending_is_refused_with_its_candidates(self):
        for options, candidates in (
                (["--set=preset=cray-xc"], "platform.preset or costs.preset"),
                (["--set=file=a.csv"], "platform.file or gradients.file"),
                (["--set", NOISY, "--set=sigma=1"], "compute.sigma or workload.delay.sigma"),
                (["--set=train.model=softmax", "--set=model=flat"], "model or train.model")):
            self.assertIn(candidates, self.refused("run", "job.yaml", "-o", "run", *options))
            varied = [*options[:-1], options[-1].replace("--set", "--vary")]
            self.assertIn(candidates, self.refused("sweep", "job.yaml", "-o", "run", *varied))
        self.assertFalse(Path("run").exists())

    def test_a_sweep_stores_whole_keys(self):
        self.pcollsim("sweep", "job.yaml", "-o", "short", "--vary=kind=sync,solo",
                      "--vary=sigma={from: 0.1, to: 0.2, step: 0.1}", "--set=max_staleness=1")
        self.pcollsim("sweep", "job.yaml", "-o", "whole", "--vary=collective.kind=sync,solo",
                      "--vary=workload.compute.sigma={from: 0.1, to: 0.2, step: 0.1}",
                      "--set=collective.max_staleness=1")
        for name in "results.csv", "sweep.yaml":
            self.assertEqual(Path("short", name).read_text(), Path("whole", name).read_text())
        self.pcollsim("sweep", "short", "--vary=kind=sync,solo,majority")
        self.assertIn("6 runs, 2 to do", self.errors)
        self.assertEqual(list(read("short/results.csv")[0])[:2],
                         ["collective.kind", "workload.compute.sigma"])
        self.assertIn("the sweep varies collective.kind",
                      self.refused("sweep", "short", "--set=kind=mpi"))

    def test_a_varied_key_is_preferred(self):
        self.pcollsim("sweep", "job.yaml", "-o", "out", "--vary=platform.preset=cray-xc")
        self.pcollsim("sweep", "out", "--vary=preset=cray-xc,edr-fat-tree")
        self.assertEqual([row["platform.preset"] for row in read("out/results.csv")],
                         ["cray-xc", "edr-fat-tree"])

    def test_all_parts_of_a_sweep_file_take_endings(self):
        file = self.write("sweep.yaml", {
            "scenario": {**JOB, "workload": {}}, "set": {"compute": lognormal("1ms", 1)},
            "vary": {"kind": ["sync", "solo"]}, "zip": {"sigma": [0.1, 0.2], "bytes": [8, 16]},
            "exclude": [{"kind": "sync", "collective.bytes": 8}]})
        self.pcollsim("sweep", file, "-o", "out")
        self.assertEqual([(row["collective.kind"], row["workload.compute.sigma"], row["bytes"])
                          for row in read("out/results.csv")],
                         [("sync", "0.2", "16"), ("solo", "0.1", "8"), ("solo", "0.2", "16")])
        self.assertIn("varies twice", self.refused("sweep", file, "-o", "out",
                                                   "--vary=workload.compute.sigma=1"))

    def test_two_names_of_one_key_are_refused(self):
        both = {"kind": ["sync"], "collective.kind": ["solo"]}
        for operands in ([self.write("sweep.yaml", {"scenario": JOB, "vary": both})],
                         ["job.yaml", "--vary=kind=sync", "--vary=collective.kind=solo"],
                         ["job.yaml", "--vary=collective.kind=solo", "--vary=kind=sync"]):
            self.assertIn("collective.kind is given twice",
                          self.refused("sweep", *operands, "-o", "out"))

    def test_other_commands_take_endings(self):
        whole, short = (self.pcollsim("platform", "fat-tree", "--ranks=64", "--describe", option)
                        for option in ("--set=platform.taper=2", "--set=taper=2"))
        self.assertEqual(short, whole)

    def test_a_suggestion_stands_alone(self):
        self.assertTrue(self.refused("run", "job.yaml", "-o", "run", "--set=shedule=ring").endswith(
            'unknown key "shedule" (did you mean collective.schedule?)\n'))


if __name__ == "__main__":
    unittest.main()
