"""The page of a report on several settings embeds the plots that --plots writes."""
import base64
import os
import re
import shutil
import signal
import subprocess
import unittest
from pathlib import Path
from xml.etree import ElementTree

from commands import PCOLLSIM, Case, lognormal

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "sync", "bytes": "1KiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
KINDS = {"collective.kind": ["sync", "solo"]}
needs_gnuplot = unittest.skipUnless(shutil.which("gnuplot"), "gnuplot is not installed")


def images(page):
    return [base64.b64decode(text, validate=True) for text in re.findall(
        r'<img alt="Plot: [^>]* src="data:image/(?:svg\+xml|png);base64,([^"]*)">', page)]


def without_plots(page):
    return re.sub(r"<h2>Plots</h2>.*?(?=<h2>|<details>)", "", page, flags=re.S)


class PageCase(Case):
    def setUp(self):
        super().setUp()
        for name in "tmp", "bin":
            Path(name).mkdir()

    def report(self, *arguments, **environment):
        """Also checks that no temporary file is left."""
        before = sorted(os.listdir())
        result = subprocess.run([PCOLLSIM, "report", "sweep", "--format", "html", *arguments],
                                env={**os.environ, "TMPDIR": "tmp", **environment}, text=True,
                                capture_output=True)
        self.assertEqual((os.listdir("tmp"), sorted(os.listdir())), ([], before))
        return result

    def page(self, *arguments, **environment):
        result = self.report(*arguments, **environment)
        self.assertEqual(result.returncode, 0, result.stderr)
        return result.stdout

    def replace_gnuplot(self, script):
        Path("bin/gnuplot").write_text(f"#!/bin/sh\n{script}\n")
        Path("bin/gnuplot").chmod(0o755)
        return str(Path("bin").resolve())

    def chosen(self, scenario, vary):
        """Returns the names of the plots on the page of a new sweep."""
        shutil.rmtree("sweep", ignore_errors=True)
        self.sweep(scenario, vary)
        page = self.page(PATH=self.replace_gnuplot('printf %s "${4%.gp}" > "${4%.gp}.svg"'))
        return b" ".join(images(page)).decode()


class Quick(PageCase):
    @needs_gnuplot
    def test_the_images_are_those_of_the_plots_and_names_stay_text(self):
        name = "<b>`id`&amp;.csv"
        Path(name).write_text("rank,step,seconds\n" + "".join(
            f"{rank},{step},0.0{1 + (rank + step) % 3}\n"
            for rank in range(5) for step in range(12)))
        shutil.copy(name, "plain.csv")
        self.sweep({**JOB, "workload": {"compute": {"distribution": "trace", "file": name}}},
                   {**KINDS, "workload.compute.file": [name, "plain.csv"], "ranks": [2, 3, 4, 5]})
        page = self.pcollsim("report", "sweep", "--format", "html", "--plots", "plots",
                             "--axis", "workload.compute.file")
        self.assertEqual(images(page), [Path(f"plots/{plot}.svg").read_bytes()
                                        for plot in ("tradeoff", "speedup-goodput", "staleness")])
        self.assertIn(name, "".join(ElementTree.fromstring(images(page)[1]).itertext()))
        self.assertEqual(self.page(), self.page())

    def test_the_page_says_why_it_has_no_plots(self):
        self.sweep(JOB, KINDS)
        whole = self.page(PATH=self.replace_gnuplot('echo x > "${4%.gp}.svg"'))
        failing = self.replace_gnuplot("echo no fonts >&2; exit 1")
        for environment, reason, message in [
                ({"PATH": "/nowhere"}, "gnuplot is not installed", "^$"),
                ({"PATH": failing}, "drawing them with gnuplot failed", "no fonts"),
                ({"TMPDIR": "missing"}, "drawing them with gnuplot failed", "set TMPDIR")]:
            result = self.report(**environment)
            self.assertEqual((result.returncode, images(result.stdout)), (0, []))
            self.assertIn(reason, result.stdout)
            self.assertRegex(result.stderr, message)
            self.assertEqual(without_plots(result.stdout), without_plots(whole))


class Long(PageCase):
    def test_the_plots_follow_what_is_compared(self):
        self.assertEqual(self.chosen(JOB, KINDS), "tradeoff speedup-goodput staleness")
        self.assertEqual(self.chosen({**JOB, "barrier": True}, KINDS),
                         "tradeoff speedup-latency staleness")
        self.assertEqual(self.chosen(JOB, {"ranks": [2, 4]}), "goodput")
        self.assertEqual(self.chosen(JOB, {"collective.kind": ["sync", "dense-ovlp"]}),
                         "step-time speedup-goodput")
        self.assertEqual(self.chosen(JOB, {"seed": [1, 2]}), "")
        training = {**JOB, "collective": {"kind": "sync"},
                    "train": {"model": "hyperplane", "dimensions": 4}}
        self.assertEqual(self.chosen(training, KINDS),
                         "tradeoff speedup-goodput staleness final-loss")

    def test_a_large_image_becomes_a_png(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        page = self.page(PATH=self.replace_gnuplot(
            "printf %200001s x > goodput.svg; printf small > goodput.png; : > goodput-page-2.png"))
        self.assertEqual(images(page), [b"small"])
        self.assertIn("data:image/png;", page)
        self.assertIn("the first panels", page)

    def test_too_many_settings_have_no_plots(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        header, row, _ = Path("sweep/results.csv").read_text().splitlines()
        columns, cells = header.split(","), row.split(",")
        rows = [",".join({"ranks": str(ranks), "run_id": f"{ranks:016x}"}.get(column, cell)
                         for column, cell in zip(columns, cells)) for ranks in range(2, 503)]
        Path("many.csv").write_text("\n".join([header, *rows, ""]))
        page = self.pcollsim("report", "many.csv", "--format", "html")
        self.assertIn("too many settings for plots", page)
        self.assertEqual(images(page), [])

    def test_an_interruption_leaves_nothing(self):
        self.sweep(JOB, KINDS)
        result = self.report("-o", "page.html", PATH=self.replace_gnuplot("kill -TERM $PPID"))
        self.assertEqual(result.returncode, -signal.SIGTERM)


if __name__ == "__main__":
    unittest.main()
