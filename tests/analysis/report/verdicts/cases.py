"""Sweeps that invite a wrong conclusion, each with its right result or its warning."""
import csv
import os
import random
import shutil
import unittest
from pathlib import Path

from commands import Case, constant, costly, first_paragraph, one_line, read
from edited_results import mark_release
from workloads import added, axis, model, stalls, usual

HERE = Path(__file__).resolve().parent
JOB = {"ranks": 8, "steps": 64, "collective": {"kind": "solo", "bytes": 64, "sync_period": 16},
       "workload": {"compute": usual(0.3)}}
KINDS = {"collective.kind": ["sync", "solo"]}
ROUNDS = "--machine", "rounds"


class Sweeps(Case):
    def stored(self, name, *options):
        shutil.rmtree("sweep", ignore_errors=True)
        return one_line(self.pcollsim("sweep", HERE / f"sweeps/{name}.yaml", "-o", "sweep",
                                      *options))

    def column(self, name, *operands):
        text = self.pcollsim("report", *(operands or ["sweep"]), "--format=wide")
        return [row[name] for row in csv.DictReader(text.splitlines())]

    def rounded(self, name, *operands):
        return [cell and round(float(cell), 2) for cell in self.column(name, *operands)]

    def are_short(self, *operands):
        return ["short-run" in cell for cell in self.column("caveats", *operands)]


class Metrics(Sweeps):
    def test_skipping_ranks_get_the_times_of_their_step(self):
        for machine in "built-in", "rounds":
            self.stored("skipping", "--machine", machine)
            self.assertEqual(self.rounded("speedup_goodput"), [1, 1.37])
            self.assertNotIn("skip_times", self.errors)

    def test_the_time_to_the_target_is_that_of_its_first_measurement(self):
        self.assertIn("majority (sync_period=64) reaches the target loss 35 % faster",
                      self.stored("target", "--keep-runs"))
        for run in read("sweep/results.csv"):
            first = next(row for row in read(f"sweep/runs/{run['run_id']}/training.csv")
                         if float(row["loss"]) <= 1.2)
            self.assertEqual(run["time_to_target_s"], first["time_s"])

    @costly
    def test_a_loss_that_only_dips_below_the_target_has_missed_it(self):
        self.assertRegex(self.stored("diverging"), "^Cannot tell.* 7 of 8 runs missed")
        self.assertEqual({run["time_to_target_s"] for run in read("sweep/results.csv")
                          if run["target_missed"] == "1"}, {""})
        swapped = "sweep", "--baseline", "solo"
        self.assertEqual(self.column("speedup_time_to_target", *swapped), ["", ""])
        self.assertIn("because solo missed the target loss in 7 of 8",
                      first_paragraph(self.pcollsim("report", *swapped)))

    def test_a_skipping_job_does_not_wait_for_a_stalled_rank(self):
        for machine in "built-in", "rounds":
            self.stored("stalled", "--machine", machine)
            self.assertEqual(self.rounded("speedup_goodput")[2:], [1.56, 1.56])
            text = self.stored("last-step-stalls", "--machine", machine)
            for cell, expected in zip(self.column("speedup_goodput")[8:], [0.88] * 2 + [2.94] * 6):
                self.assert_near(cell, expected, 0.005)
            self.assertIn("but it loses 12 % in 1 of 4 cases", text)
            self.assertNotIn("slowest-rank", text)

    def test_left_over_gradients_count_as_with_a_closing_round(self):
        self.assertRegex(self.stored("left-over"), r"2.19 instead of 0.20.*collective\.flush")
        runs = read("sweep/results.csv")
        self.assertEqual([run["staleness_mean_flushed"] for run in runs],
                         [run["staleness_mean"] for run in runs[3:]] * 2)
        self.assertNotIn("flush", self.sweep(JOB, KINDS, name="healthy"))

    def test_rates_are_pooled_by_their_times(self):
        self.assertIn("1.13 1.11 to 1.16", self.stored("pooling", *ROUNDS))
        self.assert_near(self.column("goodput")[0], 61.4, 0.01)

    @costly
    def test_another_warm_up_gives_the_goodput_of_a_run_with_it(self):
        rng = random.Random(1)
        for limit in ["auto", "0.11s", "0.2s"] * 6:
            job = {"ranks": 4, "steps": 70, "seed": rng.randrange(99),
                   "platform": rng.choice([{}, {"slow_hosts": 1, "slow_factor": 2}]),
                   "collective": {"kind": "drop-compute", "bytes": 64},
                   "workload": {"compute": usual(1), "compute_parts": 4, "compute_limit": limit}}
            warmups = rng.sample(["0", "30", "55", "65"], 2)
            for warmup in warmups:
                self.pcollsim("run", self.write("job.yaml", job), "--set", f"warmup={warmup}",
                              "-o", warmup, "--force")
            [goodput] = self.column("goodput", warmups[0], "--warmup", warmups[1])
            # A few measured steps may drop the same parts with several limits.
            if not goodput and limit == "auto" and int(warmups[0]) > max(50, int(warmups[1])):
                self.assertIn("no goodput", self.errors)
            else:
                self.assert_near(goodput, float(self.column("goodput", warmups[1])[0]), 1e-9)

    def test_a_single_run_says_what_its_interval_leaves_out(self):
        lasting = {"compute": added(0.1, model("shared", steps="all", of=usual(1)))}
        for keys, words in (({"workload": lasting}, "the shared times"),
                            ({"placement": "random"}, "the placement")):
            job = {**JOB, "steps": 400, "collective": {"kind": "sync", "bytes": 64}, **keys}
            self.pcollsim("run", self.write("job.yaml", job), "-o", "run", "--force")
            self.assertIn(f"once per run, here {words}", one_line(self.pcollsim("report", "run")))
            self.assertIn(words, self.groups("step_time_s", "run")[0]["method"])


