"""`report --format wide` has one row per setting, with the figures of the tidy CSV."""
import csv
import unittest
from pathlib import Path

from commands import Case, lognormal, read

JOB = {"ranks": 4, "steps": 12, "collective": {"kind": "sync", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.4)}}
KINDS = {"collective.kind": ["solo", "sync"]}
METRICS = ["step_time_s", "goodput", "speedup_goodput", "latency_mean_s", "on_time_share",
           "staleness_mean", "staleness_max", "idle_fraction"]


def triples(*metrics):
    return [metric + suffix for metric in metrics for suffix in ("", "_low", "_high")]


class Wide(Case):
    def wide(self, *operands):
        """Returns the header and the rows."""
        reader = csv.DictReader(self.pcollsim("report", *operands, "--format", "wide").splitlines())
        return reader.fieldnames, list(reader)

    def test_the_figures_are_those_of_the_tidy_csv(self):
        self.sweep(JOB, {**KINDS, "ranks": [4, 8], "collective.bytes": ["1KiB"]}, repeat=3)
        header, rows = self.wide("sweep")
        self.assertEqual(header, ["kind", "ranks", "collective.bytes", "runs", *triples(*METRICS),
                                  "collective.bytes_B", "caveats",
                                  *triples("staleness_p99", "counted_share")])
        self.assertEqual([(row["kind"], row["ranks"], row["runs"], row["collective.bytes_B"])
                          for row in rows],
                         [(kind, n, "3", "1024") for kind in ("sync", "solo") for n in "48"])
        for metric in METRICS:
            tidy = {(row["kind"], row["ranks"]): [row["value"], row["ci_low"], row["ci_high"]]
                    for row in self.groups(metric, "sweep")}
            self.assertEqual(len(tidy), 2 if metric == "speedup_goodput" else 4)
            for row in rows:
                self.assertEqual([row[column] for column in triples(metric)],
                                 tidy.get((row["kind"], row["ranks"]), ["1", "", ""]), metric)

    def test_without_a_baseline_the_speedup_is_empty(self):
        self.sweep(JOB, {"collective.kind": ["solo", "majority"]})
        self.assertEqual([row["speedup_goodput"] for row in self.wide("sweep")[1]], ["", ""])

    def test_a_barrier_and_training_add_their_metrics(self):
        train = {"model": "hyperplane", "dimensions": 4, "points": 64, "batch": 8}
        job = {**JOB, "collective": {"kind": "solo", "sync_period": 4}}
        for name, scenario, added in (
                ("barrier", {**JOB, "barrier": True}, ["speedup_latency"]),
                ("train", {**job, "train": train}, ["loss_final"]),
                ("target", {**job, "train": {**train, "target_loss": 1e-30}},
                 ["loss_final", "time_to_target_s", "speedup_time_to_target", "target_missed"])):
            self.sweep(scenario, KINDS, name=name)
            header, rows = self.wide(name)
            self.assertEqual(header, ["kind", "runs", *triples(*METRICS, *added), "caveats",
                                      *triples("staleness_p99", "counted_share")])
        self.assertEqual([(row["target_missed"], row["speedup_time_to_target"]) for row in rows],
                         [("1", ""), ("1", "")])

    def test_a_users_column_stays_text_and_repeats_no_name(self):
        self.sweep(JOB, KINDS)
        header, *lines = Path("sweep/results.csv").read_text().splitlines()
        Path("mine.csv").write_text(f"runs,{header}\n"
                                    + "".join(f'"=A1,""x""",{line}\n' for line in lines))
        header, rows = self.wide("mine.csv")
        self.assertEqual(header[:3], ["kind", "user.runs", "runs"])
        self.assertEqual([(row["user.runs"], row["runs"]) for row in rows],
                         [("'=A1,\"x\"", "1")] * 2)

    def test_a_voiding_caveat_is_explained(self):
        self.sweep({**JOB, "platform": {"model": "fat-tree"}}, KINDS)
        solo, sync = read("sweep/results.csv")
        with open("mixed.csv", "w") as file:
            csv.writer(file).writerows([solo, {**solo, "network_revision": ""}.values(),
                                        sync.values()])
        self.pcollsim("report", "mixed.csv", "--format", "csv")
        expected = self.errors
        self.assertIn("mixed-revisions", self.wide("mixed.csv")[1][1]["caveats"])
        self.assertIn("mixed-revisions", expected)
        self.assertEqual(self.errors, expected)

    def test_only_an_earlier_report_is_replaced(self):
        self.sweep(JOB, KINDS)
        for form in "wide", "csv", "wide", "wide":
            self.pcollsim("report", "sweep", "--format", form, "-o", "table.csv")
        self.assertEqual([row["kind"] for row in read("table.csv")], ["sync", "solo"])
        Path("table.csv").write_text("kind,runs\nsolo,3\n")
        self.refused("report", "sweep", "--format", "wide", "-o", "table.csv")


if __name__ == "__main__":
    unittest.main()
