"""Tables and gossip in runs, sweeps, reports and comparisons, and where they are refused."""
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from commands import lognormal, read
from tables import TableCase, stragglar, transpose

JOB = {"ranks": 8, "steps": 8, "collective": {"kind": "sync", "bytes": "1MiB"},
       "workload": {"compute": lognormal("2ms", 0.5)}}
NAME = "table-{ranks}.csv"
WITH_TABLE = {**JOB, "collective": {**JOB["collective"], "schedule_file": NAME}}


class Uses(TableCase):
    def setUp(self):
        super().setUp()
        for ranks in 4, 8:
            self.table(stragglar(ranks), f"table-{ranks}.csv")

    def test_every_dense_kind_agrees_between_the_machines(self):
        kinds = [{"kind": "solo"}, {"kind": "majority", "buckets": 3, "overlap": True},
                 {"kind": "quorum", "arrivals": 5, "model_sync_period": 4},
                 {"kind": "backup-workers"}, {"kind": "local-sgd", "every": 4},
                 {"kind": "solo", "bytes": 8, "payload": "real"}]
        for keys in kinds:
            with self.subTest(keys):
                own, smpi = (self.simulate(WITH_TABLE, "--machine", machine, **keys)
                             for machine in ("built-in", "smpi"))
                self.assertEqual(own["active_mean"], smpi["active_mean"])
                self.assert_near(float(own["sim_time_s"]), float(smpi["sim_time_s"]), 1e-6)

    def test_training_reaches_the_same_loss(self):
        job = {**JOB, "collective": {"kind": "sync", "type": "float64", "buckets": 2},
               "train": {"model": "hyperplane", "dimensions": 20, "points": 256, "batch": 32}}
        expected = float(self.simulate(job)["loss_final"])
        for machine in "built-in", "smpi":
            summary = self.simulate(job, "--machine", machine, schedule_file=NAME)
            self.assert_near(float(summary["loss_final"]), expected, 1e-12)

    def test_the_rounds_machine_probes_a_large_table_whole(self):
        job = {**JOB, "ranks": 300, "steps": 2, "workload": {}}
        table = self.table(transpose(300))
        self.assert_near(self.seconds(job, "--machine", "rounds", schedule_file=table),
                         self.seconds(job, schedule_file=table), 0.01)

    def test_plain_smpirun(self):
        expected = self.seconds(WITH_TABLE)
        self.pcollsim("platform", "aries", "--ranks", "8", "-o", "p.xml", "--hostfile", "hosts")
        subprocess.run([os.environ["PCS_SMPIRUN"], "-np", "8", "-no-privatize", "-platform",
                        "p.xml", "-hostfile", "hosts", "--log=root.thres:warning",
                        self.pcollsim("--rank-program").strip(), "job.yaml", "-o", "plain"],
                       check=True)
        self.assert_near(float(read("plain/summary.csv")[0]["sim_time_s"]), expected, 1e-9)

    def test_the_estimate_counts_the_messages_of_a_table(self):
        summary = self.simulate(WITH_TABLE)
        self.assertIn(f"messages: {summary['messages']}\nbytes: {summary['bytes_sent']}\n",
                      self.pcollsim("run", "job.yaml", "--estimate"))

    def test_a_result_moves_with_its_table(self):
        expected = self.seconds(WITH_TABLE)
        Path("moved").mkdir()
        for name in "result", "table-8.csv":
            shutil.move(name, "moved")
        self.pcollsim("run", "moved/result/scenario.yaml", "-o", "again")
        self.assertEqual(float(read("again/summary.csv")[0]["sim_time_s"]), expected)
        self.table(transpose(8), "moved/table-8.csv")
        self.pcollsim("run", "moved/result/scenario.yaml", "-o", "changed")
        self.assertIn("a data file has changed", self.errors)

    def test_a_sweep_names_its_tables_and_notices_a_change(self):
        sweep = self.write("sweep.yaml", {
            "scenario": {"format": 1, **JOB}, "vary": {"ranks": [4, 8]},
            "zip": {"collective.kind": ["sync", "sync", "gossip"],
                    "collective.schedule": ["swing", None, "swing"],
                    "collective.schedule_file": [None, NAME, None]}})
        finding = self.pcollsim("sweep", sweep, "-o", "sweep")
        self.assertIn("\nsync, 8, " + NAME, finding)
        self.assertRegex(finding, "^gossip gives")
        self.assertEqual([(row["schedule"], row["collective.schedule_file"])
                          for row in read("sweep/results.csv")],
                         [("swing", ""), ("file", NAME), ("swing", "")] * 2)
        self.table(stragglar(8).replace(",", ";"), "table-8.csv")
        self.table(transpose(4), "table-4.csv")
        self.pcollsim("sweep", sweep, "-o", "sweep")
        self.assertIn("6 runs, 1 to do", self.errors)

    def test_compare_keeps_the_table_for_rules_that_can_use_it(self):
        text = self.pcollsim("compare", self.write("job.yaml", WITH_TABLE), "--rules",
                             "solo, gossip, majority schedule=ring", "--schedules", "-o", "answer")
        self.assertNotIn("attach(", text)
        files = sorted(Path("answer/schedules").glob("*-scenario.yaml"))
        self.assertEqual(["table-8.csv" in file.read_text() for file in files],
                         [True, True, False, False])

    def test_compare_states_the_price_of_gossip(self):
        model = "{distribution: lognormal, median: 400ms, sigma: 0.2}"
        text = self.pcollsim("compare", model, "--ranks", "16", "--rules", "gossip group=2")
        self.assertRegex(text, "^The rule gossip group=2 may give .*\n.*weights always differ")

    def test_unsupported_combinations(self):
        job = self.write("job.yaml", WITH_TABLE)
        for kind, reason in [("mpi", "algorithm of the MPI library"), ("gossip", "inside groups"),
                             ("wagma", "inside groups"), ("oktopk", "sums dense vectors")]:
            self.assert_refused(reason, "run", job, "--set", "collective.kind=" + kind)
        self.assert_refused("sums dense vectors", "run", job, "--set", "collective.sparse=topka",
                            "--set", "collective.late=replace")
        self.assert_refused("table-16.csv.*No such file", "run", job, "--set", "ranks=16")
        both = {**JOB, "collective": {**WITH_TABLE["collective"], "schedule": "ring"}}
        self.assert_refused("expected only one of them", "run", self.write("both.yaml", both))
        gossip = self.write("gossip.yaml", {**JOB, "collective": {"kind": "gossip", "bytes": 8}})
        self.assert_refused("gossip needs a power of two", "run", gossip, "--set", "ranks=6")
        self.assert_refused("not cover .*gossip", "run", gossip, "--machine", "rounds")

    def test_the_defaults_of_format_0_leave_a_table_alone(self):
        self.assertEqual(self.simulate(WITH_TABLE, "--set", "format=0")["schedule"], "file")

    def test_kind_mpi_is_never_named_after_another_algorithm(self):
        job = {**JOB, "ranks": 2, "collective": {"kind": "mpi", "bytes": 64, "schedule": "swing"}}
        self.assert_refused("SMPI does not have it", "run", self.write("job.yaml", job))


unittest.main()
