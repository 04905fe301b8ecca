"""SMPI runs parameter servers like the built-in machine."""
import subprocess
import unittest

from commands import read
from jobs import RANKS, ServerCase, job, training

COMMON = {"steps": 60, "output": {"trace": "steps"}}
RANDOM = {"distribution": "exponential", "mean": "10ms"}


class Machines(ServerCase):
    def assert_agree(self, folder):
        for ours, theirs in zip(read("result/steps.csv"), read(f"{folder}/steps.csv"), strict=True):
            for column in "rank", "step", "taken_round", "loss":
                self.assertEqual(ours.get(column), theirs.get(column))
            self.assertAlmostEqual(float(ours["return_s"]), float(theirs["return_s"]), delta=2e-9)

    def test_smpi_agrees(self):
        jobs = [job(compute=RANDOM, collective={"arrivals": k, "servers": s, "bytes": size},
                    **COMMON)
                for k, s, size in ((1, 1, "16MiB"), (1, 3, "16MiB"), (4, 3, "16MiB"),
                                   (8, 8, "1MiB"), (2, 3, "1KiB"))]
        for scenario in *jobs, job(train=training(), collective={"servers": 2}, **COMMON):
            with self.subTest(scenario["collective"]):
                self.simulate(scenario)
                self.simulate(scenario, "--machine=smpi", name="smpi")
                self.assert_agree("smpi")

    def test_plain_smpirun_agrees(self):
        self.simulate(job(collective={"arrivals": 2, "servers": 3, "bytes": "1MiB"}, **COMMON))
        subprocess.run(["smpirun", "-np", str(RANKS), "-no-privatize",
                        "-platform", "result/platform.xml", "-hostfile", "result/hosts.txt",
                        self.pcollsim("--rank-program").strip(), "job.yaml", "-o", "plain"],
                       check=True, capture_output=True)
        self.assert_agree("plain")


unittest.main()
