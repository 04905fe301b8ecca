"""The gains, causes and advice of compare agree with `run` on random jobs.

PCS_JOBS gives their number, and PCS_SEED the first seed. A job depends only on its seed.
"""
import os
import re
import subprocess
import unittest
from statistics import fmean
from types import SimpleNamespace

import commands
from advice_jobs import STEPS, WHOLE, combine, describe, draw, replaying

JOBS = int(os.environ.get("PCS_JOBS", 16))
FIRST_SEED = int(os.environ.get("PCS_SEED", 1))
# A layout cannot turn a host file of GPUs into one of replicas, and says so in one of these ways.
HOST_FILE_LIMIT = "the times are wrong if it lists GPUs|placement_file: line .* has no host"


def keys_of(rule):
    kind, *words = rule.split()
    keys = {"kind": kind, **dict(w.split("=") if "=" in w else ("arrivals", w) for w in words)}
    if kind in ("quorum", "solo") and "max_staleness" not in keys:
        keys.setdefault("sync_period", 32)
    if kind == "local-sgd" or keys.get("overlap") == "false":
        keys.update(WHOLE)
    return keys


def named_ranks(text):
    """Returns the ranks that the answer calls slow, and their number with those that it omits."""
    found = re.search(
        r"(?:Fix|Fixing|Even out|If) (?:rank|replica)s? ((?:\d+|, | and | to | more)+)", text)
    spans = re.findall(r"(\d+)(?: to (\d+))?( more)?", found[1]) if found else []
    named = {rank for first, last, more in spans if not more
             for rank in range(int(first), int(last or first) + 1)}
    return named, len(named) + sum(int(first) for first, _, more in spans if more)


def mean_of_steps(function, times):
    return fmean(map(function, zip(*times)))


