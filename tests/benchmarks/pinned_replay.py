"""Solo and majority treat each gradient as fflib2 did, if all calls come at their measured times.

benchmarks/data/README.md describes the measurements, and the races that are left out.
"""
import sys
import unittest

from commands import PCOLLSIM, SOURCE, one_line

sys.path.insert(0, str(SOURCE / "benchmarks"))
from staleness import STEPS, SYNC_PERIOD, measured_jobs  # noqa: E402

MESSAGES_S = 4e-6  # About what the messages of a simulated round take.
RACES = {"taken_round": {"s", "b"}, "round": {"r"}}  # Those that can change each column.
JOBS = {job.name: job for job in measured_jobs()}


def pinned_times(job):
    """Returns the compute times with which each simulated call is made at its measured time."""
    times, returns, end = {}, [0] * job.ranks, 0
    for step in range(STEPS):
        arrivals = [job.arrive_s[rank, step] for rank in range(job.ranks)]
        if job.kind == "majority":
            start = arrivals[job.initiators[step]]
        else:
            start = min(arrivals) if (step + 1) % SYNC_PERIOD else max(arrivals)
        end = max(start, end) + job.round_s + MESSAGES_S
        for rank, arrival in enumerate(arrivals):
            times[rank, step] = arrival - returns[rank]
            returns[rank] = max(arrival, end)
    return times


def outside_races(job, column):
    return [call for call, row in job.calls.items() if RACES[column].isdisjoint(row["race"])]


def differences(job, *options):
    ours = job.simulate(str(PCOLLSIM), pinned_times(job), options=options)
    return [(call, column, ours[call][column], job.calls[call][column])
            for column in RACES for call in outside_races(job, column)
            if ours[call][column] != job.calls[call][column]]


class PinnedReplay(unittest.TestCase):
    def test_gradients_and_calls_have_the_measured_rounds(self):
        for name, job in JOBS.items():
            with self.subTest(name):
                self.assertEqual(differences(job), [])

    def test_other_rules_differ(self):
        for setting in "late=replace", "sync_period=32", "result=in-order":
            for name in "solo-accumulate-random-4", "majority-drop-fixed-4":
                with self.subTest(name, setting=setting):
                    self.assertTrue(differences(JOBS[name], "--set", f"collective.{setting}"))

    def test_the_manual_counts_what_is_compared(self):
        gradients, calls = (sum(len(outside_races(job, column)) for job in JOBS.values())
                            for column in RACES)
        page = one_line((SOURCE / "docs/evidence/validation.md").read_text())
        for words in f"all {gradients:,} gradients", f"all {calls:,} calls":
            self.assertTrue(words in page, words)


if __name__ == "__main__":
    unittest.main()
