"""`compare --measured` and `report` agree on whether two recordings did the same work.
PCS_COMPARE_PAIRS sets the number of random pairs."""
import os
import random
import re
import unittest
from pathlib import Path

from recordings import Case, commands, write_log

PAIRS = int(os.environ.get("PCS_COMPARE_PAIRS", 40))
QUICKLY = "--rules", "solo", "--seeds", 1, "--platform", "h100-ndr", "--machine", "rounds"
VOID = "Cannot tell what the rule of"


def draw(seed, ranks=4, steps=64, sigma=0.2):
    draws = random.Random(seed)
    return [[0.1 * draws.lognormvariate(0, sigma) for _ in range(ranks)] for _ in range(steps)]


def change(times, factor=1, spread=1):
    """Scales the times, and their distances from the mean of their step."""
    return [[factor * (spread * own + (1 - spread) * sum(row) / len(row)) for own in row]
            for row in times]


def record(name, times, waits, is_mpi=False):
    """Without `waits`, no rank waits for another."""
    rule = ("sync" if is_mpi else "ddp") if waits else "solo"
    Path(name).mkdir()
    Path(name, "recording.yaml").write_text(
        f"format: 1\nrule: {rule}\nranks: {len(times[0])}\ngradient_bytes: 4000\nhosts: 1\n"
        + "source: libpcoll\nclosed: true\n" * is_mpi)
    for rank in range(len(times[0])):
        Path(name, f"rank-{rank}.csv").write_text(
            "rank,step,compute_s,wait_s,round,taken_round\n" + "".join(
                f"{rank},{step},{row[rank]:.6f},{waits * (max(row) - row[rank]) + 0.001:.6f},"
                f"{step},{step}\n" for step, row in enumerate(times)))
    return name


class EqualWork(Case):
    def judge(self, real, *workload):
        self.compare(*workload, "--measured", real, *QUICKLY)
        self.assertNotEqual(VOID in self.text, "Gain of" in self.text, self.text)
        self.assertEqual(VOID in self.text, VOID in Path("compare.html").read_text())
        return VOID in self.text, "Outside the library" in self.text

    def test_random_pairs_get_the_verdict_of_the_report(self):
        verdicts = set()
        for seed in range(PAIRS):
            rng = random.Random(seed)
            ranks, sigma = rng.choice([2, 4, 7]), rng.choice([0.03, 0.2, 0.5, 0.8])
            times = draw(seed, ranks, 64, sigma)
            other = draw(seed + (rng.random() < 0.2), ranks, rng.choice([40, 64, 64]), sigma)
            other = change(other, rng.choice([1, rng.uniform(0.8, 1.15)]),
                           rng.choice([1, 1, rng.random()]))
            other[0][0] += rng.choice([0, 0, 1])  # Only libpcoll's first step is a warm-up.
            is_mpi = rng.random() < 0.5
            pair = record(f"b{seed}", other, False, is_mpi), record(f"a{seed}", times, True, is_mpi)
            report = commands.one_line(self.pcollsim("report", *pair))
            is_void = bool(re.search("[Cc]annot tell(?! the loss)|no-baseline", report))
            verdict = is_void, "Outside the library" in report
            verdicts.add(verdict)
            with self.subTest(seed):
                self.assertEqual(self.judge(*pair), verdict, report + self.text)
        self.assertEqual(verdicts, {(False, False), (False, True), (True, True)})

    def test_long_steps_are_stated_without_an_exponent(self):
        times = [[12 + 0.2 * ((step + rank) % 4) for rank in range(4)] for step in range(64)]
        shorter = [[time / 2 for time in row] for row in times]
        report = self.pcollsim("report", record("b", shorter, False), record("a", times, True))
        self.assertIn("but 12300 ms and 12600 ms with", commands.one_line(report))

    def test_every_form_of_measured_times_is_tested(self):
        times = draw(1)
        record("hosts", times, True)
        Path("second").mkdir()
        Path("hosts/rank-3.csv").rename("second/rank-3.csv")
        workloads = [
            [record("times", times, True)], ["hosts", "second"], [record("ruled", times, False)],
            [write_log("log.csv", [[(own, 0) for own in row] for row in times])],
            [record("fewer", [row[:3] for row in times], True), "--ranks", 4],
            [record("more", [[0.3, *row] for row in times], True), "--only-ranks", "1-4"]]
        for name, other in [("same", times), ("lighter", change(times, factor=0.82)),
                            ("even", change(times, spread=0))]:
            record(name, other, False)
            for workload in workloads:
                with self.subTest((name, workload)):
                    self.assertEqual(self.judge(name, *workload), (name != "same",) * 2, self.text)

    def test_a_real_gain_far_from_its_interval_is_noted(self):
        times = draw(1, steps=256)
        record("times", times, True)
        record("gained", times, False)
        header = Path(record("waited", times, True), "recording.yaml")
        header.write_text(header.read_text().replace("ddp", "solo"))
        for name in "gained", "waited":
            self.compare("times", "--measured", name, *QUICKLY, "--seeds", 5)
            for text in self.text, Path("compare.html").read_text():
                self.assertEqual("lies outside the" in text, name == "waited", self.text)


if __name__ == "__main__":
    unittest.main()
