"""Folded values and the spellings of booleans give the runs of the usual forms."""
import pathlib
import unittest

from commands import Case

JOB = "format: 1\nranks: 4\nsteps: 4\ncollective: {kind: solo, bytes: 1KiB}\n"


class Forms(Case):
    def stored(self, text, *options):
        self.told("run", self.write_text("job.yaml", JOB + text), "-o", "out", "--force", *options)
        return pathlib.Path("out/scenario.yaml").read_text()

    def test_folded_values(self):
        self.write_text("step - times.csv", "10\n11\n")
        start = "workload:\n  compute:\n    distribution: empirical\n    unit: 1ms\n    file: "
        usual = self.stored(start + "step - times.csv")
        for name in ("step -\ntimes.csv", "step\n- times.csv", "'step\n-\ntimes.csv'",
                     '"step -\\\n\\ times.csv"', ">-\nstep -\ntimes.csv", "&a step -\ntimes.csv"):
            self.assertEqual(self.stored(start + name.replace("\n", "\n      ") + "\n"), usual)

    def test_wrong_indentation(self):
        for text, cause in (("seed: 4\n  warmup: 1\n", "yaml:6:9: .* line 5.* same indentation"),
                            ("seed: 4\n  warmup 1\n", "yaml:5:7: .*check the indentation"),
                            ("<<:\n  seed: 4\n    5\n", "check the indentation"),
                            ("output: {trace: steps\n  messages: true}\n", "line 5.* a comma"),
                            ("output:\n  trace steps\n  messages: true\n", "line 6.* a colon"),
                            ("name: >\n  a\n", "as >- gives")):
            self.assertRegex(self.refused("run", self.write_text("bad.yaml", JOB + text)), cause)
        self.write_text("job.yaml", JOB)
        for key in "kind", "policy":
            self.write_text("s.yaml",
                            "scenario: job.yaml\nvary:\n"
                            f"  collective.{key}:\n  - sync\n    - solo\n")
            self.assertIn("check the indentation", self.refused("sweep", "s.yaml", "--list"))

    def test_an_indented_item_is_no_range(self):
        model = "workload:\n  delay:\n    distribution: where\n    of: 5ms\n"
        for key in "steps", "ranks":
            self.assertEqual(self.stored(f"{model}    {key}:\n      - 1 - 3\n"),
                             self.stored(f"{model}    {key}: 1-3\n"))
            self.write_text("s.yaml", "scenario: job.yaml\nvary:\n"
                                      f"  workload.delay.{key}:\n  - 1\n   - 3\n")
            self.assertRegex(self.refused("sweep", "s.yaml", "--list"), "yaml:4:5: .*indentation")
            self.write_text("bad.yaml", f"{JOB}{model}    {key}:\n      - 1\n       - 3\n")
            self.assertRegex(self.refused("run", "bad.yaml"), "yaml:10:9: .*indentation")

    def test_booleans(self):
        for word in "True", "TRUE", "False", "FALSE":
            given, usual = (self.stored(f"barrier: {one}\n", "--set", f"collective.in_place={one}")
                            for one in (word, word.lower()))
            self.assertEqual(given, usual)
        self.refused("run", "job.yaml", "--set", "barrier=tRue")

    def test_a_name_keeps_its_case(self):
        self.assertIn('name: "True"', self.stored("name: True\n"))
        self.write_text("s.yaml", "scenario: job.yaml\nvary: {name: [TRUE, b]}\n")
        self.assertIn("TRUE", self.told("sweep", "s.yaml", "--list"))

    def test_axes_have_equal_ids_and_labels(self):
        self.write_text("job.yaml", JOB)
        sweep = ("scenario: job.yaml\nvary: {barrier: [False, TRUE]}\n"
                 "zip: [{collective.in_place: [True, FALSE], workload: [{skip_times: False}, ~]}]\n"
                 "exclude: [{barrier: True, collective.in_place: [false]}]\n")
        given, usual = (self.told("sweep", self.write_text("s.yaml", text), "--list")
                        for text in (sweep, sweep.lower()))
        self.assertEqual(given, usual)


if __name__ == "__main__":
    unittest.main()
