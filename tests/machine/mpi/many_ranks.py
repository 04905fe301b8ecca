"""A plain smpirun line needs no option for many ranks or large messages."""
import os
import subprocess
import unittest
from pathlib import Path

from commands import lognormal, read
from smpirun_case import RANK_PROGRAM, Case


class PlainLine(Case):
    def smpirun(self, ranks, size, program=RANK_PROGRAM):
        job = self.write("job.yaml", {
            "ranks": ranks, "steps": 2, "platform": "hdr-fat-tree",
            "collective": {"kind": "solo", "bytes": size},
            "workload": {"compute": lognormal("10ms", 0.2)}})
        self.pcollsim("platform", job, "-o", "net.xml", "--hostfile", "net.hosts")
        return subprocess.run(
            ["env", "-u", "TMPDIR", os.environ["PCS_SMPIRUN"], "-np", str(ranks), "-platform",
             "net.xml", "-hostfile", "net.hosts", program, job, "-o", "plain"],
            text=True, capture_output=True)

    def assert_agrees(self, done):
        self.assertEqual(done.returncode, 0, done.stderr)
        self.pcollsim("run", "job.yaml", "-o", "built-in")
        [plain], [built_in] = read("plain/summary.csv"), read("built-in/summary.csv")
        self.assert_near(plain["sim_time_s"], float(built_in["sim_time_s"]), 0.02)


class Quick(PlainLine):
    def test_the_file_that_smpi_copies_for_each_rank_is_small(self):
        self.assertLess(RANK_PROGRAM.stat().st_size, 100_000)

    def test_a_link_to_it_works(self):
        Path("link").symlink_to(RANK_PROGRAM)
        self.assert_agrees(self.smpirun(4, "40MB", "./link"))

    def test_a_copy_needs_the_library_beside_it(self):
        Path("copy").write_bytes(RANK_PROGRAM.read_bytes())
        Path("copy").chmod(0o755)
        done = self.smpirun(4, "40MB", "./copy")
        self.assertEqual((done.returncode, done.stderr.count("pcollsim-rank.so")), (1, 1))
        Path("pcollsim-rank.so").symlink_to(f"{RANK_PROGRAM}.so")
        Path("pcollsim-data").symlink_to(RANK_PROGRAM.with_name("pcollsim-data"))
        self.assert_agrees(self.smpirun(4, "40MB", "./copy"))


class Long(PlainLine):
    def test_2048_ranks_with_the_largest_messages(self):
        self.assert_agrees(self.smpirun(2048, "2000MB"))


unittest.main()
