"""Every command says once if it uses only a part of a trace, and refuses doubtful columns."""
import os
import pathlib
import random
import sys
import unittest

from commands import Case

TRACE = "{distribution: trace, file: named.csv}"
NOTE = "of the trace are used"
SWAPPED = "or 64 ranks with 200 steps"


class TraceUse(Case):
    def setUp(self):
        super().setUp()
        rng = random.Random(1)
        self.rows = "".join(f"{step},{rank},{rng.gauss(0.02 if rank == 5 else 0.01, 0.0002):.5f}\n"
                            for step in range(200) for rank in range(64))
        self.write_text("named.csv", "step,rank,seconds\n" + self.rows)
        self.write_text("stacked.csv", ",,0\n" + self.rows)
        self.write_text("job.yaml", "format: 1\nranks: 4\nsteps: 64\n"
                        "collective: {kind: sync, bytes: 1KiB}\n"
                        f"workload: {{compute: {TRACE}}}\n")

    def notes(self, part, *arguments):
        text = self.told(*arguments)
        self.assertIn(f"note: only {part} {NOTE}", text)
        self.assertEqual(text.count(NOTE), 1, text)
        return text

    def test_one_straggler(self):
        self.write_text("s.yaml",
                        "scenario: job.yaml\nvary: {collective.kind: [sync, backup-workers]}\n"
                        "set: {ranks: 64, collective.arrivals: 63}\n")
        text = self.notes("64 of 200 steps", "sweep", "s.yaml", "-o", "a")
        self.assertIn("1.91", text)
        self.assertNotIn("warning", text)
        self.assertIn(SWAPPED, self.refused("sweep", "s.yaml", "-o", "b", "--set",
                                            "workload.compute.file=stacked.csv"))
        self.notes("4 of 64 ranks and 64 of 200 steps", "sweep", "s.yaml", "-o", "c",
                   "--set", "ranks=4", "--set", "collective.arrivals=3")

    def test_runs_of_several_sizes_and_seeds_share_a_note(self):
        for seed in 1, 2:
            self.write_text(f"{seed}.csv", "step,rank,seconds\n" + self.rows)
        self.write_text("s.yaml", "scenario: job.yaml\nvary: {ranks: [4, 2, 8], steps: [8, 4]}\n"
                        "set: {workload.compute.file: '{seed}.csv'}\nrepeat: 2\n")
        text = self.notes("2 of 64 ranks and 4 of 200 steps", "sweep", "s.yaml", "-o", "a")
        self.assertIn("in the run that uses the least", text)

    def test_run_and_workload(self):
        self.notes("4 of 64 ranks", "run", "job.yaml", "--set", "steps=200", "--set",
                   f"workload.compute={{distribution: sum, of: [{TRACE}, {TRACE}]}}")
        self.notes("4 of 64 ranks", "workload", "job.yaml", "--of", "compute")
        self.notes("10 of 200 steps", "workload", TRACE, "--samples", "640")

    def test_a_whole_trace_or_a_chosen_part_is_quiet(self):
        self.assertNotIn(NOTE, self.told("workload", TRACE))
        self.assertNotIn(NOTE, self.told("run", "job.yaml", "--set", "steps=200",
                                         "--set", "workload.compute.ranks=4-7"))

    def test_compare(self):
        command = "compare", "job.yaml", "--rules", "solo", "--seeds", "1"
        self.notes("4 of 64 ranks", *command)
        job = pathlib.Path("job.yaml").read_text()
        self.write_text("job.yaml", job.replace("{compute", "{delay: 1ms, compute"))
        self.assertRegex(self.told(*command), r"only 4 of 64 ranks and \d+ of 200 steps")
        self.write_text("job.yaml", job.replace(".csv", ".csv, ranks: 4-7"))
        self.assertNotIn(NOTE, self.told(*command))
        self.write_text("job.yaml", job.replace("named", "stacked"))
        self.assertIn(SWAPPED, self.refused(*command))

    def test_python(self):
        sys.path.insert(0, os.environ["PCS_SOURCE"] + "/sim/bindings/python")
        os.environ["PATH"] = os.environ["PCS_BUILD"] + os.pathsep + os.environ["PATH"]
        import pcollsim
        with self.assertWarnsRegex(UserWarning, "only 4 of 64 ranks"):
            pcollsim.run("job.yaml")
        with self.assertRaisesRegex(Exception, SWAPPED):
            pcollsim.sweep("job.yaml", vary={"ranks": [2, 4]},
                           set={"workload.compute.file": "stacked.csv"})


if __name__ == "__main__":
    unittest.main()
