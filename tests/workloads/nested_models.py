"""Models inside models work alike on all machines, and in all commands."""
import random
import unittest
from pathlib import Path

from commands import Case, constant, lognormal, read


EXPONENTIAL = {"distribution": "exponential", "mean": "1ms"}
MIXTURE = {"distribution": "sum", "of": [
    {"distribution": "where", "ranks": "25%", "steps": "3-", "of": EXPONENTIAL},
    {"distribution": "shared", "ranks": "node", "steps": 2, "of": EXPONENTIAL},
    {"distribution": "correlated", "correlation": 0.8, "of": lognormal("1ms", 0.5)},
    {"distribution": "bernoulli", "probability": 0.3, "value": EXPONENTIAL}]}
JOB = {"ranks": 8, "steps": 8, "platform": {"preset": "edr-fat-tree", "ranks_per_node": 2},
       "collective": {"kind": "majority", "bytes": "1KiB"}, "workload": {"compute": MIXTURE}}
LATE_SLOWDOWN = {"ranks": 4, "steps": 110, "collective": {"kind": "sync", "bytes": "1KiB"},
                 "workload": {"compute": constant("100ms"), "delay": {
                     "distribution": "where", "ranks": 2, "steps": "100-", "of": constant("80ms")}}}


class Nested(Case):
    def draws(self, scenario, *options):
        self.pcollsim("run", self.write("job.yaml", scenario), "-o", "run", "--force", *options)
        return {(row["rank"], row["step"]): float(row["compute_s"])
                for row in read("run/steps.csv")}

    def assert_same_draws(self, found, expected):
        self.assertEqual(found.keys(), expected.keys())
        for place, seconds in expected.items():
            self.assertAlmostEqual(found[place], seconds, delta=1e-8)

    def test_all_machines_draw_the_same_times(self):
        expected = self.draws(JOB)
        self.assertEqual(len(set(expected.values())), 64)
        for machine in "rounds", "smpi":
            self.assert_same_draws(self.draws(JOB, "--machine", machine), expected)

    def test_ranges_select_their_union_however_they_overlap(self):
        rng = random.Random(1)
        drawn = [[sorted(rng.choices(range(30), k=2)) for _ in range(4)] for _ in range(12)]
        for ranges in [[(0, 29), (5, 5)], *drawn]:
            text = ",".join(f"{first}-{last}" for first, last in ranges)
            model = {"distribution": "where", "steps": text, "of": constant("1ms")}
            times = self.draws({**JOB, "ranks": 2, "steps": 30, "workload": {"compute": model}})
            self.assertEqual({int(step) for (_, step), seconds in times.items() if seconds > 0},
                             {step for first, last in ranges for step in range(first, last + 1)})

    def test_smpi_reads_a_trace_at_the_greatest_depth(self):
        Path("trace.csv").write_text("rank,step,seconds\n0,0,0.25\n")
        model = {"distribution": "trace", "file": "trace.csv"}
        for _ in range(13):
            model = {"distribution": "where", "of": model}
        draws = self.draws({**JOB, "workload": {"compute": model}}, "--machine", "smpi")
        self.assert_same_draws(draws, dict.fromkeys(draws, 0.25))
        self.write("job.yaml", {**JOB, "workload": {"compute": {"distribution": "where",
                                                                "of": model}}})
        self.assertIn("nested too deeply", self.refused("run", "job.yaml", "-o", "deep"))

    def test_training_draws_the_same_times(self):
        train = {"model": "hyperplane", "dimensions": 8, "points": 64, "batch": 8, "eval_points": 8}
        self.assert_same_draws(self.draws({**JOB, "collective": {"kind": "solo"}, "train": train}),
                               self.draws(JOB))

    def test_a_replica_waits_for_its_slowest_gpu(self):
        gpus = {**JOB, "platform": {"preset": "edr-fat-tree", "ranks_per_node": 4}}
        each = self.draws(gpus)
        replicas = {**gpus, "ranks": 4, "replica_gpus": 2,
                    "workload": {"compute": MIXTURE, "per": "gpu"}}
        expected = {(str(rank), step): max(each[str(2 * rank + i), step] for i in (0, 1))
                    for rank in range(4) for step in map(str, range(8))}
        for machine in "built-in", "rounds", "smpi":
            self.assert_same_draws(self.draws(replicas, "--machine", machine), expected)

    def test_a_sweep_varies_a_parameter_inside_a_sum(self):
        compute = {"distribution": "sum", "of": [
            constant("10ms"), {"distribution": "where", "ranks": 1, "of": constant("1ms")}]}
        self.sweep({**JOB, "collective": {"kind": "sync", "bytes": "1KiB"},
                    "workload": {"compute": compute}},
                   {"workload.compute.of.1.of.value": ["10ms", "30ms"]})
        for row, step_s in zip(read("sweep/results.csv"), (0.02, 0.04), strict=True):
            self.assert_near(row["throughput_job"], 1 / step_s, 0.01)

    def test_an_empty_selection_gets_a_notice(self):
        self.draws(LATE_SLOWDOWN, "--set=steps=50")
        self.assertIn("matches none of the steps 0 to 49", self.errors)

    def test_compare_gives_all_rules_the_same_length(self):
        """110 steps become 128, of which 28 take 180 ms."""
        text = self.pcollsim("compare", self.write("job.yaml", LATE_SLOWDOWN))
        self.assertIn("holds for 128 steps instead of the scenario's 110", " ".join(text.split()))
        rows = read("compare.csv")
        self.assert_near(rows[0]["step_s"], 0.1 + 0.08 * 28 / 128)
        for row in rows:
            self.assertLess(float(row["communication_s"]), 1e-3, row["rule"])

    def test_workload_has_exact_figures_for_some_ranks(self):
        """The slowest of two exponential times has 1.5 times their mean."""
        self.pcollsim("workload", "{distribution: where, ranks: 25%, of: "
                      "{distribution: exponential, mean: 1ms}}", "--samples", "800", "-o", "f.csv")
        exact = {row["figure"]: row["exact_s"] for row in read(Path("f.csv"))}
        self.assert_near(exact["slowest rank"], 1.5e-3, 1e-6)
        self.assertEqual(float(exact["fastest rank"]), 0)


if __name__ == "__main__":
    unittest.main()