class Length(Sweeps):
    def test_ranks_that_have_not_settled(self):
        self.assertIn("Run more steps, such as 256", self.stored("short", *ROUNDS))
        self.assertEqual(self.are_short(), [False, False, True, False])

    def test_stalls_that_were_not_drawn(self):
        self.assertRegex(self.stored("no-stall-drawn"),
                         "^Keep sync: .* in these 64 steps.* expect only 3.8 of the rare delays")

    def test_rare_delays_are_counted_through_outer_models(self):
        rare = stalls(0.02, "3s")
        for delay, expected in [
                (rare, None), (stalls(0.001, "1ms"), None), (stalls(0, "3s"), None),
                (model("scale", factor=1000, of=stalls(0.001, "1ms")), 1),
                (model("shared", ranks="all", of=rare), 2.5),
                (model("where", ranks="0,6-", of=rare), 7.6),
                (model("where", ranks="25%", steps="32-", of=rare), 2.5),
                (model("slow-rank", rank=1, value=rare), 2.5),
                (model("markov", enter=0.002, leave=0.05, value="0.1s"), 2),
                (model("bimodal", low="0s", high="2s", probability=0.003), 3)]:
            job = {**JOB, "workload": {"compute": usual(0.1), "delay": delay}}
            text = one_line(self.sweep(job, KINDS, *ROUNDS, repeat=2))
            with self.subTest(delay):
                self.assertEqual("rare delays" in text, bool(expected))
                self.assertTrue(not expected or f"expect only {expected} of" in text, text)

    def test_each_gpu_of_a_replica_draws_rare_delays(self):
        for per, expected in ("replica", 1), ("gpu", 4):
            job = {**JOB, "replica_gpus": 4,
                   "workload": {"compute": usual(0.1), "delay": stalls(0.001, "3s"), "per": per}}
            self.assertIn(f"expect only {expected} of",
                          one_line(self.sweep(job, KINDS, *ROUNDS, repeat=2)))

    def test_a_lasting_straggler_needs_no_longer_run(self):
        Path("t.csv").write_text("rank,step,seconds\n" + "".join(
            f"{rank},0,{0.01 + 0.1 * (rank == 3)}\n" for rank in range(8)))
        delays = [model("slow-rank", rank=0, value="30ms"), model("linear-skew", step="20ms"),
                  model("where", ranks="25%", of=usual(0.2)), model("trace", file="t.csv"),
                  model("shared", steps="all", of=usual(1))]
        rules = [{"kind": "sync"}, {"kind": "solo"}, {"kind": "solo", "max_staleness": 16},
                 {"kind": "quorum", "arrivals": 6}]
        for keys, vary in [({}, {"workload.delay": delays}),
                           ({"platform": {"slow_hosts": 1, "slow_factor": 1.5}}, {})]:
            self.sweep({"ranks": 8, "workload": {"compute": usual(0.1)}, **keys},
                       {**axis(rules), **vary, "steps": [64, 256]}, *ROUNDS, repeat=5)
            self.assertNotIn(True, self.are_short())

    def test_the_warm_up_of_servers(self):
        self.assertRegex(self.stored("servers"), "^Cannot tell.* parameter-server warmup: 512")
        text = (HERE / "sweeps/servers.yaml").read_text()
        Path("equal.yaml").write_text(text.replace("zip: {", "zip: {warmup: [8, 512], "))
        self.assertNotIn("Caveat", self.pcollsim("sweep", "equal.yaml", "-o", "sweep"))
        self.assert_near(self.column("speedup_goodput")[1], 1.97, 0.02)

    def test_a_warm_up_inside_a_period(self):
        self.assertIn("a multiple of 32", self.stored("period"))
        shutil.copy("sweep/results.csv", "copy.csv")
        for operand in "sweep", "copy.csv":
            self.assertEqual(self.are_short(operand), [False, True, True, False])

    def test_a_latency_that_includes_the_warm_up(self):
        slow = model("where", ranks=0, steps=0, of=constant("30s"))
        text = self.sweep({**JOB, "workload": {"compute": added(0.1, slow)}}, KINDS)
        self.assertIn("call latency exceeds its step time", one_line(text))

    def test_a_window_that_opens_after_a_common_pause(self):
        delays = [model("where", ranks=0, steps=0, of=constant("7s")),
                  model("where", steps=3, of=constant("5s"))]
        self.sweep({**JOB, "workload": {"compute": added(0.01, *delays)}},
                   axis([{"kind": "sync"}, {"kind": "backup-workers"}]))
        self.assertEqual(self.are_short(), [False, True])


