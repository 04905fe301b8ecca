"""Result folders and sweep folders are operands, and a user's sweep.yaml is safe."""
import os
import shutil
import subprocess
import unittest
from pathlib import Path

import commands
from edited_results import edit
from overrides import JOB, SECTIONS

KINDS = {"collective.kind": ["sync", "solo"]}
STORED = Path("out/sweep.yaml")


def column(folder, name):
    return [row[name] for row in commands.read(f"{folder}/results.csv")]


class Case(commands.Case):
    def setUp(self):
        super().setUp()
        self.write("job.yaml", JOB)
        self.write("kinds.yaml", {"scenario": "job.yaml", "vary": KINDS})

    def to_do(self, number, *arguments):
        self.pcollsim("sweep", *arguments)
        self.assertIn(f", {number} to do", self.errors)


class ResultFolders(Case):
    def test_a_folder_is_its_scenario(self):
        self.pcollsim("run", "job.yaml", "-o", "theirs")
        for command in (["run", "-o", "again", "--force", "--set", "ranks=4"], ["workload"],
                        ["platform", "-o", "-"]):
            expected = self.pcollsim(*command, "theirs/scenario.yaml")
            for operand in "theirs", "./theirs/":
                self.assertEqual(self.pcollsim(*command, operand), expected)
                self.assertNotIn("note", self.errors)
        self.assertIn("all 2", self.pcollsim("compare", "theirs", "--ranks", "2"))
        self.write("over.yaml", {"scenario": "theirs"})
        self.assertEqual(self.pcollsim("sweep", "over.yaml", "--list").strip(),
                         commands.read("theirs/summary.csv")[0]["run_id"])

    def test_a_shipped_name_wins(self):
        for *command, name in (("run", "--estimate", "microbench"),
                               ("workload", "sparse"), ("platform", "-o", "-", "bench"),
                               ("platform", "--ranks=4", "-o", "-", "fat-tree")):
            shipped = self.pcollsim(*command, name)
            self.pcollsim("run", "job.yaml", "-o", name)
            self.assertEqual(self.pcollsim(*command, name), shipped)
            self.assertEqual(self.errors.count(f"write ./{name} for your folder"), 1)
            self.assertNotEqual(self.pcollsim(*command, f"./{name}"), shipped)

    def test_another_machine_is_named(self):
        self.pcollsim("run", "job.yaml", "-o", "theirs", "--machine", "rounds")
        self.pcollsim("run", "theirs")
        self.assertIn("add --machine rounds", self.errors)

    def test_a_wrong_folder_gets_advice(self):
        self.pcollsim("run", "job.yaml", "-o", "one")
        self.to_do(2, "kinds.yaml", "-o", "out")
        self.assertIn("it is a sweep folder", self.refused("run", "out"))
        self.assertIn("it is a result folder", self.refused("sweep", "one"))
        self.assertIn("has no scenario.yaml", self.refused("run", "."))


