"""Writes the plots of a report, and draws only those that a test reads."""
import csv
import os
import subprocess
from xml.etree import ElementTree

from commands import PCOLLSIM, Case


def write_table(rows):
    with open("table.csv", "w", newline="") as file:
        writer = csv.DictWriter(file, rows[0])
        writer.writeheader()
        writer.writerows(rows)


class PlotCase(Case):
    def scripts(self, *operands):
        """Writes the scripts and their data, but no images. Returns the messages."""
        return subprocess.run([PCOLLSIM, "report", *operands, "--plots", "plots"], check=True,
                              capture_output=True, text=True,
                              env={**os.environ, "PATH": "/nonexistent"}).stderr

    def gnuplot(self, *arguments):
        result = subprocess.run(["gnuplot", *arguments], text=True, capture_output=True)
        self.assertEqual((result.returncode, result.stderr), (0, ""))
        return result.stdout

    def texts(self, name):
        """Draws a plot, which must be one column wide. Returns its texts."""
        self.gnuplot("-e", "formats='svg'", f"plots/{name}.gp")
        image = ElementTree.parse(f"plots/{name}.svg").getroot()
        self.assertEqual(image.get("width"), "460")
        return ["".join(text.itertext()).strip() for text in image.findall(".//{*}text")]
