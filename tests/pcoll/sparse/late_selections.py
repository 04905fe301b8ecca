"""A sparse partial collective has the rounds of a dense one that accumulates late gradients."""
import unittest

from commands import Case, lognormal, read

SPARSE = {"sparse": "topka", "late": "replace"}
RULES = [{"kind": "solo"}, {"kind": "majority"}, {"kind": "solo", "grace": "1s"},
         {"kind": "solo", "grace": "300s", "flush": True},
         {"kind": "quorum", "arrivals": 3, "grace": "200s", "grace_from": "first"},
         {"kind": "solo", "max_staleness": 2}, {"kind": "solo", "sync_period": 7}]


class LateSelections(Case):
    def run_job(self, collective, seed, machine="built-in"):
        """Steps are so long that the different times of the two rounds decide nothing."""
        job = {"format": 2, "ranks": 6, "steps": 30, "seed": seed,
               "workload": {"compute": lognormal("1000s", 0.5)},
               "collective": {"elements": 400, **collective}}
        self.pcollsim("run", self.write("job.yaml", job), "--machine", machine, "-o", "out",
                      "--force")
        [summary] = read("out/summary.csv")
        return summary, [(row["step"], row["rank"], row["taken_round"])
                         for row in read("out/steps.csv")]

    def test_each_step_counts_in_the_same_round(self):
        for seed, rule in enumerate(RULES):
            for machine in ["built-in"] + ["smpi"] * (seed % 3 == 0):
                with self.subTest(rule, machine=machine):
                    dense, expected = self.run_job({**rule, "late": "accumulate"}, seed)
                    sparse, rounds = self.run_job({**rule, **SPARSE}, seed, machine)
                    self.assertEqual(sorted(rounds), sorted(expected))
                    for name in "lost", "left_over", "staleness_mean", "staleness_max":
                        self.assertEqual(sparse[name], dense[name], name)

    def test_a_long_grace_time_waits_for_all(self):
        summary, _ = self.run_job({"kind": "solo", "grace": "100000s", **SPARSE}, 1)
        self.assertEqual((summary["active_mean"], summary["staleness_max"]), ("6", "0"))


unittest.main()
