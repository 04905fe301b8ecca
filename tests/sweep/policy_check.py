"""A sweep keeps the runs of a policy only while the policy still gives their figures."""
import os
import shutil
import subprocess
import sys
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, lognormal, read

JOB = {"name": "job", "ranks": 4, "steps": 6,
       "collective": {"kind": "solo", "bytes": 64, "policy": "mine"},
       "workload": {"compute": lognormal("10ms", 0.5)}}
ANSWER = """#!/bin/sh
read -r run
echo "$run" >> started
{}
while read -r question; do
    round=${{question#*:}}
    echo "${{round%%,*}},$k,$grace"
done
"""
READS_FILE = "read -r k < arrivals.csv"
# Each start waits a little longer than the one before.
NEVER_THE_SAME = 'k=1; grace="$(wc -l < started)e-5"'


def program(text, name="policy"):
    Path(name).parent.mkdir(parents=True, exist_ok=True)
    Path(name).write_text(text)
    Path(name).chmod(0o755)


def starts():
    started = Path("started")
    lines = started.read_text().splitlines()
    started.unlink()
    return lines


def tables(folder="out"):
    return [path.read_text() for path in sorted(Path(folder).glob("results*.csv"))]


class PolicyCase(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)
        self.write_text("arrivals.csv", "1\n")
        program(ANSWER.format(READS_FILE))

    def command(self, *options, repeat=6, folder="out"):
        return ["sweep", "job.yaml", "--policy", "policy", f"--repeat={repeat}", "-o", folder,
                *options]

    def to_do(self, number, *options, **others):
        self.assertIn(f", {number} to do", self.told(*self.command(*options, **others)))

    def assert_is_fresh(self, *options):
        shutil.rmtree("fresh", ignore_errors=True)
        self.pcollsim(*self.command(*options, folder="fresh"))
        self.assertEqual(tables()[-1], tables("fresh")[0])


class Check(PolicyCase):
    def test_a_policy_that_writes_a_log_resumes_pools_and_finishes_in_parts(self):
        program(ANSWER.format('log="seen.json"; k=1\necho "$run" > "$log"'))
        for repeat, new in (2, 2), (3, 1), (4, 1):
            self.to_do(new, repeat=repeat)
        self.assertEqual(len(tables()), 1)
        for seed in "123":
            self.pcollsim("run", "job.yaml", "--policy=policy", f"--set=seed={seed}",
                          "-o", f"runs/{seed}")
        self.assertEqual(len(self.groups("goodput", "runs")), 1)
        for part in "123":
            self.to_do(2, f"--part={part}/3", folder="parts")
        self.assertEqual(len(read("parts/results.csv")), 6)

    def test_a_changed_data_file_repeats_the_runs_and_keeps_the_table(self):
        self.to_do(6)
        [before] = tables()
        self.write_text("arrivals.csv", "4\n")
        self.to_do(6)
        self.assertEqual({row["on_time_share"] for row in read("out/results.csv")}, {"1"})
        self.assertEqual(tables()[:-1], [before])
        self.to_do(0)

    def test_ten_of_a_hundred_runs_are_repeated_and_each_label_is_among_them(self):
        labels = "--vary=collective.policy=a,b,c,d,e"
        for options, repeat, folder in ([], 100, "seeds"), ([labels], 20, "labels"):
            self.to_do(100, *options, repeat=repeat, folder=folder)
            starts()
            self.to_do(0, *options, repeat=repeat, folder=folder)
            repeated = starts()
            self.assertEqual(len(repeated), 10)
        for label in "abcde":
            self.assertIn(f'"policy":"{label}"', "".join(repeated))

    def test_a_change_that_concerns_one_setting_is_noticed(self):
        program(ANSWER.format(f"""k=1; case $run in *'"ranks":5'*) {READS_FILE};; esac"""))
        self.to_do(24, "--vary=ranks=2,3,4,5")
        self.write_text("arrivals.csv", "4\n")
        self.to_do(24, "--vary=ranks=2,3,4,5")

    def test_a_change_between_any_two_commands_is_noticed_by_the_next_sweep(self):
        for values in "144", "414", "441", "114":
            for part, k in enumerate(values, 1):
                self.write_text("arrivals.csv", f"{k}\n")
                self.to_do(2, f"--part={part}/3", folder=values)
            self.to_do(6, folder=values)

    def test_the_first_part_notices_a_change_in_the_runs_of_the_others(self):
        program(ANSWER.format(f"""k=1; case $run in *'"policy":"b"'*) {READS_FILE};; esac"""))
        labels = "--vary=collective.policy=a,b,c"
        self.to_do(3, labels, repeat=1)
        self.write_text("arrivals.csv", "4\n")
        for part in "123":
            self.to_do(1, labels, f"--part={part}/3", repeat=1)
        self.assertEqual(read("out/results.csv")[1]["on_time_share"], "1")

    def test_no_table_mixes_old_and_new_runs(self):
        self.to_do(6)
        [before] = tables()
        self.write_text("arrivals.csv", "4\n")
        self.to_do(2, "--part=1/3")
        self.assertEqual(tables(), [before])
        self.assertEqual(self.pcollsim("sweep", "out", "-o", "out", "--list").count("missing"), 4)
        self.assertIn("2 of 6 runs are done", self.told("report", "out"))
        self.to_do(4)
        self.assert_is_fresh()

    def test_the_latest_row_counts_when_the_result_folders_are_deleted(self):
        for k, parts in (1, 2), (4, 1), (2, 3):
            self.write_text("arrivals.csv", f"{k}\n")
            for part in range(1, parts + 1):
                self.pcollsim(*self.command(f"--part={part}/{parts}"))
            shutil.rmtree("copy", ignore_errors=True)
            shutil.copytree("out", "copy", ignore=shutil.ignore_patterns("runs", "results*"))
            self.pcollsim("sweep", "copy", "--collect")
            self.assertEqual(tables("copy"), tables()[-1:])

    def test_a_policy_that_never_repeats_itself_finishes(self):
        program(ANSWER.format(NEVER_THE_SAME))
        seen = []
        for parts in [["1/1"], ["1/1"], ["1/3", "2/3", "3/3"], ["3/3", "1/3", "2/3"]]:
            for part in parts:
                self.pcollsim(*self.command(f"--part={part}", "-j1"))
            self.assertEqual(tables()[:-1], seen)
            seen.append(tables()[-1])
        self.assertEqual(len(set(seen)), 4)

    def test_eight_parts_at_once_repeat_a_changed_policy(self):
        self.to_do(16, repeat=16)
        [before] = tables()
        self.write_text("arrivals.csv", "4\n")
        parts = [subprocess.Popen([PCOLLSIM, *self.command(f"--part={i}/8", "-q", repeat=16)],
                                  stderr=subprocess.DEVNULL) for i in range(1, 9)]
        self.assertEqual([part.wait() for part in parts], [0] * 8)
        self.assertEqual([row["on_time_share"] for row in read("out/results.csv")], ["1"] * 16)
        self.assertEqual(tables()[:-1], [before])

    def test_a_policy_that_fails_withdraws_nothing(self):
        self.to_do(6)
        before = tables()
        self.write_text("arrivals.csv", "many\n")
        failed = subprocess.run([PCOLLSIM, *self.command()], text=True, capture_output=True)
        self.assertEqual(failed.returncode, 1)
        self.assertIn("repeating it failed", failed.stderr)
        self.write_text("arrivals.csv", "1\n")
        self.to_do(0)
        self.assertEqual(tables(), before)

    def test_other_schedulers_get_the_changed_runs(self):
        self.to_do(6)
        self.assertEqual(self.pcollsim(*self.command("--dry-run")), "")
        self.write_text("arrivals.csv", "4\n")
        subprocess.run(["sh", "-ec", self.pcollsim(*self.command("--dry-run"))], check=True,
                       capture_output=True)
        self.pcollsim("sweep", "out", "--collect")
        self.assert_is_fresh()

    def test_slurm_gets_the_changed_runs(self):
        program("#!/bin/sh\nprintf '%s\\n' \"$@\" | sed -n 's/^--wrap=//p' > job; echo 1\n",
                "bin/sbatch")
        self.to_do(6)
        for k in 1, 4:
            self.write_text("arrivals.csv", f"{k}\n")
            subprocess.run([PCOLLSIM, *self.command("--engine=slurm")], check=True,
                           env={**os.environ, "PATH": f"{os.getcwd()}/bin:{os.environ['PATH']}"},
                           capture_output=True)
            self.assertEqual(Path("out/job").exists(), k == 4)
        subprocess.run(["sh", "out/job"], env={**os.environ, "SLURM_ARRAY_TASK_ID": "1"},
                       check=True, capture_output=True)
        self.assert_is_fresh()


