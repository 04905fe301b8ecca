"""The messages that a careless loop around smpirun gets name remedies that work as printed."""
import os
import re
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, costly, lognormal, read
from smpirun_case import FOREIGN, Case

JOB = {"format": 2, "ranks": 4, "steps": 6, "platform": {"model": "flat"},
       "collective": {"kind": "solo", "bytes": "1MiB"},
       "workload": {"compute": lognormal("1ms", 0.3)}}


class Remedies(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)

    def network(self, name):
        self.pcollsim("platform", name, "--ranks=4", "-o", "net.xml", "--hostfile", "hosts")

    def smpirun(self, folder, *options):
        """Returns the lines of the rank program's own messages."""
        result = self.attempt_smpirun(4, "hosts", "job.yaml", "-o", folder, *options)
        self.assertTrue(Path(folder).exists(), result.stderr)
        return re.findall("pcollsim-rank: .*", result.stderr)

    def follow(self, message, options):
        [command] = re.findall("`(pcollsim .*)`", message)
        result = subprocess.run(f"{command} {options}", shell=True, text=True, capture_output=True,
                                env={**os.environ,
                                     "PATH": f"{PCOLLSIM.parent}:{os.environ['PATH']}"})
        self.assertEqual(result.returncode, 0, result.stderr)
        self.assertNotIn("warning", result.stderr)

    def check_copies(self, message, folder):
        self.follow(message, "-o repeated --force")
        self.assertEqual(read("repeated/steps.csv"), read(f"{folder}/steps.csv"))

    def test_the_rank_program_learns_the_network(self):
        self.network("cray-xc")
        [warning] = self.smpirun("careless")
        option = re.search("--set .*", warning)[0].replace("NAME", "cray-xc")
        self.assertEqual(self.smpirun("right", *option.split()), [])
        self.assertEqual(read("right/steps.csv"), read("careless/steps.csv"))

    def test_an_overwritten_network_is_named_and_still_read(self):
        self.network("edr-fat-tree")
        self.smpirun("first")
        os.rename("first", "my run")
        self.network("ethernet-leaf-spine")
        self.pcollsim("run", "my run", "-o", "changed")
        self.assertIn(f"({Path.cwd()}/net.xml)", self.errors)
        self.assertNotEqual(read("changed/steps.csv"), read("my run/steps.csv"))
        self.check_copies(self.errors, "my run")

    @costly
    def test_a_deleted_network_with_any_name_of_the_folder(self):
        self.network("cray-xc")
        self.smpirun("first")
        os.remove("net.xml")
        os.remove("hosts")
        for name in "my run", "it's: #1", '[a] "$b" \\*', "überall", "sparse":
            os.rename("first", name)
            self.check_copies(self.refused("run", f"{name}/"), name)
            os.rename(name, "first")
        self.assertNotIn("`", self.refused("run", "first", "--set", "ranks=0"))
        os.remove("first/platform.xml")
        self.assertNotIn("`", self.refused("run", "first"))

    @costly
    def test_a_host_file_on_a_model(self):
        self.write("job.yaml", {**JOB, "platform": {"model": "flat", "slow_hosts": 1,
                                                    "slow_factor": 2}})
        self.network("flat")
        self.write_text("hosts", "node-3\nnode-0\nnode-0\nnode-1\n")
        self.assertIn("placement_file", self.smpirun("first")[0])
        self.write_text("hosts", "node-0\n")
        self.follow(self.refused("run", "first"), "-o repeated --machine smpi")
        self.assertEqual(read("repeated/steps.csv"), read("first/steps.csv"))

    @costly
    def test_no_copy_is_offered_for_other_files(self):
        self.write_text("net.xml", FOREIGN.format("n"))
        self.write_text("hosts", "n0\nn1\nn2\nn3\n")
        self.write_text("layers.csv", "name,elements\na,500\nb,500\n")
        self.assertEqual(len(self.smpirun("first", "--set", "collective.layers=layers.csv")), 1)
        self.write_text("layers.csv", "name,elements\na,400\nb,600\n")
        self.pcollsim("run", "first", "-o", "second")
        self.assertIn(f"({Path.cwd()}/layers.csv)", self.errors)
        self.assertNotIn("--set", self.errors)
        os.remove("net.xml")  # `run` has not copied it.
        self.assertNotIn("--set", self.refused("run", "second"))

    def test_versions_of_a_file_are_reported_separately(self):
        for name in "cray-xc", "ethernet-leaf-spine":
            self.network(name)
            self.smpirun(name)
        self.assertRegex(self.refused("report", "."), "net.xml had other contents.* separately")
        self.assertNotEqual(self.value("sim_time_s", "solo", "cray-xc"),
                            self.value("sim_time_s", "solo", "ethernet-leaf-spine"))

    def test_nested_folders(self):
        for ranks in 2, 3:
            self.pcollsim("run", "job.yaml", f"--set=ranks={ranks}", "-o", f"my runs/{ranks}/solo")
            self.write_text(f"my runs/{ranks}/log", "done\n")
        for operand in "my runs", "my runs/":
            self.follow(self.refused("report", operand), "--format wide > all.csv")
            self.assertEqual([row["ranks"] for row in read("all.csv")], ["2", "3"])


if __name__ == "__main__":
    unittest.main()
