"""A time without a unit, beside times with one, is imported only if its meaning is clear."""
import random
import unittest
from pathlib import Path

from commands import Case, read


def write_log(form):
    """Returns the own times of a job whose rank 2 is slow in the phase without a unit."""
    rng, truth, lines = random.Random(form), {}, []
    for step in range(40):
        for rank in range(4):
            bare = round(rng.gauss(0.15, 0.01) + 0.1 * (rank == 2), 3)
            compute = round(rng.gauss(0.3, 0.015), 3)
            truth[str(rank), str(step)] = round(bare + compute, 6)
            values = form.format(bare=bare, compute=compute, count=rng.randint(3, 9))
            lines.append(f"rank {rank} step {step}{values}\n")
    Path("job.log").write_text("".join(lines))
    return truth


class BareTimes(Case):
    def test_a_phase_with_fractions_is_a_time(self):
        for form in (" data {bare} compute {compute}s",
                     ": data {bare} and compute {compute} seconds",
                     " | Dataloader: {bare} | compute: {compute} s",
                     " loading={bare} compute={compute}s", " fetch {bare} compute {compute}s"):
            with self.subTest(form):
                truth = write_log(form)
                self.pcollsim("workload", "import", "job.log", "-o", "times.csv")
                self.assertEqual({(row["rank"], row["step"]): round(float(row["seconds"]), 6)
                                  for row in read("times.csv")}, truth)

    def test_counts_load_averages_and_unclear_units_are_refused(self):
        for form in (" data {count} compute {compute}s", " load {count}.4 compute {compute}s",
                     " data {bare} compute {compute}ms"):
            with self.subTest(form):
                write_log(form)
                self.assertIn("has no unit", self.refused("workload", "import", "job.log"))


if __name__ == "__main__":
    unittest.main()
