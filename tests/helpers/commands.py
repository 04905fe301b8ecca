"""Runs pcollsim in a scratch directory, for the tests of reports, compare and schedules."""
import csv
import json
import os
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

PCOLLSIM = Path(os.environ["PCS_BUILD"], "pcollsim")
SOURCE = Path(os.environ["PCS_SOURCE"])

# Marks a case that the short form of its test leaves to test-integration.
costly = unittest.skipIf("PCS_QUICK" in os.environ, "it runs in test-integration")


def constant(value):
    return {"distribution": "constant", "value": value}


def lognormal(median, sigma):
    return {"distribution": "lognormal", "median": median, "sigma": sigma}


def read(path):
    with open(path) as file:
        return list(csv.DictReader(file))


def one_line(text):
    return " ".join(text.split())


def first_paragraph(text):
    return one_line(text.split("\n\n")[0])


def is_alive(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def wait_until(condition):
    """The limit is no measure of speed. It fails a test before a leaked process ends by itself."""
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.005)


class Case(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(directory.name)

    def _formatMessage(self, msg, standardMsg):
        """Shortens the lines of a failure, which can hold a whole page or picture."""
        lines = super()._formatMessage(msg, standardMsg).splitlines()
        return "\n".join(line if len(line) <= 2000 else f"{line[:1500]} [...] {line[-400:]}"
                         for line in lines)

    def pcollsim(self, *arguments):
        result = subprocess.run([PCOLLSIM, *arguments], text=True, capture_output=True)
        self.assertEqual(result.returncode, 0, result.stderr)
        self.errors = result.stderr
        return result.stdout

    def told(self, *arguments):
        """Returns the messages and the output of a command that succeeds, on one line."""
        output = self.pcollsim(*arguments)
        return one_line(self.errors + output)

    def refused(self, *arguments):
        """Returns the message with which pcollsim refuses the arguments as bad input."""
        result = subprocess.run([PCOLLSIM, *arguments], text=True, capture_output=True)
        self.assertEqual((result.returncode, result.stdout), (2, ""), result.stderr)
        return result.stderr

    def assert_near(self, actual, expected, tolerance=1e-3):
        """The tolerance is relative."""
        self.assertAlmostEqual(float(actual), expected, delta=tolerance * expected)

    def write_text(self, name, text):
        Path(name).write_text(text)
        return name

    def write(self, name, keys):
        return self.write_text(name, json.dumps({"format": 1, **keys}))

    def sweep(self, scenario, vary, *options, repeat=1, name="sweep"):
        """Returns the finding."""
        file = self.write(f"{name}.yaml", {"scenario": {"format": 1, **scenario}, "vary": vary,
                                           "repeat": repeat})
        return self.pcollsim("sweep", file, "-o", name, *options)

    def groups(self, metric, *operands):
        """Returns the rows of one metric for the groups of a report."""
        text = self.pcollsim("report", *operands, "--format", "csv")
        return [row for row in csv.DictReader(text.splitlines())
                if row["metric"] == metric and not row["run_id"]]

    def caveats(self, *operands):
        return {row["kind"]: row["caveats"].split() for row in self.groups("sim_time_s", *operands)}

    def value(self, metric, kind, *operands):
        [row] = [row for row in self.groups(metric, *operands) if row["kind"] == kind]
        return float(row["value"])
