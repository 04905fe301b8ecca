"""A lognormal can be given by its mean and its standard deviation."""
import math
import random
import unittest

from commands import Case, lognormal, read

JOB = {"format": 2, "ranks": 4, "steps": 8, "collective": {"kind": "sync", "bytes": "1KiB"}}


def by_moments(mean, sd):
    return {"distribution": "lognormal", "mean": mean, "sd": sd}


class Moments(Case):
    def draws(self, model):
        file = self.write("job.yaml", {**JOB, "workload": {"compute": model}})
        self.pcollsim("run", file, "-o", "run", "--force")
        return [float(row["compute_s"]) for row in read("run/steps.csv")]

    def test_the_draws_are_those_of_the_median_and_sigma(self):
        draw = random.Random(1)
        for sd in 0, *(draw.uniform(0, 30) for _ in range(4)):
            ratio = 1 + (sd / 10) ** 2
            plain = lognormal(f"{10 / math.sqrt(ratio)}ms", math.sqrt(math.log(ratio)))
            shared = {"distribution": "correlated", "correlation": 0.5}
            for wrap in (lambda model: model), (lambda model: {**shared, "of": model}):
                for got, right in zip(self.draws(wrap(by_moments("10ms", f"{sd}ms"))),
                                      self.draws(wrap(plain))):
                    self.assert_near(got, right, 1e-9)

    def test_both_are_stored_and_can_be_swept(self):
        self.draws(by_moments("10ms", "3ms"))
        self.pcollsim("sweep", "run", "--vary=workload.compute.sd=0ms,2ms", "-o", "sweep")
        rows = read("sweep/results.csv")
        self.assertEqual([row["workload.compute.sd_s"] for row in rows], ["0", "0.002"])
        self.assert_near(rows[0]["step_time_s"], 0.01)

    def test_a_sweep_leaves_the_moments_out_where_a_median_is_given(self):
        self.sweep(JOB, {"workload.compute": [{"distribution": "normal", "sd": "1ms"},
                                              lognormal("5ms", 0.1)],
                         "workload.compute.mean": ["5ms", "6ms"]})
        self.assertEqual(len(read("sweep/results.csv")), 3)

    def test_an_override_of_the_other_form_names_the_conflict(self):
        forms = {"mean": "5ms", "sd": "1ms"}, {"median": "5ms", "sigma": 0.5}
        for own, other in forms, forms[::-1]:
            model = {"distribution": "lognormal", **own}
            for path, compute in (("workload.compute", model),
                                  ("workload.compute.of", {"distribution": "scale", "factor": 2,
                                                           "of": model})):
                job = self.write("job.yaml", {**JOB, "workload": {"compute": compute}})
                form = "lognormal with " + " and ".join(own)
                both = [f"{path}.{name}={value}" for name, value in other.items()]
                for settings in both[:1], both[1:], both:
                    key = settings[0].partition("=")[0]
                    options = [f"--set={setting}" for setting in settings]
                    self.assertIn(f"--set {settings[0]}: {key} conflicts with {next(iter(own))};",
                                  self.refused("run", job, *options))
                    self.assertRegex(self.told("sweep", job, "--repeat=1", "--list", *options),
                                     f"{key} is left out: [a-z ]* {form}")
                    self.assertRegex(self.refused("sweep", job, f"--vary={settings[0]}", "--list"),
                                     f"^--vary {settings[0]}: .*{form}")

    def test_bad_parameters_are_refused(self):
        for parameters, cause in (("mean: 1ms", "sd is missing"), ("sd: 1ms", "mean is missing"),
                                  ("mean: 1ms, sigma: 1", "mean conflicts with sigma"),
                                  ("mean: 1ms, mu: 1", "either median and sigma or mean and sd"),
                                  ("mean: 0s, sd: 1ms", "not positive"),
                                  ("mean: 1ms, sd: -1ms", "negative"),
                                  ("mean: 1ms, sd: 1", "no unit"),
                                  ("mean: 1e-30s, sd: 1s", "sigma exceeds 10")):
            self.assertIn(cause,
                          self.refused("workload", f"{{distribution: lognormal, {parameters}}}"))


if __name__ == "__main__":
    unittest.main()
