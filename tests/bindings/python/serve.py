"""The module pcollsim.policy, as a policy file uses it."""
import contextlib
import io
import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

from package import JOB, PACKAGES, Case, pcollsim, steps, write_policy
from pcollsim.policy import Wait

os.environ.pop("PYTHONUNBUFFERED", None)
NOISY = """
import os, subprocess
print("before the import")
from pcollsim.policy import Wait, serve
print("flushed", flush=True)
print("x" * 100000)
os.write(1, b"descriptor\\n")

def decide(past):
    print("inside", end=" ")
    if past.round == 1:
        subprocess.run("echo subprocess; cat", shell=True)
    return Wait(3)

serve(decide)
"""


def python(code, text=""):
    return subprocess.run([sys.executable, "-B", "-c", code], input=text, text=True, check=True,
                          capture_output=True, env={**os.environ, "PYTHONPATH": str(PACKAGES)})


class Serve(Case):
    def test_stray_output_is_harmless_and_shown(self):
        Path("wrapper").write_text(f"#!/bin/sh\n'{os.path.abspath(write_policy(NOISY))}'\nexit\n")
        Path("wrapper").chmod(0o755)
        for policy, machine in ("policy.py", "smpi"), ("wrapper", "built-in"):
            with contextlib.redirect_stderr(io.StringIO()) as shown:
                run = pcollsim.run(JOB, policy=policy, machine=machine)
            for word in "before the import", "flushed", "descriptor", "inside", "subprocess":
                self.assertIn(word, shown.getvalue())
            fixed = pcollsim.run(JOB, set={"collective.arrivals": 3}, machine=machine)
            self.assertEqual(steps(run), steps(fixed))

    def test_an_exception_is_quoted_after_a_print(self):
        write_policy("from pcollsim.policy import *\n"
                     "serve(lambda past: print('seen') or Wait(2.5 if past.round == 2 else 1))")
        self.assertRegex(self.refused("run", self.write("job.yaml", JOB), "--policy", "policy.py",
                                      "--set", "collective.policy=a").splitlines()[-1],
                         "round 2: .*arrivals must be a whole number of at least 1, not 2.5")

    def test_an_import_elsewhere_is_light_and_keeps_the_output(self):
        modules = python("import sys, pcollsim.policy; print(*sys.modules)").stdout.split()
        self.assertIn("pcollsim.policy", modules)
        self.assertFalse({"subprocess", "pathlib", "csv", "tempfile"}.intersection(modules))

    def test_a_future_format(self):
        run = {"format": 2, "policy": "deadline f=0.3 k=-2 e=1e-3 m=nan t=a=b bare", "ranks": 4,
               "steps": 9, "seed": 1, "arrivals": 2, "new": 1}
        question = {"round": 3, "time_s": 1, "calls": [[1, 2, 0.5, 0.25, "new"]], "on_time": [1],
                    "loss": None, "new": 1}
        result = python("from pcollsim.policy import *\n"
                        "serve(lambda p: print(p.run.name, p.run.parameters, p.calls) or "
                        "Wait(2.0, 1e-5, 'first', range(3)))",
                        f"{json.dumps(run)}\n{json.dumps(question)}\n")
        self.assertEqual(result.stdout, "3,2,1e-05,first,0 1 2\n")
        self.assertEqual(result.stderr,
                         "deadline {'f': 0.3, 'k': -2, 'e': 0.001, 'm': 'nan', 't': 'a=b'} "
                         "[Call(rank=1, step=2, arrive_s=0.5, compute_s=0.25)]\n")

    def test_wrong_terms(self):
        self.assertEqual(Wait(ranks={2}, grace_s=0), (None, 0.0, None, (2,)))
        wrong = {"arrivals": [0, 2.5, "2", True, [1], float("nan")],
                 "grace_s": [-1, "1ms", float("nan"), float("inf")], "grace_from": ["last", 1],
                 "ranks": [[], 3, "01", [1, 1], [-1], [0.5], [True, False]]}
        for name, values in wrong.items():
            for value in values:
                with self.assertRaisesRegex((TypeError, ValueError), f"^Wait: .*{name}", msg=value):
                    Wait(**{name: value})


if __name__ == "__main__":
    unittest.main()
