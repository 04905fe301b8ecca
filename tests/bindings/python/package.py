"""Imports the package of the build tree, and gives each test its own temporary directory."""
import json
import os
import sys
import tempfile
import warnings
from pathlib import Path
from unittest import mock

PACKAGES = Path(os.environ["PCS_BUILD"], "python")
sys.path[:0] = [str(PACKAGES), str(Path(__file__).parents[2] / "helpers")]

import commands  # noqa: E402
import pcollsim  # noqa: E402

read, SOURCE = commands.read, commands.SOURCE
JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "quorum", "arrivals": 2, "bytes": 64},
       "workload": {"compute": commands.lognormal("10ms", 0.3)}}


def write_policy(text, name="policy.py"):
    Path(name).write_text(f"#!{sys.executable} -B\n{text}")
    Path(name).chmod(0o755)
    return name


def steps(run):
    return (run.path / "steps.csv").read_bytes()


class Case(commands.Case):
    def setUp(self):
        super().setUp()
        self.temporary = Path("it's temporary").absolute()
        self.temporary.mkdir()
        for patch in (mock.patch.object(tempfile, "tempdir", str(self.temporary)),
                      warnings.catch_warnings()):
            patch.__enter__()
            self.addCleanup(patch.__exit__, None, None, None)
        warnings.simplefilter("ignore", UserWarning)

    def write(self, name, keys):
        """Like a dictionary, the file has only the format that it states."""
        return self.write_text(name, json.dumps(keys))

    def fails(self, pattern):
        return self.assertRaisesRegex(pcollsim.Error, pattern)

    def assert_nothing_is_left(self):
        self.assertEqual(list(self.temporary.iterdir()), [])
        self.assertEqual(list(Path().glob("out*")), [])
        with self.assertRaises(ChildProcessError):
            os.waitpid(-1, os.WNOHANG)
