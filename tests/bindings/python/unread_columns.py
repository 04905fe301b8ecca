"""Every command names the columns that it ignores in a table of delays or decisions, once."""
import json
import unittest
from pathlib import Path

from package import JOB, Case, commands, pcollsim

VALUES = {"distribution": "empirical", "file": "table.csv", "unit": "1ms"}
TRACE = {"distribution": "trace", "file": "table.csv"}
TIMES = [f"{i % 4},{i // 4},0.{100 + i * i % 47}" for i in range(48)]
TABLES = [(VALUES, "value", ["10", "100"]), (VALUES, "bin_lo,bin_hi,count", ["1,2,5", "2,3,1"]),
          (TRACE, "rank,step,seconds", TIMES)]
PLAN = "round,arrivals", [f"{i},3" for i in range(12)]
WARNING = 'the column "weight" is ignored'


def write_table(first, header, rows):
    """The column `first` is put before the others."""
    lines = [f"{first},{header}", *(f"{i},{row}" for i, row in enumerate(rows))]
    Path("table.csv").write_text("\n".join(lines) + "\n")


class Columns(Case):
    def printed(self, *arguments):
        return commands.one_line(self.pcollsim(*arguments) + self.errors)

    def assert_warns_once(self, *arguments):
        self.assertEqual(self.printed(*arguments).count(WARNING), 1, arguments)

    def test_delays(self):
        for i, (model, *table) in enumerate(TABLES):
            write_table("weight", *table)
            job = self.write("job.yaml", {**JOB, "workload": {"compute": model, "delay": model}})
            sweep = self.write("sweep.yaml", {"scenario": job, "vary": {"ranks": [2, 4]}})
            self.assert_warns_once("run", job, "-o", f"run{i}")
            self.assert_warns_once("sweep", sweep, "-o", f"sweep{i}")
            self.assert_warns_once("workload", job)
            self.assert_warns_once("workload", json.dumps(model))
            with self.assertWarnsRegex(UserWarning, WARNING):
                pcollsim.run(job)

    def test_compare(self):
        job = self.write("job.yaml", {**JOB, "workload": {"compute": VALUES}})
        for table, operand in (0, job), (0, json.dumps(VALUES)), (2, "table.csv"):
            write_table("weight", *TABLES[table][1:])
            self.assert_warns_once("compare", operand, "--ranks=4", "--rules=solo", "--seeds=1")

    def test_delays_of_messages(self):
        write_table("weight", *TABLES[0][1:])
        for key in "platform.message_delay", "platform.message_delay_per_mb":
            with self.assertWarnsRegex(UserWarning, WARNING):
                pcollsim.run(JOB, set={key: VALUES})

    def test_a_plan(self):
        write_table("weight", *PLAN)
        job, options = self.write("job.yaml", JOB), ["--set=collective.policy=p", "--policy"]
        sweep = self.write("sweep.yaml", {"scenario": job, "repeat": 3})
        self.assert_warns_once("run", job, *options, "table.csv", "-o", "run")
        self.assert_warns_once("sweep", sweep, *options, "table.csv", "-o", "sweep")
        for function in pcollsim.run, pcollsim.sweep:
            with self.assertWarnsRegex(UserWarning, WARNING):
                function(JOB, policy="table.csv")

    def test_a_trace_names_more_than_a_training_log(self):
        write_table("slowdown", "rank,step,seconds,lr", [f"{row},0.1" for row in TIMES])
        self.assertIn('"slowdown", "lr" are ignored', self.printed("workload", json.dumps(TRACE)))
        self.assertNotIn("ignored", self.printed("workload", "import", "table.csv"))

    def test_an_index_and_our_own_columns_need_no_warning(self):
        run = "run", self.write("job.yaml", JOB), "--set=collective.policy=p", "--force", "--policy"
        for index in "", "Index", "Unnamed: 0", "X":
            for model, *table in TABLES:
                write_table(index, *table)
                self.assertNotIn("ignored", self.printed("workload", json.dumps(model)))
            write_table(index, *PLAN)
            self.assertNotIn("ignored", self.printed(*run, "table.csv", "-o", "first"))
        self.assertNotIn("ignored", self.printed(*run, "first/decisions.csv", "-o", "again"))
        replay = json.dumps({**TRACE, "file": "first/steps.csv"})
        self.assertNotIn("ignored", self.printed("workload", replay))


if __name__ == "__main__":
    unittest.main()
