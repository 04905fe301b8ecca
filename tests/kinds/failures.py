"""The catalogue's formula for failures against the process that it describes."""
import math
import random
import unittest

from catalogue import rows_with


def simulate(replicas, step, between, stall, absence):
    """Returns the share of the time in steps that count, and the factor of the goodput."""
    rng = random.Random(1)
    now, failure, returns, steps, gradients = 0, rng.expovariate(1 / between), [], 0, 0
    while now < 30000 * between:
        returns = [time for time in returns if time > now]
        if failure >= now + step:
            # Nothing changes before the next failure or return.
            n = max(1, math.floor((min([failure, *returns]) - now) / step))
            steps += n
            gradients += n * max(0, replicas - len(returns))
            now += n * step
            continue
        now += step + stall
        while failure < now:
            returns.append(failure + absence)
            failure += rng.expovariate(1 / between)
    return steps * step / now, gradients * step / now / replicas


class Failures(unittest.TestCase):
    def test_the_table_and_the_exact_first_factor(self):
        for row in rows_with("Monte Carlo"):
            with self.subTest(row=row):
                r, c, u, x, d, formula, monte_carlo = map(float, row)
                q = math.exp(-c / u)
                counting = q * c / (c + x * (1 - q))
                self.assertEqual(round(counting * (1 - (d - c - x) / (r * u)), 2), formula)
                time_share, goodput = simulate(r, c, u, x, d)
                self.assertAlmostEqual(time_share, counting, delta=0.005)
                self.assertAlmostEqual(goodput, monte_carlo, delta=0.01)


unittest.main()
