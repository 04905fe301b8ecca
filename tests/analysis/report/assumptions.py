"""The page of a report states the costs that its runs had, or says that it cannot tell them."""
import shutil
import unittest
from pathlib import Path

from commands import Case, lognormal
from long_names import text_of

JOB = {"ranks": 8, "steps": 4, "platform": {"preset": "h100-ndr"},
       "collective": {"kind": "solo", "bytes": "1KiB"},
       "workload": {"compute": lognormal("10ms", 0.3)}}
WARNING = "Nobody has measured what a partial collective costs on GPUs."
KINDS = {"collective.kind": ["sync", "solo"]}


class Assumptions(Case):
    def page(self, operand):
        self.pcollsim("report", operand, "--format", "html", "-o", "page.html")
        return " ".join(text_of("page.html").split())

    def test_a_sweep_states_the_costs_of_its_scenarios(self):
        self.sweep(JOB, {"platform.model": ["gpus"], "costs.call": ["10us", "0.02ms"]})
        for operand in "sweep", "sweep/results.csv":
            for call in 10, 20:
                self.assertIn(f"{WARNING} A helper is assumed to take {call} us for a call, 7 us "
                              "to notice one, 10 us to launch a round", self.page(operand))

    def test_a_sweep_over_kinds_says_what_its_run_says(self):
        self.sweep(JOB, KINDS, repeat=2)
        self.pcollsim("run", self.write("job.yaml", JOB), "-o", "run")
        for operand in "sweep", "run", "run/summary.csv":
            self.assertEqual(self.page(operand).count(
                f"{WARNING} A helper is assumed to take 2.7 us for a call"), 1, operand)

    def test_a_table_alone_tells_only_its_columns(self):
        self.sweep(JOB, {"platform.model": ["gpus"], "costs.call": ["10us"]})
        shutil.copy("sweep/results.csv", "costs.csv")
        self.assertIn("take 10 us for a call. The table does not tell which other costs",
                      self.page("costs.csv"))
        self.sweep(JOB, KINDS, name="kinds")
        shutil.copy("kinds/results.csv", "kinds.csv")
        self.assertIn("does not tell which network was simulated", self.page("kinds.csv"))

    def test_other_networks_need_no_such_note(self):
        self.sweep({**JOB, "platform": {"model": "flat"}}, KINDS)
        self.assertNotIn("GPUs", self.page("sweep"))

    def test_a_damaged_or_foreign_file_is_not_believed(self):
        self.sweep(JOB, KINDS)
        clusters = Path("sweep/sweep-clusters")
        whole = clusters.read_text()
        clusters.write_bytes(whole.replace("\n", "\r\n").encode())
        self.assertIn("2.7 us for a call", self.page("sweep"))
        for text in whole[:len(whole) // 2], whole.replace("costs:", "costs: ["), "my notes\n":
            clusters.write_text(text)
            self.assertIn("does not tell which network", self.page("sweep"))
        self.sweep(JOB, KINDS)
        self.assertEqual(clusters.read_text(), "my notes\n")


if __name__ == "__main__":
    unittest.main()
