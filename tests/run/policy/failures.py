"""A broken policy gives a clear error, and leaves no result and no process."""
import gzip
import os
import signal
import subprocess
import unittest
from pathlib import Path
from unittest import mock

from commands import PCOLLSIM, SOURCE, is_alive, read, wait_until
from policy_case import RANDOM, PolicyCase, answering, constant

# The policy starts a child, and both write down who they are.
CHILD = "sleep 1000 & echo $$ $! > pids.new; mv pids.new pids"

BREAKS = [
    ("echo 'no idea' >&2; exit 3", 'code 3 without an answer; its last message was "no idea"'),
    ("kill -SEGV $$", "ended by signal 11"),
    ("echo thinking", 'wrote "thinking", expected an answer that begins with "2,"'),
    ("echo 1,1", 'wrote "1,1", expected an answer that begins with "2,"'),
    ("echo 2", 'wrote "2", expected an answer'),
    ("tr '\\0' x < /dev/zero", "bytes without a line end"),
    ("printf '2,1\\0\\n'", "a zero byte"),
    ("echo 2,7", 'arrivals is "7", expected a whole number from 1 to 6'),
    ("echo 2,0", 'arrivals is "0"'),
    ("echo 2,1.5", 'arrivals is "1.5"'),
    ("echo 2,3,,,0 1", "from 1 to 2, the number of ranks that are drawn or listed"),
    ("echo 2,1,-1", 'grace_s is "-1"'),
    ("echo 2,1,nan", 'grace_s is "nan"'),
    ("echo 2,1,1,last", 'grace_from is "last", expected enough or first'),
    ("echo 2,1,,,0 6", "ranks lists 6, expected ranks from 0 to 5"),
    ("echo 2,1,,,1 1", "ranks lists 1 twice"),
    ("echo 2,1,,,0,1", "with blanks between the ranks"),
]


def breaking(command):
    return answering(f'if [ "$round" = 2 ]; then {CHILD}; {command}; else echo "$round,1"; fi')


class BuiltIn(PolicyCase):
    machine = "built-in"

    def command(self, policy):
        return [PCOLLSIM, "run", self.job(), "--machine", self.machine, "--policy", policy, "-o",
                "result"]

    def assert_clean(self):
        self.assertEqual(list(Path().glob("result*")), [])
        pids = Path("pids").read_text().split()
        wait_until(lambda: not any(map(is_alive, pids)))
        Path("pids").unlink()

    def assert_breaks(self, command, cause):
        result = subprocess.run(self.command(self.program(breaking(command))), text=True,
                                capture_output=True)
        self.assertEqual(result.returncode, 2, result.stderr)
        self.assertIn("policy: round 2: ", result.stderr)
        self.assertIn(cause, result.stderr)
        self.assert_clean()

    def interrupt(self, number):
        process = subprocess.Popen(self.command(self.program(breaking("wait"))), text=True,
                                   stderr=subprocess.PIPE, start_new_session=True,
                                   env={**os.environ, "PCOLLSIM_POLICY_TIMEOUT": "0"})
        wait_until(Path("pids").exists)
        os.killpg(process.pid, number)
        errors = process.communicate()[1]
        self.assertNotEqual(process.returncode, 0)
        return errors

    def test_broken_policies(self):
        for command, cause in BREAKS if self.machine == "built-in" else BREAKS[:3] + BREAKS[5:8]:
            with self.subTest(command):
                self.assert_breaks(command, cause)

    def test_stall(self):
        """It stalls in round 0, so that a busy machine cannot make an earlier answer late."""
        stalling = self.program(f"#!/bin/sh\n{CHILD}; printf 0,1; wait\n")
        result = subprocess.run(self.command(stalling), text=True, capture_output=True,
                                env={**os.environ, "PCOLLSIM_POLICY_TIMEOUT": "0.2"})
        self.assertEqual(result.returncode, 2)
        self.assertIn("round 0: the policy has not answered within 0.2 s", result.stderr)
        self.assertEqual(list(Path().glob("result*")), [])

    def test_ctrl_c(self):
        errors = self.interrupt(signal.SIGINT)
        self.assertIn("last answer was about round 1" if self.machine == "smpi"
                      else "round 2: the policy had not answered yet", errors)
        self.assert_clean()


class Rounds(BuiltIn):
    machine = "rounds"


