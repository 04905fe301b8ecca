"""An override of the kind gives the scenario of the file that it describes."""
import unittest

from commands import Case, read

TRAIN = {"train": {"model": "hyperplane", "dimensions": 8, "points": 64, "batch": 16}}


class KindOverrides(Case):
    def job(self, collective, **keys):
        return self.write("job.yaml", {"format": 2, "ranks": 4, "steps": 8,
                                       "collective": collective, **keys})

    def run_id(self, collective, *options, **keys):
        self.pcollsim("run", self.job(collective, **keys), *options, "-o", "out", "--force")
        return read("out/summary.csv")[0]["run_id"]

    def test_only_the_local_steps_of_local_sgd_stay_behind(self):
        kinds, local = ["sync", "solo", "local-sgd", "diloco"], ["local-sgd", "diloco"]
        for own in kinds:
            for other in kinds:
                with self.subTest(own=own, other=other):
                    kept = {} if own in local and other not in local else {"every": 4}
                    self.assertEqual(self.run_id({"kind": own, "bytes": 64, "every": 4},
                                                 f"--set=collective.kind={other}"),
                                     self.run_id({"kind": other, "bytes": 64, **kept}))

    def test_a_partial_kind_trains_in_order_where_it_can(self):
        for collective, result in [({"kind": "solo"}, "in-order"), ({"kind": "sync"}, "latest"),
                                   ({"kind": "majority", "late": "drop"}, "in-order"),
                                   ({"kind": "backup-workers"}, "cumulative")]:
            with self.subTest(collective):
                self.assertEqual(self.run_id(collective, **TRAIN),
                                 self.run_id({**collective, "result": result}, **TRAIN))

    def test_a_decay_needs_its_period(self):
        for key, missing in ("decay=0.5", "decay_every"), ("decay_every=2", "decay"):
            self.assertIn(f"expected train.{missing} beside it",
                          self.refused("run", self.job({"kind": "sync"}, **TRAIN),
                                       f"--set=train.{key}"))


unittest.main()
