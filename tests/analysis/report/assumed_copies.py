"""The note on copies gives the cost at which further simulations find the tie."""
import random
import re
import unittest

import commands

NOTE = r"Note: (\S+) .*?leads (\S+) only while its copies take under about ([\d.]+) ns per byte"
JOB = {"ranks": 8, "steps": 128, "collective": {"kind": "solo", "bytes": "8MiB"},
       "workload": {"compute": commands.lognormal("10ms", 0.45)}}


def copies(ns):
    return {"costs.copy_in": f"{ns}ns", "costs.copy_out": f"{ns}ns"}


class Note(commands.Case):
    def notes(self, settings, kinds=("sync", "solo"), **vary):
        file = self.write("s.yaml", {"format": 2, "scenario": JOB, "set": settings,
                                     "vary": {"collective.kind": kinds, **vary}})
        return re.findall(NOTE, self.told("sweep", file, "-o", "s"))

    @commands.costly
    def test_random_jobs_tie_within_a_fifth_of_the_cost(self):
        noted = 0
        for draw in map(random.Random, range(40)):
            kind = draw.choice(["solo", "majority", "backup-workers", "wagma"])
            kinds = ["sync", kind, *draw.choice([[], ["pipe-sgd"], ["mpi"]])]
            settings = {"collective.bytes": f"{draw.choice([4, 8, 16])}MiB",
                        "platform.preset": draw.choice(["cray-xc", "edr-fat-tree"]),
                        "workload.compute.sigma": draw.choice([0.3, 0.45, 0.6]),
                        **draw.choice([{"collective.max_staleness": 4}, {"collective.every": 2},
                                       {"collective.model_sync_period": 2}, {}])}
            if kind == "backup-workers":
                settings["collective.arrivals"] = "75%"
            for leader, rival, cost in self.notes(settings, kinds):
                noted += 1
                for factor in 1 / 1.2, 1 / 0.8:
                    self.notes({**settings, **copies(factor * float(cost))}, kinds)
                    lead = self.value("goodput", leader, "s") / self.value("goodput", rival, "s")
                    self.assertEqual(lead > 1, factor < 1, (settings, kinds, cost, lead))
        self.assertGreater(noted, 8)

    def test_it_stands_once_for_the_nearest_tie(self):
        sizes = ["8MiB", "12MiB"]
        [far], [near] = (self.notes({"collective.bytes": size}) for size in sizes)
        self.assertLess(float(near[2]), float(far[2]))
        self.assertEqual(self.notes({}, **{"collective.bytes": sizes}), [near])
        self.assertIn("only while its copies", self.pcollsim("report", "s", "--format", "html"))

    def test_a_gpu_of_a_replica_copies_only_its_shard(self):
        replicas = {"replica_gpus": 4, "workload.per": "replica", "collective.bytes": "32MiB"}
        [shard], [whole] = self.notes(replicas), self.notes({})
        self.assert_near(shard[2], float(whole[2]), 0.05)

    def test_other_jobs_get_no_note(self):
        small = {"collective.bytes": "512KiB", "workload.compute.median": "0.625ms"}
        gpus = {"platform.preset": "h100-ndr", "costs.preset": "default"}
        for settings in (copies(0.12), {"costs.copy_out": "0.12ns"}, {"costs.preset": "ideal"},
                         small, gpus, {"collective.in_place": False}, {"collective.bytes": "1MiB"},
                         {"collective.bytes": "256MiB"}, {"collective.next_step": "newest"},
                         {"collective.late": "replace"}):
            self.assertEqual(self.notes(settings), [], settings)
        self.assertEqual(self.notes({}, **{"costs.copy_in": ["0.1ns", "0.3ns"]}), [])


if __name__ == "__main__":
    unittest.main()
