"""Every command replaces its files in the same safe way."""
import os
import resource
import signal
import stat
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, lognormal

JOB = {"ranks": 4, "steps": 16, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": lognormal("10ms", 0.4)}}
COMPARE = ["compare", "job.yaml", "--seeds", "1", "-o", "answer", "--rules"]


def contents(folder):
    return {path.name: path.read_bytes() for path in Path(folder).iterdir() if path.is_file()}


class Replacing(Case):
    def setUp(self):
        super().setUp()
        self.addCleanup(os.umask, os.umask(0o022))
        self.write("job.yaml", JOB)


class Permissions(Replacing):
    def outputs(self):
        self.write("w.yaml", {"scenario": "job.yaml", "repeat": 2})
        yield "sweep/results.csv", ["sweep", "w.yaml", "-o", "sweep"]
        yield "wide.csv", ["report", "sweep", "--format", "wide", "-o", "wide.csv"]
        yield "plots/report.csv", ["report", "sweep", "--plots", "plots"]
        yield "one/summary.csv", ["run", "job.yaml", "-o", "one", "--force"]
        yield "answer/compare.html", [*COMPARE, "solo"]

    def test_a_file_keeps_its_mode_and_owner_and_a_read_only_one_stays(self):
        for name, command in self.outputs():
            with self.subTest(name):
                self.pcollsim(*command)
                os.chmod(name, 0o600)
                owner = os.geteuid() or 1234
                os.chown(name, owner, -1)
                self.pcollsim(*command)
                self.assertEqual((stat.S_IMODE(os.stat(name).st_mode), os.stat(name).st_uid),
                                 (0o600, owner))
                os.chmod(name, 0o400)
                inode = os.stat(name).st_ino
                again = subprocess.run([PCOLLSIM, *command], capture_output=True, text=True)
                self.assertEqual((again.returncode, os.stat(name).st_ino), (2, inode))
                self.assertIn("read-only", again.stderr)

    def test_a_link_stays(self):
        self.pcollsim("run", "job.yaml", "-o", "one")
        Path("elsewhere.csv").touch()
        os.symlink("elsewhere.csv", "link.csv")
        self.pcollsim("report", "one", "--format", "wide", "-o", "link.csv")
        self.assertTrue(os.path.islink("link.csv"))
        self.assertIn("staleness", Path("elsewhere.csv").read_text())

    def test_the_draft_of_a_process_with_our_id_is_left_alone(self):
        self.pcollsim("run", "job.yaml", "-o", "one")
        subprocess.run(["sh", "-c", 'echo other > a.csv.tmp-$$; exec "$@"', "sh", PCOLLSIM,
                        "report", "one", "--format", "wide", "-o", "a.csv"], check=True)
        self.assertEqual([path.read_text() for path in Path().glob("a.csv.*")], ["other\n"])


class Answers(Replacing):
    def setUp(self):
        super().setUp()
        self.pcollsim(*COMPARE, "solo", "--schedules")
        self.answer, self.schedules = contents("answer"), contents("answer/schedules")

    def test_nothing_changes_if_the_page_cannot_be_written(self):
        def limit_files():
            signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
            resource.setrlimit(resource.RLIMIT_FSIZE, (4096, 4096))

        failed = subprocess.run([PCOLLSIM, *COMPARE, "majority"], capture_output=True, text=True,
                                preexec_fn=limit_files)
        self.assertEqual(failed.returncode, 1)
        self.assertIn("compare.html", failed.stderr)
        self.assertEqual(contents("answer"), self.answer)
        self.assertEqual(contents("answer/schedules"), self.schedules)

    def test_the_same_answer_keeps_its_schedules(self):
        for options in [], ["--schedules"]:
            self.pcollsim(*COMPARE, "solo", *options)
            self.assertEqual(contents("answer/schedules"), self.schedules)
            self.assertFalse(Path("answer/schedules-before-1").exists())

    def test_another_answer_moves_them_but_not_the_files_of_the_user(self):
        self.write_text("answer/schedules/01-mine.csv", "step,rank,to\n")
        self.assertIn("schedules-before-1", self.told(*COMPARE, "majority", "--schedules"))
        self.assertEqual(contents("answer/schedules-before-1"), self.schedules)
        second = contents("answer/schedules")
        self.assertEqual([name for name in second if "solo" in name], [])
        self.pcollsim(*COMPARE, "solo")
        self.assertEqual(list(contents("answer/schedules")), ["01-mine.csv"])
        del second["01-mine.csv"]
        self.assertEqual(contents("answer/schedules-before-2"), second)


if __name__ == "__main__":
    unittest.main()
