"""--vary and --repeat build the sweep that a file with these keys describes."""
import os
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, SOURCE, Case, lognormal, read

JOB = {"format": 2, "ranks": 4, "steps": 8, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.4)}}
OPTIONS = ["--vary=collective.kind=sync,solo", "--vary=ranks=2,4", "--repeat=2"]


def table(folder):
    return Path(folder, "results.csv").read_text()


class Variation(Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)

    def file(self, scenario="job.yaml", **keys):
        return self.write("file.yaml", {"format": 2, "scenario": scenario, **keys})

    def test_each_operand_gives_the_table_of_a_file(self):
        self.pcollsim("run", "job.yaml", "-o", "result")
        for number, operand in enumerate(("job.yaml", "result", "bench")):
            self.pcollsim("sweep", operand, *OPTIONS, "-o", f"a{number}")
            file = self.file(operand, vary={"collective.kind": ["sync", "solo"], "ranks": [2, 4]},
                             repeat=2)
            self.pcollsim("sweep", file, "-o", f"b{number}")
            self.assertEqual(table(f"a{number}"), table(f"b{number}"))

    def test_a_large_sweep_speaks_before_it_checks_its_combinations(self):
        """The first combination is refused, so no other one is loaded."""
        for last, options, speaks in (9999, [], False), (10000, [], True), (10000, ["-q"], False):
            done = subprocess.run([PCOLLSIM, "sweep", "job.yaml", "-o", "out", *options,
                                   f"--vary=ranks={{from: 0, to: {last}, step: 1}}"],
                                  capture_output=True, text=True)
            self.assertIn("too small", done.stderr)
            self.assertEqual(done.stderr.startswith("pcollsim sweep: checking 10001 "), speaks)

    def test_the_options_select_the_scenario_if_a_sweep_has_its_name(self):
        def listed(*arguments):
            return self.pcollsim("sweep", *arguments, "--list")

        for sweep in SOURCE.glob("workloads/sweeps/*.yaml"):
            scenario = SOURCE / "workloads/scenarios" / sweep.name
            if scenario.exists():
                self.assertEqual(listed(sweep.stem), listed(sweep))
                for option in "--repeat=3", "--vary=ranks=2,4":
                    self.assertEqual(listed(sweep.stem, option), listed(scenario, option))
        self.assertEqual(listed("first", "--repeat=2"),
                         listed(SOURCE / "workloads/sweeps/first.yaml", "--repeat=2"))

    def test_a_folder_of_that_name_can_be_extended(self):
        self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "microbench")
        self.assertIn("12 runs, 4 to do", self.told("sweep", "microbench", "--repeat=3"))

    def test_ranges(self):
        vary = {"ranks": {"from": 2, "to": 5, "factor": 2},
                "workload.compute.median": {"step": "1ms", "from": "1ms", "to": "3ms"}}
        self.pcollsim("sweep", self.file(vary=vary), "-o", "file")
        self.pcollsim("sweep", "job.yaml", "--vary=ranks={from: 2, to: 5, factor: 2}", "-o", "a")
        self.assertIn("6 runs", self.told(
            "sweep", "a", "--vary=workload.compute.median={step: 1ms, from: 1ms, to: 3ms}"))
        self.assertIn("6 runs, 0 to do", self.told("sweep", "a"))
        self.assertEqual(table("a"), table("file"))

    def test_a_single_delay_model_is_no_range(self):
        option = "--vary=workload.delay={distribution: linear-skew, step: 1ms}"
        self.assertEqual(len(self.pcollsim("sweep", "job.yaml", option, "--list").splitlines()), 1)

    def test_the_options_replace_or_extend_a_folder_for_good(self):
        self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "a")
        self.assertIn("12 runs, 4 to do", self.told("sweep", "a", "--repeat=3"))
        self.pcollsim("sweep", "a", "--vary=collective.kind=majority", "--vary=steps=8,9")
        self.assertIn("12 runs, 0 to do", self.told("sweep", "a"))
        vary = {"collective.kind": ["majority"], "ranks": [2, 4], "steps": [8, 9]}
        self.pcollsim("sweep", self.file(vary=vary, repeat=3), "-o", "b")
        self.assertEqual(table("a"), table("b"))

    def test_an_edited_file_stays_and_the_sweep_says_so(self):
        self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "a")
        text = Path("a/sweep.yaml").read_text() + "# mine\n"
        self.write_text("a/sweep.yaml", text)
        self.assertIn("will not record this sweep", self.told("sweep", "a", "--repeat=3"))
        self.assertEqual(Path("a/sweep.yaml").read_text(), text)

    def test_parts_and_a_dry_run(self):
        self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "a")
        self.assertEqual(len(self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "b",
                                           "--dry-run").splitlines()), 8)
        for part in "1/2", "2/2":
            self.pcollsim("sweep", "job.yaml", *OPTIONS, "-o", "b", "--part", part)
        self.assertEqual(table("a"), table("b"))

    def test_mappings_have_commas_and_files_start_from_the_current_directory(self):
        os.mkdir("project")
        os.rename("job.yaml", "project/job.yaml")
        for name, seconds in ("a.csv", 1), ("b.csv", 2), ("project/a.csv", 9):
            self.write_text(name, f"seconds\n{seconds}\n")
        models = ",".join(f"{{distribution: empirical, file: {name}, unit: 1s}}"
                          for name in ("a.csv", "b.csv"))
        self.pcollsim("sweep", "project/job.yaml", f"--vary=workload.compute={models}", "-o", "a")
        self.assertEqual([round(float(row["step_time_s"])) for row in read("a/results.csv")],
                         [1, 2])
        first = table("a")
        os.chdir("project")
        self.assertIn("0 to do", self.told("sweep", "../a"))
        self.assertEqual(table("../a"), first)

    def test_bad_options_are_refused_without_a_folder(self):
        file = self.file(zip={"steps": [8, 9], "warmup": [1, 2]})
        for options, cause in ((["--vary=ranks"], 'no "="'), (["--vary=ranks="], "no value"),
                               (["--vary=rank=2"], 'unknown key "rank"'),
                               (["--vary=ranks=2,x"], '"x": not a number'),
                               (["--vary=ranks={from: 2, to: 4}"], "{from, to, step}"),
                               (["--vary=ranks={from: 4, to: 2, step: 1}"], "ascending"),
                               (["--vary=ranks=2", "--vary=ranks=4"], "ranks is given twice"),
                               (["--vary=ranks=2", "--set=ranks=4"], "varies ranks"),
                               (["--vary=steps=8"], "steps stands under zip"),
                               (["--repeat=0"], "--repeat 0"), (["--repeat=1.5"], "--repeat 1.5"),
                               (["--repeat=1000001"], "--repeat 1000001"),
                               (["--repeat=2", "--vary=seed=1,2"], "the seed varies")):
            self.assertIn(cause, self.refused("sweep", file, "-o", "a", *options))
            self.assertFalse(os.path.exists("a"))
        self.assertIn("needs --vary or --repeat", self.refused("sweep", "job.yaml", "-o", "a"))


if __name__ == "__main__":
    unittest.main()
