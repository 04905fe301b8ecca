"""A stated default changes no speedup, unless it overrides a preset."""
import shutil
import unittest

from commands import Case, lognormal

JOB = {"format": 1, "ranks": 4, "steps": 8, "collective": {"kind": "sync", "bytes": "1MiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}


class StatedDefaults(Case):
    def run_sweep(self, platform, key, values, kinds=("sync", "solo", "solo")):
        file = self.write("sweep.yaml", {"scenario": {**JOB, "platform": platform},
                                         "zip": {"collective.kind": kinds, key: values}})
        self.pcollsim("sweep", file, "-o", key)
        shutil.copy(f"{key}/results.csv", "lone.csv")

    def speedups(self, operand, key):
        return {row[key]: row["value"] for row in self.groups("speedup_goodput", operand)}

    def test_a_default_of_the_platform_equals_its_absence(self):
        for platform, name, value in [("flat", "ranks_per_node", 1), ("flat", "scale", 1),
                                      ("fat-tree", "taper", 1), ("fat-tree", "levels", 2),
                                      ("aries", "routers", 16), ("h100-ndr", "ring_nodes", 3)]:
            key = f"platform.{name}"
            self.run_sweep(platform, key, [None, None, value])
            speedups = self.speedups(key, key)
            self.assertEqual(speedups.get(str(value)), speedups[""], key)

    def test_a_baseline_with_a_stated_default_is_the_plain_one(self):
        for key in "collective.every", "workload.compute_parts":
            self.run_sweep("cray-xc", key, [1, 4, None, 1], ["sync", "sync", "solo", "solo"])
            for operand in key, "lone.csv":
                speedups = self.speedups(operand, key)
                self.assertEqual(speedups.get(""), speedups["1"], key)

    def test_a_preset_with_another_value_is_another_job(self):
        key = "platform.ranks_per_node"
        self.run_sweep("h100-ndr", key, [None, None, 1])
        for operand in key, "lone.csv":
            self.assertEqual(list(self.speedups(operand, key)), [""])


unittest.main()
