"""Judges the range of gains that compare gives for drawn logs, by an independent simulation of
sync, of the repaired job and of `quorum 75%`. PCS_JOBS sets the number of logs."""
import csv
import math
import os
import random
import statistics
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case

JOBS = int(os.environ.get("PCS_JOBS", 110))
MISS, MISSED_SHARE_MAX, REFUSED_SHARE_MAX = 0.1, 0.02, 0.1
SYNC_PERIOD = 32
PHASES = ["data", "fwd", "bwd"]
# The columns of a log, with the timers that they show.
FORMS = [{"step": "whole", "comm": "blocked"}, {"compute": "own", "comm": "blocked"},
         {"compute": "own", "step": "whole"}, {"compute": "own"},
         {**dict(zip(PHASES, PHASES)), "comm": "blocked"},
         {**dict(zip(PHASES, PHASES)), "comm": "blocked", "step": "whole"},
         {**dict(zip(PHASES, PHASES)), "comm": "blocked", "step": "unloaded"},
         {"fwd": "fwd", "bwd": "bwd", "comm": "blocked", "step": "whole"},
         {"compute": "own", "comm": "kernels"}, {"compute": "own", "comm": "transfer"},
         {"compute": "own", "comm": "kernels", "step": "whole"}]


class Job:
    def __init__(self, seed):
        draw = random.Random(seed)
        self.form = FORMS[seed % len(FORMS)]
        ranks, steps = draw.choice([4, 4, 8, 8, 16, 32]), draw.choice([64, 96])
        usual, sigma = draw.choice([0.1, 0.3, 1.0]), draw.choice([0.02, 0.05, 0.15, 0.3])
        share = draw.choice([0, 0.01, 0.03, 0.06, 0.15, 0.3, 0.5, 0.7])
        self.transfer = usual * share / (1 - share)
        if len(self.form) == 1:  # Such a log has a range only down to 400 MB at 10 Gbit/s.
            self.transfer = min(self.transfer, 0.5)
        self.buckets = 16 if "kernels" in self.form.values() else draw.choice([1, 16])
        loading, pauses = draw.choice([0.02, 0.25]), draw.choice([0, 0, 0.02])
        self.work = [[usual * draw.lognormvariate(0, sigma) for _ in range(ranks)]
                     for _ in range(steps)]
        self.data = [[usual * (loading * draw.uniform(0.8, 1.2) + 2 * (draw.random() < pauses))
                      for _ in range(ranks)] for _ in range(steps)]
        self.factors = [1] * ranks
        self.factors[draw.randrange(ranks)] = draw.choice([1, 1, 1.5, 3])

    def simulate(self, factors, quorum=1.0):
        """Returns the end of each step's round. The buckets get ready during the backward pass."""
        ranks = range(len(factors))
        free, ends, end = [0.0 for _ in ranks], [], 0.0
        for step, (work, data) in enumerate(zip(self.work, self.data)):
            last = [free[r] + data[r] + work[r] * factors[r] for r in ranks]
            bucket = [work[r] * factors[r] * 2 / 3 / self.buckets for r in ranks]
            wanted = math.ceil(len(factors) * (quorum if (step + 1) % SYNC_PERIOD else 1))
            early = sorted(ranks, key=lambda r: last[r] - (self.buckets - 1) * bucket[r])[:wanted]
            for left in reversed(range(self.buckets)):
                end = max(end, *(last[r] - left * bucket[r] for r in early))
                end += self.transfer / self.buckets
            free = [max(time, end) for time in last]
            ends.append(end)
        return ends

    def gains(self):
        sync = self.simulate(self.factors)[-1]
        return {"quorum 75%": sync / self.simulate(self.factors, 0.75)[-1] - 1,
                "sync evened out": sync / self.simulate([1] * len(self.factors))[-1] - 1}

    def write(self):
        ends = self.simulate(self.factors)
        lines = ["rank,step," + ",".join(f"{name}_ms" for name in self.form)]
        for step, whole in enumerate(b - a for a, b in zip([0, *ends], ends)):
            passes = [work * factor for work, factor in zip(self.work[step], self.factors)]
            owns = list(map(sum, zip(passes, self.data[step])))
            for rank, (work, data, own) in enumerate(zip(passes, self.data[step], owns)):
                times = dict(whole=whole, blocked=max(whole - own, 0), own=own, data=data,
                             fwd=work / 3, bwd=work * 2 / 3, unloaded=whole - data,
                             kernels=max(owns) - own + self.transfer, transfer=self.transfer)
                cells = (f"{1e3 * times[timer]:.3f}" for timer in self.form.values())
                lines.append(f"{rank},{step}," + ",".join(cells))
        Path("log.csv").write_text("\n".join(lines) + "\n")


class DrawnGains(Case):
    def test_the_range_holds_the_true_gain(self):
        high, low, refused = [], [], []
        for seed in range(JOBS):
            job = Job(seed)
            job.write()
            done = subprocess.run([PCOLLSIM, "compare", "log.csv", "--rules", "quorum 75%",
                                   "--seeds", "1", "--machine", "rounds"], capture_output=True)
            self.assertIn(done.returncode, (0, 2), done.stderr)
            refused.append(done.returncode == 2)
            if refused[-1]:
                continue
            rows = {row["rule"]: row
                    for row in csv.DictReader(Path("compare.csv").read_text().splitlines())}
            least, most = ([float(rows[rule][end] or rows[rule]["more_steps"]) - gain
                            for rule, gain in job.gains().items() if rule in rows]
                           for end in ("more_steps_low", "more_steps_high"))
            high += [seed] * (max(least) > MISS)
            low += [seed] * (min(most) < -MISS)
        print(f"{JOBS} logs: {sum(refused)} refused, {len(high)} too high, {len(low)} too low")
        self.assertLess(len(high), MISSED_SHARE_MAX * JOBS, high)
        self.assertLess(len(low), MISSED_SHARE_MAX * JOBS, low)
        self.assertLessEqual(statistics.fmean(refused), REFUSED_SHARE_MAX)


if __name__ == "__main__":
    unittest.main()
