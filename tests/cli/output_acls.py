"""A file or a result folder that is replaced keeps its ACLs."""
import os
import subprocess
import unittest

from commands import PCOLLSIM, Case
from permissions import ACCESS, DEFAULT, FileRules, acl, permissions, set_acl

JOB = {"ranks": 4, "steps": 16, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": "1ms"}}
RUN = ["run", "job.yaml", "-o", "one", "--force"]


class Acls(FileRules, Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)
        self.pcollsim(*RUN)

    def replace(self, path, *launcher):
        subprocess.run([*launcher, PCOLLSIM, "report", "one", "-o", path], check=True)
        self.assertGreater(os.path.getsize(path), 0)

    def test_every_command_keeps_them(self):
        self.write("w.yaml", {"scenario": "job.yaml"})
        for name, command in (("one/summary.csv", RUN),
                              ("sweep/results.csv", ["sweep", "w.yaml", "-o", "sweep"]),
                              ("plots/report.csv", ["report", "one", "--plots", "plots"])):
            with self.subTest(name):
                self.pcollsim(*command)
                set_acl(name, ACCESS, acl(6, 6, 0, 0))
                before = permissions(name)
                self.pcollsim(*command)
                self.assertEqual(permissions(name), before)

    def test_a_result_folder_keeps_both_of_its_acls(self):
        set_acl("one", ACCESS, acl(7, 5, 0, 0))
        set_acl("one", DEFAULT, acl(7, 4, 0, 0))
        before = permissions("one")
        self.pcollsim(*RUN)
        self.assertEqual(permissions("one"), before)

    def test_a_result_gets_none_from_the_folder_above(self):
        before = permissions("one"), permissions("one/summary.csv")
        set_acl(".", DEFAULT, acl(7, 7, 0, 0))
        self.pcollsim(*RUN)
        self.assertEqual((permissions("one"), permissions("one/summary.csv")), before)


if __name__ == "__main__":
    unittest.main()
