"""pcollsim platform --fit recovers known costs, predicts a measured job, and refuses misfits."""
import random
import re
import unittest
from pathlib import Path

from commands import SOURCE, Case, costly, read

MEASURED = SOURCE / "tests/data/allreduce"
TREE = {"preset": "edr-fat-tree", "ranks_per_node": 4}
MIB = 1 << 20


def osu(times):
    Path("osu.txt").write_text("# OSU MPI Allreduce Latency Test\n# Size Avg Latency(us)\n"
                               + "".join(f"{size} {us:.4f}\n" for size, us in times.items()))
    return "osu.txt"


class ReduceCost(Case):
    def job(self, size, nodes=8, platform=TREE):
        return self.write("job.yaml", {
            "ranks": nodes * platform["ranks_per_node"], "steps": 1, "warmup": 0,
            "platform": platform, "collective": {"kind": "sync", "bytes": size, "in_place": True}})

    def fit(self, job, file, *options, nodes=2):
        self.text = self.pcollsim("platform", job, "--fit", file, f"--benchmark-nodes={nodes}",
                                  *options)
        return float(re.search(r"(?m)^costs: {reduce: (.*)ns}$", self.text)[1])

    def latency_us(self, job, cost):
        self.pcollsim("run", job, f"--set=costs.reduce={cost}ns", "-o", "run", "--force")
        return 1e6 * float(read("run/summary.csv")[0]["latency_mean_s"])

    @costly
    def test_random_costs_are_recovered_whatever_the_job_studies(self):
        for seed in range(24):
            rng = random.Random(seed)
            platform = {"model": "flat", "ranks_per_node": rng.choice([1, 3, 8]),
                        "links": rng.choice(["aries", "edr", "hdr", "10gbe", "100gbe",
                                             "slingshot-10", "slingshot-11"]),
                        "node_bandwidth": rng.choice(["none", "5GBps"])}
            size, nodes = 4 * int(2 ** rng.uniform(10, 26)), rng.randint(2, 6)
            cost = rng.uniform(0.1, 3)
            time = self.latency_us(self.job(size, nodes, platform), cost)
            file = osu({size // 2: 0.6 * time, 2 * size: 1.8 * time})
            self.assert_near(self.fit(
                self.job(3 * size, 16, platform), file, "--set=collective.buckets=3",
                "--set=collective.kind=solo", "--set=collective.schedule=ring",
                "--set=costs.round=1ms", nodes=nodes), cost, 0.01)
            self.assertIn("1.0 to 1.8" if size >= MIB else "0.7 to 2.4", self.text)
            self.assertIn("need not carry over", self.errors)

    @costly
    def test_every_cpu_cluster_is_fitted_with_its_defaults(self):
        presets = [path.stem for path in (SOURCE / "platforms/specs").glob("*.yaml")
                   if "model: gpus" not in path.read_text()]
        for name in "aries", "fat-tree", "flat", *presets:
            with self.subTest(name):
                job = self.write("job.yaml", {"ranks": 8, "platform": name,
                                              "collective": {"kind": "solo", "bytes": MIB}})
                self.assertGreater(self.fit(job, osu({MIB: 1e5})), 0)
                self.assertIn("--benchmark-nodes", self.refused("platform", job, "--fit=osu.txt"))

    @costly
    def test_ethernet_with_wrong_links_is_questioned_for_any_ranks(self):
        for nodes, per_node in (2, 1), (2, 2), (2, 4), (2, 64), (3, 16), (16, 3):
            platform = {"model": "flat", "links": "10gbe", "ranks_per_node": per_node}
            job = self.job(MIB, nodes, platform)
            default_ns = 0.15 + 0.6 * (min(per_node, 32) - 1) / 31
            file = osu({MIB: self.latency_us(job, default_ns)})
            for links in "10gbe", "aries", "hdr":
                self.fit(job, file, f"--set=platform.links={links}", nodes=nodes)
                self.assertEqual("platform.links" in self.errors, links != "10gbe")
                self.assertNotIn("copy_in", self.text)

    def test_two_nodes_of_abci_predict_eight(self):
        real = dict(re.findall(r"(?m)^(\d+) +(\S+)", (MEASURED / "abci-v-8.txt").read_text()))
        cost = self.fit(self.job(16 * MIB), MEASURED / "abci-v-2.txt")
        self.assertEqual(self.errors, "")
        self.assert_near(self.latency_us("job.yaml", cost), float(real[str(16 * MIB)]), 0.05)

    def test_doubtful_fits_are_warned_of(self):
        cost = self.fit(self.job(MIB), osu({MIB: 1000}))
        for size in 0, 8 * MIB:
            self.assertEqual(self.fit(self.job(size), "osu.txt"), cost)
            self.assertIn("does not cover", self.errors)
        self.assertEqual(self.fit(self.job(MIB), osu({MIB: 10})), 0)
        self.assertIn("even with free sums", self.errors)
        self.fit(self.job(MIB), "osu.txt", "--set=platform.link_bandwidth=1GBps")
        self.assertIn("check platform.link_bandwidth", self.errors)

    def test_misfits_are_refused(self):
        command = "platform", self.job(MIB), "--fit", osu({2: 1000})
        for options in [], ["--benchmark-nodes=1"]:
            self.assertIn("needs --benchmark-nodes", self.refused(*command, *options))
        for option, cause in {"--benchmark-ranks=8": "osu.txt:2: no size reaches",
                              "--benchmark-ranks=4": "osu.txt:2: the benchmark has 2 ranks on",
                              "--describe": "only prints"}.items():
            self.assertIn(cause, self.refused(*command, "--benchmark-nodes=2", option))


unittest.main()