class Digest(PolicyCase):
    """The program exits before its import statements, so that only the digest can see an edit."""

    COVERED = ["a.py", "b.py", "c.py", "d.py", "e.py", "pack/__init__.py", "pack/one.py",
               "pack/two.py", "pack/deep/three.py", "pack/sibling.py", "pack/above.py",
               "plain/tool.py", "plain/größe.py"]
    OTHERS = ["unused.py", "comment.py", "word.py", "pack/unused.py", "settings.json",
              "wheels/big/__init__.py", "eggs/old.py", "pcollsim/policy.py"]
    IMPORTS = """import a, b as bee  # import comment
word = "settings.json"; import c
try: import d
except ImportError: pass
import os, \\
    e
from pack import (one,  # a remark (with brackets)
                  two as second)
from pack.deep.three import name
import tool, größe, big, old
from pcollsim.policy import serve
"""

    def test_it_covers_the_imported_modules_and_no_installed_package(self):
        for name in self.COVERED + self.OTHERS:
            program("", name)
        program("from . import sibling\n", "pack/one.py")
        program("from ..above import *\n", "pack/deep/three.py")
        os.mkdir("wheels/big-1.0.dist-info")
        os.mkdir("eggs/old-1.0.egg-info")
        os.mkdir("plain/project.egg-info")  # An editable installation leaves this.
        self.addCleanup(os.environ.update, dict(os.environ))
        os.environ["PYTHONPATH"] = "wheels:plain::eggs:missing"
        program(ANSWER.format("k=1") + "exit\n" + self.IMPORTS)
        self.to_do(1, repeat=1)
        for name in self.COVERED + self.OTHERS:
            with self.subTest(name), open(name, "a") as file:
                print("# edited", file=file, flush=True)
                self.to_do(int(name in self.COVERED), repeat=1)

    def test_a_module_that_it_cannot_see_is_left_to_the_check(self):
        program(f"#!{sys.executable} -SB\nimport json, sys\nk = __import__('hidden').K\ninput()\n"
                "for line in sys.stdin: print(json.loads(line)['round'], k, sep=',', flush=True)\n")
        for k, to_do in (1, 2), (1, 0), (4, 2):
            self.write_text("hidden.py", f"K = {k}\n")
            self.to_do(to_do, repeat=2)


if __name__ == "__main__":
    unittest.main()
