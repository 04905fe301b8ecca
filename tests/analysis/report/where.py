"""`report` selects runs with --where, follows the extension of -o, and refuses an idle --warmup."""
import csv
import random
import unittest
from pathlib import Path

from commands import Case, lognormal

JOB = {"format": 2, "ranks": 4, "steps": 12, "collective": {"kind": "sync", "bytes": "1KiB"},
       "workload": {"compute": lognormal("1ms", 0.4)}}
AXES = {"collective.kind": ["sync", "solo", "majority"], "ranks": [2, 4],
        "collective.bytes": ["1KiB", "4MiB"], "collective.max_staleness": [1, 4]}


class Report(Case):
    def rows(self, *arguments, form="wide"):
        text = self.pcollsim("report", *arguments, "--format", form)
        return list(csv.DictReader(text.splitlines()))


class Where(Report):
    def test_a_selection_has_the_rows_of_the_whole_table_and_their_baselines(self):
        self.sweep(JOB, AXES, "--set=format=2", repeat=2)
        whole = [{**row, "collective.kind": row["kind"]} for row in self.rows("sweep")]
        draw = random.Random(1)
        for _ in range(25):
            wanted = {key: [str(value) for value in draw.sample(AXES[key], draw.randint(1, 2))]
                      for key in draw.sample(list(AXES), draw.randint(1, 3))}
            options = [f"--where={key.split('.')[-1]}={','.join(wanted[key])}" for key in wanted]
            chosen = [row for row in whole if all(row[key] in wanted[key] for key in wanted)]
            if not chosen:
                self.assertIn("no run is left", self.refused("report", "sweep", *options))
                continue
            jobs = {(row["ranks"], row["collective.bytes"]) for row in chosen}
            self.assertEqual(
                [{**row, "collective.kind": row["kind"]} for row in self.rows("sweep", *options)],
                [row for row in whole if row in chosen
                 or row["kind"] == "sync" and (row["ranks"], row["collective.bytes"]) in jobs])

    def test_values_count_by_their_meaning_in_sweeps_and_folders(self):
        self.sweep(JOB, {"collective.bytes": ["1KiB", "4MiB"], "barrier": [False, True],
                         "workload.compute": [lognormal("1ms", 0.1), lognormal("1ms", 0.5)]},
                   "--keep-runs", repeat=2)
        for operand in "sweep", "sweep/runs":
            for option, runs in (("bytes=4194304", 8), ("sigma=0.50", 8), ("barrier=TRUE", 8),
                                 ("seed=2", 8), ("median=1000us", 16), ("steps=12", 16)):
                rows = self.rows(operand, "--where", option)
                self.assertEqual(sum(int(row["runs"]) for row in rows), runs, (operand, option))
        mapping = "compute={sigma: 0.5, median: 0.001s, distribution: lognormal}"
        self.assertEqual(len(self.rows("sweep", "--where", mapping)), 4)

    def test_a_run_that_omits_a_key_has_its_default(self):
        self.sweep(JOB, {"collective.kind": ["solo"], "collective.grace": ["0s", "1ms"]}, name="a")
        self.sweep(JOB, {"collective.kind": ["majority", "gossip"]}, "--keep-runs", name="b")
        for operands in ["a", "b"], ["b/runs"]:
            self.assertEqual({row["kind"] for row in self.rows(*operands, "--where=grace=0ms")},
                             {"majority", "solo"} if "a" in operands else {"majority"})
        for option in "max_staleness=none", "ranks_per_node=1", "every=1", "replica_gpus=1":
            self.assertIn("majority", [row["kind"] for row in self.rows("b", "--where", option)])

    def test_a_file_counts_however_it_was_named(self):
        for name in "a.csv", "b.csv":
            self.write_text(name, f"seconds\n{len(name)}\n{ord(name[0])}\n")
        job = {**JOB, "workload": {"compute": {"distribution": "empirical", "unit": "1ms"}}}
        self.sweep(job, {"workload.compute.file": ["./a.csv", "b.csv"]})
        for name in "a.csv", Path("a.csv").absolute():
            self.assertEqual([row["workload.compute.file"]
                              for row in self.rows("sweep", f"--where=compute.file={name}")],
                             ["./a.csv"])

    def test_a_selection_can_leave_one_of_two_rival_baselines(self):
        self.sweep(JOB, {"collective.kind": ["solo", "sync"], "collective.sync_period": [2, 4]},
                   "--set=format=2")
        options = "sweep", "--baseline=solo"
        self.assertIn("two baselines", self.refused("report", *options))
        self.assertEqual([row["kind"] for row in self.rows(*options, "--where=sync_period=4")],
                         ["solo"])

    def test_a_member_of_a_list_is_named_as_in_an_override(self):
        self.sweep(JOB, {"workload.delay": [
            {"distribution": "sum", "of": ["1ms", {"distribution": "exponential", "mean": mean}]}
            for mean in ("2ms", "3ms")]})
        [row] = self.rows("sweep", "--where=workload.delay.of.1.mean=3ms")
        self.assertIn("3ms", row["workload.delay"])

    def test_a_table_that_lacks_the_key_is_refused_and_not_dropped(self):
        self.sweep(JOB, {"collective.kind": ["sync", "solo"]})
        self.sweep(JOB, {"collective.kind": ["majority"]}, name="other")
        Path("other/results.csv").rename("lone.csv")
        self.assertIn("lone.csv does not store the collective.in_place",
                      self.refused("report", "sweep", "lone.csv", "--where=in_place=false,true"))

    def test_bad_conditions_are_refused_without_output(self):
        self.sweep(JOB, {"collective.kind": ["sync", "solo"], "collective.max_staleness": [2]},
                   "--set=format=2",
                   "--set=workload.delay={distribution: lognormal, median: 1ms, sigma: 0.1}")
        for options, cause in ((["ranks"], 'no "="'), (["ranks="], "no value"),
                               (["rank=4"], 'no run has the key "rank"'),
                               (["sigma=0.1"], "ambiguous"), (["ranks=4,5"], 'no run has "5"'),
                               (["kind=sync", "max_staleness=2"], "no run is left")):
            self.assertIn(cause, self.refused("report", "sweep", "-o", "x.csv", "--plots", "plots",
                                              *(f"--where={option}" for option in options)))
            self.assertFalse(Path("x.csv").exists() or Path("plots").exists())


