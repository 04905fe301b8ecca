"""What the tests of `pcollsim workload import` share: a made-up job, and checks of the command."""
import os
import pathlib
import random
import re
import shlex
import subprocess
import tempfile
import types
import unittest

DATA = pathlib.Path(__file__).resolve().parents[2] / "data" / "import"


def make_job(seed=1, ranks=4, steps=24, slow="data", scale=1):
    """One record per rank and step, in whole milliseconds. The last rank is slow in one phase."""
    rng = random.Random(seed)
    records, clock = [], 0
    for step in range(steps):
        row = []
        for rank in range(ranks):
            parts = {"data": rng.randint(4, 14), "fwd": rng.randint(85, 115),
                     "bwd": rng.randint(170, 230), "opt": rng.randint(20, 26)}
            if slow and rank == ranks - 1:
                parts[slow] += 180
            parts = {name: scale * ms for name, ms in parts.items()}
            row.append(types.SimpleNamespace(rank=rank, step=step, own=sum(parts.values()),
                                             loss=round(rng.uniform(1, 3), 4), **parts))
        whole = max(r.own for r in row) + 15 * scale
        clock += whole
        for r in row:
            r.whole, r.wait, r.compute, r.clock = whole, whole - r.own, r.own - r.data, clock
        records += row
    return records


def own_times(records):
    return {(r.rank, r.step): r.own / 1000 for r in records}


def read_trace(text):
    rows = (line.split(",") for line in text.splitlines()[1:])
    return {(int(rank), int(step)): float(seconds) for rank, step, seconds in rows}


def write(path, text, encoding="utf-8"):
    pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(path).write_bytes(text.encode(encoding))
    return path


def pcollsim(*arguments):
    return subprocess.run([os.environ["PCS_BUILD"] + "/pcollsim", *map(str, arguments)],
                          capture_output=True, encoding="utf-8", errors="replace", check=False)


def find_offers(message):
    """The options that a refusal names, ready to be passed."""
    pattern = r"--column '[^']*'|--times-are-compute|--step-column row|--rank-column file"
    return [shlex.split(option) for option in re.findall(pattern, " ".join(message.split()))]


class ImportCase(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        os.chdir(directory.name)

    def check_times(self, result, truth, tolerance=1e-9):
        self.assertEqual(result.returncode, 0, result.stderr)
        times = read_trace(result.stdout)
        self.assertTrue(times.keys() == truth.keys(), result.stderr)
        self.assertLessEqual(max(abs(times[k] - truth[k]) for k in truth), tolerance, result.stderr)

    def gives(self, truth, *arguments, says=None, tolerance=1e-9):
        """The import gives these times, and no warning unless `says` expects one."""
        with self.subTest(arguments):
            result = pcollsim("workload", "import", *arguments)
            self.check_times(result, truth, tolerance)
            self.assertRegex(result.stderr, says or ".")
            if "warning" not in (says or ""):
                self.assertNotIn("warning", result.stderr)

    def says(self, pattern, *arguments, code=0):
        with self.subTest(arguments):
            result = pcollsim("workload", "import", *arguments)
            self.assertEqual(result.returncode, code, result.stderr)
            self.assertRegex(result.stderr + result.stdout[:400], pattern)

    def refuses(self, pattern, *arguments):
        self.says(pattern, *arguments, code=2)

    def offers(self, truth, cause, *arguments, tolerance=1e-9):
        """The log is refused for this cause, and the first offer gives the true times."""
        with self.subTest(arguments):
            result = pcollsim("workload", "import", *arguments)
            self.assertEqual(result.returncode, 2, result.stderr)
            self.assertRegex(result.stderr, cause)
            self.gives(truth, *arguments, *find_offers(result.stderr)[0], tolerance=tolerance)
