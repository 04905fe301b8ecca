"""The contributors' command for one case of a Python test works without CTest's variables."""
import os
import re
import subprocess
import unittest
from pathlib import Path

import commands


class OneCase(commands.Case):
    def test_the_command_also_runs_a_case_that_needs_smpirun(self):
        page = (commands.SOURCE / "tests/README.md").read_text()
        [line] = re.findall(r"one case of a Python test \| `(.*)` \|", page)
        for entry in commands.SOURCE.iterdir():
            Path(entry.name).symlink_to(entry)
        Path("build").unlink(missing_ok=True)
        Path("build").symlink_to(commands.PCOLLSIM.parent)
        variables = {name: value for name, value in os.environ.items()
                     if not name.startswith(("PCS_", "PYTHON"))}
        variables["PATH"] += f":{Path(os.environ['PCS_SMPIRUN']).parent}"
        done = subprocess.run(line, shell=True, text=True, capture_output=True,
                              env={**variables, "PYTHONDONTWRITEBYTECODE": "1"})
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("Ran 1 test", done.stderr)


if __name__ == "__main__":
    unittest.main()
