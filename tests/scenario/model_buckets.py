"""layers with bucket_bytes, and the notes of overrides that remove more than they state."""
import csv
import random
import re
import unittest
from pathlib import Path

import commands

LAYERS, LIMIT = "collective.layers", "collective.bucket_bytes"
JOB = {"format": 2, "name": "job", "ranks": 4, "steps": 2, "platform": {"model": "flat"},
       "workload": {"compute": commands.lognormal("100ms", 0.2)}}
BOTH = {"layers": "resnet50", "bucket_bytes": "25MiB"}


def pack(tensors, limit):
    """DDP fills a bucket in the order of the backward pass, and closes it once it is full."""
    buckets = [[]]
    for tensor in reversed(tensors):
        if 4 * sum(elements for elements, _ in buckets[-1]) >= limit:
            buckets.append([])
        buckets[-1].append(tensor)
    return [(sum(elements for elements, _ in bucket), bucket[-1][1]) for bucket in buckets[::-1]]


class Case(commands.Case):
    def job(self, collective, **keys):
        return self.write("job.yaml", {**JOB, "collective": {"kind": "sync", **collective}, **keys})

    def run_job(self, operand, *options, folder="out"):
        """Returns the stored keys of the collective, and the summary."""
        options = [option if option[0] == "-" else f"--set={option}" for option in options]
        self.pcollsim("run", operand, "--force", "-o", folder, *options)
        keys = dict(re.findall(r"(?m)^  (\w+): (.*)$", Path(folder, "scenario.yaml").read_text()))
        return keys, commands.read(f"{folder}/summary.csv")[0]

    def notes(self):
        return re.findall(r"note: (\S+) has no effect", self.errors)


class Packing(Case):
    def table(self, name, rows, has_ready):
        return self.write_text(name, "".join(f"t{i},{elements}{f',{ready}' * has_ready}\n"
                                             for i, (elements, ready) in enumerate(rows)))

    def test_random_models_run_as_a_table_of_their_buckets_does(self):
        for seed in range(12):
            draw = random.Random(seed)
            n, limit = draw.randint(1, 30), 4 * draw.choice([1, 1000, 30000, 10 ** 7])
            ready = [1, *sorted((round(draw.random(), 3) for _ in range(n - 1)), reverse=True)]
            tensors = [(draw.choice([10, 1000, 29000, 30000]), one) for one in ready]
            buckets = pack(tensors, limit)
            common = {"kind": draw.choice(["sync", "majority"]), "overlap": True}
            keys, joined = self.run_job(self.job({
                **common, "layers": self.table("a.csv", tensors, seed % 2), "bucket_bytes": limit}))
            _, expected = self.run_job(self.job({
                **common, "layers": self.table("b.csv", buckets, seed % 2)}))
            self.assertEqual((int(keys["buckets"]), joined["sim_time_s"]),
                             (len(buckets), expected["sim_time_s"]), seed)

    def test_a_sweep_over_models_and_sizes_keeps_both(self):
        """PyTorch's _compute_bucket_assignment_by_size gives these numbers of buckets."""
        self.job(BOTH)
        self.write("sweep.yaml", {"format": 2, "scenario": "job.yaml", "vary": {
            LAYERS: ["resnet50", "bert-base"], LIMIT: ["25MiB", "100MiB", "none"]}})
        self.pcollsim("sweep", "sweep.yaml", "-o", "swept")
        self.assertNotIn("note", self.errors)
        buckets = [re.search(r"buckets: (\d+)", self.pcollsim(
            "sweep", "swept", "--scenario", row["run_id"]))[1]
            for row in commands.read("swept/results.csv")]
        self.assertEqual(buckets, ["4", "1", "161", "14", "5", "207"])

    @commands.costly
    def test_every_command_takes_both(self):
        job = self.job({**BOTH, "layers": "vgg16", "overlap": True})
        keys, own = self.run_job(job)
        for machine, tolerance in ("smpi", 1e-6), ("rounds", 0.05):
            _, other = self.run_job(job, f"--machine={machine}", folder=machine)
            self.assert_near(other["sim_time_s"], float(own["sim_time_s"]), tolerance)
        self.assertIn("memory", self.told("run", job, "--estimate"))
        self.assertIn("as a whole", self.refused("run", job, "--set=platform.scale=4"))
        self.pcollsim("compare", job, "--seeds=1", "--platform=ethernet-leaf-spine",
                      "--schedules", "--rules=solo")
        with open("compare.csv") as file:
            steps = {row["rule"]: float(row["step_s"]) for row in csv.DictReader(file)}
        self.assertLess(steps["sync 16-bit"], 0.6 * steps["sync"])
        for scenario in Path("schedules").glob("s*.yaml"):
            self.assertIn(f"buckets: {keys['buckets']}\n", scenario.read_text(), scenario)
            self.run_job(scenario, "steps=2", "warmup=0", "barrier_steps=none")


