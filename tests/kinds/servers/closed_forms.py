"""Times, staleness and traffic of parameter servers against their closed forms."""
import unittest
from collections import Counter
from pathlib import Path

from commands import constant, read
from jobs import RANKS, ServerCase, job

ALL_STEPS = "--set=output.trace=steps"


def harmonic(n, power=1):
    return sum(1 / i**power for i in range(1, n + 1))


class ClosedForms(ServerCase):
    def test_exponential_times(self):
        updates = 4000
        for k in 1, 4, 8:
            with self.subTest(arrivals=k):
                summary = self.simulate(job(compute={"distribution": "exponential", "mean": "1s"},
                                            collective={"arrivals": k}, steps=updates))
                # The updates are independent, so this is three standard errors.
                update_s = harmonic(RANKS) - harmonic(RANKS - k)
                variance = harmonic(RANKS, 2) - harmonic(RANKS - k, 2)
                error = 3 * (variance / updates)**0.5 / update_s
                self.assert_near(summary["sim_time_s"], updates * update_s, error)
                self.assert_near(summary["step_time_s"], update_s * RANKS / k, error)
                self.assert_near(summary["goodput"], k / update_s, error)
                self.assert_near(summary["staleness_mean"], RANKS / k - 1, 0.01)
                self.assertEqual(summary["caveats"], "")
                self.assertFalse(Path("result/steps.csv").exists())

    def test_a_slow_rank_costs_only_its_own_gradients(self):
        scenario = job(compute=constant("100ms"))
        scenario["workload"]["delay"] = {"distribution": "where", "ranks": 7,
                                         "of": constant("300ms")}
        gradients = 2800
        error = RANKS / gradients  # Each rank may have begun a gradient before the window opens.
        for k, goodput in (1, 7 / 0.1 + 1 / 0.4), (7, 7 / 0.1), (8, 8 / 0.4):
            with self.subTest(arrivals=k):
                summary = self.simulate({**scenario, "steps": gradients // k},
                                        f"--set=collective.arrivals={k}")
                self.assert_near(summary["goodput"], goodput, error)
                self.assert_near(summary["step_time_s"], RANKS / goodput, error)
                self.assertEqual(summary["caveats"], "")

    def test_the_link_of_a_server_limits_the_updates(self):
        """It carries its shard of the gradients of all other ranks, and then of their weights."""
        ranks, size, rate = 16, 8e6, 1e9
        platform = {"model": "gpus", "gpus": 1,
                    "inside": ["1us + 100GBps"], "between": ["1us + 1GBps"]}
        for servers in 1, 2, 4:
            with self.subTest(servers=servers):
                summary = self.simulate(job(
                    compute=constant("1ms"), ranks=ranks, steps=4, platform=platform,
                    costs={"preset": "ideal"},
                    collective={"arrivals": ranks, "servers": servers, "bytes": "8MB"}))
                self.assert_near(summary["step_time_s"],
                                 1e-3 + 2 * (ranks - 1) * size / servers / rate, 0.01)

    def test_a_server_adds_each_gradient_and_updates_once(self):
        """A pass over 1,000 bytes at 1 us per byte takes 1 ms, and messages take microseconds."""
        for servers, reduce_ms, take_ms in (1, 2, 0), (1, 0, 5), (1, 2, 5), (2, 2, 5):
            with self.subTest(servers=servers, reduce_ms=reduce_ms, take_ms=take_ms):
                summary = self.simulate(job(
                    compute=constant("10ms"), steps=6,
                    costs={"preset": "ideal", "reduce": f"{reduce_ms}us", "take": f"{take_ms}us"},
                    collective={"arrivals": RANKS, "servers": servers, "bytes": 1000}))
                self.assert_near(summary["step_time_s"],
                                 (10 + (RANKS * reduce_ms + take_ms) / servers) / 1000)

    def test_a_server_on_a_shared_core_delays_its_rank(self):
        """Rank 0 computes for 100 ms, while its server adds the other gradients in 2 ms each."""
        for progress, lost_ms in ("own", 0), ("shared", 2 * (RANKS - 1)):
            scenario = job(compute=constant("10ms"), steps=6,
                           costs={"preset": "ideal", "reduce": "2us", "progress": progress},
                           collective={"arrivals": RANKS, "servers": 1, "bytes": 1000})
            scenario["workload"]["delay"] = {"distribution": "where", "ranks": 0,
                                             "of": constant("90ms")}
            self.assert_near(self.simulate(scenario)["step_time_s"], (100 + lost_ms + 2) / 1000)

    def test_every_gradient_is_applied_once_or_left_over(self):
        steps, k, servers = 50, 3, 3
        summary = self.simulate(job(steps=steps, collective={"arrivals": k, "servers": servers}),
                                ALL_STEPS, "--set=output.messages=true")
        calls = read("result/steps.csv")
        self.assertEqual(Counter(int(call["taken_round"]) for call in calls if call["staleness"]),
                         dict.fromkeys(range(steps), k))
        self.assertEqual(len(calls), steps * k + RANKS - k)
        self.assertEqual([summary[column] for column in ("lost", "skipped", "left_over")],
                         ["0", "0", str(RANKS - k)])
        versions = Counter()
        for call in calls:
            self.assertEqual(int(call["step"]), versions[call["rank"]])
            versions[call["rank"]] = int(call["round"]) + 1

        messages = read("result/messages.csv")
        self.assertEqual(Counter(message["kind"] for message in messages),
                         {"push": servers * len(calls), "pull": servers * len(calls),
                          "token": (servers - 1) * (steps + RANKS - k)})
        traffic = len(messages), sum(int(message["bytes"]) for message in messages)
        self.assertEqual(traffic, (int(summary["messages"]), int(summary["bytes_sent"])))
        self.assertIn("messages: %d\nbytes: %d\n" % traffic,
                      self.pcollsim("run", "job.yaml", "--estimate"))

    def test_gradients_that_are_left_over_do_not_prolong_the_last_update(self):
        self.simulate(job(steps=20), "--set=output.messages=true")
        self.assertLess(max(float(row["waiting_s"]) for row in read("result/breakdown.csv")), 1e-4)

    def test_unsupported_settings_are_refused_with_the_reason(self):
        self.write("job.yaml", job())
        for option, reason in (("--machine=rounds", "its updates overlap"),
                               ("--machine=mpi", "needs a simulated machine"),
                               ("--set=barrier=true", "no common steps"),
                               ("--set=barrier_steps=[3]", "no common steps"),
                               ("--set=collective.servers=9", "at most as many as ranks"),
                               ("--set=collective.arrivals=9", "at most 8"),
                               ("--set=platform.scale=2", "does not shorten its shards"),
                               ("--set=workload.compute_limit=1s", "whole gradients only")):
            self.assertIn(reason, self.refused("run", "job.yaml", option))
        for key, value in {"buckets": 2, "policy": "mine", "cancel": "true", "every": 2,
                           "sparse": "topka", "max_staleness": 3, "schedule": "ring"}.items():
            self.assertIn(f"collective.{key} does not apply",
                          self.refused("run", "job.yaml", f"--set=collective.{key}={value}"))
        self.assertIn("a sweep over collective.kind",
                      self.refused("compare", "{distribution: exponential, mean: 1s}",
                                   "--rules", "parameter-server", "--ranks=8"))


unittest.main()
