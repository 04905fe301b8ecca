"""`report --where KEY=V` selects the runs whose id `--set KEY=V` leaves unchanged."""
import csv
import os
import random
import re
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, SOURCE, Case, lognormal

JOB = {"format": 2, "ranks": 4, "steps": 4, "collective": {"kind": "solo", "bytes": "16KiB"},
       "workload": {"compute": lognormal("1ms", 0.4), "delay": "0s"}}
# No kind is a baseline, which a selection would keep too.
KINDS = ["solo", "majority", "backup-workers", "local-sgd", "oktopk", "gossip", "parameter-server"]
AXES = {
    "ranks": [4, 8, 16],
    "warmup": [0, 1, 2],
    "platform": ["flat", "aries", "h100-ndr", "a100-hdr", "edr-fat-tree"],
    "collective.bytes": ["16KiB", 16384 * 64, "1MB"],
    "collective.schedule": ["auto", "ring", "two-level"],
    "collective.max_staleness": ["none", 0, 3],
    "collective.bucket_bytes": ["none", "8KiB"],
    "collective.grace": ["0s", "500us", "1ms"],
    "collective.in_place": [True, False],
    "workload.delay": ["0s", "5ms", "{distribution: exponential, mean: 1ms}",
                       "{distribution: bernoulli, probability: 0.5, value: 2ms}"],
    "workload.compute.sigma": [0.1, 0.4],
    "costs.preset": ["default", "ideal", "gpu"],
    "costs.round": ["0s", "10us"],
}
# Other spellings, defaults that no file states, and keys that stand for others.
PROBES = """platform.preset=h100-ndr platform.preset=edr-fat-tree platform.model=flat
    platform={preset: a100-hdr} platform.routing=static platform.links=edr platform.slow_hosts=0
    platform.message_delay=0s replica_gpus=1 steps=4 seed=2 seed=1 barrier=FALSE placement=block
    collective.elements=4096 collective.elements=250000 collective.bytes=1000000
    collective.buckets=1 collective.buckets=2 collective.grace=0.001s collective.arrivals=96%
    collective.arrivals=1 collective.density=0.01 collective.late=drop collective.every=8
    collective.cancel=false collective.overlap=false collective.group=2 gradients.lead_in=64
    collective={kind: solo, bytes: 16KiB} collective={kind: oktopk, elements: 4096}
    workload.skip_times=false workload.per=gpu workload.compute_limit=none
    workload.delay.value=5000us workload.delay.mean=0.001s workload.delay.distribution=constant
    workload.delay={value: 5ms, distribution: constant} workload.compute.median=1000us
    workload.compute={distribution: lognormal, sigma: 0.40, median: 1ms} costs.copy_in=0.1ns
    costs.call=0s costs={preset: ideal} output.sample=1 output.messages=false train.model=none"""


class WhereCase(Case):
    def selected(self, option, *operands):
        """Returns the ids; none if the value is refused."""
        done = subprocess.run([PCOLLSIM, "report", *operands, "--format=csv", f"--where={option}"],
                              text=True, capture_output=True)
        if done.returncode != 0:
            self.assertRegex(f"{done.returncode} {done.stderr}", "^2 .*no run has", option)
        return {row["run_id"] for row in csv.DictReader(done.stdout.splitlines())} - {""}

    def kept(self, option, *operands):
        text = self.pcollsim("report", *operands, "--format=wide", f"--where={option}")
        return list(csv.DictReader(text.splitlines()))


class RandomSweeps(WhereCase):
    def is_unchanged(self, folder, option):
        done = subprocess.run([PCOLLSIM, "sweep", folder, "--repeat=1", "--list", "--set", option],
                              text=True, capture_output=True)
        # A sweep leaves out a key that does not apply, which `run` refuses. No run has its value.
        return folder.name in done.stdout and "is left out" not in done.stderr

    def check(self, seed):
        draw = random.Random(seed)
        axes = {"collective.kind": KINDS, **dict(draw.sample(list(AXES.items()), 3))}
        axes = {key: draw.sample(values, 2) for key, values in axes.items()}
        fixed = draw.choice(list(axes)[1:])
        options = [f"--set={fixed}={axes.pop(fixed)[0]}", "--keep-runs", "-o", f"sweep-{seed}",
                   *(f"--vary={key}={values[0]},{values[1]}" for key, values in axes.items())]
        if subprocess.run([PCOLLSIM, "sweep", self.write("job.yaml", JOB), *options],
                          capture_output=True).returncode == 2:
            return 0
        folders = list(Path(f"sweep-{seed}/runs").iterdir())
        probes = [f"{key}={value}" for key in (fixed, *list(axes)[1:]) for value in AXES[key]]
        probes += draw.sample(re.split(r"\s+(?=[\w.]+=)", PROBES), 16)
        n = 0
        for option in probes:
            expected = {folder.name for folder in folders if self.is_unchanged(folder, option)}
            n += 0 < len(expected)
            for operand in f"sweep-{seed}", f"sweep-{seed}/runs":
                self.assertEqual(self.selected(option, operand), expected, (options, option))
        return n

    def test_a_selection_has_the_runs_that_keep_their_ids(self):
        first, n = int(os.environ.get("PCS_SEED", 1)), 3 * int(os.environ.get("PCS_TIMES", 1))
        self.assertGreater(sum(self.check(seed) for seed in range(first, first + n)), 4 * n)


