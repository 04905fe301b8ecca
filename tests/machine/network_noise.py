"""platform.message_delay and platform.message_delay_per_mb, against closed forms."""
import math
import statistics
import unittest
from pathlib import Path

from commands import Case, lognormal, read

MS = 1e-3
HEADER = 16
PARTS = "waiting_s", "host_s", "transfer_s", "contention_s", "noise_s"
JOB = {"ranks": 16, "steps": 2, "warmup": 0, "costs": {"preset": "ideal"},
       "collective": {"kind": "sync", "bytes": 1024, "schedule": "recursive-doubling"}}
CONSTANT = "{distribution: constant, value: 1ms}"
DELAY, PER_MB = "platform.message_delay=", "platform.message_delay_per_mb="
HEAVY_NOISE = DELAY + "{distribution: lognormal, median: 100us, sigma: 2}"
STRAGGLERS = "workload.compute={distribution: exponential, mean: 200us}"


class NoiseCase(Case):
    def run_with(self, *settings, folder="run"):
        options = [word for setting in settings for word in ("--set", setting)]
        self.pcollsim("run", self.write("job.yaml", JOB), *options, "-o", folder, "--force")
        return float(read(f"{folder}/summary.csv")[0]["sim_time_s"])

    def added_per_round(self, noise, *settings):
        return (self.run_with(*settings, noise) - self.run_with(*settings)) / JOB["steps"]


class ClosedForms(NoiseCase):
    def test_a_constant_is_added_once_for_each_exchange(self):
        for platform in "daint-like", "edr-fat-tree", "lumi-like":
            for size in "1024", "4MiB":
                with self.subTest(platform=platform, size=size):
                    self.assert_near(self.added_per_round(
                        DELAY + CONSTANT, f"platform.preset={platform}",
                        "platform.ranks_per_node=1", f"collective.bytes={size}"), 4 * MS, 1e-4)

    def test_the_delay_per_mb_follows_the_size_that_is_meant(self):
        for scale in 1, 16:
            self.assert_near(self.added_per_round(PER_MB + CONSTANT, "collective.bytes=4000000",
                                                  f"platform.scale={scale}"),
                             4 * (4e6 + HEADER) / 1e6 * MS, 1e-4)

    def test_messages_inside_a_host_have_no_noise(self):
        self.assert_near(self.added_per_round(DELAY + CONSTANT, "platform.ranks_per_node=4"),
                         2 * MS, 1e-4)
        self.assertEqual(self.added_per_round(DELAY + CONSTANT, "ranks=8",
                                              "platform.preset=h100-ndr"), 0)

    def test_spikes_hit_a_round_if_they_hit_any_of_its_messages(self):
        p, rounds = 0.02, 3000
        self.run_with(DELAY + f"{{distribution: bernoulli, probability: {p}, value: 1ms}}",
                      "ranks=8", f"steps={rounds}", "workload.compute=" + CONSTANT,
                      "barrier=true", "output.messages=true")
        share = statistics.mean(float(row["noise_s"]) > 0.5 * MS
                                for row in read("run/breakdown.csv"))
        expected = 1 - (1 - p) ** (8 * 3)
        self.assertAlmostEqual(share, expected,
                               delta=4 * math.sqrt(expected * (1 - expected) / rounds))


class Breakdown(NoiseCase):
    def test_noise_is_a_part_of_its_own(self):
        tree = ("platform={model: fat-tree, leaf_hosts: 4, taper: 4}", "collective.bytes=4MiB",
                "output.messages=true")
        self.run_with(*tree, folder="quiet")
        self.run_with(*tree, DELAY + CONSTANT)
        for quiet, noisy in zip(read("quiet/breakdown.csv"), read("run/breakdown.csv")):
            self.assertEqual(float(quiet["noise_s"]), 0)
            self.assert_near(noisy["noise_s"], 4 * MS, 1e-6)
            for part in "transfer_s", "contention_s":
                self.assert_near(noisy[part], float(quiet[part]))
        self.assertIn("Noise", self.pcollsim("report", "run"))
        self.assertNotIn("Noise", self.pcollsim("report", "quiet"))

    def test_the_parts_add_up_and_recording_changes_nothing(self):
        settings = (DELAY + "{distribution: pareto, shape: 1, low: 2us, high: 5ms}", "steps=20",
                    "collective.kind=majority",
                    "workload.compute={distribution: lognormal, median: 1ms, sigma: 0.5}")
        self.assertEqual(self.run_with(*settings), self.run_with(*settings, "output.messages=true"))
        for parts, round_ in zip(read("run/breakdown.csv"), read("run/rounds.csv")):
            end_s = float(parts["first_call_s"]) + sum(float(parts[p]) for p in PARTS)
            self.assertAlmostEqual(end_s, float(round_["end_s"]), delta=1e-8)


