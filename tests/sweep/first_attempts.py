"""What a new user types either works, or gets a message with the cure."""
import unittest
from pathlib import Path

from overrides import JOB, Case, commands


class FirstAttempts(Case):
    def run_id(self, *options, **keys):
        self.pcollsim("run", self.write("job.yaml", {**JOB, **keys}), "-o", "run", "--force",
                      *options)
        return commands.read("run/summary.csv")[0]["run_id"]

    def test_a_name_as_the_platform(self):
        Path("mine.yaml").write_text("model: fat-tree\ntaper: 2\n")
        for name in "aries", "Fat_Tree", "cray-xc", "H100", "mine.yaml":
            expected = self.run_id("--platform", name)
            self.assertEqual(self.run_id(platform=name), expected)
            self.assertEqual(self.run_id("--set", f"platform={name}"), expected)
        self.assertEqual(self.run_id("--set", "platform.taper=2", platform="fat-tree"), expected)
        self.run_sweep(vary={"platform": ["ARIES", "fat_tree", "cray-xc"]})
        self.assertRegex(self.text, "(?m)^platform  ")

    def test_a_time_as_a_delay_model(self):
        def run_id(time):
            inner = {"distribution": "where", "ranks": 1, "of": time}
            return self.run_id(platform={"message_delay": time}, workload={
                "compute": time, "delay": {"distribution": "sum", "of": [time, inner]}})

        self.assertEqual(run_id(".5ms"), run_id(commands.constant("500us")))

    def test_an_error_names_its_cure(self):
        for keys, cure in (({"kind": "solo"}, "expected collective.kind"),
                           ({"sync_period": 4}, "expected collective.sync_period"),
                           ({"platform": {"model": "cray-xc"}}, "as platform.preset"),
                           ({"workload": {"compute": 100}}, "no unit")):
            self.assertIn(cure, self.refused("run", self.write("job.yaml", {**JOB, **keys})))
        file = self.write("sweep.yaml", {"scenario": JOB, "vary": {"knd": ["sync", "solo"]}})
        self.assertIn("mean collective.kind?", self.refused("sweep", file, "-o", "out"))

    def test_info_knows_values(self):
        for word, entry in ("lognormal", "sigma"), ("solo", "collective.kind"), ("cray", "aries"):
            self.assertIn(entry, self.pcollsim("info", word))

    def test_reports(self):
        servers = [{"kind": "parameter-server", "arrivals": k, "bytes": 64} for k in (4, 8)]
        self.run_sweep(vary={"collective": [{"kind": "sync", "bytes": 64}, *servers]})
        self.assertRegex(self.text, "\nsync, - .*\nparameter-server, arrivals: 4 ")
        self.assertNotIn("kind: ", self.text)
        self.assertIn("differ in collective.arrivals",
                      self.refused("report", "out", "--baseline", "parameter-server"))


if __name__ == "__main__":
    unittest.main()
