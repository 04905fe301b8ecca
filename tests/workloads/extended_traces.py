"""Traces on more ranks than they have, against the models that made them.

A model draws the times of the whole job, and the trace is its first ranks. The seeds are fixed, so
there are no false alarms. PCS_JOBS sets the number of random traces whose speedups are compared.
"""
import itertools
import math
import os
import random
import statistics
import unittest
from dataclasses import dataclass, replace
from pathlib import Path

from commands import Case, read

STEPS = 1000
BASE_S = 0.1
TRACE = {"distribution": "trace", "file": "trace.csv"}


@dataclass
class Model:
    ranks: int = 4
    node: int = 1  # ranks that stall together
    sigma: float = 0
    stall_share: float = 0
    stall_s: float = 0.3
    stalls_vary: bool = False
    pause_share: float = 0
    pause_s: float = 0.3
    pauses_vary: bool = False
    is_periodic: bool = True
    hides_stalls: bool = False  # a stall runs during a pause, instead of adding to it
    drift: float = 0
    slow_factor: float = 1  # of the second rank of each copy
    duty_s: float = 0  # of rank 0 alone, in every 40th step
    busy_share: float = 1  # of every 100 steps; the others have no stalls
    level_sigma: float = 0  # of a factor that all ranks of a step share

    def draw(self, rng, ranks):
        """Returns the times of each step, and the steps in which all ranks pause."""
        rows, pauses = [], []
        for step in range(STEPS):
            level_s = BASE_S * (1 + self.drift * math.sin(step / 70))
            level_s *= rng.lognormvariate(0, self.level_sigma) if self.level_sigma else 1
            stall_share = self.stall_share * (step % 100 < 100 * self.busy_share)
            pause_s = 0
            if self.pause_share and (step % round(1 / self.pause_share) == 3 if self.is_periodic
                                     else rng.random() < self.pause_share):
                pause_s = self.pause_s * (rng.uniform(0.5, 1.5) if self.pauses_vary else 1)
                pauses.append(step)
            row = []
            for rank in range(ranks):
                if rank % self.node == 0:
                    stall_s = self.stall_s * (rng.random() < stall_share)
                    stall_s *= rng.expovariate(1) if stall_s and self.stalls_vary else 1
                work_s = level_s * (rng.lognormvariate(0, self.sigma) if self.sigma else 1)
                work_s *= self.slow_factor if rank % self.ranks == 1 else 1
                lost_s = max(stall_s, pause_s) if self.hides_stalls else stall_s + pause_s
                row.append(round(work_s + lost_s, 6))
            row[0] += self.duty_s * (step % 40 == 17)
            rows.append(row)
        return rows, pauses