class Smpi(BuiltIn):
    machine = "smpi"

    def test_last_message_without_a_line_end(self):
        self.simulate(self.job(), self.program(constant() + "printf bye >&2\n"), "result", "smpi")
        self.assertIn("bye\n", self.errors)

    def test_messages_and_directory(self):
        Path("my directory").mkdir()
        os.chdir("my directory")
        policy = self.program(answering('echo "asked in $PWD" >&2; echo "$round,1"'), "it's $mine")
        self.simulate(self.job(), policy, "result", "smpi")
        self.assertEqual(self.errors.count(f"asked in {Path.cwd()}\n"), 24)


class Smpirun(BuiltIn):
    def command(self, policy):
        line = self.pcollsim("run", self.job(), "--dry-run", "-o", "inputs")
        for path in Path("inputs").iterdir():
            path.rename(path.name)
        Path("inputs").rmdir()
        return ["sh", "-c", f"PCOLLSIM_POLICY={policy} exec {line}"]

    def test_ctrl_c(self):
        self.interrupt(signal.SIGINT)
        self.assertFalse(Path("result").exists())
        pids = Path("pids").read_text().split()
        wait_until(lambda: not any(map(is_alive, pids)))

    def test_it_gives_the_result_of_run(self):
        subprocess.run(self.command(self.program(RANDOM)), check=True)
        self.assert_same(Path("result"), self.simulate("job.yaml", "policy", "other", "smpi"),
                         ["steps.csv", "decisions.csv", "summary.csv"])

    def test_label_without_program(self):
        result = subprocess.run(self.command(""), text=True, capture_output=True)
        self.assertEqual(result.returncode, 2)
        self.assertIn("a scenario cannot start a program", result.stderr)


class Ending(PolicyCase):
    command, interrupt, machine = BuiltIn.command, BuiltIn.interrupt, "built-in"

    def test_policy_ends_with_a_killed_run(self):
        self.interrupt(signal.SIGKILL)
        pids = Path("pids").read_text().split()
        wait_until(lambda: not any(map(is_alive, pids)))

    def test_policy_that_ignores_the_end_is_killed(self):
        self.simulate(self.job(), self.program(constant() + CHILD + "; wait\n"), "result")
        self.assertIn("the policy was killed", self.errors)

    def test_failure_after_the_last_answer_keeps_the_result(self):
        self.simulate(self.job(), self.program(constant() + "exit 1\n"), "result")
        self.assertIn("failed after its last answer", self.errors)

    def test_flood_of_messages_is_cut(self):
        flood = answering('[ "$round" != 1 ] || yes | head -c 9000000 >&2; echo "$round,1"')
        self.simulate(self.job(), self.program(flood), "result")
        self.assertLess(len(self.errors), 1200000)

    def test_full_disk_is_reported(self):
        job = self.job(steps=2000, output={"trace": "summary"})
        for machine in "built-in", "smpi":
            result = subprocess.run(
                ["sh", "-c", 'ulimit -f 64; exec "$@"', "sh", PCOLLSIM, "run", job, "-o", "result",
                 "--machine", machine, "--policy", self.program(constant())],
                text=True, capture_output=True)
            self.assertEqual(result.returncode, 1)
            self.assertIn("cannot write", result.stderr)
            self.assertEqual(list(Path().glob("result*")), [])


