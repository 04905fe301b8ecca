"""With replica_gpus, recorded gradients act as if the file held only the simulated shard."""
import random
import unittest
from pathlib import Path

from commands import Case, read

KINDS = [{"kind": kind} for kind in ("dense", "topka", "topkdsa", "gtopk", "oktopk", "gaussiank")]
SPARSIFIED = {"kind": "solo", "sparse": "topka", "late": "replace"}


class ShardedGradients(Case):
    def steps(self, collective, entries):
        Path("gradients.csv").write_text("step,rank,index,value\n" + "".join(
            f"0,{rank},{index},{value}\n" for rank, index, value in entries))
        job = {"ranks": 4, "steps": 4, "replica_gpus": 8, "platform": {"model": "flat"},
               "collective": {**collective, "elements": 8000},
               "gradients": {"file": "gradients.csv"}}
        self.pcollsim("run", self.write("job.yaml", job), "-o", "out", "--force")
        return read("out/steps.csv")

    def test_the_entries_of_other_shards_change_nothing(self):
        draw = random.Random(1)
        entries = [(rank, index, draw.gauss(0, 1)) for rank in range(4)
                   for index in {999, 1000, *draw.sample(range(8000), 1000)}]
        own = [entry for entry in entries if entry[1] < 1000]
        for collective in *KINDS, SPARSIFIED:
            with self.subTest(collective):
                self.assertEqual(self.steps(collective, entries), self.steps(collective, own))


unittest.main()
