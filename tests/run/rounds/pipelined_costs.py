"""With pipe-sgd, `rounds` charges each cost where `built-in` does."""
import unittest

from commands import Case, lognormal, read

JOB = {"ranks": 8, "steps": 40, "platform": "theta-like",
       "collective": {"kind": "pipe-sgd", "bytes": "16KB"},
       "workload": {"compute": lognormal("100us", 0.5)}}
COSTS = [{"preset": "fflib-daint"}, *({cost: "200us"} for cost in ("call", "notice", "round")),
         *({cost: "10ns"} for cost in ("copy_in", "take", "reduce", "copy_out"))]


class PipelinedCosts(Case):
    def test_a_cost_that_dominates_the_step(self):
        for machine in "built-in", "rounds":
            self.sweep(JOB, {"costs": COSTS}, f"--machine={machine}", name=machine)
        for costs, exact, model in zip(COSTS, read("built-in/results.csv"),
                                       read("rounds/results.csv"), strict=True):
            with self.subTest(costs):
                self.assert_near(model["sim_time_s"], float(exact["sim_time_s"]), 0.02)


unittest.main()
