"""Long runs show their progress. Each test waits for a line of a run that would not end soon."""
import os
import pty
import re
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

BUILD = Path(os.environ["PCS_BUILD"])
JOB = ("{format: 1, ranks: 64, steps: 5000000, collective: {kind: solo, bytes: 1MB},"
       " workload: {compute: {distribution: exponential, mean: 1ms}}, output: {trace: summary}}")
NOTE = r"pcollsim run: note: this will take .*\n"
FORECAST = r"\d+ s, \d+ % done, about [\d.]+ (s|min|h) remaining"


class Progress(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = directory.name
        Path(self.directory, "job.yaml").write_text(JOB)
        Path(self.directory, "sweep.yaml").write_text("{scenario: job.yaml, repeat: 3}")

    def watch(self, command, pattern, is_terminal=True):
        """Returns what the command has written to stderr when the pattern appears."""
        ours, theirs = pty.openpty() if is_terminal else os.pipe()
        process = subprocess.Popen(command, cwd=self.directory, stdout=subprocess.DEVNULL,
                                   stderr=theirs, start_new_session=True)
        os.close(theirs)
        text = ""
        try:
            while not re.search(pattern, text):
                more = os.read(ours, 4096).decode()
                self.assertTrue(more, text)
                text += more
        finally:
            os.killpg(process.pid, signal.SIGTERM)
            process.wait()
            os.close(ours)
        return text

    def pcollsim(self, words):
        return [BUILD / "pcollsim", *words.split()]


class Terminal(Progress):
    def test_a_terminal_gets_one_line_with_the_remaining_time(self):
        text = self.watch(self.pcollsim("run job.yaml"), "\rrunning, " + FORECAST)
        self.assertRegex(text, rf"^.*\r\x1b\[K{NOTE}[^\n]*\Z")


class Elsewhere(Progress):
    def test_a_single_step_shows_progress(self):
        self.watch(self.pcollsim("run job.yaml --set steps=1 --set ranks=8192"
                                 " --set collective.schedule=ring"), FORECAST)

    def test_a_sweep_counts_the_runs_under_way(self):
        self.watch(self.pcollsim("sweep sweep.yaml -o results"), "\r0 of 3 runs, " + FORECAST)

    def test_a_log_gets_whole_lines(self):
        text = self.watch(self.pcollsim("run job.yaml"), "\n.*\n", is_terminal=False)
        self.assertRegex(text, f"^{NOTE}progress: running, {FORECAST}\n$")

    def test_smpi_passes_its_progress_on(self):
        self.watch(self.pcollsim("run job.yaml --machine smpi"), FORECAST)

    def test_a_run_under_plain_smpirun(self):
        subprocess.run(self.pcollsim("platform aries --ranks 64 -o p.xml --hostfile hosts"),
                       cwd=self.directory, check=True)
        self.watch(["smpirun", "-np", "64", "-no-privatize", "-platform", "p.xml", "-hostfile",
                    "hosts", BUILD / "pcollsim-rank", "job.yaml", "-o", "result"], FORECAST)


if __name__ == "__main__":
    unittest.main()
