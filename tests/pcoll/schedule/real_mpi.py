"""Schedules on a real MPI."""
import os
import sys
import unittest

from commands import lognormal
from tables import TableCase, stragglar

JOB = {"ranks": 8, "steps": 8, "workload": {"compute": lognormal("2ms", 0.5)}}


class RealMpi(TableCase):
    def test_training_with_a_table_reaches_the_simulated_loss(self):
        job = {**JOB, "collective": {"kind": "sync", "type": "float64", "buckets": 2},
               "train": {"model": "hyperplane", "dimensions": 20, "points": 256, "batch": 32}}
        self.table(stragglar(8), "table.csv")
        summary = self.simulate(job, "--machine", "mpi", schedule_file="table.csv")
        self.assert_near(summary["loss_final"], float(self.simulate(job)["loss_final"]), 1e-12)

    def test_a_table_keeps_its_early_receives(self):
        job = {**JOB, "ranks": 3, "collective": {"kind": "sync", "bytes": "4MiB"}}
        table = os.path.join(os.environ["PCS_SOURCE"],
                             "tests/pcoll/schedule/needs-early-receive.csv")
        summary = self.simulate(job, "--machine", "mpi", schedule_file=table)
        self.assertEqual(summary["active_min"], "3")

    def test_kind_mpi_is_never_named_after_another_algorithm(self):
        job = {**JOB, "ranks": 2, "collective": {"kind": "mpi", "bytes": 64}}
        summary = self.simulate(job, "--machine", "mpi", schedule="ring")
        self.assertEqual(summary["schedule"], "library")
        self.assertIn("collective.schedule has no effect", self.errors)


if not os.environ["PCS_MPIS"]:
    sys.exit(77)
unittest.main()