class Draws(NoiseCase):
    def test_tokens_do_not_shift_the_draws_of_blocks(self):
        """Spikes of a second show in the duration of a round under every rule."""
        hit = {}
        for kind in "sync", "majority", "solo":
            self.run_with(DELAY + "{distribution: bernoulli, probability: 0.1, value: 1ms}",
                          PER_MB + "{distribution: bernoulli, probability: 0.02, value: 1s}",
                          "ranks=4", "steps=60", "barrier=true", "collective.bytes=1000000",
                          f"collective.kind={kind}", "output.messages=true")
            hit[kind] = [row["round"] for row in read("run/breakdown.csv")
                         if float(row["noise_s"]) > 0.9]
        self.assertGreater(len(hit["sync"]), 3)
        self.assertEqual(hit["majority"], hit["sync"])
        self.assertEqual(hit["solo"], hit["sync"])

    def test_noise_delays_kinds_that_wait_but_does_not_change_their_training(self):
        for kind in "sync", "gossip", "oktopk", "topkdsa", "gtopk":
            with self.subTest(kind):
                training = (f"collective={{kind: {kind}}}", "steps=40", STRAGGLERS,
                            "train={model: hyperplane, dimensions: 1000, points: 64, batch: 16}",
                            "train.eval_points=8", "train.rate=0.001")
                quiet_s = self.run_with(*training, folder="quiet")
                self.assertGreater(self.run_with(*training, HEAVY_NOISE), 2 * quiet_s)
                quiet, noisy = ([float(row["loss"]) for row in read(f"{folder}/training.csv")]
                                for folder in ("quiet", "run"))
                self.assertNotEqual(quiet[0], quiet[-1])
                self.assertEqual(noisy, quiet)

    def test_partial_kinds_take_each_gradient_in_time_under_heavy_noise(self):
        for kind in "solo", "majority", "wagma":
            with self.subTest(kind):
                self.run_with(HEAVY_NOISE, STRAGGLERS, "steps=40",
                              f"collective={{kind: {kind}, bytes: 64KiB, sync_period: 10}}")
                calls = read("run/steps.csv")
                self.assertEqual(len(calls), 40 * JOB["ranks"])
                for call in calls:  # Every tenth round waits for all ranks.
                    step = int(call["step"])
                    self.assertIn(int(call["taken_round"]), range(step, step - step % 10 + 10))
                self.assertTrue(any(call["taken_round"] != call["step"] for call in calls))

    def test_no_noise_keeps_the_run_id(self):
        self.run_with(folder="quiet")
        self.run_with(DELAY + "{distribution: constant, value: 0ms}")
        self.assertEqual(read("run/summary.csv"), read("quiet/summary.csv"))


class Commands(NoiseCase):
    def noisy(self, **keys):
        platform = {"message_delay": lognormal("20us", 1)}
        return self.write("noisy.yaml", {**JOB, "platform": platform, **keys})

    def test_other_machines_refuse_noise(self):
        for machine in "rounds", "smpi", "mpi":
            self.assertRegex(self.refused("run", self.noisy(), "--machine", machine, "-o", "run"),
                             f"platform.message_delay: the machine {machine} cannot")
        self.assertIn("kind mpi runs under SMPI",
                      self.refused("run", self.noisy(), "--set=collective.kind=mpi", "-o", "run"))
        self.assertIn("has no platform file", self.refused(
            "platform", "aries", "--ranks", "4", "--set", DELAY + CONSTANT, "-o", "p.xml"))
        self.pcollsim("run", self.noisy(), "-o", "run")
        self.assertFalse(Path("run/platform.xml").exists())

    def test_models_of_ranks_or_steps_are_refused(self):
        for model in ("{distribution: slow-rank, rank: 0, value: 1ms}",
                      "{distribution: markov, enter: 0.1, leave: 0.1, value: 1ms}",
                      f"{{distribution: sum, of: [{{distribution: where, of: {CONSTANT}}}]}}"):
            self.assertIn("a message has none",
                          self.refused("run", self.noisy(), "--set", PER_MB + model, "-o", "run"))

    def test_descriptions_mention_the_noise(self):
        self.assertIn("platform.message_delay adds", self.pcollsim(
            "platform", "aries", "--ranks", "4", "--set", DELAY + CONSTANT, "--describe"))
        self.pcollsim("run", self.noisy(), "-o", "run")
        self.assertIn("The network has noise", self.pcollsim("report", "run", "--format", "html"))

    def test_compare_simulates_the_noise(self):
        job = self.noisy(ranks=4,
                         workload={"compute": {"distribution": "constant", "value": "1ms"}},
                         platform={"message_delay": {"distribution": "constant", "value": "3ms"}})
        self.assertRegex(self.pcollsim("compare", job, "--rules", "majority"), r"all 4 .* 7.0\d ms")
        self.assertIn("with its noise", Path("compare.html").read_text())

    def test_a_histogram_in_a_spec_file_counts_as_data(self):
        Path("noise.csv").write_text("bin_lo,bin_hi,count\n1,3,1\n")
        Path("cluster.yaml").write_text(
            "model: aries\nmessage_delay: {distribution: empirical, file: noise.csv, unit: 1ms}\n")
        self.assertGreater(self.run_with("platform.preset=cluster.yaml"), 8 * MS)
        Path("noise.csv").write_text("bin_lo,bin_hi,count\n1,4,1\n")
        self.pcollsim("run", "run/scenario.yaml", "-o", "again")
        self.assertIn("a data file has changed", self.errors)


if __name__ == "__main__":
    unittest.main()