class RandomJobs(commands.Case):
    def run_job(self, job, trace="summary", **collective):
        job = {**job, "collective": {**job["collective"], **collective}, "output": {"trace": trace}}
        if not job["collective"]["overlap"]:
            job["workload"] = {k: v for k, v in job["workload"].items() if k != "backward_share"}
        self.pcollsim("run", self.write("run.yaml", job), "-o", "run", "--force")
        [summary] = commands.read("run/summary.csv")
        return SimpleNamespace(step_s=float(summary["step_time_s"]),
                               goodput=float(summary["goodput"]))

    def times_of(self, job):
        """Returns the compute times with their delays, by rank and step."""
        self.run_job(job, "steps", bytes=4096, **WHOLE)
        times = [[0] * STEPS for _ in range(job["ranks"])]
        for row in commands.read("run/steps.csv"):
            times[int(row["rank"])][int(row["step"])] = float(row["compute_s"])
        return times

    def truth_of(self, j, slow):
        """Returns the job with a rank per replica and its times, and the same for balanced work."""
        work, even_work = combine(j, self.times_of(describe(j, slow, has_stalls=False)))
        job = describe(j, slow)
        times, even = combine(j, self.times_of(job))
        return SimpleNamespace(
            job=replaying(j, job, "job", times, work) if j.axes or j.pauses else job, times=times,
            balanced=replaying(j, job, "even", [even] * j.replicas, [even_work] * j.replicas),
            balanced_s=fmean(even))

    def compare(self, j):
        job = describe(j, j.slow)
        options = ["--seeds=1", *([f"--rules={j.rule}"] if j.rule else []),
                   *([f"--ranks={job['ranks']}"] if j.stated != 1 else [])]
        if j.axes:
            sizes = (f"{axis}={int(j.replicas * j.stated) if axis == 'dp' else j.gpus}"
                     for axis in j.axes.split(","))
            options.append(f"--layout={','.join(sizes)}")
        if j.times == "log":
            spec = job["platform"].get("preset") or self.write_text("spec.yaml", "".join(
                f"{key}: {value}\n" for key, value in job["platform"].items()))
            options += ["log.csv", f"--platform={spec}", f"--gradient={j.bytes}",
                        f"--buckets={j.buckets}"]
        else:
            options.append(self.write("job.yaml", {**job, "ranks": int(job["ranks"] * j.stated)}))
        return subprocess.run([commands.PCOLLSIM, "compare", *options], text=True,
                              capture_output=True)

    def check_gains(self, j, truth, repair, slack):
        rows = {row["rule"]: row for row in commands.read("compare.csv")}
        sync = self.run_job(truth.job)
        self.assert_near(rows["sync"]["step_s"], sync.step_s, slack)
        for rule, row in rows.items():
            limit = slack + 0.02
            if rule == "sync evened out":
                # A repair cannot know that the delays of a slow host were no longer than others.
                speedup, limit = repair, limit + 0.04 * bool(j.delay or j.pauses)
            elif rule == "sync balanced":
                speedup = sync.step_s / self.run_job(truth.balanced).step_s
            elif rule == "sync 16-bit":
                speedup = sync.step_s / self.run_job(truth.job, bytes=j.bytes // 2).step_s
            else:
                speedup = self.run_job(truth.job, **keys_of(rule)).goodput / sync.goodput
            self.assertAlmostEqual(1 + float(row["more_samples"]), speedup, msg=rule,
                                   delta=limit * speedup)

    def check_causes(self, text, truth, healthy, step_s, slack):
        slowest_s, mean_s = (mean_of_steps(function, truth.times) for function in (max, fmean))
        usual_s = mean_of_steps(max, healthy) - mean_of_steps(fmean, healthy)
        lost_s = {"network": (step_s - slowest_s) * (slowest_s < 0.99 * step_s),
                  "slow ranks": slowest_s - mean_s - usual_s,
                  "inside replicas": mean_s - truth.balanced_s}
        shares = re.findall(r"(\d+) % ([a-z ]+)", text.split("Waiting:")[1].split(".")[0])
        said = {cause: int(percent) / 100 for percent, cause in shares}
        self.assertAlmostEqual(sum(said.values()), 1, delta=0.025)
        for cause, seconds in lost_s.items():
            self.assertAlmostEqual(said.get(cause, 0), seconds / (step_s - truth.balanced_s),
                                   delta=0.1 + 2 * slack, msg=cause)

    def check_advice(self, j, text, slow, repair, slack):
        has_copies = j.slow == "times" and j.times != "drawn"  # These need not be named.
        needed = [rank for rank in slow if not has_copies or rank < j.replicas * j.stated]
        named, count = named_ranks(text)
        self.assertLessEqual(named, slow)
        if repair > 1.1:
            self.assertTrue(len(needed) <= count <= len(slow), (named, slow))
        if repair > 1.15:
            self.assertRegex(text, "^(Fix|Even out)")
        for promise in re.findall(r"^Fix [^:]*: (\d+) % more", text):
            self.assert_near(1 + int(promise) / 100, repair, slack + 0.06)

    def check(self, j):
        done = self.compare(j)
        text = commands.one_line(done.stdout)
        if j.axes and j.hosts and re.search(HOST_FILE_LIMIT, text + done.stderr):
            return
        self.assertEqual(done.returncode, 0, done.stderr)
        healthy = self.truth_of(j, "none")
        healthy_s = self.run_job(healthy.job).step_s
        truth = self.truth_of(j, j.slow)
        step_s = self.run_job(truth.job).step_s
        # Copies are drawn differently, and with overlap, a replay has to guess where pauses lie.
        slack = 0.005 + 0.03 * (j.times != "drawn" and j.stated < 1) + 0.015 * (j.buckets > 1)
        slack += 0.005 * (j.bytes > 1 << 30)  # The machine rounds only approximates such a sum.
        self.check_gains(j, truth, step_s / healthy_s, slack)
        self.check_causes(text, truth, healthy.times, step_s, slack)
        slow = {rank for rank in range(j.replicas)
                if fmean(truth.times[rank]) > 1.05 * fmean(healthy.times[rank])}
        if len(slow) <= j.replicas / 2:  # A slow stage of all replicas is an imbalance inside them.
            self.check_advice(j, text, slow, step_s / healthy_s, slack)

    def test_answers_agree_with_runs(self):
        for j in map(draw, range(FIRST_SEED, FIRST_SEED + JOBS)):
            with self.subTest(**vars(j)):
                self.check(j)


if __name__ == "__main__":
    unittest.main()
