"""A cell of results.csv names a file as it is called now, however the sweep file quoted it."""
import csv
import json
import os
import random
import shutil
import unittest
from pathlib import Path
from unittest import mock

import commands

KEY = "workload.compute.file"
MODEL = {"distribution": "empirical", "unit": "1ms"}
JOB = {"name": "job", "ranks": 2, "steps": 4, "collective": {"kind": "solo", "bytes": 64}}


def column(folder, name):
    return [row[name] for row in commands.read(f"{folder}/results.csv")]


def replace_in_keys(path, old, new):
    """Edits the file as a user would, who leaves its comments alone."""
    lines = Path(path).read_text("utf-8").splitlines(keepends=True)
    Path(path).write_text("".join(line if line[0] == "#" else line.replace(old, new)
                                  for line in lines), "utf-8")


class Case(commands.Case):
    def write_sweep(self, path, names, written=None):
        for number, name in enumerate(names):
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(f"value\n{number + 1}\n")
        written = written or names
        scenario = {**JOB, "workload": {"compute": {**MODEL, "file": written[0]}}}
        sweep = {"format": 2, "scenario": scenario, "vary": {KEY: written}}
        Path(path).write_text(json.dumps(sweep, ensure_ascii=False), "utf-8")
        return path

    def wide(self, *folders):
        return list(csv.DictReader(
            self.pcollsim("report", *folders, "--format", "wide").splitlines()))


class Quotes(Case):
    @mock.patch.dict(os.environ, LC_ALL="C.UTF-8")
    def test_any_name_is_its_cell_and_its_label(self):
        draw = random.Random(1)
        parts = ["a", "ü", " ", ",", ": ", " #", '"', "\\", "'", "[", "]", "{", "}", "*", " = "]
        names = sorted({f"{draw.choice('ab{[ü')}{''.join(draw.choices(parts, k=3))}.csv"
                        for _ in range(30)})
        shown = self.pcollsim("sweep", self.write_sweep("study.yaml", names), "-o", "out")
        self.assertEqual(column("out", KEY), names)
        self.assertEqual([row[KEY] for row in self.wide("out")], names)
        table = self.pcollsim("report", "out")
        for name in names:
            self.assertIn(name, table)
            self.assertIn(name, shown)
        os.remove("out/results.csv")
        self.pcollsim("sweep", "out")
        self.assertEqual(column("out", KEY), names)

    def test_a_value_that_would_pass_for_another_keeps_its_quotes(self):
        late = {"distribution": "where", "ranks": "0", "of": "1ms"}
        self.sweep({**JOB, "ranks": 12, "workload": {"delay": late}},
                   {"workload.delay.ranks": ["1,10", "1,1", "0-3,7"],
                    "platform.simgrid_options": [""]})
        self.assertEqual(column("sweep", "workload.delay.ranks"), ['"1,10"', '"1,1"', "0-3,7"])
        self.assertEqual(set(column("sweep", "platform.simgrid_options")), {'""'})


class EarlierRelease(Case):
    """Release 1.6.0 wrote these folders, with quotes in their cells, comments and pending runs."""

    def setUp(self):
        super().setUp()
        shutil.copytree(commands.SOURCE / "tests/sweep/quoted_cells", ".",
                        dirs_exist_ok=True)
        os.mkdir("my data")
        Path("my data/calm.csv").write_text("value\n9\n10\n11\n")
        Path("my data/büsy.csv").write_text("value\n5\n25\n8\n")
        self.names = ["my data/calm.csv"] * 2 + ["my data/büsy.csv"] * 2

    def test_old_and_new_sweeps_have_equal_cells(self):
        Path("plain.yaml").write_text(Path("study.yaml").read_text("utf-8").replace('"', ""),
                                      "utf-8")
        self.pcollsim("sweep", "plain.yaml", "--set", "seed=2", "-o", "plain")
        self.pcollsim("sweep", "study.yaml", "--set", "seed=3", "-o", "quoted")
        self.assertEqual(column("quoted", "workload.delay"), column("plain", "workload.delay"))
        rows = self.wide("finished", "plain", "quoted")
        self.assertEqual([(row[KEY], row["runs"]) for row in rows],
                         [(name, runs) for runs in "12" for name in self.names])
        cells = [(row[KEY], row["workload.delay"]) for row in rows]
        self.assertEqual(cells[:4], cells[4:])
        cells = [(row[KEY], row["workload.delay"]) for row in self.wide("half", "plain")]
        self.assertEqual((len(cells), len(set(cells))), (2 + 4, 4))

    def test_collecting_a_folder_repairs_its_cells(self):
        table = Path("finished/results.csv").read_bytes()
        self.pcollsim("sweep", "finished", "--collect")
        self.assertEqual(column("finished", KEY), self.names)
        self.assertEqual(Path("finished/results-before-1.csv").read_bytes(), table)

    def test_running_a_folder_repeats_its_runs(self):
        for folder, kept_n in ("finished", 4), ("half", 2):
            self.assertIn("4 runs, 4 to do", self.told("sweep", folder))
            self.assertEqual(column(folder, KEY), self.names)
            [kept] = Path(folder).glob("results-before*")
            self.assertEqual(len(commands.read(kept)), kept_n)


class Renamed(Case):
    def test_cells_follow_an_edit(self):
        names = ["data/a.csv", "data/b.csv"]
        for number, (file, folder, edited, prefix) in enumerate([
                ("sweep.yaml", ".", "sweep.yaml", ""),
                ("study.yaml", "out", "study.yaml", ""),
                ("study.yaml", "out", "out/sweep.yaml", ""),
                ("sweeps/study.yaml", "out", "out/sweep.yaml", "../"),
                ("study.yaml", "out", "out/sweep.yaml", "{}/")]):
            with self.subTest(number=number):
                os.makedirs(f"{number}/sweeps")
                os.chdir(str(number))
                written = [prefix.format(os.getcwd()) + name for name in names]
                self.pcollsim("sweep", self.write_sweep(file, names, written), "-o", folder)
                os.rename("data", "traces")
                replace_in_keys(edited, "data/", "traces/")
                self.assertIn(", 0 to do", self.told("sweep", edited, "-o", folder))
                cells = column(folder, KEY)
                files = [Path(edited).parent.joinpath(cell).resolve() for cell in cells]
                self.assertEqual(files, [Path("traces", name).resolve()
                                         for name in ("a.csv", "b.csv")])
            os.chdir("..")


if __name__ == "__main__":
    unittest.main()
