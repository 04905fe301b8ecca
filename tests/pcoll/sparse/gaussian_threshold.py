"""gaussiank sees all elements of a synthetic gradient, so its threshold follows their variance."""
import math
import unittest
from statistics import NormalDist, mean

from commands import Case, constant, read

ELEMENTS = 100000


class Threshold(Case):
    def selected(self, density, steps, nudging, **gradients):
        job = {"format": 2, "ranks": 8, "steps": steps, "warmup": 0, "gradients": gradients,
               "workload": {"compute": constant("1ms")},
               "collective": {"kind": "gaussiank", "elements": ELEMENTS, "density": density,
                              **nudging}}
        self.pcollsim("run", self.write("job.yaml", job), "-o", "out", "--force")
        return mean(int(row["selected"]) for row in read("out/sparse.csv")
                    if row["rank"].isdigit())

    def test_the_first_selection_is_the_tail_beyond_the_normal_quantile(self):
        for density in 0.01, 0.05:
            z = NormalDist().inv_cdf(1 - density / 2)
            for values, share in ("normal", density), ("laplace", math.exp(-math.sqrt(2) * z)):
                for support in 1, 4:
                    with self.subTest(density=density, values=values, support=support):
                        self.assert_near(self.selected(density, 1, {"nudging": "none"},
                                                       values=values, support=support),
                                         share * ELEMENTS, 0.05)

    def test_later_steps_select_as_if_every_element_were_drawn(self):
        self.assert_near(self.selected(0.01, 16, {}), self.selected(0.01, 16, {}, support=100),
                         0.05)


unittest.main()