class Overrides(Case):
    def test_what_an_override_removes_and_says(self):
        whole, by_tensor = {"bytes": "100MiB"}, {"layers": "resnet50"}
        for stated, setting, buckets, notes in [
                (BOTH, f"{LAYERS}=bert-base", "14", []),
                (BOTH, f"{LIMIT}=100MiB", "1", []),
                (BOTH, f"{LIMIT}=none", "161", []),
                (BOTH, "collective.bytes=100MiB", "4", [LAYERS]),
                ({**whole, "bucket_bytes": "25MiB"}, f"{LAYERS}=resnet50", "4", []),
                (by_tensor, f"{LIMIT}=25MiB", "4", []),
                ({**whole, "bucket_bytes": "none"}, f"{LAYERS}=resnet50", "161", []),
                ({**whole, "buckets": 4}, f"{LAYERS}=resnet50", "161", ["collective.buckets"]),
                ({**whole, "buckets": 4}, f"{LIMIT}=50MiB", "2", []),
                ({**whole, "buckets": 4}, f"{LIMIT}=none", "4", []),
                (BOTH, "collective={kind: sync, layers: resnet50}", "161", [LIMIT]),
                (BOTH, "collective={kind: sync, bytes: 64, buckets: 2}", "2", [LAYERS]),
                (by_tensor, "collective={kind: sync, layers: vgg16}", "32", []),
                ({**whole, "buckets": 4}, "collective={kind: sync, layers: vgg16}", "32",
                 ["collective.buckets"]),
                (whole, f"{LAYERS}=resnet50", "161", []),
                (whole, "collective.elements=8", "1", []),
                (by_tensor, f"{LIMIT}=none", "161", []),
                (by_tensor, "collective.elements=8", "1", [LAYERS])]:
            self.run_job(self.job(stated), folder="stored")
            keys, direct = self.run_job("job.yaml", setting)
            self.assertEqual((keys["buckets"], self.notes()), (buckets, notes), (stated, setting))
            self.assertEqual(self.run_job("stored", setting)[1], direct, (stated, setting))

    def test_turning_the_size_off_neither_hides_nor_adds_a_note(self):
        settings = [f"{LAYERS}=vgg16", f"{LIMIT}=none"]
        for order in settings, settings[::-1]:
            keys, _ = self.run_job(self.job({"bytes": 64, "buckets": 4}), *order)
            self.assertEqual((keys["buckets"], self.notes()), ("32", ["collective.buckets"]))

    def test_one_override_keeps_the_other_key(self):
        both = self.run_job(self.job(BOTH))[1]
        for stated, setting in ({"layers": "resnet50"}, f"{LIMIT}=25MiB"), \
                ({"bytes": "100MiB", "bucket_bytes": "25MiB"}, f"{LAYERS}=resnet50"):
            self.assertEqual(self.run_job(self.job(stated), setting)[1], both)

    def test_a_sweep_says_it_once(self):
        self.job({"bytes": "100MiB", "buckets": 4})
        self.write("sweep.yaml", {"scenario": "job.yaml", "vary": {LAYERS: ["resnet50", "vgg16"]}})
        self.pcollsim("sweep", "sweep.yaml", "--list")
        self.assertEqual(self.notes(), ["collective.buckets"])

    def test_another_platform_names_the_keys_that_would_have_applied(self):
        job = self.job({"bytes": 64}, platform={
            "preset": "cray-xc", "groups": 2, "ranks_per_node": 2, "link_bandwidth": "25Gbps"})
        lost = ["platform.link_bandwidth", "platform.ranks_per_node"]
        self.run_job(job, folder="stored")
        for operand, option in (job, "--platform=flat"), (job, "platform=flat"), \
                ("stored", "--platform=edr-fat-tree"):
            self.run_job(operand, option)
            self.assertEqual(self.notes(), lost)
        self.run_job(job, "--platform=flat", "platform.ranks_per_node=4")
        self.assertEqual(self.notes(), lost[:1])
        text = self.told("compare", job, "--platform=flat", "--seeds=1", "--rules=solo")
        self.assertEqual(re.findall(r"(\S+) has no effect where", text), lost)

    def test_another_platform_is_quiet_if_nothing_is_lost(self):
        self.run_job(self.job({"bytes": 64}, platform={"preset": "cray-xc"}), folder="stored")
        for operand in "job.yaml", "stored":
            self.run_job(operand, "--platform=daint-like")
            self.assertEqual(self.notes(), [])


if __name__ == "__main__":
    unittest.main()
