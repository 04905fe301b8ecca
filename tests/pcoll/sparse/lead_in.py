"""With its lead-in, a short run of oktopk sends what a long one settles at."""
import unittest

from commands import Case, constant, read

RANKS, K = 8, 400
# The earlier steps have exact thresholds, so real ones must have them often to be comparable.
OFTEN = "--set=collective.tau_prime=8"


class LeadIn(Case):
    def words(self, steps, first, *options, **gradients):
        """Returns what a rank sends in a step from `first` on, without bookkeeping."""
        job = {"format": 2, "ranks": RANKS, "steps": steps, "gradients": gradients,
               "workload": {"compute": constant("1ms")},
               "collective": {"kind": "oktopk", "elements": 100 * K}}
        self.pcollsim("run", self.write("job.yaml", job), *options, "-o", "out", "--force")
        return sum(int(row["words_sent"]) for row in read("out/sparse.csv")
                   if row["phase"] in ("reduce", "balance", "allgather")
                   and int(row["step"]) >= first) / (steps - first) / RANKS

    def test_it_stands_for_steps_that_have_really_run(self):
        for gradients in {}, {"overlap": 0.5, "skew": 3}:
            with self.subTest(gradients):
                self.assertLess(self.words(16, 1, **gradients), 6 * K * (RANKS - 1) / RANKS)
                self.assert_near(self.words(16, 0, OFTEN, **gradients),
                                 self.words(80, 64, OFTEN, lead_in=0, **gradients), 0.1)

    def test_without_it_the_first_steps_exceed_the_bound(self):
        self.assertGreater(self.words(16, 1, lead_in=0), 6 * K * (RANKS - 1) / RANKS)

    def test_the_machines_agree(self):
        self.assertEqual(self.words(4, 1), self.words(4, 1, "--machine=smpi"))


unittest.main()
