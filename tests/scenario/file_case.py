"""Runs the program on files in a temporary directory."""
import os
import pathlib
import subprocess
import tempfile
import unittest


class CommandCase(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        os.chdir(directory.name)

    def write(self, name, text):
        pathlib.Path(name).write_text(text)
        return name

    def call(self, *arguments, code=0):
        """Returns all that the command printed, on one line."""
        result = subprocess.run([os.environ["PCS_BUILD"] + "/pcollsim", *arguments],
                                capture_output=True, encoding="utf-8", check=False)
        self.assertEqual(result.returncode, code, result.stderr)
        return " ".join((result.stderr + result.stdout).split())