class Pairs(Sweeps):
    def test_other_buckets_are_marked(self):
        self.assertRegex(self.stored("keep-sync"),
                         "^dense-ovlp gives 51 % more .* in 8 overlapped buckets with sync in 1 "
                         r"bucket.* with equal buckets.* 0.82 dense-ovlp .* 1.51\*")
        self.assertIn("other buckets", self.groups("speedup_goodput", "sweep")[1]["method"])
        self.assertIn("other buckets", self.errors)

    def test_equal_buckets_are_preferred(self):
        self.assertRegex(self.stored("other-buckets"), "^Keep sync.* 0.80 Speedup")

    def test_a_plain_baseline_is_preferred_to_one_with_another_period(self):
        self.sweep(JOB, axis([{"kind": "sync"}, {"kind": "sync", "every": 2},
                              {"kind": "solo", "every": 4}]))
        plain, _, solo = map(float, self.column("goodput"))
        self.assert_near(self.column("speedup_goodput")[2], solo / plain)

    def test_only_barriers_everywhere_make_latency_the_basis(self):
        for values in [False, True], [True, False]:
            self.assertRegex(self.sweep(JOB, {"barrier": values, **KINDS}),
                             "^solo gives up to .. % more goodput")

    def test_whole_mappings_with_buckets(self):
        self.sweep(JOB, axis([{"kind": kind, "buckets": 2} for kind in ("sync", "solo")]))
        os.remove("sweep/sweep-clusters")
        self.assertGreater(self.rounded("speedup_goodput")[1], 1.2)

    def test_sweeps_of_different_jobs_are_neither_paired_nor_averaged(self):
        job = {**JOB, "name": "job"}
        self.sweep(job, {"collective.kind": ["sync"]}, name="a")
        for key, other in [("platform.model", {"platform": {"model": "fat-tree"}}),
                           ("steps", {"steps": 32}),
                           ("workload.compute.sigma", {"workload": {"compute": usual(0.1)}})]:
            self.sweep({**job, **other}, {"collective.kind": ["solo"]}, name="b")
            self.assertRegex(first_paragraph(self.pcollsim("report", "a", "b")),
                             rf"^Cannot tell.*\(no-baseline\).* differs in {key}\.")
            self.sweep({**job, **other, "seed": 2}, {"collective.kind": ["sync"]}, name="b")
            self.assertEqual(self.column("runs", "a", "b"), ["1", "1"])

    def test_an_unfinished_sweep_knows_its_scenario(self):
        self.sweep(JOB, {"collective.kind": ["sync"]}, name="a")
        self.sweep({**JOB, "warmup": 2}, {"collective.kind": ["solo"]}, "--part", "1/2", repeat=2)
        self.assertIn("differs in warmup", one_line(self.pcollsim("report", "a", "sweep")))

    def test_baselines_with_equal_results_are_no_rivals(self):
        for key, values, is_paired in ("sync_period", [4, 8], True), \
                                      ("schedule", ["ring", "recursive-doubling"], False):
            rules = [{"kind": "sync", key: value} for value in values] + [{"kind": "gossip"}]
            text = one_line(self.sweep(JOB, axis(rules)))
            self.assertEqual(bool(self.column("speedup_goodput")[2]), is_paired)
            self.assertEqual(f"They differ in collective.{key}" in text, not is_paired)


