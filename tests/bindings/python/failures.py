"""An interruption or a crash leaves no process and no result, on each machine."""
import os
import signal
import subprocess
import sys
import threading
import time
import unittest
from pathlib import Path
from unittest import mock

from package import JOB, PACKAGES, Case, pcollsim, read, write_policy
from pcollsim.policy import Wait

MACHINES = "built-in", "smpi", "rounds"


class Failures(Case):
    def setUp(self):
        super().setUp()
        self.mark = f"PCS_TEST_MARK={os.getcwd()}\0".encode()
        patch = mock.patch.dict(os.environ, PCS_TEST_MARK=os.getcwd())
        patch.start()
        self.addCleanup(patch.stop)
        self.addCleanup(signal.signal, signal.SIGINT,
                        signal.signal(signal.SIGINT, signal.default_int_handler))

    def processes(self):
        """Maps the ids of the processes that this test has started to their names."""
        found = {}
        for process in Path("/proc").glob("[0-9]*"):
            try:
                if self.mark in (process / "environ").read_bytes():
                    found[int(process.name)] = (process / "comm").read_text().strip()
            except OSError:
                pass
        return found

    def wait_until_all_have_ended(self):
        """A process that stays makes the test time out."""
        while self.processes():
            time.sleep(0.01)

    def test_an_interruption_in_the_function(self):
        def interrupt(past):
            if past.round == 3:
                self.assertIn("cat", self.processes().values())
                raise KeyboardInterrupt

        for machine in MACHINES:
            with self.assertRaises(KeyboardInterrupt):
                pcollsim.run(JOB, policy=interrupt, machine=machine, output="out")
            self.assert_nothing_is_left()
            self.wait_until_all_have_ended()

    def test_an_interruption_while_waiting(self):
        """A notebook signals its kernel, and a terminal the whole process group."""
        write_policy(f"import time\nopen({os.path.abspath('ready')!r}, 'w')\ntime.sleep(3600)")
        for machine in MACHINES:
            for function, whole_group in (pcollsim.run, False), (pcollsim.run, True), \
                    (pcollsim.sweep, False):
                def interrupt():
                    while not Path("ready").exists():
                        time.sleep(0.01)
                    Path("ready").unlink()
                    for pid, name in self.processes().items():
                        if whole_group and name == "pcollsim":
                            os.kill(pid, signal.SIGINT)
                    signal.pthread_kill(threading.main_thread().ident, signal.SIGINT)

                thread = threading.Thread(target=interrupt)
                with self.assertRaises(KeyboardInterrupt):
                    thread.start()
                    try:
                        function(JOB, policy="policy.py", machine=machine)
                    finally:
                        thread.join()
                self.assert_nothing_is_left()
                self.wait_until_all_have_ended()

    def test_a_killed_program_or_relay(self):
        for victim in "pcollsim", "cat":
            def kill(past):
                for pid, name in self.processes().items():
                    if past.round == 3 and name == victim:
                        os.kill(pid, signal.SIGKILL)
                        break

            with self.fails("Killed" if victim == "pcollsim" else "the policy: round"):
                pcollsim.run(JOB, policy=kill)
            self.assert_nothing_is_left()
            self.wait_until_all_have_ended()

    def test_a_killed_caller(self):
        code = (f"import os, pcollsim; pcollsim.run({JOB}, output='out', "
                "policy=lambda past: os.kill(os.getpid(), 9) if past.round == 3 else None)")
        result = subprocess.run([sys.executable, "-B", "-c", code], env={
            **os.environ, "PYTHONPATH": str(PACKAGES), "TMPDIR": str(self.temporary)})
        self.assertEqual(result.returncode, -9)
        self.wait_until_all_have_ended()
        self.assertEqual(list(Path().glob("out*")), [])

    def test_lines_that_exceed_a_pipe(self):
        run = pcollsim.run(JOB, set={"ranks": 16384, "steps": 3}, machine="rounds",
                           policy=lambda past: Wait(16384, ranks=range(16384)))
        self.assertEqual(read(run.path / "summary.csv")[0]["active_min"], "16384")

    def test_a_failed_sweep_says_how_to_keep_its_logs(self):
        with self.fails("(?s)2 runs have failed.*output= keeps it"):
            pcollsim.sweep(JOB, repeat=2, policy=write_policy("raise SystemExit(3)"))
        self.assert_nothing_is_left()


if __name__ == "__main__":
    unittest.main()
