"""With its lead-in, a short run of oktopk sends what a long one settles at, at a bounded cost."""
import os
import re
import resource
import signal
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, constant, read, wait_until

RANKS, K = 8, 400
# The earlier steps have exact thresholds, so real ones must have them often to be comparable.
OFTEN = "--set=collective.tau_prime=8"
LENGTHS = 4_000_000, 400_000_000
# The elements, k, the gradients, and what all ranks send.
WORDS = [(70_001, 707, {"skew": 3}, 332436), (900_007, 611, {"skew": 6, "overlap": 0.5}, 277072)]


class LeadIn(Case):
    def words(self, steps, first, *options, **gradients):
        """Returns what a rank sends in a step from `first` on, without bookkeeping."""
        job = {"format": 2, "ranks": RANKS, "steps": steps, "gradients": gradients,
               "workload": {"compute": constant("1ms")},
               "collective": {"kind": "oktopk", "elements": 100 * K}}
        self.pcollsim("run", self.write("job.yaml", job), *options, "-o", "out", "--force")
        return sum(int(row["words_sent"]) for row in read("out/sparse.csv")
                   if row["phase"] in ("reduce", "balance", "allgather")
                   and int(row["step"]) >= first) / (steps - first) / RANKS

    def test_it_stands_for_steps_that_have_really_run(self):
        for gradients in {}, {"overlap": 0.5, "skew": 3}:
            with self.subTest(gradients):
                self.assertLess(self.words(16, 1, **gradients), 6 * K * (RANKS - 1) / RANKS)
                self.assert_near(self.words(16, 0, OFTEN, **gradients),
                                 self.words(80, 64, OFTEN, lead_in=0, **gradients), 0.1)

    def test_without_it_the_first_steps_exceed_the_bound(self):
        self.assertGreater(self.words(16, 1, lead_in=0), 6 * K * (RANKS - 1) / RANKS)

    def test_the_machines_agree(self):
        self.assertEqual(self.words(4, 1), self.words(4, 1, "--machine=smpi"))


def processor_s(pid):
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Costs(Case):
    ENDLESS = 2_000_000_000

    def job(self, elements=50_000, k=500, ranks=4, steps=4, **gradients):
        return self.write("job.yaml", {
            "format": 2, "ranks": ranks, "steps": steps, "gradients": gradients,
            "workload": {"compute": "1ms"},
            "collective": {"kind": "oktopk", "elements": elements, "density": k / elements}})

    def start(self, *arguments):
        """The kernel kills a lead-in that goes on, however loaded the machine is."""
        return subprocess.Popen(
            [PCOLLSIM, *arguments], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True,
            env={**os.environ, "ASAN_OPTIONS": os.getenv("ASAN_OPTIONS", "") + ":detect_leaks=0"},
            preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_CPU, (20, 20)))

    def peak_kib(self, job):
        with self.start("run", job, "-q", "-o", "out", "--force") as process:
            _, status, usage = os.wait4(process.pid, 0)
        self.assertEqual(status, 0)
        return usage.ru_maxrss

    def estimate(self, job):
        """Returns the MiB and the text of the time."""
        text = self.pcollsim("run", job, "--estimate")
        return float(re.search(r"(?m)^all +(\S+)", text)[1]), text.splitlines()[-1]

    def test_each_element_gets_its_earlier_value_once(self):
        """The words come from a version that finds the value and the bit by division."""
        for elements, k, gradients, words in WORDS:
            self.pcollsim("run", self.job(elements, k, 5, 24, **gradients), "-o", "out", "--force")
            self.assertEqual(sum(int(row["words_sent"]) for row in read("out/sparse.csv")), words)

    def test_memory_follows_k_and_not_the_vector(self):
        short, long = (self.peak_kib(self.job(elements, 1000)) for elements in LENGTHS)
        self.assertLess(long, 1.2 * short)
        short, long = (self.estimate(self.job(elements, 1000, 64))[0] for elements in LENGTHS)
        self.assert_near(long, short, 0.05)

    def test_the_estimate_counts_its_steps(self):
        """Even at 10 ns for each of the 64 entries that a rank draws, they take over an hour."""
        self.assertIn("less than 1 s", self.estimate(self.job())[1])
        self.assertRegex(self.estimate(self.job(lead_in=self.ENDLESS))[1], r"\d+ (h|hours|days)")

    def test_signals_stop_it(self):
        for number in signal.SIGINT, signal.SIGTERM:
            with self.start("run", self.job(lead_in=self.ENDLESS), "-o", "out") as process:
                wait_until(lambda: processor_s(process.pid) > 0.2)
                process.send_signal(number)
                self.assertEqual(process.wait(), 128 + number)
            self.assertFalse(Path("out/summary.csv").exists())

    def test_the_time_limit_stops_it(self):
        for machine in "built-in", "smpi":
            with self.start("sweep", self.job(lead_in=self.ENDLESS), "--repeat=1", "-o", machine,
                            "--machine", machine, "--time-limit=0.3s") as process:
                self.assertIn("time limit", process.stderr.read())
                self.assertEqual(process.wait(), 1)


unittest.main()
