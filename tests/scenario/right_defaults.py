"""A scenario that states only what its author knows agrees with one that states everything."""
import json
import os
import random
import unittest
from pathlib import Path

from commands import Case, lognormal, read

NOISY = {"compute": lognormal("10ms", 0.5)}
TRAIN = {"model": "hyperplane", "dimensions": 16, "points": 2048, "eval_points": 256, "batch": 32,
         "rate": 0.02, "target_loss": 1.4}
GPUS = {"ranks": 32, "steps": 4, "platform": "a100-hdr", "workload": {"compute": "10ms"}}


class Defaults(Case):
    def job(self, **keys):
        return self.write_text("job.yaml", json.dumps(keys))

    def run_job(self, file, *settings):
        self.pcollsim("run", file, *(f"--set={each}" for each in settings), "-o", "out", "--force")
        return read("out/summary.csv")[0]

    def time_s(self, file, *settings):
        return float(self.run_job(file, *settings)["sim_time_s"])

    def study(self, scenario, *options, **parts):
        file = self.write_text("study.yaml", json.dumps({"scenario": scenario, **parts}))
        return self.told("sweep", file, *options)


class Targets(Defaults):
    def test_the_loss_is_measured_in_every_step(self):
        for rule in ({"kind": "sync"}, {"kind": "solo", "sync_period": 16},
                     {"kind": "backup-workers", "arrivals": 6}, {"kind": "parameter-server"}):
            with self.subTest(rule):
                job = self.job(ranks=8, steps=192, train=TRAIN, collective=rule, workload=NOISY)
                reached_s = float(self.run_job(job)["time_to_target_s"])
                rows = read("out/training.csv")
                first = next(n for n, row in enumerate(rows) if float(row["loss"]) <= 1.4)
                self.assertEqual(float(rows[first]["time_s"]), reached_s)
                updates = 8 if rule["kind"] == "parameter-server" else 1
                self.assertEqual(int(rows[first]["step"]) + 1, (first + 1) * updates)
                self.assertEqual(self.run_job(job), self.run_job(job, "train.eval_every=1"))
                by_epoch = self.run_job(job, "train.eval_every=64")
                self.assertLess(reached_s, 0.95 * float(by_epoch["time_to_target_s"]))

    def test_ranks_that_skip_need_no_blocking_round_to_be_measured(self):
        train = {**TRAIN, "target_loss": "none", "eval_every": 1}
        self.run_job(self.job(ranks=8, steps=50, train=train, workload=NOISY, collective={
            "kind": "backup-workers", "arrivals": 2, "sync_period": 0}))
        rows = read("out/training.csv")
        self.assertEqual([int(row["step"]) for row in rows], list(range(51)))
        self.assertLess(float(rows[-1]["weights_distance_max"]), 1e-6)


class Traces(Defaults):
    def trace(self, ranks, pause_s, **keys):
        rng = random.Random(ranks)
        Path("t.csv").write_text("rank,step,seconds\n" + "".join(
            f"{rank},{step},{rng.gauss(0.1, 0.01) + pause_s * (step % 25 == 12)}\n"
            for rank in range(ranks) for step in range(100)))
        return self.job(ranks=32, steps=100, collective={"kind": "sync", "bytes": 64},
                        workload={"compute": {"distribution": "trace", "file": "t.csv"}}, **keys)

    def test_a_common_pause_stays_one_pause(self):
        added_s = self.time_s(self.trace(8, 1)) - self.time_s(self.trace(8, 0))
        self.assert_near(added_s, 4, 0.02)
        shifted = self.run_job(self.trace(8, 1), "workload.compute.copies=shifted")
        self.assertIn("invented-stragglers", shifted["caveats"])
        self.assertEqual(self.run_job("out"), shifted)

    def test_few_nodes_are_refused_only_if_the_method_matters(self):
        for ranks, keys in (2, {}), (3, {}), (8, {"platform": "a100-hdr"}):
            job = self.trace(ranks, 1, **keys)
            self.assertRegex(self.refused("run", job), "copies: shifted .* copies: aligned")
            self.run_job(job, "workload.compute.copies=aligned")
            job = self.trace(ranks, 0, **keys)
            self.assert_near(self.time_s(job), self.time_s(job, "workload.compute.copies=shifted"),
                             0.03)

    def test_one_rank_does_not_tell_who_pauses(self):
        self.assertRegex(self.refused("run", self.trace(1, 1)), "copies: shifted .* more ranks")

    def test_a_rank_that_skips_gets_the_times_of_its_step(self):
        job = self.trace(32, 1)
        rule = ("collective.kind=backup-workers", "collective.arrivals=8",
                "workload.delay={distribution: exponential, mean: 200ms}")
        self.assertEqual(self.run_job(job, *rule),
                         self.run_job(job, *rule, "workload.skip_times=true"))
        behind = self.run_job(job, *rule, "workload.skip_times=false")
        self.assertEqual(self.run_job("out"), behind)
        self.assertNotEqual(behind["sim_time_s"], self.run_job(job, *rule)["sim_time_s"])


