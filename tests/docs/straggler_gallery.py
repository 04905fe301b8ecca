"""docs/guides/delays.md shows the runs of the sweep `stragglers`, and their results.

documents.sh runs this in the folder in which it has run the page's commands. PCS_UPDATE_GOLDEN=1
first copies the table and the pictures from there into the manual.
"""
import csv
import os
import re
import shutil
import subprocess
import textwrap
import unittest
from pathlib import Path

PCOLLSIM = Path(os.environ["PCS_BUILD"], "pcollsim")
PAGE = Path(os.environ["PCS_SOURCE"], "docs/guides/delays.md")
GALLERY = Path("gallery")
TABLE = re.compile(r"(?:^\|.*\n)+", re.M)
CAUSE = re.compile(r"^```yaml\n(.*?)^```\n\n!\[[^\n]*\]\(../images/straggler-([\w-]+)\.png\)",
                   re.M | re.S)


def read(path):
    with open(path) as file:
        return list(csv.DictReader(file))


def update_manual():
    table = (GALLERY / "table.md").read_text()
    PAGE.write_text(TABLE.sub(lambda _: table, PAGE.read_text("utf-8")), "utf-8")
    for picture in GALLERY.glob("*.png"):
        shutil.copy(picture, PAGE.parents[1] / "images")


class Gallery(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.page = PAGE.read_text("utf-8")

    def run_id(self, name, delay):
        """A run's id is the hash of its whole scenario."""
        scenario = Path("job.yaml").read_text() + textwrap.indent(delay, "  ")
        Path(f"{name}.yaml").write_text(scenario)
        subprocess.run([PCOLLSIM, "run", f"{name}.yaml", "-o", name, "--force"],
                       check=True, stdout=subprocess.DEVNULL)
        return read(f"{name}/summary.csv")[0]["run_id"]

    def test_the_yaml_is_that_of_the_sweep(self):
        shown = [(name, self.run_id(name, delay)) for delay, name in CAUSE.findall(self.page)]
        swept = [(run["name"], run["run_id"]) for run in read(GALLERY / "results.csv")
                 if (run["kind"], run["seed"]) == ("sync", "1")]
        self.assertEqual(shown, swept)

    def test_each_picture_is_drawn(self):
        self.assertCountEqual(re.findall(r"images/(straggler-[\w.-]+)", self.page),
                              [picture.name for picture in GALLERY.glob("*.png")])
        for picture in *GALLERY.glob("*.png"), Path("own.png"):
            self.assertEqual(picture.read_bytes()[1:4], b"PNG")

    def test_steps_of_several_buckets_are_not_drawn(self):
        Path("buckets.csv").write_text("rank,step,bucket,compute_s\n0,0,0,1\n0,0,1,0.5\n")
        script = PAGE.parents[2] / "analysis/plots/compute_times.gp"
        result = subprocess.run(["gnuplot", "-c", script, "buckets.csv", "buckets"], text=True,
                                capture_output=True)
        self.assertEqual(result.returncode, 1)
        self.assertIn("several buckets", result.stderr)

    def test_the_table_has_the_results(self):
        self.assertEqual(TABLE.search(self.page)[0], (GALLERY / "table.md").read_text(),
                         "PCS_UPDATE_GOLDEN=1 rewrites the table")

    def test_the_gains_are_ordered_as_the_text_says(self):
        solo = dict(re.findall(r"^\| \[([\w-]+)\].*\| (\S+) % [^|]*\|$", self.page, re.M))
        small, between, large = ([float(solo[name]) for name in names.split()] for names in (
            "unequal-hardware late-slowdown checkpoint", "thermal-drift file-system",
            "input-lengths rare-stalls slow-node"))
        self.assertLess(max(small), min(between))
        self.assertLess(max(between), min(large))

    def test_the_report_names_every_cause(self):
        report = subprocess.check_output([PCOLLSIM, "report", GALLERY], text=True)
        for _, name in CAUSE.findall(self.page):
            self.assertRegex(report, rf"\nsync, {name} +\d+ ms .*(\n\w+, {name} +\d+ ms .*){{2}}\n")
        self.assertNotIn("Caveat", report)


if __name__ == "__main__":
    if os.environ.get("PCS_UPDATE_GOLDEN"):
        update_manual()
    unittest.main()
