"""The value `none` turns a key off, and gives the run of the scenario without that key."""
import csv
import json
import re
import unittest
from pathlib import Path

import commands

JOB = {"name": "job", "ranks": 8, "steps": 40, "platform": {"model": "fat-tree", "leaf_hosts": 4},
       "collective": {"kind": "solo", "bytes": "1MiB"},
       "workload": {"compute": commands.lognormal("10ms", 0.5)}}
TRAIN = {"model": "perceptron", "dimensions": 8, "hidden": 4, "points": 64, "batch": 16}
# Each key has a value that turns it on, and the settings that this value needs.
KEYS = {
    "barrier_steps": ("[3, 5]", []),
    "collective.max_staleness": ("1", []),
    "collective.bucket_bytes": ("256KiB", []),
    "workload.compute_limit": ("9ms", ["workload.compute_parts=4"]),
    "platform.reduced_names": ("leaf-up-l0", ["platform.reduced_to=0.1"]),
    "platform.slow_host_names": ("node-1", ["platform.slow_factor=2"]),
    "train.target_loss": ("100", [f"train={json.dumps(TRAIN)}", "collective={kind: sync}"]),
}


class Off(commands.Case):
    def run_id(self, operand, *settings, folder="out"):
        self.pcollsim("run", operand, "--force", "-o", folder,
                      *(f"--set={setting}" for setting in settings))
        return commands.read(f"{folder}/summary.csv")[0]["run_id"]

    def test_it_gives_the_id_of_the_omitted_key(self):
        job = self.write("job.yaml", {**JOB, "format": 2})
        for key, (value, needed) in KEYS.items():
            omitted = self.run_id(job, *needed)
            self.assertNotEqual(self.run_id(job, *needed, f"{key}={value}", folder="on"), omitted)
            self.assertEqual(self.run_id("on", f"{key}=none", folder="off"), omitted, key)
            self.assertEqual(self.run_id("off", "seed=1"), omitted, key)
            self.assertIn("or none", self.told("info", key))

    def test_it_does_not_select_the_defaults_of_the_first_release(self):
        omitted = self.run_id(self.write_text("job.yaml", json.dumps(JOB)))
        for name in "reduced_names", "slow_host_names":
            job = {**JOB, "platform": {**JOB["platform"], name: "none"}}
            self.assertEqual(self.run_id(self.write_text("job.yaml", json.dumps(job))), omitted)

    def test_it_turns_off_the_default_of_a_kind(self):
        job = self.write("job.yaml", {**JOB, "collective": {"kind": "drop-compute", "bytes": 64}})
        self.assertEqual(self.run_id(job, "workload.compute_limit=none"),
                         self.run_id(job, "workload.compute_limit=0s"))

    def test_compare_gives_the_answer_and_the_code_of_the_rule_without_the_key(self):
        command = ["compare", self.write("job.yaml", JOB), "--seeds=1", "--rules"]
        expected = self.pcollsim(*command, "solo sync_period=8")
        self.assertIn("pcoll_torch.attach", expected)
        self.assertEqual(self.pcollsim(*command, "solo max_staleness=none sync_period=8"), expected)

    def test_compare_refuses_a_rule_that_states_the_bound_twice(self):
        job = self.write("job.yaml", JOB)
        for first, second in (1, "none"), ("none", 1), ("none", "none"):
            rule = f"solo max_staleness={first} max_staleness={second}"
            self.assertIn("twice", self.refused("compare", job, "--seeds=1", "--rules", rule))

    def test_a_sweep_over_the_bound_ends_with_it_and_has_one_curve(self):
        scenario = {**JOB, "collective": {**JOB["collective"], "max_staleness": 4}}
        self.write("sweep.yaml", {"format": 2, "scenario": scenario, "vary": {
            "collective.kind": ["sync", "solo"], "collective.max_staleness": [1, 2, 4, "none"]}})
        table = self.pcollsim("sweep", "sweep.yaml", "-o", "out")
        self.assertEqual(re.findall(r"(?m)^solo, (\S+)", table), ["1", "2", "4", "none"])
        self.assertEqual(len(re.findall(r"(?m)^sync", table)), 1)
        self.pcollsim("report", "out", "--plots", "plots")
        script = Path("plots/tradeoff.gp").read_text("utf-8")
        self.assertEqual(len(re.findall(r"\(y_of\(\d+\)\) with lines", script)), 1)
        self.assertIn("The labels are values of max_staleness.", script)

    def test_a_table_alone_pairs_the_runs_as_its_folder_does(self):
        for number, (key, (value, needed)) in enumerate(list(KEYS.items())[:-1]):
            self.write_text("sweep.yaml", f"format: 2\nscenario: {json.dumps(JOB)}\nvary:\n"
                            f"  collective.kind: [sync, solo]\n  {key}: [{value}, none]\n")
            folder = f"out-{number}"
            self.pcollsim("sweep", "sweep.yaml", "-o", folder, *(f"--set={one}" for one in needed))
            Path("alone.csv").write_text(Path(folder, "results.csv").read_text())
            whole, alone = ([row["speedup_goodput"] for row in csv.DictReader(self.pcollsim(
                "report", operand, "--format=wide").splitlines()) if row["kind"] == "solo"]
                for operand in (folder, "alone.csv"))
            self.assertEqual((alone, len(set(whole) - {""})), (whole, 2), key)


if __name__ == "__main__":
    unittest.main()
