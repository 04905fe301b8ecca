"""The sweep file in a folder lists the run ids and values of the command that wrote it."""
import json
import os
import random
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import commands
from random_files import draw_sweep

TRACE = "rank,step,seconds\n0,0,1\n"
FILES = {"t.csv": TRACE, 'a, "b".csv': TRACE, "s1/t.csv": TRACE, "s2/t.csv": TRACE,
         "h.csv": "value,weight\n1,1\n2,1\n", "layers.csv": "name,elements\na,4\nb,12\n",
         "g.csv": "step,rank,index,value\n0,0,0,1\n0,1,1,1\n", "places.txt": "nid1\nnid0\n",
         "spec.yaml": "model: fat-tree\ntaper: 2\n", "spec": "model: flat\n"}
# An @ stands for the way to the data directory.
WITH_FILES = [
    *({"workload.compute": {"distribution": "trace", "file": f"@{name}"}}
      for name in ("t.csv", 'a, "b".csv', "s{seed}/t.csv")),
    {"workload.delay": {"distribution": "sum", "of": [
        "1ms", {"distribution": "empirical", "file": "@h.csv", "unit": "1ms"}]}},
    {"collective.layers": "@layers.csv"}, {"collective.schedule_file": "@ring{ranks}.csv"},
    {"collective.kind": "topka", "gradients.file": "@g.csv"},
    {"placement": "file", "platform.placement_file": "@places.txt"},
    {"platform.file": "@platform.xml", "platform.hostfile": "@hosts.txt"},
    {"platform": "@spec.yaml"}, {"platform.preset": "@spec"}]
BLOCK_STYLE = """\
scenario:
  ranks: 4
  name: "null"
  collective: &rule {kind: solo, bytes: 64}
vary:
  collective:
    - *rule
    - <<: *rule
      kind: sync
    -
  workload.delay:
    - distribution: sum
      of: [1ms, 2ms]
  workload.delay.of[1].value: {from: 1ms, to: 4ms, factor: 2}
exclude:
  - collective: [*rule, ~]
    workload.delay.of[1].value: 0.002s
slurm: {time: "1:00"}
"""


class StoredSweep(commands.Case):
    def ids(self, *arguments):
        """Returns the id and the values of each run."""
        return [line[:16] + re.sub(r"^  [a-z]+ +(?= |$)", "", line[16:])
                for line in self.pcollsim("sweep", *arguments, "--list").splitlines()]

    def store(self, *arguments, folder="out"):
        """--collect stores the file without running anything. Returns the messages."""
        os.makedirs(folder, exist_ok=True)
        Path(folder, "sweep.yaml").unlink(missing_ok=True)
        return subprocess.run([commands.PCOLLSIM, "sweep", *arguments, "-o", folder, "--collect"],
                              text=True, capture_output=True).stderr

    def check(self, *arguments, folder="out"):
        self.assertNotIn("will not record", self.store(*arguments, folder=folder))
        self.assertEqual(self.ids(*arguments), self.ids(folder))

    def test_shipped_sweeps(self):
        for file in (commands.SOURCE / "workloads/sweeps").glob("*.yaml"):
            with self.subTest(file.stem):
                self.check(file.stem)

    def test_anchors_and_block_style(self):
        Path("block.yaml").write_text(BLOCK_STYLE)
        self.check("block.yaml")

    def test_a_result_folder_as_the_scenario(self):
        for own, other in (0, 1), (1, 0), (1, 2), (2, 1):
            job = {"format": own, "ranks": 4, "platform": "cray-xc",
                   "collective": {"kind": "solo", "elements": 16}}
            self.pcollsim("run", self.write("job.yaml", job), "-o", "one", "--force")
            self.write("over.yaml", {"format": other, "scenario": "one",
                                     "vary": {"collective.kind": ["sync", "majority"]}})
            self.check("over.yaml", "--platform", "h100-ndr")
            os.remove("one/manifest.yaml")
            self.check("over.yaml")
            shutil.rmtree("one")

    def test_random_sweeps(self):
        stored = 0
        for seed in range(150):
            draw = random.Random(seed)
            sweep, settings = draw_sweep(draw)
            options = [f"--set={key}={json.dumps(value)}" for key, value in settings.items()]
            sweep["repeat"] = draw.randint(1, 2)
            draw.choice([sweep, sweep["scenario"], sweep["set"], {}])["format"] = draw.randint(0, 2)
            if draw.random() < 0.3:
                sweep["vary"]["steps"] = {"from": 2, "to": 4, "step": 2}
            if draw.random() < 0.5:
                Path("base.yaml").write_text(json.dumps(sweep["scenario"]))
                sweep["scenario"] = "base.yaml"
            Path("drawn.yaml").write_text(json.dumps(sweep))
            errors = self.store("drawn.yaml", *options)
            with self.subTest(seed):
                if "will not record" in errors:
                    self.assertIn("its options would give other runs", errors)
                elif "runs are in" in errors:
                    self.assertEqual(self.ids("out"), self.ids("drawn.yaml", *options))
                    stored += 1
        self.assertGreater(stored, 75)

    def test_data_files_in_every_place(self):
        for name, text in FILES.items():
            Path("project/data", name).parent.mkdir(parents=True, exist_ok=True)
            Path("project/data", name).write_text(text)
        os.chdir("project")
        os.makedirs("study/jobs")
        self.pcollsim("platform", "flat", "--ranks=2", "-o", "data/platform.xml",
                      "--hostfile", "data/hosts.txt")
        Path("data/ring2.csv").write_text(self.pcollsim("schedule", "ring", "--ranks=2"))
        ways = {"scenario": "../../data/", "set": f"{os.getcwd()}/data/", "zip": "../data/",
                "option": "data/"}
        for number, template in enumerate(WITH_FILES):
            for place, way in ways.items():
                with self.subTest(template, place=place):
                    settings = json.loads(json.dumps(template).replace("@", way))
                    arguments = self.write_with(settings, place)
                    self.check(*arguments, folder=f"results/of/{place}{number}")
            with self.subTest(template, place="result folder"):
                self.pcollsim("run", *arguments, "-o", "one", "--force")
                self.check(self.write("over.yaml", {"scenario": "one", "repeat": 2}),
                           folder=f"results/of/stored{number}")
        self.check(*arguments, folder="data")
        os.chdir("..")
        shutil.move("project", "moved")
        for folder in Path("moved/results/of").iterdir():
            self.assertTrue(self.ids(folder))

    def write_with(self, settings, place):
        """Returns the arguments of a sweep that has the settings in one place."""
        job = {"ranks": 2, "steps": 1, "seed": 1, "collective": {"kind": "sync", "bytes": 64}}
        sweep = {"scenario": "jobs/job.yaml", "repeat": 2, "vary": {"barrier": [True, False]}}
        options = []
        for path, value in settings.items():
            section, _, key = path.rpartition(".")
            if place == "scenario":
                (job.setdefault(section, {}) if section else job)[key] = value
            elif place == "option":
                options.append(f"--set={path}={json.dumps(value)}")
            else:
                sweep.setdefault(place, {})[path] = [value] if place == "zip" else value
        if place == "zip":
            sweep["exclude"] = [{**settings, "barrier": True}]
        self.write("study/jobs/job.yaml", job)
        return [self.write("study/files.yaml", sweep), *options]


if __name__ == "__main__":
    unittest.main()