class Examples(WhereCase):
    def test_a_value_counts_whether_it_was_set_or_varied(self):
        self.sweep(JOB, {"ranks": [2]}, "--set=workload.delay=5ms", "--set=platform=a100-hdr",
                   name="a")
        self.sweep(JOB, {"workload.delay": [0, "5ms"], "platform": ["flat", "a100-hdr"]}, name="b")
        for option, rows in (("delay=5ms", 3), ("platform=a100-hdr", 3), ("schedule=auto", 5),
                             ("platform.preset=a100-hdr", 3), ("platform.preset=none", 2)):
            self.assertEqual(len(self.kept(option, "a", "b")), rows, option)

    def test_a_default_is_that_of_the_release_of_a_run(self):
        old = SOURCE / "tests/releases/1.7.5/results/oktopk"
        self.pcollsim("run", self.write("job.yaml", JOB), "--set=collective.kind=oktopk",
                      "-o", "new")
        [new_id] = self.selected("ranks=4", "new")
        [old_id] = self.selected("kind=oktopk", old)
        for option, expected in ("lead_in=64", new_id), ("lead_in=0", old_id):
            self.assertEqual(self.selected(option, old, "new"), {expected}, option)
        unstated = old.with_name("topka-on-gpus")
        self.assertEqual(self.selected("in_place=false", unstated, "new"),
                         self.selected("kind=topka", unstated))

    def test_a_data_file_need_not_exist(self):
        self.write_text("times.csv", "rank,step,seconds\n0,0,1\n1,0,2\n2,0,1\n3,0,3\n")
        job = {**JOB, "ranks": 8,
               "workload": {"compute": {"distribution": "trace", "file": "times.csv"}}}
        self.sweep(job, {"collective.kind": ["solo", "majority"]}, "--set=format=2")
        os.remove("times.csv")
        for option in "compute.file=times.csv", "compute={distribution: trace, file: ./times.csv}":
            self.assertEqual(len(self.kept(option, "sweep")), 2)
        self.assertEqual(self.selected("compute.file=other.csv", "sweep"), set())

    def test_a_file_of_layers_needs_no_folder(self):
        os.mkdir("models")
        for name, elements in ("a", 1000), ("b", 9000):
            self.write_text(f"models/{name}.csv", f"name,elements\nw,{elements}\n")
        self.sweep(JOB, {"collective.layers": ["models/a.csv", "models/b.csv"]})
        os.rename("models", "moved")
        self.assertEqual(len(self.kept("layers=models/b.csv", "sweep")), 1)
        self.assertIn("no run has", self.refused("report", "sweep", "--where=layers=typo/b.csv"))
        self.assertIn("follows from another key",
                      self.refused("report", "sweep", "--where=bytes=36000"))

    def test_rows_and_lines_follow_their_values(self):
        sizes = {"4KiB": 4096, "4MiB": 4 << 20, "64B": 64, "256KiB": 256 << 10}
        for size in sizes:
            for ranks in 16, 2, 4, 8, 32:
                self.pcollsim("run", self.write("job.yaml", JOB), f"--set=ranks={ranks}",
                              f"--set=collective.bytes={size}", "-o", f"loop/{size}-{ranks}x")
        self.sweep(JOB, {"ranks": [16, 2, 4, 8, 32], "collective.bytes": list(sizes)})
        expected = [(ranks, size) for ranks in (2, 4, 8, 16, 32) for size in sorted(sizes.values())]
        for operand in "loop", "sweep":
            rows = self.kept("kind=solo", operand)
            self.assertEqual([(int(row["ranks"]), int(row["collective.bytes_B"])) for row in rows],
                             expected)
            subprocess.run([PCOLLSIM, "report", operand, "--plots", f"{operand}-plots"], check=True,
                           capture_output=True, env={"PATH": "/nowhere"})
            script = Path(f"{operand}-plots/latency.gp").read_text()
            self.assertEqual(re.findall(r'keyentry.* title "solo, (\d+ \w*B)"', script),
                             ["64 B", "4 KiB", "256 KiB", "4 MiB"])


if __name__ == "__main__":
    unittest.main()
