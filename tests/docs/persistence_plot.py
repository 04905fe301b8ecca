"""The figure of the study of persistence has one curve for each kind."""
import subprocess
import unittest
from pathlib import Path

from commands import SOURCE, Case

STUDY = (SOURCE / "workloads/studies/persistence.yaml").read_text().replace("1024", "8")


class Figure(Case):
    def report(self, study, *options):
        self.write_text("study.yaml", study.replace("ranks: 32", "ranks: 4"))
        self.pcollsim("sweep", "study.yaml", "-o", "study")
        self.pcollsim("report", "study", "--format", "wide", "-o", "wide.csv", *options)
        return Path("wide.csv").read_text()

    def plot(self, table, code=0):
        Path("table.csv").write_bytes(table.encode())
        done = subprocess.run(["gnuplot", "-e", "formats='svg'", "-c",
                               SOURCE / "analysis/plots/persistence.gp", "table.csv", "figure"],
                              capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stderr)
        self.assertNotIn("warning", done.stderr)
        return done.stderr if code else Path("figure.svg").read_text("utf-8")

    def test_one_seed_saved_by_a_spreadsheet(self):
        table = self.report(STUDY.replace("repeat: 3", ""))
        figure = self.plot(table)
        for label in "majority", "solo", "pipe-sgd", "1000":
            self.assertIn(label + "<", figure)
        saved = "\ufeff" + table.replace(",", ";").replace("\n", "\r\n")
        self.assertEqual(self.plot(saved), figure)

    def test_another_baseline_and_another_order(self):
        figure = self.plot(self.report(STUDY, "--baseline=solo"))
        self.assertIn("speedup over solo", figure)
        self.assertIn("sync<", figure)
        shuffled = STUDY.replace("0, 0.5, 0.8", "0.8, 0, 0.5")
        self.assertEqual(self.plot(self.report(shuffled, "--baseline=solo")), figure)

    def test_each_caveat_is_named_once(self):
        header, *rows = self.report(STUDY).splitlines()
        header = header.rsplit(",", 6)[0]
        rows = [row.rsplit(",", 7)[0] + "," for row in rows]
        self.assertNotIn("Caveats", self.plot("\n".join([header, *rows])))
        rows[7] += "short-run"
        rows[-1] += "short-run diverged"
        figure = self.plot("\n".join([header, *rows]))
        self.assertEqual([figure.count(name) for name in ("short-run", "diverged")], [1, 1])

    def test_a_missing_baseline_is_named(self):
        self.assertIn("no row is a baseline", self.plot(self.report(STUDY.replace("sync,", "")), 2))

    def test_a_second_key_is_refused_instead_of_mixed_into_the_curves(self):
        table = self.report(STUDY.replace("repeat: 3", "  ranks: [2, 4]"))
        self.assertIn("table.csv:1: expected", self.plot(table, 2))


if __name__ == "__main__":
    unittest.main()
