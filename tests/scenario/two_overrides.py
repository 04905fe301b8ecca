"""A --set of a key survives a later one of its section, and a note says so."""
import unittest
from pathlib import Path

from commands import Case, lognormal

JOB = {"ranks": 8, "steps": 32, "collective": {"kind": "solo", "bytes": "4KiB"},
       "workload": {"compute": lognormal("10ms", 0.5)}}
KEY = "--set=collective.max_staleness=0"
SECTION = "--set=collective={kind: solo, bytes: 4KiB}"
NOTE = "still applies"


class TwoOverrides(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)

    def notes(self, *arguments):
        self.pcollsim(*arguments)
        return self.errors.count(NOTE)

    def test_the_first_one_holds_and_is_named(self):
        self.assertEqual(self.notes("run", "job.yaml", KEY, SECTION, "-o", "out"), 1)
        self.assertIn(f"note: collective.max_staleness {NOTE}", self.errors)
        self.assert_near(self.value("step_time_s", "solo", "out"), 19.1e-3, 0.01)

    def test_other_commands_say_it_once(self):
        self.sweep(JOB, {"ranks": [2, 4]}, KEY, SECTION, repeat=2)
        self.assertEqual(self.errors.count(NOTE), 1)
        Path("osu.txt").write_text("# OSU MPI Allreduce Latency Test v7.5\n"
                                   "# Size Avg Latency(us)\n4 10\n4096 30\n1048576 3000\n")
        for options in ["--describe"], ["--fit=osu.txt", "--benchmark-nodes=8"]:
            self.assertEqual(self.notes("platform", "job.yaml", *options, KEY, SECTION), 1)

    def test_no_note_without_a_survivor(self):
        for options in ([SECTION, KEY], [KEY, SECTION, KEY], [KEY, KEY],
                        [KEY, SECTION.replace("}", ", max_staleness: 2}")]):
            self.assertEqual(self.notes("platform", "job.yaml", "--describe", *options), 0)


if __name__ == "__main__":
    unittest.main()
