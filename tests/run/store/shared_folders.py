"""A run keeps the permissions of the folder that it fills, and a run that ends early leaves it."""
import os
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, is_alive, wait_until
from permissions import DEFAULT, acl, other_group, permissions, set_acl

JOB = {"ranks": 4, "steps": 16, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": "1ms"}}
RUN = ["run", "job.yaml", "-o", "team"]


class Team(Case):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.write("job.yaml", JOB)
        os.mkdir("team")
        os.chown("team", -1, other_group())
        os.chmod("team", 0o3770)

    def assert_as_if_created_there(self, *options):
        before = permissions("team")
        self.pcollsim(*RUN, *options)
        self.assertEqual(permissions("team"), before)
        Path("team/mine").touch()
        for path in Path("team").iterdir():
            self.assertEqual(permissions(path), permissions("team/mine"), path)

    def test_an_empty_folder_passes_on_its_mode_and_group(self):
        self.assert_as_if_created_there()

    def test_an_empty_folder_passes_on_its_default_acl(self):
        set_acl("team", DEFAULT, acl(7, 7, 5, 0))
        self.assert_as_if_created_there()

    def test_the_new_files_of_a_second_run_belong_to_the_team(self):
        set_acl("team", DEFAULT, acl(7, 7, 5, 0))
        self.pcollsim(*RUN, "--set=output.trace=summary")
        self.assert_as_if_created_there("--force", "--set=output.trace=steps")

    def test_a_link_to_a_folder_stays(self):
        os.symlink("team/", "empty")
        os.symlink("team/new", "dangling")
        for link in "empty", "dangling/":
            for options in [], ["--force"]:
                self.pcollsim("run", "job.yaml", "-o", link, *options)
        self.assertTrue(os.path.islink("empty") and os.path.islink("dangling"))
        self.assertTrue(os.path.isfile("team/summary.csv"))
        self.assertTrue(os.path.isfile("team/new/summary.csv"))

    def run_with(self, action):
        """Performs a shell command in the middle of a run, as the start of its policy."""
        self.write_text("policy", f"#!/bin/sh\necho $$ > pid\n{action}\n"
                                  "read -r _\nwhile read -r _; do echo $((n)),; n=$((n+1)); done\n")
        os.chmod("policy", 0o755)
        done = subprocess.run([PCOLLSIM, *RUN, "--set=collective.policy=p", "--policy=./policy"],
                              capture_output=True, text=True)
        wait_until(lambda: not is_alive(int(Path("pid").read_text())))
        return done

    def test_a_run_that_fails_or_is_killed_leaves_the_folder(self):
        before = permissions("team"), os.stat("team").st_ino
        for action in "exit 1", "kill -KILL $PPID":
            self.assertNotEqual(self.run_with(action).returncode, 0)
            self.assertEqual((permissions("team"), os.stat("team").st_ino), before)
            self.assertEqual(os.listdir("team"), [])
        self.assert_as_if_created_there()
        self.assertFalse(os.path.exists("team.tmp-run"))

    def test_a_file_that_arrives_during_the_run_is_kept(self):
        done = self.run_with("echo mine > team/notes.txt")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertEqual(Path("team/notes.txt").read_text(), "mine\n")
        self.assertTrue(os.path.isfile("team/summary.csv"))

    def test_such_a_file_is_not_replaced_by_a_result_file(self):
        self.assertEqual(self.run_with("echo mine > team/summary.csv").returncode, 1)
        self.assertEqual(Path("team/summary.csv").read_text(), "mine\n")

    def test_a_folder_that_we_may_not_write_to_is_refused_at_once(self):
        os.chmod("team", 0o550)
        launcher = [] if os.geteuid() else ["setpriv", "--bounding-set=-dac_override"]
        done = subprocess.run([*launcher, PCOLLSIM, *RUN], capture_output=True, text=True)
        self.assertEqual(done.returncode, 2, done.stderr)
        self.assertEqual(sorted(os.listdir()), ["job.yaml", "team"])


if __name__ == "__main__":
    unittest.main()
