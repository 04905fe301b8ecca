"""Reports on damaged, extreme and mixed results."""
import json
import statistics
import unittest
from pathlib import Path

from commands import lognormal, read
from plot_case import PlotCase, write_table

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "solo", "bytes": 64},
       "workload": {"compute": lognormal("10ms", 0.5)}, "output": {"trace": "steps"}}
KINDS = {"collective.kind": ["sync", "solo"]}
SERVERS = {"kind": "parameter-server", "bytes": 64}


class RareInputs(PlotCase):
    def run_job(self, **keys):
        self.pcollsim("run", self.write("job.yaml", {**JOB, **keys}), "-o", "run")

    def page(self, *operands):
        self.pcollsim("report", *operands, "--format=html", "-o", "page.html")
        return Path("page.html").read_text("utf-8")

    def test_impossible_steps_are_refused(self):
        self.run_job()
        rows = read("run/steps.csv")
        for change, cause in (({"return_s": 0}, "at least arrive_s"),
                              ({"taken_round": 0}, "at least the step"),
                              ({"rank": 2**30}, "less than")):
            write_table([*rows[:3], {**rows[3], **change}, *rows[4:]])
            self.assertRegex(self.refused("report", "table.csv"), f"table.csv:5:.*expected {cause}")
        Path("table.csv").write_text(",".join(rows[0]) + "\n")
        self.assertIn("no rows", self.refused("report", "table.csv"))

    def test_the_steps_of_servers_need_their_folder(self):
        self.run_job(collective=SERVERS, steps=64)
        write_table(read("run/steps.csv"))
        self.assertIn("expected its result folder", self.refused("report", "table.csv"))

    def test_a_table_that_ends_inside_a_caveat(self):
        self.sweep(JOB, KINDS)
        rows = read("sweep/results.csv")
        columns = list(rows[0])[:list(rows[0]).index("caveats")]
        write_table([{**{key: row[key] for key in columns}, "caveats": "ties"} for row in rows])
        text = Path("table.csv").read_text().rstrip()
        Path("table.csv").write_text(text)
        self.assertIn("ties", self.caveats("table.csv")["solo"])
        Path("table.csv").write_text(text[:-1])
        self.assertIn("table.csv:3", self.refused("report", "table.csv"))

    def test_the_histogram_of_staleness_has_a_last_bin(self):
        slow = {"distribution": "slow-rank", "rank": 0, "value": "21ms"}
        self.run_job(steps=200, warmup=0, workload={"compute": "10ms", "delay": slow})
        ages = [int(row["staleness"]) for row in read("run/steps.csv") if row["staleness"]]
        text = self.pcollsim("report", "run", "--format=csv", "--detail")
        Path("report.csv").write_text(text)
        row = next(row for row in read("report.csv") if "staleness_share_above" in row["metric"])
        self.assert_near(row["value"], sum(age > 62 for age in ages) / len(ages), 1e-9)

    def test_different_jobs_get_the_geometric_mean_of_their_speedups(self):
        self.sweep(JOB, {**KINDS, "workload.compute.sigma": [0.1, 1]})
        speedups = [float(row["value"]) for row in self.groups("speedup_goodput", "sweep")]
        self.assert_near(self.value("speedup_goodput", "solo", "sweep", "--by=kind"),
                         statistics.geometric_mean(speedups), 1e-9)
        self.assertIn("workload.compute.sigma", self.page("sweep", "--by=kind"))

    def test_one_very_stale_setting_gives_a_root_scale(self):
        self.sweep(JOB, KINDS)
        sync, solo = read("sweep/results.csv")
        write_table([sync] + [{**solo, "name": f"s{i}", "run_id": f"{i:016x}",
                               "staleness_mean": age} for i, age in enumerate([0.2, 0.5, 1, 100])])
        self.scripts("table.csv")
        self.assertIn("root scale", " ".join(self.texts("tradeoff")))
        self.assertIn("'100' 10,", Path("plots/tradeoff.gp").read_text("utf-8"))

    def test_a_page_says_what_it_leaves_out(self):
        self.sweep({**JOB, "ranks": 2, "steps": 2}, {"collective.bytes": [*range(4, 2008, 4)]})
        page = self.page("sweep")
        self.assertIn("of 501 rows are shown", page)
        self.assertIn("too many settings", page)

    def test_a_timeline_keeps_quotes_in_a_name(self):
        self.run_job()
        name = 'a "b" \\c'
        write_table(read("run/steps.csv"))
        Path("table.csv").rename(f"{name}.csv")
        self.pcollsim("report", f"{name}.csv", "--timeline", "timeline.json")
        self.assertIn(json.dumps(name)[1:-1],
                      json.dumps(json.loads(Path("timeline.json").read_text())))

    def test_a_replayed_policy_notices_changed_data(self):
        Path("plan.csv").write_text("round,arrivals\n0,2\n1,1\n")
        Path("times.csv").write_text("rank,step,seconds\n0,0,1\n1,0,2\n0,1,2\n1,1,1\n")
        self.write("job.yaml", {
            "ranks": 2, "steps": 2, "collective": {**JOB["collective"], "policy": "plan"},
            "workload": {"compute": {"distribution": "trace", "file": "times.csv"}}})
        self.pcollsim("run", "job.yaml", "--policy=plan.csv", "-o", "run")
        for has_changed in False, True:
            self.pcollsim("run", "run/scenario.yaml", "--policy=run/decisions.csv", "-o", "again",
                          "--force")
            self.assertEqual("a data file has changed" in self.errors, has_changed)
            Path("times.csv").write_text("rank,step,seconds\n0,0,1\n1,0,3\n0,1,2\n1,1,1\n")


if __name__ == "__main__":
    unittest.main()
