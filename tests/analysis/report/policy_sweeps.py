"""Sweeps and reports of runs with a policy, and the commands that take none."""
import csv
import os
import shutil
import signal
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, first_paragraph, is_alive, lognormal, read, wait_until

SCENARIO = {"format": 1, "ranks": 4, "steps": 12, "collective": {"kind": "solo", "bytes": 64},
            "workload": {"compute": lognormal("10ms", 0.5)}}
LABEL = "wait, for k=2 with a label that is too long for a narrow column"
VARY = {"collective.kind": ["sync", "solo"], "collective.policy": ["none", LABEL]}
TRACE = {**SCENARIO, "workload": {"compute": {"distribution": "trace", "file": "t{seed}.csv"}}}
STALL = 'echo $$ >> "$HERE/stalled"; exec sleep 600'


def policy(arrivals, before_answer=":", name="policy"):
    Path(name).write_text(f"""#!/bin/sh
echo $$ >> "$HERE/started"
read -r run
while read -r question; do
    round=${{question#*:}}; round=${{round%%,*}}
    {before_answer}
    echo "$round,{arrivals}"
done
""")
    os.chmod(name, 0o755)
    return "--policy", name


def traces(slow=0.03):
    for seed in (1, 2):
        rows = [f"{rank},{step},{slow if (rank + step) % 4 == seed else 0.01 + rank / 1000}\n"
                for rank in range(4) for step in range(12)]
        Path(f"t{seed}.csv").write_text("rank,step,seconds\n" + "".join(rows))


def lines(name):
    return Path(name).read_text().split() if Path(name).exists() else []


class PolicyCase(Case):
    def setUp(self):
        super().setUp()
        os.environ["HERE"] = os.getcwd()
        os.environ.pop("PCOLLSIM_POLICY", None)
        self.plan(SCENARIO)

    def plan(self, scenario, vary=VARY):
        self.write("sweep.yaml", {"scenario": scenario, "vary": vary, "repeat": 2})

    def call(self, *options, code=0, to_do=None):
        result = subprocess.run([PCOLLSIM, "sweep", "sweep.yaml", "-o", "out", *options],
                                text=True, capture_output=True)
        self.assertEqual(result.returncode, code, result.stderr)
        self.errors = result.stderr
        if to_do is not None:
            self.assertIn(f" runs, {to_do} to do", result.stderr)
        return result.stdout

    def rows(self):
        return [row for row in read("out/results.csv") if row["collective.policy"] != "none"]

    def wide(self, *operands):
        return list(csv.DictReader(
            self.pcollsim("report", *operands, "--format", "wide").splitlines()))

    def assert_replays(self):
        self.assertEqual(len(self.rows()), 2)
        for row in self.rows():
            folder = f"out/runs/{row['run_id']}"
            self.pcollsim("run", f"{folder}/scenario.yaml", "--policy", f"{folder}/decisions.csv",
                          "-o", "replay", "--force")
            [replayed] = read("replay/summary.csv")
            self.assertEqual(replayed, {name: row[name] for name in replayed})