class Columns(Report):
    def test_a_cost_that_only_some_folders_pay_is_a_column(self):
        job = self.write("job.yaml", JOB)
        for name, sparse in ("a", "topka"), ("b", "none"):
            self.pcollsim("run", job, "--set=collective.kind=solo", "--set=collective.late=replace",
                          f"--set=collective.sparse={sparse}", "-o", f"runs/{name}")
        self.assertEqual([bool(row["costs.scan"]) for row in self.rows("runs")], [True, False])


class Outputs(Report):
    def setUp(self):
        super().setUp()
        self.sweep(JOB, {"collective.kind": ["sync", "solo"]})

    def test_the_extension_chooses_the_format(self):
        for name, options, start in (("a.csv", [], "kind,runs,"),
                                     ("b.CSV", ["--detail"], "run_id,"),
                                     ("c.Htm", [], "<!doctype"), ("d.csv.txt", [], "solo gives"),
                                     ("e.csv", ["--format=table"], "solo gives")):
            self.pcollsim("report", "sweep", "-o", name, *options)
            self.assertTrue(Path(name).read_text().startswith(start), name)
        for name in "x.pdf", "x.PNG", "x.svg", "x.csv.gz":
            self.assertIn(name, self.refused("report", "sweep", "--format=csv", "-o", name))
            self.assertFalse(Path(name).exists())

    def test_a_warmup_needs_the_steps_of_every_run(self):
        self.assertRegex(self.refused("report", "sweep", "--warmup=4"), "`warmup`.*--keep-runs")
        self.pcollsim("sweep", "sweep", "--keep-runs")
        self.assertNotEqual(self.rows("sweep", "--warmup=4"), self.rows("sweep"))


if __name__ == "__main__":
    unittest.main()
