"""What Python's users write from habit either works, or gets a message with the cure."""
import os
import re
import sys
import unittest
from pathlib import Path
from unittest import mock

from package import JOB, Case, pcollsim, write_policy
from pcollsim._values import to_plain

SERVE = "from pcollsim.policy import serve\nserve(lambda past: None)\n"


def run_script(text):
    Path(write_policy("")).write_bytes(text.encode())
    return pcollsim.run(JOB, policy="policy.py")


class Habits(Case):
    def test_false_in_a_label(self):
        for policy in write_policy(SERVE), lambda past: None:
            with self.assertWarnsRegex(UserWarning, "'False', which is true.*patient=0"):
                pcollsim.run(JOB, set={"collective.policy": "mine patient=False"}, policy=policy)

    def test_the_home_directory(self):
        self.write("job.yaml", JOB)
        write_policy(SERVE)
        Path("values.csv").write_text("1\n2\n")
        delay = {"distribution": "empirical", "file": "~/values.csv", "unit": "1ms"}
        with mock.patch.dict(os.environ, HOME=os.getcwd()):
            for function, name in (pcollsim.run, "run"), (pcollsim.sweep, "sweep"):
                result = function("~/job.yaml", set={"workload.delay": delay},
                                  policy=Path("~/policy.py"), output=f"~/{name}")
                self.assertEqual(result.path, Path(name).absolute())

    def test_nearly_whole_numbers(self):
        self.assertEqual(pcollsim.run(JOB, set={"ranks": 7.999999999999999}).summary["ranks"], 8)
        for kept in 7.9999999999, 0.9999999999999999, 5e-324, 1e300, float("inf"):
            self.assertEqual(repr(to_plain(kept)), repr(kept))

    def test_a_failed_import_names_its_python(self):
        python = Path("python3").absolute()
        python.symlink_to(sys.executable)
        with mock.patch.dict(os.environ, PATH=f"/nowhere:{python.parent}:{os.defpath}"):
            for line, code in (("/usr/bin/env python3", "import not_installed"),
                               ("/usr/bin/env -S python3 -B", "from os import nothing"),
                               (python, r"raise ImportError('several\nlines')")):
                with self.fails(f"it ran in {re.escape(str(python))}, so install"):
                    run_script(f"#!{line}\n{code}\n")
            with self.fails("the Python that this program starts"):
                run_script("#!/bin/sh\npython3 -c 'import not_installed'\n")
            with self.fails('division by zero"$'):
                run_script(f"#!{python}\n1 / 0\n")

    def test_line_ends_of_windows(self):
        for line in "/usr/bin/env python3", sys.executable, f"{sys.executable} -B":
            with self.fails("expected Unix line ends"):
                run_script(f"#!{line}\r\n{SERVE}")
        run_script(f"#!/usr/bin/env -S {sys.executable} -B\r\n{SERVE}")


if __name__ == "__main__":
    unittest.main()
