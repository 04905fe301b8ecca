"""The README shows the shipped files, and its sentences follow from them."""
import re
import unittest
from pathlib import Path

from commands import SOURCE, Case, costly, one_line

README = (SOURCE / "README.md").read_text("utf-8")
EXAMPLES = SOURCE / "examples/smpirun"
FREE_COPIES = "costs.copy_in=0", "costs.copy_out=0"


class Readme(Case):
    def speedups(self, *settings):
        self.pcollsim("sweep", EXAMPLES / "networks.yaml", "-o", "sweep",
                      *(f"--set={setting}" for setting in settings))
        return {(row["kind"], row["platform.preset"]): float(row["value"])
                for row in self.groups("speedup_goodput", "sweep")}

    def on_aries(self, *settings):
        speedups = self.speedups(*settings)
        return speedups["solo", "cray-xc"], speedups["pipe-sgd", "cray-xc"]

    def test_its_files_are_the_shipped_ones(self):
        self.assertEqual(re.findall(r"```yaml\n(.*?)```", README, re.S),
                         [re.sub(r"(?m)^#.*\n", "", (EXAMPLES / "solo-aries.yaml").read_text())])
        options = re.findall(r"(--vary|--repeat) (\S+)", README)
        self.assertEqual(self.pcollsim("sweep", EXAMPLES / "solo-aries.yaml", "--list",
                                       *map("=".join, options)),
                         self.pcollsim("sweep", EXAMPLES / "networks.yaml", "--list"))

    def test_the_platform_files_are_the_generated_ones(self):
        for kind, network in ("solo", "aries"), ("majority", "fat-tree"):
            files = f"{network}.xml", f"{network}.hosts"
            self.pcollsim("platform", EXAMPLES / f"{kind}-{network}.yaml", "-o", files[0],
                          "--hostfile", files[1])
            for file in files:
                self.assertEqual(Path(file).read_text(), (EXAMPLES / file).read_text())

    def test_the_built_in_kernel_gives_the_result_of_smpirun(self):
        self.pcollsim("run", EXAMPLES / "solo-aries.yaml", "-o", "run")
        row = re.search(r"^solo +16.*$", README, re.M)[0]
        self.assertIn(row, self.pcollsim("report", "run"))
        staleness = self.value("staleness_mean", "solo", "run")
        self.assert_near(staleness, 1.3691341298189432, 1e-9)  # as smpirun stores it
        self.assert_near(self.value("throughput_job", "solo", "run"), 62.617441722824964, 1e-9)
        self.assertIn(f"gradients are {staleness:.1f} steps late on average", one_line(README))

    def test_two_copies_run_at_ten_gigabytes_per_second(self):
        self.pcollsim("run", EXAMPLES / "solo-aries.yaml", "--set=collective.kind=sync",
                      "--set=collective.in_place=false", "-o", "s")
        self.assert_near(self.value("copy_s", "sync", "s"), 2 * 2**24 / 10e9, 1e-9)

    @costly
    def test_ranks_that_stay_slow_favour_the_rival(self):
        study = (SOURCE / "workloads/studies/persistence.yaml").read_text()
        study = re.sub(r"\[0, .*\]", "[0.999]", study).replace("majority, ", "")
        self.write_text("slow.yaml", study)
        self.pcollsim("sweep", "slow.yaml", "-o", "slow")
        solo = self.value("speedup_goodput", "solo", "slow")
        self.assertLess(solo, self.value("speedup_goodput", "pipe-sgd", "slow"))
        self.assertIn(f"solo's speedup falls to {solo:.2f}", one_line(README))

    @costly
    def test_the_routing_decides_on_aries_only(self):
        def speedups(preset, routing):
            self.write("routed.yaml", {
                "format": 2, "scenario": str(EXAMPLES / "solo-aries.yaml"), "repeat": 3,
                "vary": {"collective.kind": ["sync", "solo", "pipe-sgd"], "platform": [
                    {"preset": preset, **routing}]}})
            self.pcollsim("sweep", "routed.yaml", "-o", preset)
            return [self.value("speedup_goodput", kind, preset) for kind in ("solo", "pipe-sgd")]

        solo, pipelined = speedups("cray-xc", {"groups": 4, "rendering": "minimal"})
        self.assertLess(solo, pipelined)
        self.assertIn(f"solo's speedup is {solo:.2f}, and `pipe-sgd` wins with {pipelined:.2f}",
                      one_line(README))
        for routing in "static", "adaptive":
            self.assertGreater(*speedups("edr-fat-tree", {"routing": routing}))

    @costly
    def test_a_slower_allreduce_ends_solos_lead(self):
        def allreduce_s(cost):
            self.pcollsim("run", EXAMPLES / "solo-aries.yaml", "--set=collective.kind=sync",
                          "--set=workload.compute=0s", "--set=steps=4", "-o", cost,
                          f"--set=costs.reduce={cost}")
            return self.value("step_time_s", "sync", cost)

        usual_s = allreduce_s("0.15ns")
        factor = allreduce_s("0.53ns") / usual_s
        solo, pipelined = self.on_aries("costs.reduce=0.53ns")
        for words in (f"It takes {1e3 * usual_s:.1f} ms", f"At {factor:.1f} times that",
                      f"ties with `pipe-sgd`: {solo:.2f} against {pipelined:.2f}"):
            self.assertIn(words, one_line(README))

    @costly
    def test_solo_loses_because_of_its_copies(self):
        solo, pipelined = self.on_aries("workload.compute.sigma=0.3")
        self.assertIn(f"{pipelined:.2f} on Aries, and solo only {solo:.2f}", one_line(README))
        self.assertGreater(*self.on_aries("workload.compute.sigma=0.3", *FREE_COPIES))
        self.assertLess(self.on_aries("collective.bytes=256MiB")[0], 1)
        self.assertGreater(self.on_aries("collective.bytes=256MiB", *FREE_COPIES)[0], 1)


if __name__ == "__main__":
    unittest.main()
