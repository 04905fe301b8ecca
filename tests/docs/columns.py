"""The reference names every file that the commands write, with its columns or keys."""
import re
import unittest
from pathlib import Path

from commands import SOURCE, Case, lognormal

JOB = {"ranks": 4, "steps": 8, "collective": {"kind": "solo", "bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.3)}}
TRAINING = {**JOB, "collective": {"kind": "solo", "model_sync_period": 4},
            "train": {"model": "hyperplane", "dimensions": 4, "points": 64, "batch": 8},
            "output": {"messages": True}}


def names_in(file):
    text = file.read_text()
    if file.suffix == ".csv":
        return set(text.partition("\n")[0].split(","))
    return set(re.findall(r"(?m)^(\w+):", text)) if file.name == "manifest.yaml" else set()


class Columns(Case):
    def assert_documented(self, files, *pages):
        text = " ".join((SOURCE / "docs/reference" / page).read_text() for page in pages)
        documented = set(re.findall(r"`([\w.-]+)`", text))
        self.assertTrue(files)
        for file in files:
            self.assertIn(file.name, text)
            self.assertEqual(names_in(file) - documented, set(), file)

    def test_result_folders(self):
        sparse = {**JOB, "collective": {"kind": "oktopk", "elements": 1000}}
        for name, job in ("trained", TRAINING), ("sparse", sparse):
            self.pcollsim("run", self.write("job.yaml", job), "-o", name)
            self.assert_documented(list(Path(name).iterdir()), "result-folder.md")

    def test_the_table_of_a_sweep(self):
        self.pcollsim("sweep", self.write("job.yaml", JOB), "--repeat=2", "-o", "sweep")
        self.assert_documented([Path("sweep/results.csv")], "sweep-files.md", "result-folder.md")

    def test_the_tables_of_compare(self):
        self.pcollsim("compare", self.write("job.yaml", JOB), "--rules=solo", "--schedules",
                      "-o", "answer")
        self.assert_documented([Path("answer/compare.csv")], "compare-options.md")
        self.assert_documented([Path("answer/schedules/index.csv")], "recordings.md")


if __name__ == "__main__":
    unittest.main()
