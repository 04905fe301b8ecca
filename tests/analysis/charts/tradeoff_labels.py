"""The trade-off labels its points with the swept values, and joins those of each kind."""
import re
import unittest
from pathlib import Path

from commands import read
from plot_case import PlotCase

KIND = "collective.kind"
JOB = {"ranks": 16, "steps": 32, "collective": {"kind": "sync", "bytes": 64},
       "workload": {"compute": {"distribution": "exponential", "mean": "10ms"}}}


class Labels(PlotCase):
    def draw(self, vary, name):
        """Returns the labels of the points."""
        file = self.write(f"{name}.yaml", {"format": 2, "scenario": JOB, "vary": vary})
        self.pcollsim("sweep", file, "-o", name)
        self.scripts(name)
        self.script = Path("plots/tradeoff.gp").read_text("utf-8")
        self.rows = read("plots/tradeoff.csv")
        self.assertEqual({row["job"] for row in self.rows}, {"1"})
        return re.findall(r"""set label ['"](.*?)['"] at graph""", self.script)

    def curves(self):
        """Returns the speedups that gnuplot joins, for each kind."""
        definitions = self.script.split("\ndo for [format")[0]
        definitions = definitions.replace("ARG0", "'plots/tradeoff.gp'")
        found = []
        for number in re.findall(r"\(y_of\((\d+)\)\) with lines", self.script):
            Path("curve.gp").write_text(f"{definitions}\njob = 1; set table\n"
                                        f"plot csv using 3:(y_of({number}))\n", "utf-8")
            found.append([float(y) for y in re.findall(r"(?m)^\s*\S+\s+(\S+)\s+i$",
                                                       self.gnuplot("curve.gp"))])
        return found

    def test_a_key_of_the_rule_gives_one_curve_for_each_kind(self):
        for key, values in [("max_staleness", [1, 2, 4]), ("sync_period", [2, 4, 16]),
                            ("late", ["accumulate", "drop", "replace"])]:
            labels = self.draw({KIND: ["sync", "solo", "majority"], f"collective.{key}": values},
                               key)
            texts = self.texts("tradeoff")
            self.assertEqual(set(labels), {"sync", *map(str, values)})
            self.assertEqual(len(labels) < 7, "The other labels are in tradeoff.csv." in texts)
            self.assertEqual(f"The labels are values of {key}." in texts, key != "late")
            self.assertEqual(len(self.curves()), 2)
            for kind, curve in zip(["solo", "majority"], self.curves()):
                speedups = [float(row["speedup"]) for row in self.rows if row["series"] == kind]
                self.assertEqual(len(curve), 3)
                for drawn, speedup in zip(curve, speedups):
                    self.assert_near(drawn, speedup)

    def test_no_serial_number_looks_like_a_quorum(self):
        quorums = [2, 4, 8, 10, 12, 13, 14, 15]
        own = {KIND: ["sync", "quorum"], "collective.arrivals": quorums}
        self.assertCountEqual(self.draw(own, "one"), ["sync", *map(str, quorums)])
        sections = [{"kind": "quorum", "bytes": 64, "arrivals": n} for n in quorums]
        self.assertCountEqual(self.draw({"collective": [JOB["collective"], *sections]}, "sections"),
                              ["sync", *map(str, quorums)])

    def test_several_keys_get_no_bare_values_and_no_curve(self):
        bounds = {"collective.max_staleness": [1, 2, 4]}
        sections = [{"kind": "solo", "bytes": 64, key: n}
                    for key in ("max_staleness", "sync_period") for n in (2, 3, 4)]
        for number, vary in enumerate([
                {KIND: ["sync", "solo", "quorum"], "collective.arrivals": [2, 4, 8], **bounds},
                {KIND: ["sync", "solo"], "collective.late": ["accumulate", "replace"], **bounds},
                {"collective": [JOB["collective"], *sections]}]):
            labels = self.draw(vary, f"several-{number}")
            self.assertNotIn("The labels are values", self.script)
            self.assertEqual(self.curves(), [])
            names = {row["number"]: row["label"] for row in self.rows}
            key = re.findall(r"""set label ['"](.*?)['"] at screen""", self.script)
            explained = {one: other.replace("\\n", " ") for one, other in zip(key, key[1:])}
            self.assertEqual(len(set(labels)), len(labels))
            for label in labels:
                if label not in names.values():
                    self.assertEqual(explained[label], names[label])

    def test_a_value_has_the_colour_of_its_kind_and_is_never_cut(self):
        files = ["a, b.csv", "c = 1.csv"]
        for file, schedule in zip(files, ["ring", "recursive-doubling"]):
            self.write_text(file, self.pcollsim("schedule", schedule, "--ranks", "16"))
        labels = self.draw({KIND: ["sync", "solo", "majority"], "collective.max_staleness": [1, 8]},
                           "bounds")
        styles = re.findall(r"at graph .* textcolor linestyle (\d+)", self.script)
        series = {"sync": "1", "solo": "2", "majority": "3"}
        self.assertCountEqual(zip(labels, styles), [
            (row["collective.max_staleness"] or "sync", series[row["series"]])
            for row in self.rows])
        sections = [{"kind": "sync"}, *({"kind": "solo", "schedule_file": one} for one in files)]
        self.assertCountEqual(
            self.draw({"collective": [{**one, "bytes": "32MiB"} for one in sections]}, "files"),
            ["sync", *files])


unittest.main()
