"""Unless it trains a model, the kind dense sends only the sizes of its messages."""
import unittest

from commands import Case, constant, read

TIMES = ["step", "rank", "arrive_s", "return_s"]


class Dense(Case):
    def run_job(self, machine, ranks, collective, **keys):
        job = {"format": 2, "ranks": ranks, "steps": 2, "warmup": 0, "platform": {"model": "flat"},
               "workload": {"compute": constant("1ms")},
               "collective": {"kind": "dense", **collective}, **keys}
        self.pcollsim("run", self.write("job.yaml", job), "--machine", machine, "-o", "out",
                      "--force")
        [summary] = read("out/summary.csv")
        return summary, [[row[name] for name in TIMES] for row in read("out/steps.csv")]

    def test_sizes_take_the_time_of_real_values(self):
        train = {"model": "hyperplane", "dimensions": 20000, "points": 48, "batch": 24}
        for machine in "built-in", "smpi":
            for ranks in 4, 6:
                with self.subTest(machine=machine, ranks=ranks):
                    summary, times = self.run_job(machine, ranks, {}, train=train)
                    self.assertEqual(
                        self.run_job(machine, ranks, {"bytes": int(summary["bytes"])})[1], times)

    def test_the_vectors_need_not_fit_into_memory(self):
        """With their values, these ranks would need over 500 GB."""
        summary, _ = self.run_job("built-in", 256, {"bytes": 2**30})
        self.assertEqual(int(summary["bytes_sent"]), 2 * 2 * 255 * 2**30)


unittest.main()