class Sweeps(PolicyCase):
    def test_only_runs_with_a_label_get_the_policy(self):
        self.call(*policy(2), "-j", "2", to_do=6)
        self.assertEqual(len(set(lines("started"))), 2)
        self.assertEqual(sorted(os.listdir("out/runs")), sorted(r["run_id"] for r in self.rows()))
        self.assert_replays()
        self.plan(SCENARIO, {"collective.kind": ["sync", "solo"]})
        self.call(to_do=0)
        self.call(*policy(2), "--set", "collective.policy=other", to_do=2)
        self.assertEqual([r["collective.policy"] for r in read("out/results.csv")],
                         ["none", "none", "other", "other"])

    def test_a_report_that_begins_with_a_policy_can_be_replaced(self):
        self.plan(SCENARIO, {**VARY, "collective.policy": [LABEL]})
        self.call(*policy(1), "--set", "steps=100")
        for _ in range(2):
            self.pcollsim("report", "out", "-o", "report.txt")
        self.assertEqual(lines("report.txt")[:2], ["solo+policy", "gives"])

    def test_refusals_come_before_any_run(self):
        for options, reason in (((), "expected --policy FILE"), (("--policy", "gone"), "gone"),
                                ((*policy(2), "--machine", "mpi"), "simulated machine"),
                                (("--dry-run",), "expected --policy FILE")):
            self.call(*options, code=2)
            self.assertIn(reason, self.errors)
        self.assertFalse(list(Path().glob("out/rows-*")))
        self.plan(SCENARIO, {"collective.policy": ["none"]})
        self.call(*policy(2), code=2)

    def test_an_edit_repeats_the_runs_of_the_policy(self):
        self.call(*policy(9), code=1)
        self.assertTrue(all("round 0" in row["reason"] for row in read("out/failed.csv")))
        self.call(*policy(9), code=1, to_do=0)
        self.call(*policy(2), to_do=2)
        first = Path("out/results.csv").read_text()
        self.call(*policy(3), to_do=2)
        self.assertNotEqual(Path("out/results.csv").read_text(), first)
        self.call(*policy(2), to_do=2)
        self.assertEqual(Path("out/results.csv").read_text(), first)
        self.assert_replays()
        self.assertFalse(list(Path().glob("out/results-before-*")))
        self.call(*policy(2, name="renamed"), to_do=0)
        shutil.rmtree("out/runs")
        self.call(to_do=0)
        self.call(*policy(2), to_do=2)

    def test_a_damaged_folder_loses_no_row(self):
        self.call(*policy(2))
        table = Path("out/results.csv").read_text()
        folder = Path("out/runs", self.rows()[0]["run_id"])
        (folder / "scenario.yaml").write_text("ranks: [\n")
        self.call(*policy(2), to_do=1)
        self.assert_replays()
        (folder / "manifest.yaml").write_text("run_id: [\n")
        self.call(to_do=0)
        self.assertEqual(Path("out/results.csv").read_text(), table)

    def test_an_edit_during_the_last_run_is_noticed(self):
        edit = """case $run in *'"seed":2'*) echo '#' >> "$0";; esac"""
        self.call(*policy(2, edit), "-j", "1", code=1)
        self.assertIn("changed during the sweep", self.errors)
        self.assertEqual(len(os.listdir("out/runs")), 1)
        self.assertEqual(self.call("--list").count("missing"), 1)

    def test_a_lost_program_and_a_move_lose_nothing(self):
        os.mkdir("project")
        os.chdir("project")
        traces()
        self.plan(TRACE)
        self.call(*policy(3))
        self.call(*policy(2))
        table = Path("out/results.csv").read_text()
        os.rename("../project", "../moved")
        self.call(*policy(2), to_do=0)
        os.remove("policy")
        self.assertEqual(self.call("--list").count(" done "), 6)
        self.assertIn(LABEL, self.call("--scenario", self.rows()[0]["run_id"]))
        for options in (["--collect"], [], ["--machine", "built-in"]):
            self.call(*options)
            self.assertNotIn("changed", self.errors)
            self.assertEqual(Path("out/results.csv").read_text(), table)
        traces(slow=0.04)
        self.call(code=2)
        self.assertIn("2 runs with collective.policy", self.errors)

    def test_other_processes_get_the_policy(self):
        os.environ["PCOLLSIM_POLICY"] = policy(2, name="my policy")[1]
        commands = self.call("--dry-run")
        self.assertEqual(commands.count("--policy"), 2)
        os.mkdir("bin")
        Path("bin/sbatch").write_text(
            "#!/bin/sh\nprintf '%s\\n' \"$@\" | sed -n 's/^--wrap=//p' > \"$HERE/job\"; echo 1\n")
        os.chmod("bin/sbatch", 0o755)
        subprocess.run([PCOLLSIM, "sweep", "sweep.yaml", "-o", "slurm", "--engine", "slurm"],
                       env={**os.environ, "PATH": f"{os.getcwd()}/bin:{os.environ['PATH']}"},
                       check=True, capture_output=True)
        del os.environ["PCOLLSIM_POLICY"]
        subprocess.run(["sh", "job"], env={**os.environ, "SLURM_ARRAY_TASK_ID": "1"}, check=True,
                       capture_output=True)
        subprocess.run(["sh", "-ec", commands], check=True, capture_output=True)
        self.call("--collect")
        self.assertEqual(read("out/results.csv"), read("slurm/results.csv"))

    def test_a_stalled_policy_is_ended(self):
        self.plan(SCENARIO, {"collective.policy": ["stall"]})
        self.call(*policy(2, STALL), "--time-limit", "0.2s", "-j", "2", code=1)
        self.assertEqual(["time limit" in row["reason"] for row in read("out/failed.csv")],
                         [True, True])
        before = len(lines("stalled"))
        command = [PCOLLSIM, "sweep", "sweep.yaml", "-o", "other", "--policy", "policy"]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as sweep:
            wait_until(lambda: len(lines("stalled")) > before or sweep.poll() is not None)
            sweep.send_signal(signal.SIGINT)
        self.assertEqual(sweep.returncode, 128 + signal.SIGINT)
        self.assertFalse([pid for pid in lines("started") if is_alive(pid)])
        self.assertFalse(list(Path().glob("o*/runs/*")))


