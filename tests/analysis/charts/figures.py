"""report --plot, and what a reviewer would mark in any plot."""
import os
import re
import subprocess
import unittest
from pathlib import Path
from xml.etree import ElementTree

from commands import PCOLLSIM, costly, lognormal, read
from plot_case import PlotCase

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "solo", "bytes": "64KiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
STUDY = {"kind": ["sync", "majority", "solo"], "ranks": [2, 4, 8],
         "platform.preset": ["cray-xc", "edr-fat-tree"]}


def labels(file):
    """Returns each text of an SVG with its place."""
    found = []
    for group in ElementTree.parse(file).findall(".//{*}g[{*}text]"):
        place = re.match(r"translate\(([\d.]+),([\d.]+)\)", group.get("transform"))
        found.append(("".join(group.itertext()).strip(), float(place[1]), float(place[2])))
    return found


def markers(file):
    """Returns the shape, the place and the colour of each marker of an SVG."""
    return [(shape, float(x), float(y), colour) for shape, x, y, colour in re.findall(
        r"#gpPt(\d+)' transform='translate\(([\d.]+),([\d.]+)\).*?color='(rgb.*?)'",
        Path(file).read_text("utf-8"))]


class Figures(PlotCase):
    def figure(self, metric, *options):
        self.pcollsim("report", "sweep", "--plot", metric, "-o", "figure.svg", *options)
        return [text for text, _, _ in labels("figure.svg") if text]

    def test_the_points_are_the_figures_of_the_csv(self):
        self.sweep(JOB, STUDY, repeat=2)
        options = "--where", "kind=solo", "--axis", "ranks", "--lines", "preset"
        self.figure("speedup_goodput", *options)
        # The order in the file depends on the version of gnuplot, unlike that on the page.
        page = sorted((y, x, text) for text, x, y in labels("figure.svg") if text)
        self.assertEqual([text for _, _, text in page if not text[0].isdigit()],
                         ["cray-xc", "edr-fat-tree", "speedup of goodput (×)", "number of ranks"])
        self.assertIn('width="460"', Path("figure.svg").read_text("utf-8"))
        self.pcollsim("report", "sweep", "--where", "kind=solo", "-o", "wide.csv")
        expected = sorted(float(row["speedup_goodput"]) for row in read("wide.csv")
                          if row["kind"] == "solo")
        tics = [(float(text), y - 4.6) for text, x, y in labels("figure.svg")
                if x < 96 and text[:1].isdigit()]
        (low, bottom), (high, top) = tics[0], tics[-1]
        drawn = sorted(low + (high - low) * (y - bottom) / (top - bottom)
                       for _, _, y, _ in markers("figure.svg") if y > 30)
        self.assertEqual(len(drawn), 6)
        for value, wanted in zip(drawn, expected):
            self.assert_near(value, wanted, 5e-3)

    def test_the_other_keys_give_panels(self):
        self.sweep(JOB, STUDY)
        texts = self.figure("idle_fraction", "--lines", "preset")
        self.assertEqual([texts.count(text) for text in ("idle fraction", "solo", "cray-xc")],
                         [3, 1, 1])
        texts = self.figure("latency_p99_s", "--lines", "kind,preset")
        self.assertEqual([texts.count(text) for text in ("latency p99 (ms)", "solo, cray-xc")],
                         [1, 1])
        texts = self.figure("goodput", "--lines", "ranks", "--axis", "kind")
        self.assertEqual([texts.count(text) for text in ("ranks = 8", "solo", "cray-xc")],
                         [1, 2, 1])

    def test_settings_without_a_key_are_named(self):
        self.sweep(JOB, {"ranks": [4, 8], "platform.model": ["aries", "fat-tree"],
                         "taper": [1, 2]})
        texts = self.figure("goodput", "--lines", "taper")
        self.assertLessEqual({"aries", "fat-tree", "taper = 1", "taper = 2"}, set(texts))
        self.sweep(JOB, {"ranks": [4, 8], "kind": ["sync", "quorum"], "arrivals": [1, 2]})
        texts = self.figure("goodput", "--lines", "arrivals")
        self.assertLessEqual({"sync", "quorum", "arrivals = 1", "arrivals = not set"}, set(texts))
        texts = self.figure("speedup_goodput", "--lines", "kind")
        self.assertEqual([texts.count(text) for text in ("quorum", "number of ranks")], [1, 2])

    def test_a_kind_without_the_key_of_the_axis_has_its_own_lines(self):
        for arrivals in [1, 2, 3], [1, "50%"]:
            self.sweep(JOB, {"ranks": [4, 8], "kind": ["sync", "quorum"], "arrivals": arrivals})
            options = "--axis=arrivals", "--lines=ranks"
            self.assertLessEqual({"sync, ranks = 4", "quorum, ranks = 8"},
                                 set(self.figure("goodput", *options)))
            self.pcollsim("report", "sweep", "--plots", f"plots-{len(arrivals)}", *options)
            points = read(f"plots-{len(arrivals)}/step-time.csv")
            self.assertEqual(len({point["value"] for point in points}),
                             len({run["step_time_s"] for run in read("sweep/results.csv")}))

    def test_a_mean_without_the_runs_that_missed_the_target_is_marked(self):
        train = {"model": "hyperplane", "dimensions": 16, "rate": 0.05}
        job = {**JOB, "collective": {"kind": "sync"}, "train": train}
        self.sweep(job, {}, repeat=3)
        losses = sorted(float(row["loss_final"]) for row in read("sweep/results.csv"))
        for target, is_marked in ((losses[0] + losses[2]) / 2, True), (2 * losses[2], False):
            self.sweep(job, {"target_loss": [target]}, repeat=3)
            self.assertEqual("voided by a caveat" in self.figure("time_to_target_s"), is_marked)
            self.assertEqual(Path("figure.svg").read_text("utf-8").count("#gpPt1' tr"),
                             2 * is_marked)

    def test_a_period_of_never_is_joined_to_no_other(self):
        for periods, has_line in ([0, 2, 8], False), ([1, 2, 8], True):
            self.sweep(JOB, {"sync_period": periods})
            self.figure("goodput")
            self.assertEqual(bool(markers("figure.svg")), has_line)

    def test_long_names_fit_one_column(self):
        self.sweep(JOB, {"platform.preset": ["cray-xc", "edr-fat-tree", "hdr-fat-tree",
                                             "ethernet-leaf-spine", "daint-like"]})
        self.figure("goodput")
        self.assertIn('width="460"', Path("figure.svg").read_text("utf-8"))

    @costly
    def test_every_metric_can_be_drawn(self):
        train = {"model": "hyperplane", "dimensions": 16, "target_loss": 1e9}
        self.sweep({**JOB, "collective": {"kind": "solo", "sync_period": 2}, "train": train},
                   {"kind": ["sync", "solo"]}, "--keep-runs", repeat=2)
        choices = self.refused("report", "sweep", "--plot", "x", "-o", "x.svg")
        names = choices.split("expected one of ")[1].replace(",", "").split()
        self.pcollsim("report", "sweep", "--format", "csv", "-o", "tidy.csv")
        self.assertEqual(set(names),
                         {row["metric"] for row in read("tidy.csv") if not row["run_id"]})
        for name in names:
            self.assertIn("solo", self.figure(name))

    def test_settings_without_the_metric_are_counted(self):
        self.sweep(JOB, {"kind": ["sync", "topka"]})
        self.figure("words_per_step")
        self.assertIn("leaves out 1 of 2 settings", self.errors)

    def test_a_refusal_writes_nothing(self):
        self.sweep(JOB, {**STUDY, "bytes": [64, 128, 256]})
        before = set(os.listdir())
        for options, cause in (
                ("--plot godput -o a.pdf --plots all", "expected one of .* goodput"),
                ("--plot goodput --axis rank -o a.pdf", "expected one of .* ranks"),
                ("--plot goodput --lines kind,net -o a.pdf", "expected one of .*platform.preset"),
                ("--plot goodput --axis ranks --lines ranks -o a.pdf", "both name ranks"),
                ("--plot goodput --axis preset --lines seed -o a.pdf", "do not vary"),
                ("--plot goodput -o a.eps", "FILE.pdf, FILE.svg or FILE.png"),
                ("--plot goodput", "FILE.pdf"), ("--lines kind", "needs --plots or --plot"),
                ("-o a.png", "add --plot METRIC")):
            self.assertRegex(self.refused("report", "sweep", *options.split()), cause)
        self.assertEqual(set(os.listdir()), before)

    def test_too_many_panels_are_refused(self):
        self.sweep(JOB, {"ranks": [2, 3], "steps": [4, 5], "bytes": list(range(4, 56, 4))})
        self.assertIn("13 panels", self.refused("report", "sweep", "--plot=goodput", "--axis=ranks",
                                                "--lines=steps", "-o", "a.pdf"))

    def test_only_a_figure_is_replaced(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        for name, start in ("a.pdf", b"%PDF"), ("a.svg", b"<?xml"), ("a.PNG", b"\x89PNG"):
            for _ in range(2):
                self.pcollsim("report", "sweep", "--plot", "goodput", "-o", name)
            self.assertTrue(Path(name).read_bytes().startswith(start))
        Path("paper.pdf").write_bytes(b"%PDF-1.5\n%\xd0\xd4\xc5\xd8\n")
        self.assertIn("will not replace",
                      self.refused("report", "sweep", "--plot", "goodput", "-o", "paper.pdf"))

    def test_without_gnuplot(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        result = subprocess.run([PCOLLSIM, "report", "sweep", "--plot=goodput", "-o", "a.pdf"],
                                env={**os.environ, "PATH": "/nonexistent"}, capture_output=True)
        self.assertEqual((result.returncode, Path("a.pdf").exists()), (1, False))
        self.assertIn(b"needs gnuplot", result.stderr)

    def test_values_beside_zero_are_spread(self):
        times = ["0", "0.1", "0.5", "1", "5", "60"]
        self.sweep(JOB, {"grace": [f"{time}s" for time in times]})
        self.assertIn("//", self.figure("goodput"))
        places = [x for _, x, y, _ in markers("figure.svg") if y > 30]
        self.assertGreater(min(b - a for a, b in zip(places, places[1:])), 25)
        self.assertEqual([(text, round(x)) for text, x, y in labels("figure.svg")
                          if x > 96 and text in times], list(zip(times, map(round, places))))
        self.sweep(JOB, {"max_staleness": [0, 1, 2, 4]})
        self.assertNotIn("//", self.figure("goodput"))

    def test_rates_keep_their_units(self):
        for rates in ["100Mbps", "1Gbps", "100Gbps"], ["1GBps", "12.5GBps"]:
            self.sweep(JOB, {"link_bandwidth": rates})
            self.assertLessEqual({*rates, "link bandwidth"}, set(self.figure("step_time_s")))

    def test_the_lines_of_one_kind_differ_in_hue_and_marker(self):
        schedules = ["ring", "rabenseifner", "recursive-doubling", "swing"]
        self.sweep(JOB, {"kind": ["sync", "solo"], "ranks": [2, 4], "schedule": schedules})
        self.figure("speedup_goodput", "--lines", "kind,schedule")
        looks = {(shape, colour) for shape, _, _, colour in markers("figure.svg")}
        palette = {"rgb(  0, 158, 115)", "rgb(213,  94,   0)", "rgb(230, 159,   0)",
                   "rgb(204, 121, 167)"}
        self.assertEqual((len(looks), len(dict(looks)), set(dict(looks).values())), (4, 4, palette))

    def test_empty_plots_are_skipped(self):
        empty = {"staleness.gp", "tradeoff.gp", "staleness-distribution.gp", "staleness-1.gp",
                 "staleness-ranks-1.gp"}
        for kind, expected in ("solo", empty), ("mpi", set()):
            for name in kind, "sync":
                self.pcollsim("run", self.write("job.yaml", JOB), f"--set=kind={name}", "-o", name,
                              "--force")
            self.scripts(kind, "sync")
            self.assertEqual(empty & set(os.listdir("plots")), expected)
            self.assertIn("speedup-goodput.gp", os.listdir("plots"))

    def test_the_page_has_its_plots_before_a_long_table(self):
        self.sweep(JOB, STUDY)
        for options, are_first in ([], True), (["--where=ranks=2"], False):
            page = self.pcollsim("report", "sweep", "--format=html", *options)
            self.assertEqual(page.rindex("<img") < page.index("<table"), are_first)


if __name__ == "__main__":
    unittest.main()
