"""Beside periodic noise, the repaired and the balanced job of compare take the time of `run`.

PCS_JOBS gives the number of random jobs.
"""
import os
import random
import unittest
from statistics import fmean

from changed_jobs import QUICKLY, Case
from commands import costly, lognormal
from smpirun_case import FOREIGN

NOISE = {"distribution": "noise", "period": "500ms", "duration": "50ms"}
SYNC = {"kind": "sync", "bytes": "100MB"}
SLOW = {"slow_hosts": 1, "slow_factor": 3}


def added(*terms):
    return {"distribution": "sum", "of": list(terms)}


class Noise(Case):
    def check_repair(self, ranks, platform, collective, fault, healthy, seeds=1, **changes):
        """The gain is within 3 points of that of runs with the same seeds, or within its interval.
        The row of a gain below 5 % is left out."""
        job = self.job(ranks, platform, collective, **healthy)
        healthy_s = fmean(self.run_s(job, f"--set=seed={1 + i}") for i in range(seeds))
        job = self.job(ranks, {**platform, **fault}, collective, **{**healthy, **changes})
        gain = self.step_s("sync", job, "--rules=solo", f"--seeds={seeds}") / healthy_s - 1
        if "sync evened out" not in self.rows:
            self.assertLess(gain, 0.05 + 0.03)
        elif abs(self.figure("sync evened out") - gain) > 0.03:
            self.assertLessEqual(self.figure("sync evened out", "more_steps_low"), gain)
            self.assertLessEqual(gain, self.figure("sync evened out", "more_steps_high"))

    def test_a_slow_host_in_random_jobs(self):
        for seed in range(int(os.getenv("PCS_JOBS", 8))):
            draw = random.Random(seed)
            period_ms, median_ms = draw.choice([20, 100, 500]), draw.choice([3, 10, 30])
            noise = {**NOISE, "period": f"{period_ms}ms",
                     "duration": f"{period_ms * draw.choice([0.05, 0.1, 0.25])}ms"}
            compute = lognormal(f"{median_ms}ms", draw.choice([0.02, 0.1]))
            workload = draw.choice([
                {"delay": noise}, {"compute": added(compute, noise)},
                {"delay": added({"distribution": "exponential", "mean": "1ms"}, noise)},
                {"delay": {"distribution": "where", "ranks": "75%", "of": noise}}])
            if draw.random() < 0.3:
                workload = {key: {"distribution": "scale", "factor": 1.5, "of": added("1ms", model)}
                            for key, model in workload.items()}
            collective = {**SYNC, "bytes": draw.choice(["16MB", "100MB"]),
                          **draw.choice([{}, {"buckets": 4, "overlap": True}])}
            platform = {"preset": draw.choice(["cray-xc", "edr-fat-tree"])}
            with self.subTest(seed=seed):
                self.check_repair(draw.choice([4, 8, 12]), platform, collective, SLOW,
                                  {"compute": compute, **workload}, seeds=5)

    def test_a_fault_among_the_delays_is_repaired(self):
        healthy = {"compute": lognormal("30ms", 0.02), "delay": NOISE}
        own_noise = {**NOISE, "period": "20ms", "duration": "15ms"}
        for fault in ({"distribution": "slow-rank", "rank": 1, "value": "90ms"},
                      {"distribution": "slow-rank", "rank": 1, "value": own_noise},
                      {"distribution": "where", "ranks": "1", "of": own_noise}):
            self.check_repair(8, {"model": "flat"}, SYNC, {}, healthy, delay=added(NOISE, fault))
            self.assertRegex(self.text, "Fix(ing)? rank 1")

    def test_each_gpu_of_a_replica_has_its_own_noise(self):
        job = self.write("job.yaml", {
            "format": 2, "ranks": 8, "replica_gpus": 4, "steps": 192, "warmup": 0,
            "platform": {"preset": "a100-hdr", **SLOW}, "collective": SYNC,
            "workload": {"compute": lognormal("30ms", 0.2), "delay": NOISE}})
        self.assert_near(self.step_s("sync evened out", job, *QUICKLY),
                         self.run_s(job, "--set=platform.slow_factor=1"), 0.02)

    def test_balancing_leaves_the_noise(self):
        platform = {"model": "flat"}
        balanced_s = self.run_s(self.job(8, platform, SYNC, compute="12.5ms", delay=NOISE))
        job = self.job(8, {**platform, **SLOW}, SYNC, compute="10ms", delay=NOISE)
        self.assert_near(self.step_s("sync balanced", job, *QUICKLY), balanced_s)
        self.assertNotIn("approximate", self.text)
        self.compare(job, "--layout=dp=4,tp=2", *QUICKLY)
        self.assertIn("All rows are approximate", self.text)

    @costly
    def test_on_a_platform_file(self):
        files = {"file": self.write_text("net.xml", FOREIGN.format("box")),
                 "hostfile": self.write_text("hosts", "box[0-3]")}
        self.check_repair(4, files, SYNC, {"slow_host_names": "box2", "slow_factor": 3},
                          {"compute": lognormal("30ms", 0.02), "delay": added("1ms", NOISE)})
        self.assertEqual(self.rows["sync evened out"]["machine"], "smpi")


if __name__ == "__main__":
    unittest.main()
