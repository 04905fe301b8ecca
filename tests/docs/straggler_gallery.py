"""docs/guides/delays.md shows the results of the sweep `stragglers`, and one of its runs.

documents.sh runs this in the folder in which it has run the page's commands. PCS_UPDATE_GOLDEN=1
first copies the table and the picture from there into the manual.
"""
import csv
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

PCOLLSIM = Path(os.environ["PCS_BUILD"], "pcollsim")
PAGE = Path(os.environ["PCS_SOURCE"], "docs/guides/delays.md")
GALLERY = Path("gallery")
TABLE = re.compile(r"(?:^\|.*\n)+", re.M)
PICTURE = "straggler-file-system.png"


def causes():
    with open(GALLERY / "results.csv") as file:
        return {run["name"] for run in csv.DictReader(file)}


def update_manual():
    table = (GALLERY / "table.md").read_text()
    PAGE.write_text(TABLE.sub(lambda _: table, PAGE.read_text("utf-8")), "utf-8")
    shutil.copy(GALLERY / PICTURE, PAGE.parents[1] / "images")


class Gallery(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.page = PAGE.read_text("utf-8")

    def test_the_example_is_the_run_in_the_picture(self):
        self.assertIn(f"images/{PICTURE}", self.page)
        self.assertEqual(Path("own.png").read_bytes(), (GALLERY / PICTURE).read_bytes())

    def test_each_cause_is_drawn(self):
        for name in causes():
            self.assertEqual((GALLERY / f"straggler-{name}.png").read_bytes()[1:4], b"PNG")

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
        solo = dict(re.findall(r"^\| ([\w-]+) .*\| (\S+) % [^|]*\|$", self.page, re.M))
        small, between, large = ([float(solo[name]) for name in names.split()] for names in (
            "unequal-hardware late-slowdown checkpoint", "thermal-drift file-system",
            "input-lengths rare-stalls slow-node"))
        self.assertLess(max(small), min(between))
        self.assertLess(max(between), min(large))

    def test_the_report_names_every_cause(self):
        report = subprocess.check_output([PCOLLSIM, "report", GALLERY], text=True)
        for name in causes():
            self.assertRegex(report, rf"\nsync, {name} +\d+ ms .*(\n\w+, {name} +\d+ ms .*){{2}}\n")
        self.assertNotIn("Caveat", report)


if __name__ == "__main__":
    if os.environ.get("PCS_UPDATE_GOLDEN"):
        update_manual()
    unittest.main()