class SweepFolders(Case):
    def test_a_copied_project_is_repeated_and_extended(self):
        os.makedirs("project/data")
        for name, seconds in ("a", 1), ("b", 2):
            Path(f"project/data/{name}.csv").write_text(f"rank,step,seconds\n0,0,{seconds}\n")
        self.write("project/job.yaml", {
            **JOB, "workload": {"compute": {"distribution": "trace", "file": "data/a.csv"}}})
        self.write("project/study.yaml", {"scenario": "job.yaml", "vary": {
            **KINDS, "workload.compute.file": ["data/a.csv", "data/b.csv"]}})
        self.to_do(4, "project/study.yaml", "-o", "project/out", "--platform=flat", "--set=ranks=2")
        self.pcollsim("run", "project/job.yaml", "-o", "project/one")
        times = column("project/out", "sim_time_s")
        shutil.copytree("project", "else/where")
        shutil.rmtree("project")
        os.chdir("else/where")
        os.remove("study.yaml")
        os.remove("job.yaml")

        self.to_do(0, "out")
        self.to_do(4, "out", "-o", "again")
        self.assertEqual(column("again", "sim_time_s"), times)
        edit(STORED, "repeat: 1", "repeat: 2")
        self.to_do(4, "out")
        self.assertEqual(column("out", "sim_time_s")[::2], times)
        self.assertFalse(list(Path("out").glob("results-before*")))

        self.to_do(2, self.write("over.yaml", {"scenario": "one", "vary": KINDS}), "-o", "over")
        shutil.rmtree("one")
        self.to_do(0, "over")

    def test_the_last_sweep_gives_the_file_and_the_machine(self):
        for machine in "rounds", "built-in", "rounds":
            self.pcollsim("sweep", "kinds.yaml", "-o", "out", "--machine", machine)
            self.to_do(0, "out")
            self.assertEqual(column("out", "machine"), [machine] * 2)
        self.to_do(2, "out", "--set", "ranks=2")
        self.to_do(2, "out", "-o", "again")
        os.remove("again/results.csv")
        self.to_do(0, "again")
        self.assertEqual(commands.read("again/results.csv"), commands.read("out/results.csv"))
        self.to_do(1, "out", "--set", "ranks=3", "--machine", "built-in", "--part", "1/2")
        self.to_do(1, "out")

    def test_a_file_of_the_user_stays(self):
        def link():
            STORED.rename("linked.yaml")
            STORED.symlink_to("../linked.yaml")

        def replace_by(create):
            return lambda: (STORED.unlink(), create(STORED))

        def state():
            return STORED.lstat().st_ino, STORED.is_file() and STORED.read_bytes()

        for change in (lambda: edit(STORED, "repeat: 1", "repeat: 2"), link,
                       lambda: edit(STORED, r"it\.\n", "it. Mine\n"), lambda: STORED.chmod(0o444),
                       lambda: STORED.write_bytes(b""), lambda: STORED.write_bytes(b"\0\n["),
                       replace_by(os.mkdir), replace_by(os.mkfifo),
                       replace_by(lambda path: path.symlink_to("nowhere"))):
            self.to_do(2, "kinds.yaml", "-o", "out")
            change()
            before = state()
            self.to_do(2, "kinds.yaml", "-o", "out", "--set", "ranks=2")
            self.assertIn("that file is yours", self.errors)
            self.assertEqual(state(), before)
            shutil.rmtree("out")

    def test_the_sweep_file_can_be_in_its_own_folder(self):
        shutil.copy("kinds.yaml", "sweep.yaml")
        self.to_do(2, "sweep.yaml", "-o", ".", "--set", "ranks=2")
        self.assertNotIn("note", self.errors)
        self.to_do(2, ".")
        self.assertEqual(Path("sweep.yaml").read_text(), Path("kinds.yaml").read_text())

    def test_a_file_with_other_runs_is_not_kept(self):
        self.write("sections.yaml", {"scenario": JOB, "vary": {"collective": SECTIONS}})
        self.to_do(2, "sections.yaml", "-o", "out")
        for operand, number, stays in ("out", 2, True), ("sections.yaml", 0, False):
            self.to_do(number, operand, "-o", "out", "--set", "collective.bytes=64")
            self.assertIn("would give other runs", self.errors)
            self.assertEqual(STORED.exists(), stays)

    def test_a_folder_with_a_shipped_name(self):
        shipped = self.pcollsim("sweep", "first", "--list")
        self.to_do(2, "kinds.yaml", "-o", "first")
        self.assertEqual(self.pcollsim("sweep", "first", "--list"), shipped)
        self.assertIn("write ./first", self.errors)
        edit("first/sweep.yaml", "repeat: 1", "repeat: 2")
        self.to_do(2, "first")
        self.assertEqual(self.pcollsim("sweep", "first", "--list"), shipped)
        self.assertIn("write ./first", self.errors)
        self.assertEqual(self.pcollsim("sweep", "./first", "--list").count("done"), 4)

    def test_resuming_a_shipped_sweep_in_a_folder_of_its_name_is_quiet(self):
        for _ in range(2):
            self.pcollsim("sweep", "first", "-o", "first", "--set", "steps=8")
            self.assertNotIn("write ./first", self.errors)

    def test_parts_write_the_file_together(self):
        self.write("many.yaml", {"scenario": JOB, "repeat": 6})
        for kept_n, arguments in enumerate([["many.yaml", "-o", "out"], ["out", "--set=ranks=2"]]):
            parts = [subprocess.Popen([commands.PCOLLSIM, "sweep", *arguments, f"--part={i}/6",
                                       "-q"], stderr=subprocess.PIPE, text=True)
                     for i in range(1, 7)]
            errors = "".join(part.communicate()[1] for part in parts)
            self.assertEqual([part.returncode for part in parts], [0] * 6, errors)
            for word in "note", "kept as out/results-before-1.csv":
                self.assertEqual(errors.count(word), kept_n, errors)
            self.to_do(0, "out")
            self.assertEqual(list(Path("out").glob("sweep.yaml*")), [STORED])

    def test_another_scheduler(self):
        jobs = self.pcollsim("sweep", "kinds.yaml", "-o", "out", "--dry-run", "--machine=rounds")
        subprocess.run(["sh", "-ec", jobs], check=True, capture_output=True)
        self.pcollsim("sweep", "out", "--collect")
        subprocess.run([commands.PCOLLSIM, "sweep", "first", "-o", "out", "--collect"],
                       capture_output=True)
        self.to_do(0, "out")

    def test_an_old_folder_needs_its_command_once(self):
        shutil.copytree(Path(__file__).with_name("release-1.3.0"), ".", dirs_exist_ok=True)
        self.assertIn("run the original command", self.refused("sweep", "out"))
        self.to_do(4, "sweep.yaml", "-o", "out")
        table = commands.read("out/results.csv")
        self.to_do(0, "out")
        self.assertEqual(commands.read("out/results.csv"), table)


