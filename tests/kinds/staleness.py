"""SSP's recurrence, Little's law and AD-PSGD's step, computed from times alone."""
import math
import unittest
from statistics import mean

from catalogue import rows_with
from commands import Case, read

STEPS = 400
FREE = {"costs": {"preset": "ideal"}}


def ssp(compute, bound):
    """Returns the times of the arrivals and of the returns, by step and rank."""
    arrivals, returns = [], [[0] * len(compute[0])]
    for step, times in enumerate(compute):
        arrivals.append([start + time for start, time in zip(returns[-1], times)])
        released = max(arrivals[step - bound]) if step >= bound else 0
        returns.append([max(arrival, released) for arrival in arrivals[step]])
    return arrivals, returns[1:]


def under_way(arrivals, starts):
    """Returns the mean number of gradients that a round misses, per rank."""
    return mean(sum(time > start for times in arrivals[:number + 1] if max(times) > start
                    for time in times)
                for number, start in enumerate(starts)) / len(arrivals[0])


class Staleness(Case):
    def simulate(self, ranks, collective, step="1s", **keys):
        job = {"ranks": ranks, "steps": STEPS, "collective": {"bytes": 4, **collective},
               "workload": {"compute": {"distribution": "exponential", "mean": step}}, **keys}
        self.pcollsim("run", self.write("job.yaml", job), "-o", "result", "--force")
        self.rows = read("result/steps.csv")
        return read("result/summary.csv")[0]

    def times(self, column):
        return [[float(row[column]) for row in self.rows[step::STEPS]] for step in range(STEPS)]

    def test_bounded_solo_returns_when_ssp_does(self):
        for bound in 0, 1, 3, 10:
            with self.subTest(bound=bound):
                summary = self.simulate(16, {"kind": "solo", "max_staleness": bound}, **FREE)
                _, returns = ssp(self.times("compute_s"), bound)
                errors = [abs(a - b) for own, other in zip(self.times("return_s"), returns)
                          for a, b in zip(own, other)]
                self.assertLess(max(errors), STEPS * 20e-6)  # A round's messages take less.
                self.assertEqual(float(summary["staleness_max"]), bound)

    def test_the_table_of_ssp(self):
        for count, *figures in rows_with("mean staleness"):
            summary = self.simulate(64, {"kind": "quorum", "arrivals": int(count),
                                         "max_staleness": 3, "bytes": "1MiB"}, "10ms")
            self.assertEqual(figures, [f"{1000 / float(summary['throughput_job']):.1f} ms",
                                       f"{float(summary['staleness_mean']):.2f}"])
        arrivals, returns = ssp(self.times("compute_s"), 3)
        self.assertAlmostEqual(under_way(arrivals, [min(times) for times in returns]), 0.68, 2)

    def test_the_mean_staleness_obeys_littles_law(self):
        summaries = {}
        for kind in "solo", "majority":
            summary = summaries[kind] = self.simulate(16, {"kind": kind, "sync_period": 20},
                                                      warmup=0, **FREE)
            starts = [float(row["start_s"]) for row in read("result/rounds.csv")[:STEPS]]
            self.assert_near(summary["staleness_mean"], under_way(self.times("arrive_s"), starts))
            self.assertEqual(float(summary["active_min"]), 1)
        self.assertGreater(*(float(summaries[kind]["staleness_mean"]) for kind in summaries))

    def test_unbounded_solo_has_the_step_of_ad_psgd(self):
        self.simulate(16, {"kind": "solo"}, **FREE)
        ends = self.times("return_s")[-1]
        for end, times in zip(ends, zip(*self.times("compute_s"))):
            self.assert_near(end, sum(times), 1e-4)
        self.assertAlmostEqual(mean(ends) / STEPS, 1, delta=4 / math.sqrt(16 * STEPS))


unittest.main()