class Servers(Defaults):
    JOB = {"ranks": 16, "steps": 50, "collective": {"bytes": 64},
           "workload": {"compute": {"distribution": "exponential", "mean": "1s"}}}

    def test_a_step_has_a_gradient_of_each_rank(self):
        job = self.job(**self.JOB)
        for arrivals, updates, warmup in (1, 800, 16), (7, 115, 3), (16, 50, 1):
            rule = "collective.kind=parameter-server", f"collective.arrivals={arrivals}"
            stated = self.run_job(job, *rule, "format=1", "collective.in_place=true",
                                  f"steps={updates}", f"warmup={warmup}")
            figures = self.groups("step_time_s", "out")[0]["value"]
            row = self.run_job(job, *rule, "output.trace=steps")
            self.assertEqual((row["steps"], len(read("out/rounds.csv"))), ("50", updates))
            for column in "sim_time_s", "staleness_mean", "step_time_s":
                self.assertEqual(row[column], stated[column])
            self.assertEqual(self.groups("step_time_s", "out")[0]["value"], figures)
            self.assertEqual(self.groups("step_time_s", "out", "--warmup=1")[0]["value"], figures)
            self.assertEqual(self.groups("step_time_s", "out", "--warmup=50"), [])
            self.assertEqual(self.run_job("out"), row)

    def test_a_sweep_over_kinds_does_equal_work(self):
        vary = {"collective.kind": ["sync", "parameter-server"], "steps": [100, 200]}
        self.assertNotIn("Caveat", self.study(self.JOB, "-o", "s", vary=vary, repeat=4))
        Path("s/results.csv").rename("alone.csv")
        self.assertNotIn("Caveat", self.told("report", "alone.csv"))
        harmonic = sum(1 / n for n in range(1, 17))
        for row in self.groups("speedup_goodput", "alone.csv"):
            self.assert_near(row["value"], 1 if row["kind"] == "sync" else harmonic, 0.05)


class Policies(Defaults):
    def test_a_sweep_repeats_the_runs_of_an_edited_module(self):
        os.environ["PYTHONDONTWRITEBYTECODE"] = "1"
        Path("own/deep").mkdir(parents=True)
        files = {"settings.py": "from own.deep import limit\nN = limit.N\n",
                 "own/deep/limit.py": "import json\nN = json.load(open('n.json'))\n",
                 "n.json": "2", "plot.py": "",
                 "p.py": "#!/usr/bin/env python3\nfrom pcollsim.policy import Wait, serve\n"
                         "import settings\nopen('log.json', 'a').write('.')\n"
                         "serve(lambda past: Wait(arrivals=settings.N))\n"}
        for name, text in files.items():
            self.write_text(name, text)
        Path("p.py").chmod(0o755)
        job = {"ranks": 8, "steps": 8, "workload": NOISY,
               "collective": {"kind": "solo", "bytes": 64, "policy": "mine"}}
        for name, text, runs in [("plot.py", "", 1), ("plot.py", "x = 1\n", 0),
                                 ("settings.py", files["settings.py"] + "\n", 1),
                                 ("own/deep/limit.py", files["own/deep/limit.py"] + "\n", 1),
                                 ("n.json", "8", 1), ("n.json", "8", 0)]:
            self.write_text(name, text)
            self.assertIn(f"{runs} to do", self.study(job, "--policy=p.py", "-o", "s"), name)
        self.assertEqual(read("s/results.csv")[0]["active_mean"], "8")
        Path(self.write_text("wrapper", '#!/bin/sh\nexec "$(dirname "$0")"/p.py\n')).chmod(0o755)
        for text in "2", "3":
            self.write_text("n.json", text)
            self.assertIn("1 to do", self.study(job, "--policy=wrapper", "-o", "s"))


