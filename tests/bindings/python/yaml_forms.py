"""Aliases, merge keys and YAML's forms of numbers give the run of the ordinary spelling."""
import unittest
from pathlib import Path

from package import JOB, Case, commands, pcollsim, read

ALIASED = """format: 2
ranks: 4
steps: 12
collective: {kind: quorum, arrivals: 2, bytes: 64}
workload:
  compute: &usual
    distribution: lognormal
    median: &time 10ms
    sigma: 0.3
  delay: *usual
"""


def run_id(scenario, overrides=None):
    return pcollsim.run(scenario, set=overrides).summary["run_id"]


class Forms(Case):
    def test_an_alias_is_a_copy(self):
        Path("scenario.yaml").write_text(ALIASED)
        twice = {"workload.delay": commands.lognormal("10ms", 0.3)}
        for change in {}, {"workload.compute.sigma": 1}, {"workload.delay.sigma": 1}:
            self.assertEqual(run_id("scenario.yaml", change), run_id(JOB, {**twice, **change}))

    def test_an_error_points_to_the_line_to_correct(self):
        for text, place in ((ALIASED + "seed: *time\n", "11:7"),
                            (ALIASED.replace("0.3", "wide"), "9:12"),
                            (ALIASED.replace("*usual", "{<<: *usual, sigma: wide}"), "10:30")):
            Path("scenario.yaml").write_text(text)
            self.assertIn(f"scenario.yaml:{place}: ", self.refused("run", "scenario.yaml"))

    def test_numbers(self):
        def spelled(half, two):
            where = {"distribution": "where", "ranks": f"{half}%", "steps": f"{two}-{two}",
                     "of": commands.constant(f"{half}ms")}
            return [run_id(JOB, {"seed": two, "collective.bytes": f"{half}KiB",
                                 "collective.arrivals": arrivals, "workload.compute.sigma": half,
                                 "workload.delay": where}) for arrivals in (two, f"{half}%")]

        ordinary = spelled("0.5", "2")
        for forms in (".5", "2."), ("+.5", "+2"), ("5.e-1", "2.0"):
            self.assertEqual(spelled(*forms), ordinary)
        for wrong in ".", ".%", "+", "++2", "+02", "2.5", ".5", "-.5%":
            with self.fails("collective.arrivals"):
                run_id(JOB, {"collective.arrivals": wrong})

    def test_sweeps(self):
        self.write("scenario.yaml", JOB)
        expected = [run_id(JOB, {"workload.compute.sigma": sigma}) for sigma in (0.5, 1)]
        for i, axis in enumerate([
                ".sigma: [.5, 1.]", ".sigma: {from: &a .5, to: +1., step: *a}",
                ": [&a {distribution: lognormal, median: 10ms, sigma: .5}, {<<: *a, sigma: 1}]"]):
            Path("sweep.yaml").write_text(
                f"scenario: scenario.yaml\nvary:\n  workload.compute{axis}\n")
            self.pcollsim("sweep", "sweep.yaml", "-o", str(i))
            self.assertEqual([row["run_id"] for row in read(f"{i}/results.csv")], expected)


if __name__ == "__main__":
    unittest.main()