class Spellings(Case):
    """Running a folder changes none of its files, however the names of data files were typed."""

    def setUp(self):
        super().setUp()
        os.makedirs("project/study/my data")
        os.chdir("project/study")
        self.names = ["t.csv", "../t.csv", "./my data/t.csv", "my data/a,b.csv",
                      os.path.abspath("absolute.csv")]
        for number, name in enumerate(self.names):
            Path(name).write_text(f"value\n{number + 1}\n")
        Path("tree.yaml").write_text("model: fat-tree\n")
        model = {"distribution": "empirical", "unit": "1ms", "file": "t.csv"}
        self.write("study.yaml", {
            "scenario": {**JOB, "workload": {"compute": model}},
            "vary": {**KINDS, "workload.compute.file": self.names},
            "zip": [{"workload.delay": ["1ms", model],
                     "platform.preset": ["cray-xc", "tree.yaml"]}]})
        self.to_do(20, "study.yaml", "-o", "whole")
        self.table = Path("whole/results.csv").read_text()

    def contents(self, folder):
        return {file: file.read_bytes() for file in Path(folder).rglob("*") if file.is_file()}

    def assert_resumes(self, number, folder, *options):
        self.to_do(number, folder, *options)
        self.assertEqual(Path(folder, "results.csv").read_text(), self.table)
        before = self.contents(folder)
        self.to_do(0, folder)
        self.assertEqual(self.contents(folder), before)
        self.assertFalse(list(Path(folder).glob("results-before*")))

    def test_finished_and_unfinished_folders(self):
        for part, left in ("1/1", 0), ("1/4", 15):
            folder = f"results/{left}"
            self.to_do(20 - left, "study.yaml", "-o", folder, "--part", part)
            self.assert_resumes(left, folder)

    def test_a_folder_without_its_table_and_a_repetition(self):
        os.remove("whole/results.csv")
        self.assert_resumes(0, "whole")
        self.to_do(20, "whole", "-o", "../again")
        os.remove("../again/results.csv")
        self.assert_resumes(0, "../again")

    def test_new_runs_of_a_moved_folder(self):
        for part in "1/1", "1/4":
            self.pcollsim("sweep", "study.yaml", "-o", "out", "--part", part)
            edit(STORED, "repeat: 1", "repeat: 2")
            shutil.copytree("..", "../../moved")
            self.pcollsim("sweep", "../../moved/study/out")
            for key in "workload.compute.file", "workload.delay", "platform.preset":
                self.assertEqual(column("../../moved/study/out", key)[1::2], column("whole", key))
            shutil.rmtree("out")
            shutil.rmtree("../../moved")

    def test_two_files_never_get_one_name(self):
        Path("whole/t.csv").write_text("value\n9\n")
        edit("whole/sweep.yaml", r"file: \[", "file: [t.csv, ")
        self.to_do(4, "whole")
        self.assertEqual(len(set(column("whole", "workload.compute.file"))), 6)


if __name__ == "__main__":
    unittest.main()
