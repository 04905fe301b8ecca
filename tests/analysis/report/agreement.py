"""The gain that `compare` prints is the one that `run` and `report` find on its scenarios."""
import random
import unittest
from pathlib import Path

from commands import Case, read

RULES = ("solo, solo late=drop, majority late=replace, quorum 80%, backup-workers 50%, "
         "backup-workers late=accumulate, dense-ovlp buckets=4, drop-compute, local-sgd, "
         "diloco every=40, wagma, hierarchical-sgd levels=2x4/8x16")
JOB = """format: 1
ranks: 16
platform: {preset: h100-ndr}
collective: {kind: sync, bytes: 400MB}
workload:
  compute: {distribution: lognormal, median: 400ms, sigma: 0.2}
  compute_parts: 2
"""
POINTS = 0.02


def write_log(path):
    """The pauses give the rules that overlap another pair of files than the other rules.
    The common level of each step matters to the rules that skip steps."""
    generator = random.Random(1)
    with open(path, "w") as log:
        log.write("rank,step,compute_s\n")
        for step in range(960):
            level = 0.4 * generator.lognormvariate(0, 0.2)
            for rank in range(16):
                pause = generator.expovariate(1) if generator.random() < 0.01 else 0
                log.write(f"{rank},{step},{level * generator.lognormvariate(0, 0.15) + pause}\n")


class Agreement(Case):
    def check(self, *arguments):
        self.pcollsim("compare", *arguments, "--rules", RULES, "--seeds", "1", "--schedules")
        gains = {row["rule"]: float(row["more_samples"]) for row in read("compare.csv")}
        index = read("schedules/index.csv")
        self.assertEqual(len(index), len(RULES.split(",")) + 1)
        for number, row in enumerate(index):
            self.pcollsim("run", "-q", f"schedules/{row['scenario']}", "-o", str(number))
            self.assertEqual(self.errors.count("warning"), 0, self.errors)
            if number > 0:
                [found] = self.groups("speedup_goodput", "0", str(number))
                self.assertAlmostEqual(float(found["value"]) - 1, gains[row["rule"]], delta=POINTS,
                                       msg=row["rule"])
                self.assertNotIn("unequal", found["caveats"])

    def test_drawn_times(self):
        Path("job.yaml").write_text(JOB)
        self.check("job.yaml")

    def test_a_log(self):
        write_log("log.csv")
        self.check("log.csv", "--gradient", "1GB")


if __name__ == "__main__":
    unittest.main()