class Refusals(PolicyCase):
    def test_scenario_starts_no_program(self):
        self.program("#!/bin/sh\ntouch started\n", "mine")
        job = self.job({"policy": "mine"})
        with mock.patch.dict(os.environ, PATH=f"{Path.cwd()}:{os.environ['PATH']}"):
            self.assertIn("expected --policy FILE", self.refused("run", job))
        job = self.job({"policy": "./mine"})
        self.assertIn("does not begin with a name", self.refused("run", job))
        self.pcollsim("run", self.job(), "--estimate", "--policy", "mine")
        self.assertFalse(Path("started").exists())

    def test_unsupported_combinations(self):
        policy = self.program(constant())
        for collective, options, reason in [
                ({"kind": "sync"}, [], "only with collective.kind: solo"),
                ({}, ["--set", "collective.kind=sync"], "a kind with partial rounds"),
                ({"policy": "none"}, [], "no scenario has a policy"),
                ({"kind": "wagma", "group": 2}, ["--set", "ranks=4"], "kind: solo, majority"),
                ({"sparse": "topka"}, [], "collective.sparse follow a fixed rule"),
                ({}, ["--machine", "mpi"], "needs a simulated machine")]:
            job = self.job(collective)
            self.assertIn(reason, self.refused("run", job, "--policy", policy, *options))

    def test_files_that_cannot_run(self):
        Path("plain.py").write_text("print()\n")
        for policy, cause in [("missing", "No such file"), (".", "not a regular file"),
                              ("plain.py", "chmod +x"), (self.program("echo\n", "bare"), "#!"),
                              (self.program("#!/bin/sh\r\n", "dos"), "carriage return")]:
            self.assertIn(cause, self.refused("run", self.job(), "--policy", policy))

    def test_variable(self):
        with mock.patch.dict(os.environ, PCOLLSIM_POLICY=self.program(constant())):
            self.assertTrue((self.simulate(self.job(), None, "a") / "decisions.csv").exists())
            self.simulate(self.job({"policy": "none"}), None, "a")
        self.assertIn("PCOLLSIM_POLICY is ignored", self.errors)
        self.assertFalse(Path("a/decisions.csv").exists())

    def test_replay_spares_its_table(self):
        first = self.simulate(self.job(), self.program(constant()), "first")
        self.refused("run", "job.yaml", "--policy", first / "decisions.csv", "-o", first, "--force")


class Tables(PolicyCase):
    def test_plan_however_it_was_saved(self):
        job = self.job(ranks=200, steps=3, output={"trace": "rounds"})
        plan = "round,arrivals,grace_s,ranks\n0,2,0.001,12 145\n1,1,,7\n2,150,0.5,\n"
        Path("plan.csv").write_text(plan)
        expected = self.simulate(job, "plan.csv", "expected", "rounds")
        self.assertIn("\n0,2,0,enough,12 145,", (expected / "decisions.csv").read_text())
        header, *rows = plan.splitlines(keepends=True)
        german = plan.replace(",", ";").replace(".", ",").replace("\n", "\r\n")
        for saved in [german.encode("utf-8-sig"), plan.replace(",", "\t").encode("utf-16"),
                      gzip.compress(plan.upper().encode()), plan.replace(",,7", ",NA,7.0").encode(),
                      "".join([header, *rows[::-1]]).encode()]:
            Path("plan.csv").write_bytes(saved)
            self.assert_same(expected, self.simulate(job, "plan.csv", "actual", "rounds"),
                             ["rounds.csv", "decisions.csv"])

    def test_bad_plans(self):
        for plan, cause in [("round,arrivals\n0,1\n", "plan.csv: round 1: the table has no row"),
                            ("round,arrivals\n0,1\n1,9\n", 'plan.csv:3: arrivals is "9"'),
                            ("round,arrivals\n0,1\n0,2\n", "plan.csv:3: round 0 is also in line 2"),
                            ("round,arrivals,grace\n0,1,1\n", '"grace", expected grace_s'),
                            ("round,quorum\n0,1\n", "no column arrivals"), ("", "plan.csv:1")]:
            Path("plan.csv").write_text(plan)
            self.assertIn(cause, self.refused("run", self.job(), "--policy", "plan.csv"))

    def test_replay_on_another_scenario_is_warned_of(self):
        table = self.simulate(self.job(), self.program(constant("3")), "first") / "decisions.csv"
        self.simulate(self.job(), table, "same")
        self.assertNotIn("differ", self.errors)
        slower = {"workload": {"compute": {"distribution": "exponential", "mean": "10.05ms"}}}
        for keys, machine in ({"seed": 2}, "rounds"), (slower, "built-in"):
            self.simulate(self.job(**keys), table, "other", machine)
            self.assertRegex(self.errors, r"decisions.csv:\d+: warning: .* belong to another job")

    def test_a_table_of_release_1_3_0_replays_although_its_times_have_moved(self):
        stored = SOURCE / "tests/run/policy/release-1.3.0"
        replay = self.simulate(stored / "scenario.yaml", stored / "decisions.csv", "replay")
        old, new = read(stored / "decisions.csv"), read(replay / "decisions.csv")
        moved = max(abs(float(a.pop("time_s")) - float(b.pop("time_s"))) for a, b in zip(old, new))
        self.assertEqual(old, new)
        self.assertRegex(self.errors, rf"decisions.csv:\d+: note: .* up to {1e3 * moved:.4g} ms")
        self.assertIn("from release 1.7.5 or earlier, which had another model", self.errors)


if __name__ == "__main__":
    unittest.main()
