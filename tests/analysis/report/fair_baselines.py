"""An unfair baseline is named in every output, with advice that cures it."""
import unittest

import commands

KIND, EVERY, LIMIT = "collective.kind", "collective.every", "workload.compute_limit"
JOB = {"ranks": 8, "steps": 32, "collective": {"kind": "sync", "bytes": "4MiB"},
       "workload": {"compute": commands.lognormal("10ms", 0.45), "compute_parts": 4}}
OUTPUTS = [], ["--plots", "plots"], ["--format", "csv"], ["--format", "wide"], ["--format", "html"]


class Baselines(commands.Case):
    def study(self, format, **parts):
        file = self.write("s.yaml", {"format": format, "scenario": JOB, **parts})
        return self.told("sweep", file, "-o", "s")

    def expect_advice(self, key, format, **parts):
        texts = [self.study(format, **parts),
                 *(self.told("report", "s", *form) for form in OUTPUTS)]
        for text in texts:
            self.assertEqual(text.count(f"Add a plain sync, without {key},"), 1, text)

    def test_only_format_1_gives_the_keys_of_a_method_to_the_baseline(self):
        for key, rival, values in (EVERY, "local-sgd", [2, 4]), (LIMIT, "drop-compute", ["11ms"]):
            vary = {KIND: ["sync", rival], key: values}
            self.expect_advice(key, 1, vary=vary)
            self.study(2, vary=vary)
            for form in OUTPUTS:
                self.assertNotIn("plain sync", self.told("report", "s", *form))

    @commands.costly
    def test_any_format_can_alter_the_baseline(self):
        for format in 1, 2:
            self.expect_advice(EVERY, format, vary={KIND: ["sync", "solo"], EVERY: [4]})
            self.expect_advice(EVERY, format, zip={KIND: ["sync", "local-sgd"], EVERY: [2, 4]})

    def test_a_headline_names_a_method_that_the_baseline_cannot_use(self):
        for format in 1, 2:
            self.assertIn("solo (every=4) gives",
                          self.study(format, set={EVERY: 4}, vary={KIND: ["mpi", "solo"]}))

    def test_copies_that_hide_a_loss(self):
        job = {"ranks": 16, "collective": {"kind": "solo", "bytes": "64MiB", "max_staleness": 4},
               "workload": {"compute": commands.lognormal("2ms", 0.2)}}
        sweep = {"scenario": job, "vary": {KIND: ["sync", "solo"]}}
        self.assertNotIn("baseline-copies", self.study(2, **sweep))
        fair = self.value("speedup_goodput", "solo", "s")
        finding = self.study(1, **sweep)
        self.assertTrue(fair < 0.75 and 1 < self.value("speedup_goodput", "solo", "s") < 1.05)
        self.assertRegex(finding, r"Caveat \(baseline-copies\).* about -\d\d %.* step time")


if __name__ == "__main__":
    unittest.main()
