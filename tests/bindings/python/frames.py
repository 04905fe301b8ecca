"""The DataFrames, NumPy's values, and the code of docs/guides/python.md."""
import re
import unittest

import numpy
from package import JOB, SOURCE, Case, pcollsim, read, write_policy
from pcollsim.policy import Wait


class Frames(Case):
    def test_the_tables_of_a_run_keep_every_digit(self):
        run = pcollsim.run("hyperplane-train", set={"steps": 32, "collective.kind": "solo"},
                           policy=lambda past: Wait(1, ranks=[3]))
        for name in "steps", "rounds", "decisions", "training":
            frame, rows = getattr(run, name), read(run.path / f"{name}.csv")
            self.assertEqual(list(frame), list(rows[0]))
            for column in frame.filter(regex="_s$"):
                self.assertEqual(list(frame[column]), [float(row[column]) for row in rows])
        self.assertEqual(set(run.decisions["ranks"]), {"3"})
        self.assertTrue(run.steps["loss"].isna().any())

    def test_text_stays_text(self):
        for names in ["1e5", "007"], ["NA", "nan"]:
            sweep = pcollsim.sweep(JOB, vary={"name": names})
            self.assertEqual(list(sweep.runs["name"]), names)
            self.assertEqual(set(sweep.settings["name"]), set(names))
            self.assertEqual(list(sweep.runs["caveats"]), ["", ""])
        from pcollsim._tables import read_frame
        frame = read_frame(b"run_id,network\n0000000000000012,'=a\n12e4000000000000,\n")
        self.assertEqual(frame.values.tolist(),
                         [["0000000000000012", "=a"], ["12e4000000000000", ""]])

    def test_the_settings_are_the_wide_table(self):
        sweep = pcollsim.sweep(JOB, vary={"collective.kind": ["sync", "solo"]}, repeat=3,
                               output="out")
        self.pcollsim("report", "out", "--format", "wide", "-o", "wide.csv")
        pcollsim.sweep(JOB, output="out")
        self.assertEqual(len(sweep.runs), 6)
        self.assertEqual(list(sweep.settings["speedup_goodput"]),
                         [float(row["speedup_goodput"]) for row in read("wide.csv")])

    def test_a_report_selects_settings_and_writes_files(self):
        sweep = pcollsim.sweep(JOB, vary={"collective.kind": ["sync", "solo", "majority"],
                                          "ranks": [2, 4]})
        table = pcollsim.report(sweep, where={"kind": "solo", "ranks": numpy.array([4])},
                                output="table.csv")
        self.assertEqual(table[["kind", "ranks"]].values.tolist(), [["sync", 4], ["solo", 4]])
        self.assertEqual([float(row["staleness_p99"]) for row in read("table.csv")],
                         list(table["staleness_p99"]))
        with self.assertRaisesRegex(pcollsim.Error, "--keep-runs"):
            pcollsim.report(sweep.path, warmup=2)

    def test_a_figure_and_a_table_of_a_sweep_over_endings(self):
        sweep = pcollsim.sweep(JOB, vary={"kind": ["sync", "solo"], "bytes": [64, 128]},
                               zip={"reduce": ["1ns", "2ns"]}, set={"take": "1ns"})
        self.assertLessEqual({"collective.bytes", "costs.reduce"}, set(sweep.runs))
        pcollsim.report(sweep, plot="goodput", axis="bytes", lines=["kind", "reduce"],
                        output="goodput.svg")
        pcollsim.report(sweep, output="table.tex")
        with open("goodput.svg") as figure, open("table.tex") as table:
            self.assertIn("solo, reduce = 2ns", figure.read())
            self.assertIn("\\toprule", table.read())
        with self.assertRaisesRegex(pcollsim.Error, "expected one of .*goodput"):
            pcollsim.report(sweep, plot="godput", output="other.svg")

    def test_a_report_takes_any_baseline(self):
        sweep = pcollsim.sweep(JOB, vary={"collective.kind": ["sync", "solo"], "ranks": [2, 4]})
        for baseline, column, value in (({"ranks": numpy.int64(4)}, "ranks", 4),
                                        ("ranks=2", "ranks", 2), ("solo", "kind", "solo")):
            table = pcollsim.report(sweep, baseline=baseline)
            self.assertEqual(list(table["speedup_goodput"] == 1), list(table[column] == value))
        with self.assertRaisesRegex(pcollsim.Error, "2 or 4"):
            pcollsim.report(sweep, baseline={"ranks": 8})

    def test_a_policy_without_a_label_is_compared_with_sync(self):
        policy = write_policy("from pcollsim.policy import *\nserve(lambda past: Wait(1))")
        kinds = (kind for kind in ("sync", "quorum"))
        settings = pcollsim.sweep(JOB, vary={"collective.kind": kinds}, policy=policy).settings
        self.assertEqual(settings["collective.policy"][1], "python")
        self.assertGreater(settings["speedup_goodput"][1], 1)

    def test_values_of_numpy(self):
        sweep = pcollsim.sweep(JOB, repeat=numpy.int64(2), set={"barrier": numpy.bool_(True)}, zip={
            "ranks": numpy.linspace(4, 8, 2), "collective.kind": numpy.array(["sync", "solo"]),
            "workload.compute.sigma": numpy.array([0.1, 1e-5], "float32")})
        self.assertEqual(sweep.runs[["ranks", "kind", "workload.compute.sigma"]].values.tolist(),
                         [[4, "sync", 0.1]] * 2 + [[8, "solo", 1e-5]] * 2)
        wait = Wait(numpy.ceil(1.5), numpy.float32(0.5), ranks=numpy.arange(2))
        self.assertEqual(repr(wait), "Wait(arrivals=2, grace_s=0.5, grace_from=None, ranks=(0, 1))")
        with self.assertRaisesRegex(TypeError, "ranks must be a number"):
            Wait(ranks=numpy.arange(2) > 0)

    def test_the_manual(self):
        blocks = re.findall(r"^```python\n(.*?)^```",
                            (SOURCE / "docs/guides/python.md").read_text(), re.M | re.S)
        names = {}
        for block in blocks:
            exec(block, names)
        self.assertEqual(len(names["sweep"].settings), 4)
        self.assertEqual(names["run"].decisions["arrivals"].max(), 16)
        self.assertEqual(list(names["large"]["kind"]), ["sync", "solo"])


if __name__ == "__main__":
    unittest.main()
