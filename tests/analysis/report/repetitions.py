"""A run that was repeated in a moved project never counts as a further seed."""
import csv
import os
import random
import unittest
from collections import defaultdict

from commands import Case, lognormal

SEEDS = 1, 2, 3
JOB = {"format": 2, "ranks": 2, "steps": 4, "output": {"trace": "summary"},
       "collective": {"kind": "sync", "layers": "layers.csv"},
       "workload": {"compute": lognormal("1ms", 0.5)}}


class Repetitions(Case):
    def check(self, job):
        os.mkdir("a")
        self.write("a/job.yaml", job)
        self.write_text("a/layers.csv", "name,elements\nw,1000\n")
        self.write_text("a/hosts", "node-1\nnode-0\n")
        for seed in SEEDS:
            self.pcollsim("run", "a/job.yaml", f"--set=seed={seed}", "-o", f"a/a{seed}")
        for old, new in "ab", "bc":
            os.rename(old, new)
            for seed in SEEDS:
                self.pcollsim("run", f"{new}/a{seed}", "-o", f"{new}/{new}{seed}")
        os.chdir("c")
        draw = random.Random(1)
        for _ in range(30 if "PCS_QUICK" in os.environ else 120):
            folders = draw.sample([f"{place}{seed}" for place in "abc" for seed in SEEDS],
                                  draw.randint(2, 7))
            settings, groups = defaultdict(list), 0
            table = self.pcollsim("report", *folders, "--format=csv")
            for row in csv.DictReader(table.splitlines()):
                if row["metric"] == "sim_time_s" and row["run_id"]:
                    files = row.get("collective.layers"), row.get("platform.placement_file")
                    settings[files].append(row["seed"])
                groups += row["metric"] == "sim_time_s" and not row["run_id"]
            self.assertEqual(len(settings), groups, folders)
            for seeds in settings.values():
                self.assertEqual(len(seeds), len(set(seeds)), folders)
            # Different seeds from different places are still averaged.
            self.assertEqual(max(map(len, settings.values())),
                             len({folder[1] for folder in folders}), folders)

    def test_with_a_data_file(self):
        self.check(JOB)

    def test_with_a_host_file_too(self):
        self.check({**JOB, "placement": "file",
                    "platform": {"model": "flat", "placement_file": "hosts"}})


if __name__ == "__main__":
    unittest.main()