class Release(Sweeps):
    """Release 1.3.0 wrote the sweep folders in release-1.3.0."""

    def setUp(self):
        super().setUp()
        shutil.copytree(HERE / "release-1.3.0", ".", dirs_exist_ok=True)

    def test_traces_correct_a_result(self):
        for name, metric in ("target", "time_to_target_s"), ("skipping", "goodput"):
            self.pcollsim("sweep", f"{name}.yaml", "-o", "new")
            expected = self.column(metric, "new")
            self.assertNotAlmostEqual(
                float(read(f"{name}/results.csv")[1][metric]) / float(expected[1]), 1, delta=0.2)
            for operand in name, f"{name}/runs":
                for found, cell in zip(self.column(metric, operand), expected, strict=True):
                    self.assert_near(found, float(cell), 1e-9)

    def with_two_seeds(self, name):
        Path("more").mkdir(exist_ok=True)
        file = Path("more", f"{name}.yaml")
        file.write_text(Path(file.name).read_text() + "repeat: 2\n")
        return file

    def test_old_results_are_named_and_never_mixed(self):
        for trace in *Path().glob("target/runs/*/training.csv"), \
                     *Path().glob("skipping/runs/*/steps.csv"):
            trace.unlink()
        note = "2 of 2 runs are from release 1.3.0"
        for name in "target", "skipping", "draws":
            text = one_line(self.pcollsim("report", name))
            self.assertIn(note, text)
            self.assertNotIn("mixed-revisions", text)
            old = self.column("goodput", name)
            self.assertIn(note, self.errors)
            text = self.pcollsim("sweep", self.with_two_seeds(name), "-o", name)
            self.assertIn("4 runs, 4 to do", self.errors)
            self.assertNotRegex(one_line(text), "from release|mixed-revisions")
            kept = f"{name}/results-before-1.csv"
            self.assertEqual(self.column("goodput", kept), old)
            self.assertEqual(sorted(self.column("runs", kept, name, "--by", "ranks")),
                             ["1", "1", "2", "2"])
            self.assertEqual(self.column("release", kept, name, "--by", "ranks").count("1.3.0"), 2)

    def test_only_runs_of_one_model_are_paired(self):
        """The releases from 1.7.1 to 1.7.5 have one model."""
        self.write("job.yaml", JOB)
        for kind in "sync", "solo":
            self.pcollsim("run", "job.yaml", f"--set=collective.kind={kind}", "-o", kind)
            for release in "1.7.0", "1.7.1", "1.7.5":
                mark_release(shutil.copytree(kind, f"{kind}-{release}"), release)
        sync, solo = map(float, self.column("goodput", "sync", "solo"))
        for pair in ("sync", "solo"), ("sync-1.7.1", "solo-1.7.5"), ("sync-1.7.0", "solo-1.7.0"):
            self.assert_near(self.column("speedup_goodput", *pair)[1], solo / sync, 1e-9)
            self.assertNotIn("mixed-revisions", self.caveats(*pair)["solo"])
        for pair in ("sync-1.7.0", "solo-1.7.5"), ("sync-1.7.0", "solo"), ("sync", "solo-1.7.5"):
            self.assertEqual(self.column("speedup_goodput", *pair)[1], "")
            self.assertIn("mixed-revisions", self.caveats(*pair)["solo"])

    def test_an_old_folder_is_still_checked(self):
        run = read("skipping/results.csv")[1]
        summary = Path("skipping/runs", run["run_id"], "summary.csv")
        summary.write_text(summary.read_text().replace(f",0,{run['throughput_job']},", ",0,7,"))
        self.assertIn("throughput_job", self.refused("report", summary.parent))


if __name__ == "__main__":
    unittest.main()
