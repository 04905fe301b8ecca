"""The table of a report for LaTeX and as Markdown, and the extensions of -o."""
import os
import re
import subprocess
import unittest
from pathlib import Path

from commands import Case, lognormal, one_line, read

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "quorum", "arrivals": 2, "bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.3)}}
NAMES = ["a_b%c&d#e", "[x]$y^2$~{z}", "*p*|q<r>--s", "_t_`u`\\relax"]


class Study(Case):
    def sweep_files(self):
        for number, name in enumerate(NAMES):
            self.write_text(f"{name}.txt", f"{number + 1}\n{number + 2}\n")
        compute = {"distribution": "empirical", "file": "", "unit": "1ms"}
        self.sweep({**JOB, "workload": {"compute": compute}},
                   {"workload.compute.file": [f"{name}.txt" for name in NAMES]})

    def written(self, name, *options):
        self.pcollsim("report", "sweep", "-o", name, *options)
        return Path(name).read_text("utf-8")


class Tables(Study):
    def test_the_cells_are_those_of_the_terminal(self):
        self.sweep(JOB, {"kind": ["sync", "quorum"], "arrivals": ["50%", "75%"], "ranks": [4, 8]},
                   repeat=2)
        table = self.pcollsim("report", "sweep").split("\n\n")[1]
        cells = [re.split(" {2,}", line.rstrip(" !")) for line in table.splitlines()]
        self.assertEqual(len(cells), 7)
        latex, markdown = self.written("table.tex"), self.written("table.md")
        self.assertIn("\\begin{tabular}{lrrrrrrr}\n\\toprule\n", latex)
        self.assertEqual([row.replace("\\%", "%").split(" & ")
                          for row in re.findall(r"(?m)^(.*) \\\\$", latex)], cells)
        self.assertEqual([row.split(" | ") for row in re.findall(r"(?m)^\| (.*) \|$", markdown)],
                         cells)
        self.assertRegex(latex, "\n% .* goodput over sync.*Means over 2 runs")
        self.assertRegex(markdown, "\n\n.* goodput over sync.*Means over 2 runs")

    def test_all_rows_are_written(self):
        self.sweep(JOB, {"bytes": list(range(4, 444, 4))})
        self.assertEqual(self.written("table.tex").count("\\\\\n"), 111)

    def test_text_stays_text(self):
        self.sweep_files()
        latex, markdown = self.written("table.tex"), self.written("table.md")
        self.assertIn("\na\\_b\\%c\\&d\\#e", latex)
        self.assertIn("\n{}[x]\\$y\\textasciicircum{}2\\$\\textasciitilde{}\\{z\\}", latex)
        for cell in "a_b%c\\&d#e", "\\*p\\*\\|q\\<r\\>--s", "\\_t\\_\\`u\\`\\\\":
            self.assertIn(cell, markdown)

    def test_only_a_report_is_replaced(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        for name in "table.tex", "table.md":
            self.assertEqual(self.written(name), self.written(name))
            self.write_text(name, "My paper\n")
            self.assertIn("will not replace", self.refused("report", "sweep", "-o", name))

    def test_other_formats_are_refused(self):
        self.sweep(JOB, {"ranks": [2, 4]})
        before = set(os.listdir())
        for options in ["a.json"], ["a.XLSX"], ["a.docx"], ["a.tsv"], ["a.json", "--format=csv"]:
            self.assertIn("expected .csv, .html, .tex, .md",
                          self.refused("report", "sweep", "-o", *options))
        self.assertEqual(set(os.listdir()), before)
        os.mkdir("release.old")
        for name in "a.txt", "a", "sigma-0.3", "release.old/a":
            self.assertEqual(self.written(name), self.pcollsim("report", "sweep"))
        self.assertEqual(self.written("a.dat", "--format=wide"), self.written("a.csv"))

    def test_the_wide_csv_has_the_counted_share(self):
        self.sweep(JOB, {"late": ["accumulate", "drop"]})
        self.written("wide.csv")
        kept, dropped = read("wide.csv")
        self.assertEqual(kept["counted_share"], "1")
        self.assert_near(dropped["counted_share"], float(dropped["on_time_share"]))


class Latex(Study):
    def typeset(self, body):
        self.write_text("paper.tex", "\\documentclass{article}\\usepackage{booktabs,pgfplotstable}"
                        "\\pdfpagewidth=40cm\\begin{document}\n" + body + "\n\\end{document}\n")
        result = subprocess.run(["pdflatex", "-halt-on-error", "paper"], stdin=subprocess.DEVNULL,
                                capture_output=True, text=True)
        self.assertEqual(result.returncode, 0, result.stdout)
        return subprocess.check_output(["pdftotext", "-layout", "paper.pdf", "-"], text=True)

    def test_the_table_is_typeset_with_all_its_characters(self):
        self.sweep_files()
        self.written("table.tex")
        text = self.typeset("\\input{table}")
        self.assertIn("step time", text)
        # The default font draws an underscore as a rule, and has accents for ^ and ~.
        for name in "a b%c&d#e", "[x]$yˆ2$˜{z}", "*p*|q<r>--s", "\\relax":
            self.assertIn(name, one_line(text))
        self.assertIn("will not replace",
                      self.refused("report", "sweep", "--plot=goodput", "-o", "paper.pdf"))

    def test_pgfplots_reads_shares_as_the_manual_says(self):
        self.sweep(JOB, {"arrivals": ["50%", "75%"]})
        self.written("wide.csv")
        text = self.typeset("\\pgfplotstableread[col sep=comma, percent is letter=true]{wide.csv}"
                            "\\data\\pgfplotstablegetelem{1}{goodput}\\of\\data\\pgfplotsretval")
        self.assertIn(read("wide.csv")[1]["goodput"], text)


if __name__ == "__main__":
    unittest.main()
