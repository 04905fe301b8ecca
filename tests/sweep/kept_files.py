"""A sweep loses no table and no definition, whatever happens to it."""
import os
import random
import resource
import shutil
import signal
import stat
import subprocess
import unittest
from pathlib import Path

from commands import PCOLLSIM, Case, lognormal, read

JOB = {"name": "job", "ranks": 4, "steps": 8, "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.3)}}


def tables(folder):
    return [path.read_bytes() for path in sorted(Path(folder).glob("results*.csv"))]


def names(folder, pattern="*-before-*"):
    return sorted(path.name for path in Path(folder).glob(pattern))


class KeptFiles(Case):
    def setUp(self):
        super().setUp()
        self.write("kinds.yaml", {"scenario": JOB, "vary": {"collective.kind": ["sync", "solo"]},
                                  "repeat": 2})
        self.write("sizes.yaml", {"scenario": JOB, "vary": {"ranks": [2, 3, 5, 6, 7, 8]}})
        self.pcollsim("sweep", "kinds.yaml", "-o", "out")
        self.table = Path("out/results.csv").read_bytes()
        self.definition = Path("out/sweep.yaml").read_bytes()

    def test_a_table_without_its_runs_is_kept_with_its_mode(self):
        os.mkdir("only")
        shutil.copy("out/results.csv", "only")
        os.chmod("only/results.csv", 0o600)
        self.assertIn("results-before-1.csv", self.told("sweep", "sizes.yaml", "-o", "only"))
        self.assertEqual(Path("only/results-before-1.csv").read_bytes(), self.table)
        self.assertEqual(stat.S_IMODE(os.stat("only/results-before-1.csv").st_mode), 0o600)

    def test_the_kept_files_report_and_lead_back(self):
        report = self.pcollsim("report", "out", "--format", "wide")
        self.pcollsim("sweep", "sizes.yaml", "-o", "out")
        self.assertEqual(Path("out/sweep-before-1.yaml").read_bytes(), self.definition)
        self.assertEqual(self.pcollsim("report", "out/results-before-1.csv", "--format", "wide"),
                         report)
        self.assertIn("4 runs, 0 to do", self.told("sweep", "out/sweep-before-1.yaml", "-o", "out"))
        self.assertEqual(Path("out/results.csv").read_bytes(), self.table)

    def test_equal_contents_are_kept_once(self):
        for name in ["sizes.yaml", "kinds.yaml"] * 3:
            self.pcollsim("sweep", name, "-o", "out")
        self.assertEqual(names("out", "results-*"), [f"results-before-{n}.csv" for n in (1, 2)])

    def test_a_repeated_or_extended_sweep_keeps_no_table(self):
        self.pcollsim("sweep", "out")
        self.assertEqual(names("out"), [])
        self.write("more.yaml", {"scenario": JOB, "repeat": 3,
                                 "vary": {"collective.kind": ["sync", "majority", "solo"]}})
        self.pcollsim("sweep", "more.yaml", "-o", "out")
        self.assertEqual(names("out"), ["sweep-before-1.yaml"])

    def test_other_figures_under_the_same_ids_are_kept(self):
        self.pcollsim("sweep", "kinds.yaml", "-o", "out", "--machine", "rounds")
        self.assertEqual(Path("out/results-before-1.csv").read_bytes(), self.table)

    def test_a_table_is_kept_after_any_edit(self):
        draw = random.Random(1)
        for _ in range(25):
            at = draw.randrange(self.table.index(b"\n"), len(self.table))
            digit = b"1" if self.table[at:at + 1] == b"7" else b"7"
            edited = self.table[:at] + digit + self.table[at + 1:]
            Path("out/results.csv").write_bytes(edited)
            self.pcollsim("sweep", "out", "-q")
            self.assertEqual(tables("out"), [edited, self.table])
            os.remove("out/results-before-1.csv")

    def test_an_edited_list_of_failures_is_kept(self):
        edited = Path("out/failed.csv").read_text() + "# none of them\n"
        Path("out/failed.csv").write_text(edited)
        self.assertIn("kept as out/failed-before-1.csv", self.told("sweep", "out"))
        self.assertEqual(Path("out/failed-before-1.csv").read_text(), edited)

    def test_a_column_whose_name_the_sweep_needs_gets_a_prefix(self):
        header, *rows = self.table.decode().splitlines()
        Path("out/results.csv").write_text("\n".join(
            [f"{header},collective.grace_s,collective.grace", *(f"{row},a,b" for row in rows), ""]))
        self.pcollsim("sweep", "out")
        for _ in range(2):
            self.pcollsim("sweep", "out", "--vary", "collective.grace=0s,1ms")
            self.assertEqual([(row["collective.grace_s"], row["user.collective.grace_s"],
                               row["user.collective.grace"]) for row in read("out/results.csv")],
                             [("", "a", "b")] * 2 + [("0", "a", "b")] * 2 + [("0.001", "", "")] * 2)
        self.assertEqual(names("out", "results-*"), ["results-before-1.csv"])

    def test_the_table_stays_if_all_runs_fail(self):
        failed = subprocess.run([PCOLLSIM, "sweep", "sizes.yaml", "-o", "out", "--memory", "1KiB"],
                                capture_output=True)
        self.assertEqual((failed.returncode, tables("out")), (1, [self.table]))
        self.assertEqual(len(read("out/failed.csv")), 6)
        self.assertEqual(Path("out/sweep-before-1.yaml").read_bytes(), self.definition)

    def test_the_runs_of_an_abandoned_sweep_become_a_table(self):
        self.pcollsim("sweep", "sizes.yaml", "-o", "out", "--part", "1/2")
        self.pcollsim("sweep", "kinds.yaml", "-o", "out")
        self.assertEqual([row["ranks"] for row in read("out/results-before-1.csv")],
                         ["2", "5", "7"])

    def test_a_result_folder_is_refused(self):
        self.pcollsim("run", "kinds.yaml", "-o", "one")
        before = names("one", "*")
        self.assertIn("result folder of a run", self.refused("sweep", "kinds.yaml", "-o", "one"))
        self.assertEqual(names("one", "*"), before)

    def test_no_table_is_lost_or_cut_when_a_file_cannot_grow(self):
        shutil.copytree("out", "whole")
        self.pcollsim("sweep", "sizes.yaml", "-o", "whole")
        new, codes = Path("whole/results.csv").read_bytes(), set()
        for limit in [100, 300, *range(500, 7000, 500)]:
            def limit_files():
                signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
                resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit))

            folder = shutil.copytree("out", f"limit-{limit}")
            command = [PCOLLSIM, "sweep", "sizes.yaml", "-o", folder]
            code = subprocess.run(command, capture_output=True, preexec_fn=limit_files).returncode
            codes.add(code)
            self.assertEqual(set(tables(folder)), {self.table} if code else {self.table, new})
            self.assertIn(self.definition,
                          [path.read_bytes() for path in Path(folder).glob("sweep*.yaml")])
            self.assertEqual(names(folder, "*.tmp-*"), [])
        self.assertEqual(codes, {0, 1})

    def test_eight_parts_at_once_keep_each_file_once(self):
        parts = [subprocess.Popen([PCOLLSIM, "sweep", "sizes.yaml", "-o", "out", "-q", "--part",
                                   f"{i}/8"], stderr=subprocess.DEVNULL) for i in range(1, 9)]
        self.assertEqual([part.wait() for part in parts], [0] * 8)
        self.assertEqual(names("out"), ["results-before-1.csv", "sweep-before-1.yaml",
                                        "sweep-clusters-before-1"])
        self.assertEqual((tables("out")[0], len(read("out/results.csv"))), (self.table, 6))

    def test_eight_sweeps_at_once_keep_each_definition(self):
        sweeps = [subprocess.Popen([PCOLLSIM, "sweep", "kinds.yaml", "-o", "out", "-q", "--dry-run",
                                    "--set", f"steps={10 + i}"], stdout=subprocess.DEVNULL)
                  for i in range(8)]
        self.assertEqual([sweep.wait() for sweep in sweeps], [0] * 8)
        self.assertEqual(len({path.read_bytes() for path in Path("out").glob("sweep*.yaml")}), 9)


if __name__ == "__main__":
    unittest.main()
