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
HOST_FILE_LIMIT = "the times are wrong if it lists GPUs|model has no host|no rank runs on a host"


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
            job=replaying(j, job, slow, times, work) if j.axes or j.pauses else job,
            stated=job, times=times, work=work,
            balanced=replaying(j, job, f"{slow}-even", [even] * j.replicas,
                               [even_work] * j.replicas),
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
            options += [job["workload"]["compute"]["file"], f"--platform={spec}",
                        f"--gradient={j.bytes}", f"--buckets={j.buckets}"]
        else:
            options.append(self.write("job.yaml", {**job, "ranks": int(job["ranks"] * j.stated)}))
        return subprocess.run([commands.PCOLLSIM, "compare", *options], text=True,
                              capture_output=True)

    def repairs_of(self, j, healthy, slow, step_s):
        """Returns the least and the greatest speedup that a repair may be said to give.

        If stalls are part of the slow times, they cannot be told from the fault, and can go too.
        """
        least = step_s / self.run_job(healthy.job).step_s
        if not (j.pauses or (j.delay and j.slow == "delay")):
            return least, least
        times = [(healthy.work if rank in slow else healthy.times)[rank]
                 for rank in range(j.replicas)]
        job = replaying(j, healthy.stated, "best", times, healthy.work)
        return least, step_s / self.run_job(job).step_s

    def check_gains(self, j, truth, sync, repairs, slack):
        rows = {row["rule"]: row for row in commands.read("compare.csv")}
        self.assert_near(rows["sync"]["step_s"], sync.step_s, slack)
        for rule, row in rows.items():
            said = 1 + float(row["more_samples"])
            if rule == "sync evened out":
                speedup = min(max(said, repairs[0]), repairs[1])
            elif rule == "sync balanced":
                speedup = sync.step_s / self.run_job(truth.balanced).step_s
            elif rule == "sync 16-bit":
                speedup = sync.step_s / self.run_job(truth.job, bytes=j.bytes // 2).step_s
            else:
                speedup = self.run_job(truth.job, **keys_of(rule)).goodput / sync.goodput
            self.assertAlmostEqual(said, speedup, delta=(slack + 0.02) * speedup, msg=rule)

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

    def check_advice(self, j, text, slow, repair):
        has_copies = j.slow == "times" and j.times != "drawn"  # These need not be named.
        needed = [rank for rank in slow if not has_copies or rank < j.replicas * j.stated]
        named, count = named_ranks(text)
        self.assertLessEqual(named, slow)
        if repair > 1.1:
            self.assertTrue(len(needed) <= count <= len(slow), (named, slow))
        if repair > 1.15:
            self.assertRegex(text, "^(Fix|Even out)")
        for promise in re.findall(r"^Fix [^:]*: (\d+) % more", text):
            gains = {row["rule"]: row["more_samples"] for row in commands.read("compare.csv")}
            self.assertAlmostEqual(int(promise), 100 * float(gains["sync evened out"]), delta=0.5)

    def check(self, j):
        done = self.compare(j)
        text = commands.one_line(done.stdout)
        if j.axes and j.hosts and re.search(HOST_FILE_LIMIT, text + done.stderr):
            return
        self.assertEqual(done.returncode, 0, done.stderr)
        # Copies are drawn differently, and with overlap, a replay has to guess where pauses lie.
        slack = 0.005 + 0.03 * (j.times != "drawn" and j.stated < 1) + 0.015 * (j.buckets > 1)
        slack += 0.005 * (j.bytes > 1 << 30)  # The machine rounds only approximates such a sum.
        truth = self.truth_of(j, j.slow)
        sync = self.run_job(truth.job)
        healthy = self.truth_of(j, "none")
        slow = {rank for rank in range(j.replicas)
                if fmean(truth.times[rank]) > 1.05 * fmean(healthy.times[rank])}
        repairs = self.repairs_of(j, healthy, slow, sync.step_s)
        self.check_gains(j, truth, sync, repairs, slack)
        if len(slow) <= j.replicas / 2:  # Only a minority counts as slow ranks.
            self.check_causes(text, truth, healthy.times, sync.step_s, slack)
            self.check_advice(j, text, slow, repairs[0])

    def test_answers_agree_with_runs(self):
        for j in map(draw, range(FIRST_SEED, FIRST_SEED + JOBS)):
            with self.subTest(**vars(j)):
                self.check(j)


if __name__ == "__main__":
    unittest.main()
