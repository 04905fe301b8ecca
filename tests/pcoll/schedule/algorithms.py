"""Swing, the transpose and StragglAR against their definitions and closed forms."""
import csv
import math
import unittest
from pathlib import Path

from commands import SOURCE, costly, lognormal
from tables import IDEAL, TableCase, slow_rank, stragglar, transpose

SCHEDULES = "recursive-doubling", "ring", "rabenseifner", "swing", "two-level", "mixed-radix"


def job(ranks, size, **keys):
    return {"ranks": ranks, "steps": 1, "costs": IDEAL,
            "collective": {"kind": "sync", "bytes": size}, **keys}


class Algorithms(TableCase):
    @costly
    def test_a_printed_schedule_gives_identical_results(self):
        scenario = {"steps": 4,
                    "platform": {"model": "fat-tree", "ranks_per_node": 3, "leaf_hosts": 4,
                                 "taper": 2},
                    "collective": {"kind": "majority", "bytes": "16MiB"},
                    "workload": {"compute": lognormal("5ms", 0.5)}}
        for name in SCHEDULES:
            # On 30 ranks, a message of Swing has several ranges and takes several rows.
            scenario["ranks"] = 24 if name == "swing" else 30
            table = self.table(self.built_in(name, scenario["ranks"], "--ranks-per-node", "3"))
            for machine in "built-in", "rounds":
                with self.subTest(name=name, machine=machine):
                    results = []
                    for keys in {"schedule": name}, {"schedule_file": table}:
                        summary = self.simulate(scenario, "--machine", machine, **keys)
                        self.assertEqual(summary["schedule"], keys.get("schedule", "file"))
                        results.append([Path("result", file).read_text()
                                        for file in ("steps.csv", "rounds.csv")])
                    self.assertEqual(*results)

    def test_on_one_switch_equal_loads_take_equal_times(self):
        scenario = job(64, "16MiB", platform={"model": "flat"})
        self.assert_near(self.seconds(scenario, schedule_file=self.table(transpose(64))),
                         self.seconds(scenario, schedule="ring"), 1e-9)
        self.assert_near(self.seconds(scenario, schedule="swing"),
                         self.seconds(scenario, schedule="rabenseifner"), 1e-9)

    def test_swing_follows_its_definition(self):
        for depth in range(1, 8):
            ranks = 2 ** depth

            def partner(rank, step):
                distance = (1 - (-2) ** (step + 1)) // 3
                return (rank + (distance if rank % 2 == 0 else -distance)) % ranks

            def lowest(rank, step):
                if step == depth:
                    return rank
                return min(lowest(rank, step + 1), lowest(partner(rank, step), step + 1))

            rows = list(csv.DictReader(self.built_in("swing", ranks).splitlines()))
            self.assertEqual(len(rows), 2 * depth * ranks)
            for rank in range(ranks):
                for step in range(depth):
                    row, peer = rows[2 * depth * rank + step], partner(rank, step)
                    self.assertEqual((row["send_to"], row["receive_from"]), (str(peer), str(peer)))
                    self.assertEqual(row["receive_end"] == row["send_first"],
                                     lowest(rank, step + 1) < lowest(peer, step + 1))

    def test_swing_spares_the_links_of_a_minimal_dragonfly(self):
        scenario = job(64, "16MiB", platform={"model": "aries", "rendering": "minimal"})
        self.assertEqual([round(1e6 * self.seconds(scenario, schedule=name))
                          for name in ("swing", "rabenseifner")], [3435, 5765])

    def test_stragglar_has_its_closed_form(self):
        """The ring takes 2 (P - 1) steps of alpha + n beta / P, which gives one step's time."""
        for ranks, straggler in (8, 7), (16, 0), (32, 31), (64, 20):
            with self.subTest(ranks=ranks):
                block = 2 ** 24
                step_s = self.seconds(job(ranks, block * ranks), schedule="ring") / (2 * ranks - 2)
                late = job(ranks, block * (ranks - 1),
                           workload={"delay": slow_rank(straggler, "1s")})
                table = self.table(stragglar(ranks, straggler))
                self.assert_near(self.seconds(late, schedule_file=table) - 1,
                                 (ranks - 2 + math.log2(ranks)) * step_s, 1e-6)

    def test_stragglar_takes_the_same_time_on_all_simulated_machines(self):
        late = job(8, "1GiB", workload={"delay": slow_rank(7, "1s")})
        self.assertEqual(round(1e3 * (self.seconds(late, schedule="ring") - 1), 2), 192.96)
        for machine in "built-in", "smpi", "rounds":
            seconds = self.seconds(late, "--machine", machine,
                                   schedule_file=self.table(stragglar(8)))
            self.assertEqual(round(1e3 * (seconds - 1), 2), 141.76, machine)

    @costly
    def test_the_generator_is_correct_for_every_power_of_two(self):
        for depth in range(1, 9):
            self.assertIn("correct allreduce",
                          self.pcollsim("schedule", self.table(stragglar(2 ** depth))))

    def test_the_shipped_table_is_that_of_the_generator(self):
        self.assertEqual((SOURCE / "workloads/data/stragglar-64.csv").read_text(), stragglar(64))


unittest.main()
