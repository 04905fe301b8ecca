"""A stored scenario keeps {seed} in its file names after its project was moved or copied."""
import itertools
import os
import shutil
import unittest
from pathlib import Path

from commands import Case, read

NAMES = "times-{seed}.csv", "data/{seed}/times.csv", "s{seed}/t{seed}.csv"


def write_trace(path, seconds):
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(f"rank,step,seconds\n0,0,{seconds}\n")


class MovedSeeds(Case):
    def simulate(self, scenario, folder, seed):
        self.pcollsim("run", scenario, "-o", folder, f"--set=seed={seed}")
        return round(float(read(f"{folder}/summary.csv")[0]["sim_time_s"]))

    def create_project(self, project, name):
        """The only step of a seed takes as many seconds as its number says."""
        for seed in 1, 2, 10:
            write_trace(Path(project, name.format(seed=seed)), seed)
        job = self.write(f"{project}/job.yaml", {
            "ranks": 1, "steps": 1, "collective": {"kind": "sync", "bytes": 8},
            "workload": {"compute": {"distribution": "trace", "file": name}}})
        self.simulate(job, f"{project}/first", 1)

    def test_each_seed_reads_its_own_file_in_the_new_place(self):
        cases = itertools.product(NAMES, (os.rename, shutil.copytree), (1, 10))
        for number, (name, move, seed) in enumerate(cases):
            with self.subTest(name=name, move=move.__name__, seed=seed):
                old, new = f"old{number}", f"new{number}"
                self.create_project(old, name)
                move(old, new)
                again = Path(new, "again")
                self.assertEqual(self.simulate(f"{new}/first/scenario.yaml", again, seed), seed)
                self.assertIn(f'/{new}/{name}"', (again / "scenario.yaml").read_text())
                self.assertIn("seed_files:", (again / "manifest.yaml").read_text())
                self.assertEqual(self.simulate(again / "scenario.yaml", f"{new}/next", 2), 2)

    def test_files_that_moved_apart_from_the_result_keep_the_mark(self):
        self.create_project("old", NAMES[1])
        os.rename("old/data", "data")
        self.simulate("old/first/scenario.yaml", "again", 1)
        self.assertIn("the file is gone", self.errors)
        self.assertEqual(self.simulate("again/scenario.yaml", "next", 2), 2)

    def test_a_file_of_no_seed_does_not_replace_a_missing_one(self):
        self.create_project("old", NAMES[1])
        write_trace(Path("old/times.csv"), 7)
        self.assertIn("3/times.csv", self.refused("run", "old/first/scenario.yaml", "--set=seed=3"))


if __name__ == "__main__":
    unittest.main()
