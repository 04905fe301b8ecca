"""Congested runs keep their steps.csv byte for byte, as long as the model stays.

Such runs amplify rounding, so they are sensitive to the order of tied events and to the arithmetic
that shares the links. The compute times come from a table, so that the digests depend on no
mathematical library. They have few distinct values, so that many events tie.
"""
import hashlib
import unittest
from pathlib import Path

from commands import Case

RANKS, STEPS = 64, 8
TREE = {"preset": "edr-fat-tree", "taper": 16}
# Later releases may append columns.
COLUMNS = 15


class Fingerprints(Case):
    def digest(self, collective, **keys):
        self.write_text("times.csv", "rank,step,compute_ms\n" + "".join(
            f"{rank},{step},{5 + pow(7, 9 + rank * STEPS + step, 10007) % 4}\n"
            for rank in range(RANKS) for step in range(STEPS)))
        self.write("job.yaml", {
            "format": 2, "ranks": RANKS, "steps": STEPS, "platform": TREE, "placement": "random",
            "workload": {"compute": {"distribution": "trace", "file": "times.csv"}},
            "collective": {"bytes": "16MiB", **collective}, "output": {"trace": "steps"}, **keys})
        self.pcollsim("run", "job.yaml", "-o", "result")
        lines = Path("result/steps.csv").read_bytes().splitlines()
        text = b"\n".join(b",".join(line.split(b",")[:COLUMNS]) for line in lines)
        return hashlib.sha256(text).hexdigest()[:16]

    def test_one_collective(self):
        self.assertEqual(self.digest({"kind": "solo"}), "f3bd63f8653cd340")

    def test_concurrent_buckets(self):
        self.assertEqual(self.digest({"kind": "sync", "buckets": 3}), "f997abd896d08fee")

    def test_buckets_in_turn(self):
        buckets = {"kind": "majority", "buckets": 3, "in_turn": True, "overlap": True}
        self.assertEqual(self.digest(buckets), "896913699a53ccf0")

    def test_asynchronous_servers(self):
        servers = {"kind": "parameter-server", "servers": 8, "arrivals": 1}
        servers["in_place"] = True  # Format 1 counts updates.
        self.assertEqual(self.digest(servers, format=1), "80c5eafe473246c9")


if __name__ == "__main__":
    unittest.main()
