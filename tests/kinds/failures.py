"""The catalogue's formula for failures against the process that it describes."""
import math
import random
import unittest

# R, c, U, x and D of the catalogue, and the factors of the formula and of the process.
CASES = [(30, 1, 600, 30, 300, 0.94, 0.94), (4, 10, 30, 10, 20, 0.56, 0.49)]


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
    def test_the_formula_and_the_exact_first_factor(self):
        for row in CASES:
            with self.subTest(row=row):
                r, c, u, x, d, formula, monte_carlo = row
                q = math.exp(-c / u)
                counting = q * c / (c + x * (1 - q))
                self.assertEqual(round(counting * (1 - (d - c - x) / (r * u)), 2), formula)
                time_share, goodput = simulate(r, c, u, x, d)
                self.assertAlmostEqual(time_share, counting, delta=0.005)
                self.assertAlmostEqual(goodput, monte_carlo, delta=0.01)


unittest.main()
