"""The columns step_time_s, goodput, active_min and network of summary.csv and results.csv."""
import shutil
import subprocess
import unittest
from pathlib import Path

from commands import SOURCE, Case, lognormal, read
from edited_results import rewrite

JOB = {"ranks": 8, "steps": 12, "warmup": 2, "collective": {"kind": "majority", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.4)}}
KINDS = {"collective.kind": ["sync", "majority"]}
NEW = ["step_time_s", "goodput", "active_min", "network"]
REVISED = ["staleness_mean_flushed", "metrics_revision"]
LAST = ["on_time_share", "staleness_p99", "words_per_step", "words_bound"]


def prefixed(names):
    return [f"user.{name}" for name in names]


class Columns(Case):
    def run_job(self, *options, **keys):
        self.pcollsim("run", self.write("job.yaml", {**JOB, **keys}), "-o", "run", "--force",
                      *options)
        return read("run/summary.csv")[0]

    def test_each_machine_writes_them(self):
        for machine in "built-in", "smpi", "rounds":
            row = self.run_job("--machine", machine)
            speed = float(row["throughput_job"])
            active = [int(r["active"]) for r in read("run/rounds.csv") if 2 <= int(r["round"]) < 12]
            self.assertEqual(list(row)[-10:], NEW + REVISED + LAST)
            self.assertLess(min(active), max(active))
            self.assertEqual([float(row[name]) for name in NEW[:3]] + [row["network"]],
                             [1 / speed, 8 * speed, min(active), "aries"])

    def test_lost_work_is_no_goodput(self):
        row = self.run_job("--set=collective.late=drop")
        self.assertLess(float(row["counted_share"]), 0.9)
        self.assert_near(row["goodput"],
                         8 * float(row["counted_share"]) / float(row["step_time_s"]))

    def test_a_report_computes_each_metric_once(self):
        row = self.run_job()
        expected = [[row[name]] for name in NEW[:3]]
        for change in (lambda i, cells: cells[:-10] + ["7", "7"] + cells[-8:] if i else cells,
                       lambda i, cells: cells[:-10]):
            rewrite("run/summary.csv", change)
            self.assertEqual([[group["value"] for group in self.groups(name, "run")]
                              for name in NEW[:3]], expected)

    def test_the_network_is_the_preset_the_model_or_the_file(self):
        Path("mine.yaml").write_text("model: flat\n")
        for platform, name in (({"preset": "Cray_XC"}, "cray-xc"), ({"model": "flat"}, "flat"),
                               ({"preset": "./mine.yaml"}, "mine.yaml"),
                               ({"preset": "./mine.yaml", "model": "fat-tree"}, "fat-tree")):
            self.assertEqual(self.run_job(platform=platform)["network"], name)

    def test_a_repetition_keeps_the_network(self):
        names = [path.stem for path in SOURCE.glob("platforms/specs/*.yaml")]
        platforms = [{"preset": name} for name in names + ['./=a,"b".yaml']]
        for platform in *platforms, {"preset": './=a,"b".yaml', "model": "fat-tree"}:
            spec = Path(self.write_text('=a,"b".yaml', "model: flat\n"))
            self.run_job(platform=platform)
            spec.unlink()
            expected = Path("run/summary.csv").read_text()
            for source, target in ("run", "second"), ("second", "third"):
                self.pcollsim("run", source, "-o", target, "--force")
                self.assertEqual(Path(target, "summary.csv").read_text(), expected)

    def test_another_network_does_not_inherit_the_name(self):
        self.run_job(platform="edr-fat-tree")
        self.pcollsim("run", "run", "--platform=flat", "-o", "overridden")
        self.assertEqual(read("overridden/summary.csv")[0]["network"], "flat")
        self.pcollsim("sweep", "job.yaml", "--repeat=1", "--dry-run", "-o", "dry")
        for path in Path("run/scenario.yaml"), *Path("dry/scenarios").iterdir():
            path.write_text(path.read_text().replace("links: edr", "links: hdr"))
            self.pcollsim("run", path, "-o", "edited", "--force")
            self.assertEqual(read("edited/summary.csv")[0]["network"], "fat-tree")

    def test_the_commands_of_a_dry_run_keep_the_network(self):
        Path("my cluster.yaml").write_text("model: flat\n")
        vary = {"platform": ["a100-hdr", "cray-xc", "fat-tree", "./my cluster.yaml"]}
        self.sweep(JOB, vary, "--keep-runs")
        subprocess.run(["sh", "-ec", self.sweep(JOB, vary, "--dry-run", "-o", "dry")], check=True,
                       capture_output=True)
        self.pcollsim("sweep", "dry", "--collect")
        summaries = [path.relative_to("sweep") for path in Path("sweep").glob("runs/*/summary.csv")]
        for name in "results.csv", *summaries:
            self.assertEqual(Path("dry", name).read_text(), Path("sweep", name).read_text())

    def test_the_name_of_a_file_stays_text(self):
        name = '=a,"b";c.yaml'
        Path(name).write_text("model: flat\n")
        job = {**JOB, "platform": {"preset": f"./{name}"}}
        self.sweep(job, KINDS, "--keep-runs")
        expected = Path("sweep/results.csv").read_text()
        self.assertEqual([row["network"] for row in read("sweep/results.csv")],
                         ["'=a,\"b\";c.yaml"] * 2)
        for rows in Path("sweep").glob("rows-*"):
            rows.unlink()
        self.sweep(job, KINDS, "--keep-runs")
        self.assertIn("0 to do", self.errors)
        self.assertEqual(Path("sweep/results.csv").read_text(), expected)

    def test_the_network_tells_no_settings_apart(self):
        self.sweep(JOB, KINDS, repeat=2)
        shutil.copy("sweep/results.csv", "moved.csv")
        rewrite("moved.csv",
                lambda i, cells: [f"net{i % 2}" if i else "network"] + cells[:-7] + cells[-6:])
        self.assertEqual(self.pcollsim("report", "moved.csv", "--format", "wide"),
                         self.pcollsim("report", "sweep/results.csv", "--format", "wide"))

    def test_a_users_columns_of_these_names_stay_theirs(self):
        self.sweep(JOB, KINDS)
        clean = Path("sweep/results.csv").read_text()
        goodput = self.value("goodput", "sync", "sweep")

        def mine(i):
            return [f"{name} {i}" for name in NEW] if i else NEW

        expected = [",".join([line, *(mine(i) if i else prefixed(NEW))])
                    for i, line in enumerate(clean.splitlines())]
        for change in (lambda i, cells: cells[:-12] + mine(i), lambda i, cells: cells + mine(i),
                       lambda i, cells: mine(i) + cells):
            Path("sweep/results.csv").write_text(clean)
            rewrite("sweep/results.csv", change)
            self.assert_near(self.value("goodput", "sync", "sweep/results.csv"), goodput, 0.01)
            self.sweep(JOB, KINDS)
            self.assertEqual(Path("sweep/results.csv").read_text().splitlines(), expected)

    def test_a_users_columns_in_a_table_of_1_3_0_stay_theirs(self):
        self.sweep(JOB, KINDS)
        clean = Path("sweep/results.csv").read_text()
        for names in REVISED[:1], REVISED[1:], REVISED[::-1]:
            def mine(i):
                return [f"mine {i}"] * len(names) if i else names

            Path("sweep/results.csv").write_text(clean)
            rewrite("sweep/results.csv", lambda i, cells: cells[:-6] + mine(i))
            self.assertEqual(self.groups(REVISED[0], "sweep"), [])
            for _ in range(2):
                self.sweep(JOB, KINDS)
                self.assertEqual(
                    Path("sweep/results.csv").read_text().splitlines(),
                    [",".join([line, *(mine(i) if i else prefixed(names))])
                     for i, line in enumerate(clean.splitlines())])
                self.assertEqual(self.value(REVISED[0], "sync", "sweep"), 0)


if __name__ == "__main__":
    unittest.main()
