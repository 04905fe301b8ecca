"""Which of a sweep's settings wins, and what is said about the others."""
import shutil
import unittest
from pathlib import Path

import commands

JOB = {"name": "job", "ranks": 8, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": commands.lognormal("10ms", 0.3)}}
SECTIONS = [{"kind": kind, "bytes": "1KiB"} for kind in ("sync", "solo")]
PRESETS = ["cray-xc", "edr-fat-tree"]


class Case(commands.Case):
    def run_sweep(self, *options, base=None, **keys):
        shutil.rmtree("out", ignore_errors=True)
        file = self.write("sweep.yaml", {"scenario": {**JOB, **(base or {})}, **keys})
        self.text = self.pcollsim("sweep", file, "-o", "out", *options)
        self.notices = [line for line in self.errors.splitlines()
                        if "to do" not in line and "results are in" not in line]

    def column(self, name):
        return [row[name] for row in commands.read("out/results.csv")]

    def assert_notices(self, *parts):
        self.assertEqual(len(self.notices), len(parts), self.notices)
        for part, notice in zip(parts, self.notices):
            self.assertIn(part, notice)


class Overrides(Case):
    def test_a_setting_survives_a_section(self):
        self.run_sweep(set={"collective.max_staleness": 1}, vary={"collective": SECTIONS})
        self.assertEqual(self.column("staleness_max"), ["0", "1"])
        self.assertIn("34 % more", self.text)
        self.assert_notices()

    def test_a_varied_preset_decides_its_costs(self):
        self.run_sweep(base={"workload": {"compute": "10ms"}}, set={"costs.call": "5ms"},
                       vary={"costs": [{"preset": "ideal"}, {"progress": "own"}]})
        self.assertEqual([round(1000 / float(rate)) for rate in self.column("throughput_job")],
                         [10, 15])

    def test_an_axis_always_takes_effect(self):
        self.run_sweep(vary={"collective.bytes": ["100MiB", 64]}, zip={"collective": SECTIONS})
        self.assertEqual(self.column("bytes"), ["104857600"] * 2 + ["64"] * 2)
        self.run_sweep("--set", "collective.bytes=4", vary={"collective.elements": [10, 20]})
        self.assertEqual(self.column("bytes"), ["40", "80"])
        self.assert_notices("collective.bytes has no effect")

    def test_a_replaced_section_names_what_it_erases(self):
        self.run_sweep(set={"workload": {"delay": "1ms"}}, vary={"ranks": [2, 4]})
        self.assert_notices("workload.compute has no effect")
        self.run_sweep(base={"platform": {"model": "fat-tree", "taper": 2}},
                       vary={"platform": PRESETS})
        self.assert_notices("platform.taper has no effect")

    def test_settings_that_fit_no_section(self):
        vary = {"collective": [{"kind": kind, "elements": 100} for kind in ("sync", "solo")]}
        self.run_sweep(set={"collective.arrivals": 3, "collective.bytes": 8}, vary=vary)
        self.assertEqual(self.column("bytes"), ["400"] * 2)
        self.assert_notices("arrivals is left out", "bytes has no effect")
        self.run_sweep(vary={"collective.arrivals": [2, 3], **vary})
        self.assertEqual(self.column("collective.arrivals"), ["", ""])
        self.assert_notices("arrivals has no effect")

    def test_a_baseline_beside_a_parameter(self):
        for key, values, parameter, levels in (
                ("collective.kind", ["sync", "solo", "quorum"], "collective.arrivals",
                 ["50%", "75%"]),
                ("collective.kind", ["dense", "topka"], "collective.density", ["5%", "10%"]),
                ("collective.kind", ["sync", "majority", "solo"], "collective.grace",
                 ["1ms", "2ms"]),
                ("platform.model", ["flat", "fat-tree"], "platform.taper", ["2", "4"])):
            self.run_sweep(base={"ranks": 20}, vary={key: values, parameter: levels})
            self.assertEqual(self.column(parameter), [""] * (len(values) - 1) + levels)
            self.assert_notices()

    def test_only_the_baseline_loses_a_key_silently(self):
        base = {"collective": {"kind": "quorum", "arrivals": 2, "bytes": 8, "max_staleness": 1}}
        self.run_sweep(base=base, vary={"collective.kind": ["sync", "quorum", "parameter-server"]})
        self.assert_notices("max_staleness is left out")

    def test_what_stays_refused(self):
        for command, keys, *options in (
                ("sweep", {"scenario": JOB, "vary": {"platform.taper": [2, 3]}}),
                ("sweep", {"scenario": {**JOB, "platform": {"taper": 2}}, "vary": {"ranks": [2]}}),
                ("run", JOB, "--set", "platform.taper=2")):
            self.assertIn("platform.taper does not apply",
                          self.refused(command, self.write("bad.yaml", keys), "-o", "x", *options))

    def test_the_healthy_case(self):
        tree = {"model": "fat-tree", "leaf_hosts": 2}
        self.run_sweep(base={"platform": tree})
        [healthy] = self.column("latency_mean_s")
        for key, others in (("slow_hosts", {"slow_factor": 2}),
                            ("reduced_links", {"reduced": "leaf-up", "reduced_to": 0.001})):
            self.run_sweep(base={"platform": {**tree, **others}}, vary={f"platform.{key}": [0, 2]})
            self.assertEqual([time == healthy for time in self.column("latency_mean_s")],
                             [True, False])


class Presets(Case):
    def test_a_preset_decides_what_applies(self):
        self.run_sweep(base={"platform": {"preset": "cray-xc", "groups": 4}, "placement": "random"},
                       vary={"platform.preset": PRESETS})
        self.assertEqual(self.column("network"), PRESETS)
        self.assert_notices("platform.groups is left out")

    def test_a_replaced_model_is_named(self):
        self.run_sweep(set={"platform.model": "fat-tree"}, vary={"platform.preset": PRESETS})
        self.assert_notices("fat-tree replaces the model aries of the preset cray-xc")
        self.assertRegex(self.text, "\ncray-xc, fat-tree ")
        self.assertRegex(self.refused("run", "microbench", "--set", "platform.preset=edr-fat-tree"),
                         "microbench.yaml:.*model: aries .*--platform")

    def test_the_preset_of_a_section_wins(self):
        for values in PRESETS, [{"preset": name} for name in PRESETS]:
            self.run_sweep(set={"platform.model": "fat-tree"}, vary={"platform": values})
            self.assertEqual(self.column("network"), PRESETS)
            self.assert_notices("platform.model has no effect")


class Release(Case):
    def test_false_labels_are_not_resumed(self):
        """Release 1.3.0 stored two runs of 1 KiB as 100MiB."""
        shutil.copytree(Path(__file__).with_name("release-1.3.0"), ".", dirs_exist_ok=True)
        note = "2 of 2 runs are from release 1.3.0"
        self.assertIn(note, commands.one_line(self.pcollsim("report", "out")))
        text = self.pcollsim("sweep", "sweep.yaml", "-o", "out")
        self.assertIn("4 runs, 4 to do", self.errors)
        self.assertNotIn(note, commands.one_line(text))
        self.assertEqual(set(zip(self.column("collective.bytes"), self.column("bytes"))),
                         {("100MiB", "104857600"), ("1KiB", "1024")})


if __name__ == "__main__":
    unittest.main()