class Nodes(Defaults):
    def test_gossip_costs_as_much_as_an_allreduce_of_two_nodes_without_a_ring(self):
        job = self.job(**GPUS, collective={"kind": "sync", "bytes": "400MB"})
        pair_s = self.time_s(job, "ranks=16", "platform.ring_nodes=3")
        for ranks in 16, 32, 128:
            for kind in "gossip", "sgp":
                self.assert_near(self.time_s(job, f"ranks={ranks}", f"collective.kind={kind}"),
                                 pair_s, 0.01)
            self.assertLess(self.time_s(job, f"ranks={ranks}", "collective.kind=d-psgd"),
                            1.5 * pair_s)
        self.assertGreater(self.time_s(job, "collective.kind=gossip", "collective.group=2"),
                           1.1 * pair_s)
        self.assertIn("full nodes; expected 32 or 64",
                      self.refused("run", job, "--set=collective.kind=gossip", "--set=ranks=40"))

    def test_dense_is_as_fast_as_sync_on_any_number_of_nodes(self):
        job = self.job(**GPUS, collective={"kind": "sync", "bytes": "400MB"})
        for ranks in "ranks=24", "ranks=32", "ranks=40":
            self.assert_near(self.time_s(job, ranks, "collective.kind=dense"),
                             self.time_s(job, ranks), 0.1)

    def test_nodes_learn_like_single_ranks(self):
        train = {key: TRAIN[key] for key in TRAIN if key != "target_loss"}
        jobs = ("gossip", 4, 8), ("gossip", 4, 6), ("sgp", 3, 6), ("sgp", 4, 4)
        for kind, nodes, on_node in jobs:
            job = self.job(**GPUS, train={**train, "batch": nodes * on_node * 2},
                           collective={"kind": kind, "type": "float64"})
            whole, single = (self.run_job(job, f"ranks={nodes * n}", f"platform.ranks_per_node={n}")
                             for n in (on_node, 1))
            for column in "loss_final", "weights_distance":
                self.assert_near(whole[column], float(single[column]), 1e-9)
        job = self.job(**GPUS, train={**train, "rate": 1e-12, "model": "softmax"},
                       collective={"kind": "d-psgd", "blocks": 2})
        for ranks in 16, 24:
            self.assert_near(self.run_job(job, f"ranks={ranks}", "train.model=perceptron")
                             ["weights_norm"],
                             float(self.run_job(job, "ranks=3", "train.model=perceptron")
                                   ["weights_norm"]), 1e-5)

    def test_a_selection_enters_each_node_once(self):
        rules = {"kind": "topka"}, {"kind": "sync", "sparse": "topka", "late": "replace"}
        for rule, ranks in zip(rules + rules[:1], (32, 32, 24)):
            job = self.job(**{**GPUS, "ranks": ranks, "steps": 1}, output={"messages": True},
                           collective={**rule, "elements": 100000, "density": "1%"})
            self.run_job(job)
            between = sum(int(row["bytes"]) for row in read("out/messages.csv")
                          if int(row["sender"]) // 8 != int(row["receiver"]) // 8)
            self.assert_near(between, ranks * 8000 * (ranks // 8 - 1), 0.02)

    def test_the_order_of_a_gather_changes_no_sum(self):
        job = self.job(**{**GPUS, "ranks": 6}, collective={"kind": "topka", "density": "20%"},
                       train={"model": "softmax", "dimensions": 8, "points": 256})
        dense = [self.run_job(job, "collective={kind: dense}", f"platform.ranks_per_node={n}")
                 for n in (1, 3)]
        self.assert_near(dense[1]["loss_final"], float(dense[0]["loss_final"]), 1e-6)
        for kind in "topka", "oktopk":
            losses = {self.run_job(job, f"collective.kind={kind}", f"platform.ranks_per_node={n}")
                      ["loss_final"] for n in (1, 2, 3)}
            self.assertEqual(len(losses), 1)


class Values(Defaults):
    JOB = {"ranks": 4, "collective": {"kind": "sync", "bytes": 64}}

    def test_a_wide_normal_is_refused(self):
        for model in ("normal, mean: 10ms, sd: 5.1ms", "bimodal, low: 1ms, high: 9ms, sd: 1ms, "
                      "probability: 0.5", "scale, factor: 2, of: {distribution: normal, mean: 0s, "
                      "sd: 1ms}"):
            model = f"{{distribution: {model}}}"
            self.assertRegex(self.refused("workload", model), "lognormal or gamma")
            for key in "workload.compute", "workload.delay", "platform.message_delay":
                self.assertRegex(self.refused("run", self.job(**self.JOB), f"--set={key}={model}"),
                                 f"{key}: .*lognormal or gamma")
        self.pcollsim("workload", "{distribution: normal, mean: 10ms, sd: 5ms}")

    def test_an_outer_rate_keeps_the_momentum_of_diloco(self):
        job = self.job(**self.JOB, steps=500)
        self.assertEqual(self.run_job(job, "collective.kind=diloco", "collective.outer.rate=0.7"),
                         self.run_job(job, "collective.kind=diloco"))

    def test_exclude_compares_meanings(self):
        job = {**self.JOB, "platform": {"model": "flat"}, "workload": NOISY}
        for key, values, excluded in [
                ("workload.compute", ["0.5ms", "1ms"], "500us"),
                ("workload.compute", {"from": "10ms", "to": "30ms", "step": "20ms"}, "30ms"),
                ("workload.compute.median", ["1s", "2s"], "2000ms"),
                ("workload.compute", [lognormal("1s", 1), "1s"], lognormal("1000ms", 1.0)),
                ("platform.link_bandwidth", ["40Gbps", "1GBps"], "5GBps"),
                ("collective.bytes", ["8KiB", 64], 8192),
                ("collective", [{"kind": "quorum", "bytes": 8, "arrivals": n} for n in (1, "100%")],
                 {"arrivals": "100.0%", "kind": "quorum", "bytes": "8B"})]:
            self.study(job, "--list", vary={key: values}, exclude=[{key: excluded}])
            self.assertEqual(self.pcollsim("sweep", "study.yaml", "--list").count("\n"), 1, key)
        self.write("other.yaml", {"scenario": job, "vary": {"workload.compute": ["1ms", "2ms"]},
                                  "exclude": [{"workload.compute": "1us"}]})
        self.assertIn("is no value", self.refused("sweep", "other.yaml", "--list"))


unittest.main()
