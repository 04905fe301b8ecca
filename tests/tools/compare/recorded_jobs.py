"""The printed line matches the recorded kind of job, and bad descriptions of it are refused."""
import shutil
import unittest
from pathlib import Path

from loops import draw_stalls, write_loop
from recordings import Case

TIMES = draw_stalls(steps=96)
SLOW_RANK = [[0.3 + 0.3 * (rank == 3) + 0.001 * ((rank + step) % 5) for rank in range(4)]
             for step in range(64)]
HSDP = {"job": "hsdp", "members": 2, "layout": "dp=4,shard=2"}


class Lines(Case):
    def test_a_trainer_is_attached_itself(self):
        for trainer, subject in (("", "model"), ("transformers", "trainer"),
                                 ("lightning", "trainer")):
            self.compare(write_loop(f"times-{trainer}", TIMES, trainer=trainer))
            self.assertRegex(self.lines[-1], rf'^pcoll_torch.attach\({subject}, "quorum 75%"\)')
            self.assertEqual("local-sgd" in self.rows, not trainer)

    def test_rules_of_hybrid_sharding_count_replicas(self):
        times = draw_stalls(8, 96)
        self.compare(write_loop("times", times, **HSDP))
        self.assertIn("3 of 4 replicas", self.lines[0])
        self.assertRegex(self.lines[-1], r'^pcoll_torch.attach\(model, "quorum 75%"\)  # experim')
        self.assertIn("# experimental", Path("compare.html").read_text("utf-8"))
        gain = self.figure("quorum 75%")
        self.compare(write_loop("pairs", [[max(row[i:i + 2]) for i in range(0, 8, 2)]
                                          for row in times]))
        self.assertAlmostEqual(self.figure("quorum 75%"), gain, delta=0.002)
        self.compare("times", "--layout", "dp=2,shard=4")
        self.assertIn("2 replicas of 4 GPUs", self.text)

    def test_the_memory_of_hybrid_sharding_is_that_of_a_shard(self):
        write_loop("times", draw_stalls(8, 96), gradient_bytes=200_000_000, **HSDP)
        self.compare("times")
        self.assertNotIn("max_staleness", self.advised)
        self.assertIn("Memory: up to 3.5 GB", self.text)

    def test_only_a_plain_loop_gets_the_code_of_local_sgd(self):
        for name, job in (("plain", {}), ("trainer", {"trainer": "lightning"}), ("hsdp", HSDP)):
            self.compare(write_loop(name, draw_stalls(8, 96), **job), "--rules", "local-sgd")
            self.assertEqual(self.advised, "local-sgd")
            self.assertEqual("PostLocalSGDOptimizer" in self.text, not job)
            self.assertEqual("There is no code to add" in self.text, bool(job))

    def test_sharded_jobs_get_no_gain_but_their_slow_rank(self):
        for name, job, why in (
                ("zero", {"sharded_optimizer": True}, "The sharded optimizer rules out"),
                ("fsdp", {"job": "fsdp", "layout": "dp=1,shard=4"}, "(HSDP) would allow it")):
            self.compare(write_loop(name, TIMES, **job))
            self.assertIn("can use no other rule", self.lines[0])
            self.assertEqual(list(self.rows), ["sync", "sync balanced"])
            self.assertIn(why, self.text)
            self.compare(write_loop(f"slow-{name}", SLOW_RANK, **job))
            self.assertIn("Fix rank 3", self.lines[0])
            self.assertIn(why, self.text)
            self.assertNotIn("attach(", self.text)

    def test_subgroups_get_no_line(self):
        for number, layout in enumerate(["dp=4,tp=2", "pp=2,dp=4", "dp=8", None]):
            self.compare(write_loop(f"times{number}", draw_stalls(8, 96), subgroups=True,
                                    layout=layout))
            self.assertIn("pcoll_torch refuses DDP on a subgroup", self.text)
            self.assertNotRegex(self.text, r"attach\(|PostLocalSGD")
            self.assertEqual("give --layout" in self.text, layout is None)
            self.assertEqual("Only one group of DDP" in self.text, layout == "dp=8")

    def test_the_slow_rank_of_a_replica_is_named(self):
        self.compare(write_loop("times", SLOW_RANK, **{**HSDP, "layout": "dp=2,shard=2"}))
        self.assertIn("In replica 1, rank 3 takes 2.0 times as long", self.text)


class BadInput(Case):
    def test_keys(self):
        for number, (key, value, cause) in enumerate([
                ("job", "zero", "expected ddp, hsdp or fsdp"), ("job", ["ddp"], "a list"),
                ("trainer", "keras", "expected transformers"), ("subgroups", "no", "true or false"),
                ("sharded_optimizer", 2, "true or false"), ("layout", "dp=2,x=2", "sizes of dp"),
                ("layout", "dp=4,shard=2", "has 8 ranks"), ("layout", {"dp": 4}, "a mapping"),
                ("collectives", ["a.py:1"], "expected a mapping"),
                *(("collectives", {"a.py:1": n}, "whole number") for n in (-1, 0.5, "x", 1e99))]):
            with self.subTest((key, value)):
                self.assert_refused(rf"recording.yaml:\d+:\d+: {key}.*{cause}",
                                    write_loop(f"times{number}", SLOW_RANK, **{key: value}))

    def test_an_unknown_rule_gives_gains_only_on_a_stated_platform(self):
        self.compare(write_loop("known", SLOW_RANK, rule="DDP"))
        self.assertIn("and a fitted", self.text)
        unknown = write_loop("unknown", SLOW_RANK, rule="ddp.")
        self.assertIn('"ddp." cannot be simulated', self.decline(unknown))
        self.compare(unknown, "--platform", "h100-ndr")
        self.assertIn('"ddp." cannot be simulated', self.text)

    def test_columns(self):
        file = Path(write_loop("times", SLOW_RANK), "rank-1.csv")
        rows = [line.split(",") for line in file.read_text().splitlines()]
        for column, value, cause in [
                ("synchronized", "2", "0 or 1"), ("synchronized", "", "0 or 1"),
                ("replica_wait_s", "-1", "expected"), ("replica_wait_s", "9", "part of compute_s"),
                ("collective_s", "nan", "expected"), ("collective_s", "9", "part of wait_s")]:
            changed = [row[:] for row in rows]
            changed[4][rows[0].index(column)] = value
            file.write_text("".join(",".join(row) + "\n" for row in changed))
            with self.subTest((column, value)):
                self.assert_refused(rf"rank-1.csv:5:\d+: .*{column}.*{cause}", "times")
        file.write_text("".join(",".join(row[:-1]) + "\n" for row in rows))
        self.assert_refused(r"rank-1.csv:1:1: no column collective_s, unlike .*rank-0.csv", "times")

    def test_long_manifests_are_compared_to_their_end(self):
        write_loop("a", SLOW_RANK, [1], collectives={f"{'x' * 50}.py:{n}": 1 for n in range(200)})
        Path("b").mkdir()
        shutil.move("a/rank-3.csv", "b")
        manifest = Path(shutil.copy("a/recording.yaml", "b"))
        self.compare("a", "b")
        manifest.write_text(manifest.read_text().replace("py:199", "py:1199"))
        self.assert_refused("describes another run", "a", "b")


if __name__ == "__main__":
    unittest.main()