class Reports(PolicyCase):
    def test_a_policy_is_a_kind_of_its_own_with_a_speedup(self):
        traces()
        for scenario in (SCENARIO, TRACE):
            self.plan(scenario)
            finding = self.call(*policy(2), "--keep-runs")
            self.assertIn(f"solo+policy, {LABEL}", finding)
            self.assertIn("Caveat (free-view)", finding)
            self.assertNotIn("free-view", first_paragraph(finding))
            folders = [f"out/runs/{row['run_id']}" for row in read("out/results.csv")]
            for operands in (["out"], folders, ["out", "--by", "ranks"]):
                rows = {row["kind"]: row for row in self.wide(*operands)}
                self.assertEqual({kind: row["runs"] for kind, row in rows.items()},
                                 {"sync": "2", "solo": "2", "solo+policy": "2"})
                self.assertNotIn("-data", rows["solo+policy"]["caveats"])
                self.assertIn("free-view", rows["solo+policy"]["caveats"])
                self.assertNotIn("free-view", rows["solo"]["caveats"])
                self.assertGreater(float(rows["solo+policy"]["speedup_goodput"]), 1)
                self.assertTrue(rows["solo+policy"]["step_time_s_low"])
        self.assertIn("free-view", self.pcollsim("report", "out", "--format", "html"))
        self.assertEqual([row["kind"] for row in self.groups("arrived_expected", *folders)
                          if row["kind"] != "sync"], ["solo"])

    def test_files_with_one_label_stay_apart(self):
        self.write("one.yaml", SCENARIO)
        for arrivals in (2, 3):
            table = self.pcollsim("run", "one.yaml", "--set", "collective.policy=mine k=1",
                                  *policy(arrivals), "-o", f"r{arrivals}")
            self.assertIn("solo+policy, mine k=1", table)
        self.assertIn("free-view", read("r2/summary.csv")[0]["caveats"])
        table = self.pcollsim("report", "r2", "r3").split("\n\n")[1]
        self.assertEqual(table.count("mine k=1, sha256:"), 2)
        self.assertEqual(len(self.wide("r2", "r3", "--by", "ranks")), 2)

    def test_changed_traces_are_still_noticed(self):
        self.write("one.yaml", TRACE)
        traces()
        self.pcollsim("run", "one.yaml", "--set", "collective.kind=sync", "-o", "sync")
        traces(slow=0.04)
        self.pcollsim("run", "one.yaml", "--set", "collective.policy=a", *policy(2), "-o", "own")
        self.assertIn("unequal-data", self.caveats("sync", "own")["solo+policy"])

    def test_an_unfinished_sweep_names_its_policy(self):
        self.call(*policy(2), "--part", "1/2")
        self.assertIn(f"solo+policy, {LABEL}", self.pcollsim("report", "out"))


class OtherCommands(PolicyCase):
    def test_none_starts_a_policy(self):
        os.environ["PCOLLSIM_POLICY"] = policy(2)[1]
        self.write("plain.yaml", SCENARIO)
        self.write("one.yaml", {**SCENARIO, "collective":
                                {"kind": "solo", "bytes": 64, "policy": "mine"}})
        for arguments in (["one.yaml"], ["plain.yaml", "--rules", "solo policy=mine"]):
            self.assertIn("fixed rules only", self.refused("compare", *arguments))
        self.assertIn("starts no policy",
                      self.refused("validate", "hyperplane", "--set", "collective.policy=mine"))
        self.pcollsim("workload", "one.yaml", "--of", "compute")
        self.pcollsim("platform", "one.yaml", "-o", "platform.xml")
        self.assertEqual(lines("started"), [])


if __name__ == "__main__":
    unittest.main()
