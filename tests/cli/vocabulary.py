"""A word that pcollsim prints or documents is understood, or the user learns where it belongs."""
import re
import unittest

from commands import SOURCE, Case, constant, lognormal, one_line

JOB = {"ranks": 4, "steps": 24, "collective": {"kind": "majority", "bytes": 64},
       "platform": {"model": "fat-tree"}, "workload": {"compute": lognormal("10ms", 0.4)}}


def documented(page, heading):
    """Returns the names in the first column of the tables that have this heading."""
    text = (SOURCE / "docs/reference" / page).read_text()
    tables = "".join(re.findall(rf"(?m)^\| {heading} \|.*\n((?:\|.*\n)+)", text))
    names = re.findall("`(.*?)`", " ".join(re.findall(r"(?m)^\|(.*?)\|", tables)))
    assert names, page
    return names


class Info(Case):
    def test_metrics(self):
        self.sweep(JOB, {"collective.kind": ["sync", "majority"],
                         "collective.bytes": [64, 640, 6400]}, "--keep-runs")
        text = self.pcollsim("report", "sweep", "--detail", "--format=csv")
        printed = {re.sub(r"=\d+", "=0", row.split(",")[6]) for row in text.splitlines()[1:]}
        for word in {*printed, *documented("metrics.md", "metric"), "step time", "speedup"}:
            self.assertIn("(a metric", self.pcollsim("info", word), word)

    def test_caveats(self):
        listed = dict(line.split(None, 1) for line in self.pcollsim("info", "caveats").splitlines())
        self.assertEqual(set(listed), set(documented("caveats.md", "name")))
        for word, meaning in listed.items():
            self.assertIn(" ", meaning)
            self.assertIn(meaning, self.pcollsim("info", word))

    def test_sweep_files(self):
        keys = documented("sweep-files.md", "key")
        for word in [*keys, "from", "factor", "partition", "slurm.account"]:
            self.assertIn("a key of sweep files", self.pcollsim("info", word))
        for key in {*keys, "slurm.time"} - {"format"}:
            self.assertIn("top level of a sweep file",
                          self.refused("sweep", "first", "--list", "--set", f"{key}=5"))
        self.write("w.yaml", {"scenario": {**JOB, "repeat": 5}})
        self.assertIn("top level of a sweep file", self.refused("sweep", "w.yaml", "--list"))

    def test_a_shipped_scenario_as_the_base_of_a_sweep(self):
        self.write("w.yaml", {"scenario": "microbench", "vary": {"ranks": [2]}})
        self.assertIn("pcollsim run NAME -o DIR", self.refused("sweep", "w.yaml", "--list"))
        self.pcollsim("run", "microbench", "-o", "microbench")
        self.assertIn("ranks=2", self.pcollsim("sweep", "w.yaml", "--list"))


class Reports(Case):
    def test_by_takes_the_headings_of_the_table(self):
        vary = {"platform.taper": [1, 2], "collective.bytes": [64, 128],
                "workload.compute": [lognormal("1ms", 0.1), lognormal("1ms", 0.2)]}
        self.assertIn("taper, gradient, sigma", self.sweep(JOB, vary))
        for word, key in zip(["taper", "gradient", "sigma"], vary):
            self.assertEqual(self.pcollsim("report", "sweep", "--by", word),
                             self.pcollsim("report", "sweep", "--by", key))
        self.assertIn("no key aper", self.refused("report", "sweep", "--by=aper"))

    def test_an_ambiguous_ending_is_refused(self):
        self.sweep({**JOB, "workload": {"compute": constant("1ms"), "delay": constant("1ms")}},
                   {f"workload.{model}.value": ["1ms", "2ms"] for model in ("compute", "delay")})
        self.assertIn("workload.compute.value or workload.delay.value",
                      self.refused("report", "sweep", "--by=value"))
        self.pcollsim("report", "sweep", "--by=delay.value")

    def test_names_that_prevent_averaging(self):
        for name, keys in {"a": {"seed": 1}, "b": {"seed": 2}, "c": {"ranks": 8}}.items():
            self.pcollsim("run", self.write(f"{name}.yaml", {**JOB, **keys}), "-o", name)
        self.assertIn("add `--by kind`", one_line(self.pcollsim("report", "a", "b")))
        self.assertIn("Means over 2 runs", one_line(self.pcollsim("report", "a", "b", "--by=kind")))
        self.assertIn("the same `name`", one_line(self.pcollsim("report", "a", "b", "c")))
        self.assertNotIn("To average", one_line(self.pcollsim("report", "b", "c")))

    def test_sizes_keep_their_family_of_units(self):
        for i, sizes in enumerate(["32KB 256KB 4MB", "128KB 1024KB", "125KiB 250KiB",
                                   "64KiB 250KiB 1MiB", "64B 4KiB 1MB"]):
            text = self.sweep(JOB, {"collective.bytes": sizes.split()}, name=f"s{i}")
            labels = re.findall(r"(?m)^(\d+) (\w*B)  ", text)
            self.assertEqual(list(map("".join, labels)), sizes.split())

    def test_a_report_replaces_itself_whatever_its_headline(self):
        job = {**JOB, "collective": {"bytes": "4MB"}}
        schedules = {"collective.schedule": ["ring", "recursive-doubling"]}
        for name, (start, kinds, vary) in enumerate([
            ("solo (", ["solo"], schedules),
            ("Keep sync (", ["solo"], {**schedules, "workload.compute": [constant("1ms")]}),
            ("No other kind", ["solo"], {"collective.every": [24]}),
            (" leads in", ["solo", "pipe-sgd"],
             {"workload.compute": [constant("1ms"), lognormal("1s", 1)]}),
        ]):
            text = self.sweep(job, {"collective.kind": ["sync", *kinds], **vary}, name=f"s{name}")
            self.assertIn(start, text.splitlines()[0])
            for _ in range(2):
                self.pcollsim("report", f"s{name}", "-o", "report.txt")


if __name__ == "__main__":
    unittest.main()
