"""A slow job names its time and its remedies. Such jobs are stopped once they have started."""
import os
import pty
import re
import signal
import subprocess
import sys
import unittest
from pathlib import Path
from unittest.mock import patch

from commands import PCOLLSIM, Case, lognormal

JOB = {"ranks": 64, "steps": 400000, "collective": {"kind": "sync", "bytes": "16MiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
ROUNDS = "--machine rounds"


def remedies(text):
    return re.findall(r"With (--.*?), ", text)


class Forecast(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)
        variables = patch.dict(os.environ, PCOLLSIM_MEMORY="64GiB",
                               PYTHONPATH=str(PCOLLSIM.parent / "python"))
        variables.start()
        self.addCleanup(variables.stop)

    def start(self, *command, until=r"\r(running|\d+ of)"):
        """Returns the messages up to the first line of progress."""
        ours, theirs = pty.openpty()
        text = ""
        with subprocess.Popen(command, stderr=theirs, start_new_session=True) as process:
            os.close(theirs)
            try:
                while not re.search(until, text):
                    text += os.read(ours, 4096).decode()
            finally:
                os.killpg(process.pid, signal.SIGINT)
        os.close(ours)
        return text

    def start_sweep(self, vary, *options):
        self.write("w.yaml", {"scenario": "job.yaml", "vary": vary, "repeat": 2})
        return self.start(PCOLLSIM, "sweep", "w.yaml", "-o", "w", "-j1", *options)

    def test_each_remedy_is_accepted(self):
        for options, expected in {
            "": [ROUNDS],
            "--machine smpi": ["--machine built-in", ROUNDS],
            "--machine smpi --set collective.kind=gossip": ["--machine built-in"],
            f"{ROUNDS} --set collective.buckets=8": ["--set output.trace=rounds"],
            "--set collective.buckets=64": [],  # It will be refused for its memory.
            "--set collective.kind=oktopk": ["--set platform.scale=256"],
            "--set collective.kind=oktopk --set platform.scale=256": [],
            "--set collective.kind=mpi": [],
            "--set barrier=true": [],
            "--set output.messages=true": [],
        }.items():
            with self.subTest(options):
                command = ["run", "job.yaml", *options.split()]
                self.assertRegex(self.pcollsim(*command, "--estimate"),
                                 r"\nprocessor time: roughly [\d.]{1,3} (min|h|days)\n")
                self.assertEqual(remedies(self.errors), expected)
                for remedy in expected:
                    self.pcollsim(*command, *remedy.split(), "--set=steps=2", "--force")
                    self.assertNotIn("will take", self.errors)

    def test_smpi_slows_down_with_the_square_of_scattered_ranks(self):
        def hours(ranks, placement):
            text = self.pcollsim("run", "job.yaml", "--estimate", "--machine=smpi",
                                 "--set=platform={preset: cray-xc, groups: 4}", "--set=steps=2560",
                                 f"--set=ranks={ranks}", f"--set=placement={placement}")
            number, unit = re.search(r"processor time: roughly (\S+) (min|h)\n", text).groups()
            return float(number) / (60 if unit == "min" else 1)

        self.assertGreater(hours(1024, "random"), 16 * hours(256, "random"))
        self.assertGreater(hours(1024, "random"), 4 * hours(1024, "block"))

    def test_a_refused_run_gets_no_note(self):
        Path("taken").write_text("")
        for options in ("-o taken", "--set ranks=4096", f"{ROUNDS} --set barrier=true",
                        "--machine smpi --set collective.bytes=4GiB"):
            self.assertNotIn("will take", self.refused("run", "job.yaml", *options.split()))

    def test_a_command_tells_once_and_only_of_written_files(self):
        text = self.start(PCOLLSIM, "run", "job.yaml", "--bracket", "-o", "both", until="% done")
        self.assertEqual(re.findall(r"(\S+) will take", text), ["this", "steps.csv"])
        self.assertIn("4.6 GB", text)
        text = self.start_sweep({"collective.kind": ["sync", "solo"]})
        self.assertEqual(re.findall(r"(\S+) will take", text), ["this"])
        self.assertEqual(remedies(text), [ROUNDS])

    def test_a_quiet_command_does_not_tell(self):
        for command in (["run", "job.yaml"],
                        ["sweep", self.write("w.yaml", {"scenario": "job.yaml"})]):
            # This policy ends the run as soon as it has started.
            words = [PCOLLSIM, *command, "--set=collective.kind=solo", "--set=collective.policy=p",
                     "--set=collective.sync_period=8", "--policy=/bin/false", "-o"]
            for more, tells in ((["loud"], True), (["quiet", "-q"], False)):
                text = subprocess.run(words + more, capture_output=True, text=True).stderr
                self.assertEqual("will take" in text, tells, text)

    def test_a_remedy_covers_the_whole_sweep(self):
        text = self.start_sweep({"collective.kind": ["sync", "gossip"]}, "--part=1/4")
        self.assertIn("this will take", text)
        self.assertEqual(remedies(text), [])
        text = self.start_sweep({"platform.scale": [16, 32]}, "--set=collective.kind=topka")
        self.assertEqual(remedies(text), [])

    def test_only_the_selected_runs_count(self):
        self.sweep(JOB, {"steps": [2, 400000]}, "--part=1/2")
        self.assertNotIn("will take", self.errors)

    def test_python_tells_at_the_start(self):
        text = self.start(sys.executable, "-c", "import pcollsim; pcollsim.run('job.yaml')",
                          until="\n")
        self.assertIn('With machine="rounds", ', text)

    def test_plain_smpirun_tells(self):
        line = self.pcollsim("run", "job.yaml", "--dry-run", "-o", "ready")
        text = self.start("sh", "-c", f"cd ready && {line}")
        self.assertEqual(remedies(text), ["--machine built-in", ROUNDS])

    def test_a_refusal_for_memory_names_a_scale_that_fits(self):
        os.environ["PCOLLSIM_MEMORY"] = "40MiB"
        command = ["run", "job.yaml", "--set=steps=2"]
        sparse = [*command, "--set=collective.kind=oktopk"]
        [scale] = re.findall(r"platform.scale: (\d+)", self.refused(*sparse))
        self.pcollsim(*sparse, f"--set=platform.scale={scale}")
        for other in ("collective.payload=real", "ranks=16384"):
            self.assertNotIn("platform.scale", self.refused(*command, "--set", other))


if __name__ == "__main__":
    unittest.main()