def random_model(rng):
    ranks = rng.choice([4, 5, 6, 8, 16, 32])
    has_stalls, has_pauses = rng.choice([(True, False), (False, True), (True, True), (True, True)])
    stall_s = rng.choice([0.03, 0.1, 0.4, 1])
    return Model(
        ranks=ranks, node=rng.choice([1, 1, max(ranks // 4, 1)]),
        sigma=rng.choice([0, 0.01, 0.05, 0.2]),
        stall_share=has_stalls * rng.choice([0.01, 0.03, 0.1, 0.25, 0.5]), stall_s=stall_s,
        stalls_vary=rng.random() < 0.4,
        pause_share=has_pauses * rng.choice([0.01, 0.04, 0.1, 0.2]),
        pause_s=stall_s * rng.choice([0.3, 1, 1, 4]), pauses_vary=rng.random() < 0.3,
        is_periodic=rng.random() < 0.5, hides_stalls=rng.random() < 0.4,
        drift=rng.choice([0, 0, 0.1, 0.3]), slow_factor=rng.choice([1, 1, 1, 1.5]),
        duty_s=rng.choice([0, 0, 0, 0, 10 * stall_s]))


def write_trace(name, rows, ranks):
    Path(name).write_text("rank,step,seconds\n" + "".join(
        f"{rank},{step},{row[rank]}\n" for step, row in enumerate(rows) for rank in range(ranks)))


def mean(rows):
    return statistics.fmean(map(statistics.fmean, rows))


class Traces(Case):
    def job(self, ranks, compute, node=1):
        return self.write("job.yaml", {
            "format": 2, "ranks": ranks, "steps": STEPS, "workload": {"compute": compute},
            "platform": {"model": "flat", "ranks_per_node": node},
            "collective": {"kind": "solo", "bytes": 64, "sync_period": 32}})

    def speedups(self, ranks, compute, node):
        job = self.job(ranks, compute, node)
        times_s = []
        for kind in "sync", "solo", "majority":
            period = ["--set", "collective.sync_period=0"] if kind == "sync" else []
            self.pcollsim("run", job, "--machine", "rounds", "--set", f"collective.kind={kind}",
                          *period, "-o", "out", "--force")
            times_s.append(float(read("out/summary.csv")[0]["sim_time_s"]))
        return [times_s[0] / time_s for time_s in times_s[1:]]

    def speedup_errors(self, model, seed):
        """Returns the relative errors of the speedups on four times the ranks."""
        rows, _ = model.draw(random.Random(seed), 4 * model.ranks)
        write_trace("whole.csv", rows, 4 * model.ranks)
        write_trace("trace.csv", rows, model.ranks)
        right = self.speedups(4 * model.ranks, {**TRACE, "file": "whole.csv"}, model.node)
        got = self.speedups(4 * model.ranks, TRACE, model.node)
        return [a / b - 1 for a, b in zip(got, right)]

    def extend(self, model, seed):
        """Returns the trace, its pauses, and the times of three copies of its ranks."""
        rows, pauses = model.draw(random.Random(seed), model.ranks)
        return rows, pauses, self.copy(rows)

    def copy(self, rows, factor=4):
        measured, ranks = len(rows[0]), factor * len(rows[0])
        write_trace("trace.csv", rows, measured)
        self.pcollsim("workload", "{distribution: trace, file: trace.csv}", f"--ranks={ranks}",
                      f"--samples={ranks * STEPS}", "--draws=draws.csv")
        copies = [[] for _ in rows]
        for line in Path("draws.csv").read_text().split()[1:]:
            rank, step, time_s = line.split(",")
            if int(rank) >= measured:
                copies[int(step)].append(float(time_s))
        return copies


class Copies(Traces):
    def test_keep_the_longest_and_the_mean_time_of_random_traces(self):
        for seed in range(1000, 1020):
            model = random_model(random.Random(f"model {seed}"))
            model = replace(model, ranks=min(model.ranks, 8), node=min(model.node, 2), duty_s=0)
            with self.subTest(model):
                rows, _, copies = self.extend(model, seed)
                self.assertLessEqual(max(map(max, copies)), max(map(max, rows)))
                self.assert_near(mean(copies), mean(rows), 0.01)

    def test_are_shifted_if_the_ranks_have_nothing_in_common(self):
        for model in (Model(stall_share=0.5, sigma=0.02), Model(ranks=5, sigma=0.5),
                      Model(ranks=6, node=2, stall_share=0.3, sigma=0.02),
                      Model(stall_share=0.5, stall_s=1, sigma=0.2, slow_factor=1.5)):
            with self.subTest(model):
                rows, _, copies = self.extend(model, 1)
                first = [times_s[:model.ranks] for times_s in copies]
                shift = rows.index(first[0])
                self.assertTrue(shift > 0 and first == rows[shift:] + rows[:shift])

    def test_pause_when_all_ranks_do_and_only_then(self):
        for pause_s, hides_stalls in itertools.product((0.05, 0.3, 2), (False, True)):
            model = Model(ranks=8, stall_share=0.2, pause_share=0.05, pause_s=pause_s,
                          hides_stalls=hides_stalls, is_periodic=False)
            with self.subTest(model):
                _, pauses, copies = self.extend(model, 2)
                for step, times_s in enumerate(copies):
                    lost_s = pause_s * (step in pauses)
                    stalled_s = max(lost_s, 0.3) if hides_stalls else lost_s + 0.3
                    self.assertLessEqual({round(time_s - BASE_S, 6) for time_s in times_s},
                                         {lost_s, round(stalled_s, 6)}, step)

    def test_keep_a_rare_pause_that_only_its_stalls_betray(self):
        model = Model(stall_share=0.5, pause_share=0.01, sigma=0.01)
        _, pauses, copies = self.extend(model, 3)
        for step, times_s in enumerate(copies):
            self.assertTrue(step in pauses or max(times_s) < 0.41, step)

    def test_follow_a_drift_with_the_lag_of_a_slow_rank(self):
        rows, _, copies = self.extend(Model(drift=0.4, slow_factor=2), 4)
        for row, times_s in zip(rows, copies):
            for rank, time_s in enumerate(times_s):
                self.assert_near(time_s, row[rank % 4], 0.01)

    def test_keep_the_longest_time_of_a_step_whose_level_varies(self):
        rows, _ = Model(sigma=0.1, level_sigma=0.5).draw(random.Random(1), 128)
        copies = self.copy([row[:8] for row in rows], 16)
        self.assert_near(sum(map(max, copies)), sum(max(row[8:]) for row in rows), 0.04)

    def test_spread_the_episodes_of_single_ranks(self):
        rng = random.Random(9)
        episodes = {rank: range(110 * rank, 110 * rank + 60) for rank in (0, 2, 5, 7)}
        rows = [[BASE_S + 0.3 * (step in episodes.get(rank, ()) and rng.random() < 0.5)
                 for rank in range(8)] for step in range(STEPS)]
        copies = self.copy(rows)
        stalled = [step for step, times_s in enumerate(copies) if max(times_s) > 2 * BASE_S]
        self.assertGreater(len(set(stalled).difference(*episodes.values())), len(stalled) / 4)

    def test_lack_a_duty_that_is_rarer_than_the_stalls(self):
        model = Model(stall_share=0.1, pause_share=0.2, is_periodic=False, drift=0.3, duty_s=3)
        _, _, copies = self.extend(model, 5)
        self.assertLess(max(map(max, copies)), 0.13 + 0.3 + 0.3 + 1e-6)


class Speedups(Traces):
    def test_are_those_of_the_model(self):
        for model in (Model(ranks=6, stall_share=0.4, pause_share=0.04, pause_s=1, sigma=0.05),
                      Model(sigma=0.2, drift=0.4)):
            with self.subTest(model):
                self.assertLess(max(map(abs, self.speedup_errors(model, 6))), 0.03)

    def test_hold_if_stalls_come_in_spells(self):
        for model in (Model(ranks=16, stall_share=0.1, busy_share=0.2, sigma=0.03),
                      Model(ranks=16, node=2, stall_share=0.05, busy_share=0.5, pause_share=0.02)):
            for seed in 1, 2:
                with self.subTest(model, seed=seed):
                    self.assertLess(max(map(abs, self.speedup_errors(model, seed))), 0.05)

    def test_of_compare_are_those_of_the_model(self):
        rows, _ = Model(stall_share=0.35, sigma=0.02).draw(random.Random(7), 32)
        steps_s = []
        for ranks in 4, 32:
            write_trace("log.csv", rows, ranks)
            self.pcollsim("compare", "log.csv", "--ranks=32", "--times-are-compute", "--seeds=1",
                          "--gradient=1KB", "--rules=solo")
            steps_s.append([float(row["step_s"]) for row in read("compare.csv")[:2]])
        for got_s, right_s in zip(*steps_s):
            self.assert_near(got_s, right_s, 0.03)

    def test_of_few_nodes_are_refused_only_if_these_are_slow_together(self):
        model = Model(ranks=8, node=4, stall_share=0.2)
        self.assertLess(max(map(abs, self.speedup_errors(model, 8))), 0.05)
        for model in replace(model, pause_share=0.05, pause_s=2), replace(model, node=8):
            write_trace("trace.csv", model.draw(random.Random(8), 8)[0], 8)
            self.assertRegex(self.refused("run", self.job(32, TRACE, model.node)),
                             "workload.compute: .*trace.csv covers fewer than 4 nodes.* copies:")


@unittest.skipUnless("PCS_JOBS" in os.environ, "it runs in test-long")
class RandomSpeedups(Traces):
    def test_are_within_5_percent_for_95_percent_of_the_traces(self):
        first, jobs, misses = int(os.environ.get("PCS_SEED", 0)), int(os.environ["PCS_JOBS"]), 0
        for seed in range(first, first + jobs):
            model = random_model(random.Random(f"model {seed}"))
            errors = self.speedup_errors(model, seed)
            if max(map(abs, errors)) > 0.05:
                misses += 1
                print(seed, *(f"{error:+.1%}" for error in errors), model)
        print(f"{jobs - misses} of {jobs} traces are within 5 %")
        self.assertLessEqual(misses, 0.05 * jobs)


if __name__ == "__main__":
    unittest.main()
