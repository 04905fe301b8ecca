"""A launcher in PCOLLSIM_SMPIRUN may add options, and results record them."""
import os
import shutil
import signal
import subprocess
import unittest
from pathlib import Path
from unittest import mock

from commands import PCOLLSIM, SOURCE, Case, lognormal, read, wait_until

JOB = {"name": "job", "ranks": 4, "steps": 6, "platform": {"model": "aries"},
       "collective": {"kind": "sync", "bytes": "4MB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
MPI_JOB = {**JOB, "collective": {"kind": "mpi", "bytes": "4MB"}}
KINDS = {"collective.kind": ["sync", "solo"]}
SLOW = "--cfg=smpi/bw-factor:0:0.1"
SMPI = "--machine=smpi"


def launcher(options, first=""):
    """Sets the variable in a with statement. The file "calls" gets the arguments of each call."""
    Path("launcher").write_text(
        f'#!/bin/sh\necho "$*" >> "{Path.cwd()}/calls"\n{first}\nexec smpirun {options} "$@"\n')
    Path("launcher").chmod(0o755)
    return mock.patch.dict(os.environ, PCOLLSIM_SMPIRUN=os.path.abspath("launcher"))


def outcome(table):
    row = read(table)[0]
    return row["run_id"], row["sim_time_s"]


class Launcher(Case):
    def plain(self, options, job=JOB):
        """Returns the outcome under plain smpirun, which needs no trial run."""
        shutil.rmtree("plain", ignore_errors=True)
        self.pcollsim("platform", self.write("job.yaml", job), "-o", "net.xml", "--hostfile=hosts")
        subprocess.run(["env", "-u", "TMPDIR", "smpirun", *options.split(), "-np", "4",
                        "-no-privatize", "-platform", "net.xml", "-hostfile", "hosts",
                        self.pcollsim("--rank-program").strip(), "job.yaml", "-o", "plain"],
                       check=True, capture_output=True)
        return outcome("plain/summary.csv")

    def simulate(self, *arguments, folder="run"):
        self.pcollsim("run", *arguments, "-o", folder, "--force")
        return outcome(f"{folder}/summary.csv")

    def test_a_run_has_the_id_and_time_of_plain_smpirun(self):
        usual = self.plain("")
        for options, changes_id in [(SLOW, True), ("--cfg=smpi/host-speed:1Gf", True),
                                    ("--cfg=network/model:CM02 --cfg=network/optim:Full", True),
                                    ("--cfg=network/crosstraffic:no", False), ("-map", False)]:
            with self.subTest(options), launcher(options):
                found = self.simulate("job.yaml", SMPI)
                self.assertEqual(found, self.plain(options))
                self.assertEqual(found[0] != usual[0], changes_id)

    def test_a_stored_scenario_needs_its_launcher_and_passes_nothing(self):
        with launcher(SLOW):
            first = self.simulate(self.write("job.yaml", JOB), SMPI, folder="first")
            self.assertEqual(self.simulate("first/scenario.yaml"), first)
        for options in "", "--cfg=smpi/bw-factor:0:0.2":
            with launcher(options):
                self.assertIn("cannot pass options", self.refused("run", "first/scenario.yaml"))
        self.assertNotIn("bw-factor", Path("calls").read_text())

    def test_runs_and_sweeps_on_two_networks_have_no_speedup(self):
        with launcher(SLOW):
            self.simulate(self.write("job.yaml", JOB), SMPI, folder="slow")
            self.sweep(JOB, {"collective.kind": ["sync"]}, SMPI, name="slow-sweep")
        self.simulate("job.yaml", SMPI, "--set=collective.kind=solo", folder="fast")
        self.sweep(JOB, {"collective.kind": ["solo"]}, SMPI, name="fast-sweep")
        self.assertEqual(self.groups("speedup_goodput", "slow", "fast"), [])
        self.assertEqual(self.groups("speedup_goodput", "slow-sweep", "fast-sweep"), [])

    def test_a_run_on_the_built_in_machine_is_not_paired_with_one_that_has_options(self):
        for options, is_paired in (SLOW, False), ("", True):
            with launcher(options):
                finding = self.sweep(JOB, {"collective.kind": ["mpi", "solo"]})
            self.assertEqual("more goodput" in finding, is_paired, finding)
            for operand in "sweep", "sweep/results.csv":
                self.assertEqual(bool(self.groups("speedup_goodput", operand)), is_paired)

    def test_a_sweep_asks_once_and_follows_the_launcher(self):
        for options, to_do in (SLOW, 2), ("", 2), (SLOW, 0):
            Path("calls").write_text("")
            with launcher(options):
                self.sweep(JOB, KINDS, SMPI)
            self.assertEqual(Path("calls").read_text().count("\n"), 1 + to_do)
            self.assertEqual(outcome("sweep/results.csv"), self.plain(options))
            self.assertTrue(self.groups("speedup_goodput", "sweep"))
            table = read("sweep/results.csv")
            os.remove("sweep/results.csv")
            self.sweep(JOB, KINDS, SMPI, "--collect")  # This shell has no launcher.
            self.assertEqual(read("sweep/results.csv"), table)

    def run_single_job(self, when_planned):
        """Runs the command of --dry-run with the slow launcher. Returns the planned id."""
        with launcher(when_planned):
            jobs = self.sweep(MPI_JOB, {"seed": [1]}, "--dry-run")
        with launcher(SLOW):
            subprocess.run(["sh", "-ec", jobs], check=True, capture_output=True)
        [scenario] = Path("sweep/scenarios").glob("*.yaml")
        return scenario.stem

    def test_single_jobs_of_a_sweep_are_collected(self):
        run_id, expected = self.run_single_job(SLOW), self.plain(SLOW, MPI_JOB)
        self.sweep(MPI_JOB, {"seed": [1]}, "--collect")
        self.assertEqual(outcome(f"sweep/runs/{run_id}/summary.csv"), expected)
        self.assertEqual(outcome("sweep/results.csv"), (run_id, expected[1]))
        self.sweep(MPI_JOB, {"seed": [1]}, name="usual")
        self.assertEqual(len(self.groups("goodput", "sweep", "usual")), 2)

    def test_a_job_with_unplanned_options_does_not_pass_for_the_planned_run(self):
        run_id = self.run_single_job("")
        self.assertEqual(outcome(f"sweep/runs/{run_id}/summary.csv"), self.plain(SLOW, MPI_JOB))
        done = subprocess.run([PCOLLSIM, "sweep", "sweep", "--collect"], text=True,
                              capture_output=True)
        self.assertEqual(done.returncode, 1)
        self.assertIn("1 run is missing", done.stderr)

    def test_bracket_and_compare_use_the_options(self):
        job = {**JOB, "workload": {"compute": {"distribution": "constant", "value": "10ms"}}}
        expected = self.plain(SLOW, job)
        step_s = float(read("plain/summary.csv")[0]["step_time_s"])
        with launcher(SLOW):
            self.pcollsim("run", "job.yaml", SMPI, "--bracket", "-o", "both")
            self.pcollsim("compare", "job.yaml", SMPI, "--rules=solo", "--seeds=1")
        self.assertEqual(outcome("both-spread/summary.csv"), expected)
        self.assert_near(read("compare.csv")[0]["step_s"], step_s, 0.01)

    def test_validate_keeps_runs_under_their_ids(self):
        expected = self.plain(SLOW, MPI_JOB)
        paper = Path("data/workloads/paper")
        paper.mkdir(parents=True)
        shutil.copy(SOURCE / "workloads/paper/page.md", paper)
        self.write(paper / "own.yaml", {"scenario": MPI_JOB, "vary": {"collective.kind": ["mpi"]}})
        (paper / "own.md").write_text("## Own\n")
        (paper / "own.csv").write_text("case,kind,figure,published,use,allowed,why\n"
                                       "one,mpi,active ranks,4,prediction,,\n")
        with launcher(SLOW), mock.patch.dict(os.environ, PCOLLSIM_DATA=os.path.abspath("data")):
            self.pcollsim("validate", "own", "-o", "own", "--keep-runs")
        self.assertNotIn("no result", self.errors)
        self.assertEqual(outcome(f"own/runs/{expected[0]}/summary.csv"), expected)

    def test_options_that_vary_between_runs_are_refused(self):
        for ranks in 1, 4:
            with launcher("$more", first=f'[ "$2" = {ranks} ] && more={SLOW}'):
                self.assertIn("expected the same options in every run",
                              self.refused("run", self.write("job.yaml", JOB), SMPI, "-o", "run"))
        self.assertFalse(Path("run").exists())

    def test_a_launcher_that_hangs_can_be_interrupted(self):
        os.mkdir("tmp")
        with launcher("", first="exec sleep 1000"):
            process = subprocess.Popen([PCOLLSIM, "run", self.write("job.yaml", JOB), SMPI],
                                       env={**os.environ, "TMPDIR": os.path.abspath("tmp")})
        wait_until(Path("calls").exists)
        process.terminate()
        self.assertEqual((process.wait(), os.listdir("tmp")), (128 + signal.SIGTERM, []))


if __name__ == "__main__":
    unittest.main()
