"""The advised configuration is the simulated one, and the answer says what it takes."""
import re
import unittest
from pathlib import Path

from recordings import Case, commands, draw_times, write_log, write_recording

NOISY = "{distribution: lognormal, median: 400ms, sigma: 0.35}"
STALLS = draw_times(32, 400, 0.5, 0.02, stall_s=1, stall_share=0.02)
BOUNDED = "sync_period=32 max_staleness=2"


class Line(Case):
    def test_the_line_has_the_figures_of_its_rule(self):
        self.compare(NOISY, "--gradient", "14GB", "--schedules")
        advised = self.advised
        self.assertIn(BOUNDED, advised)
        self.assertTrue(self.lines[-1].startswith(
            f'pcoll_torch.attach(model, "{advised}", backend="nccl")'))
        self.assertRegex(self.text, "Memory: up to 70 GB.*never run on a GPU.*deadlock")
        self.assertLessEqual(len(self.lines), 24)
        self.assertEqual([row["role"] for row in self.rows.values()],
                         ["baseline", *["rule"] * 7, "bound", "advised"])
        self.assertIn(advised, [row["rule"] for row in commands.read("schedules/index.csv")])
        gain = self.figure(advised)
        self.assertIn(f"+{100 * gain:.0f} %", next(line for line in self.lines if line[0] == ">"))
        self.compare(NOISY, "--gradient", "14GB", "--rules", advised)
        self.assertEqual(self.figure(advised), gain)

    def test_a_small_gradient_overlaps_like_any_other(self):
        self.compare(NOISY, "--gradient", "100MB", "--rules", "quorum 80%")
        gain = self.figure("quorum 80%")
        self.assertEqual(self.advised, "quorum 80%")
        self.compare(NOISY, "--gradient", "100MB", "--rules", "quorum 80%", "--buckets", 16)
        self.assertEqual(self.figure("quorum 80%"), gain)
        self.compare(NOISY, "--gradient", "100MB")
        self.assertEqual(self.advised, "quorum 80% overlap=false")
        self.assertGreater(self.figure(self.advised), gain + 0.05)

    def test_a_job_without_overlap_is_attached_without_it(self):
        for options in [], ["--rules", "solo"]:
            self.compare(NOISY, "--gradient", "100MB", "--no-overlap", *options)
            self.assertIn(' overlap=false"', self.lines[-1])

    def test_the_backend_is_stated_for_an_nccl_job(self):
        times = draw_times(8, 96, 0.5, 0.3)
        for backend, size, rate in ("nccl", 400_000_000, 5e9), ("gloo", 4_000_000, 50e6):
            self.compare(write_recording(backend, times, size, rate, device="cuda", backend="nccl"))
            self.assertIn(f'backend="{backend}")', self.lines[-1])
            self.assertEqual("deadlock" in self.text, backend == "nccl")

    def test_rules_without_code_say_what_runs_them(self):
        for rule, runner in ("backup-workers", "libpcoll can,"), ("gossip", "only simulates"):
            self.compare(NOISY, "--ranks", 32, "--gradient", "1MB", "--rules", rule, "--seeds", 1)
            self.assertIn(runner, self.text)


class Stalls(Case):
    @commands.costly
    def test_recorded_positions_decide(self):
        gains = {}
        for inside in False, True:
            self.compare(write_recording(f"in-{inside}", STALLS, 100_000_000, 10e9, inside=inside))
            gains[inside] = self.figure("quorum 80%")
            self.assertEqual("overlap=false" in self.advised, inside)
            self.assertGreater(self.figure(self.advised), 0.4)
        self.assertGreater(gains[False], 0.4)
        self.assertLess(gains[True], 0.1)

    def test_a_plain_log_keeps_overlap_only_for_a_clear_gain(self):
        write_log("log.csv", STALLS)
        self.compare("log.csv", "--gradient", "100MB")
        self.assertIn("overlap=false", self.advised)
        self.compare("log.csv", "--gradient", "14GB")
        self.assertNotIn("overlap=false", self.advised)
        self.assertIn("assumes that stalls come before the backward pass", self.text)

    def test_a_costly_bound_is_named_with_the_memory_of_a_larger_one(self):
        write_log("log.csv", draw_times(32, 400, 0.5, 0.02, stall_s=4, stall_share=0.005))
        self.compare("log.csv", "--gradient", "1GB")
        self.assertIn(BOUNDED, self.advised)
        note = r"gains more: (\d+) % with max_staleness=(\d+), for up to (\d+) GB"
        gain, bound, memory = map(float, re.search(note, self.text).groups())
        self.assertEqual(memory, bound + 3)
        rule = self.advised.replace("max_staleness=2", f"max_staleness={bound:.0f}")
        self.compare("log.csv", "--gradient", "1GB", "--rules", rule)
        self.assertAlmostEqual(100 * self.figure(rule), gain, delta=3)


class Network(Case):
    def test_a_slow_network_is_a_cause_with_a_bound(self):
        job = ["{distribution: lognormal, median: 500ms, sigma: 0.05}", "--ranks", 8, "--platform",
               "ethernet-leaf-spine", "--rules", "solo", "--seeds", 1, "--gradient"]
        self.compare(*job, "440MB")
        self.assertGreater(int(re.search(r"(\d+) % network", self.text)[1]), 80)
        self.assertIn("comes from the network", Path("compare.html").read_text())
        self.assertEqual(self.rows["sync 16-bit"]["role"], "bound")
        halved_s = self.figure("sync 16-bit", "step_s")
        self.compare(*job, "220MB")
        self.assertAlmostEqual(self.figure("sync", "step_s") / halved_s, 1, delta=0.01)

    def test_the_layers_of_a_scenario_are_halved(self):
        for name, unit in ("whole", 2_000_000), ("half", 1_000_000):
            Path(f"{name}.csv").write_text(f"name,elements\na,{40 * unit}\nb,{15 * unit}\n")
            Path(f"{name}.yaml").write_text(
                "ranks: 8\nsteps: 10\nplatform: {preset: ethernet-leaf-spine}\n"
                f"collective: {{kind: sync, layers: {name}.csv, overlap: true}}\n"
                "workload: {compute: {distribution: lognormal, median: 500ms, sigma: 0.05}}\n")
        self.compare("whole.yaml", "--rules", "solo", "--seeds", 1)
        halved_s = self.figure("sync 16-bit", "step_s")
        self.compare("half.yaml", "--rules", "solo", "--seeds", 1)
        self.assertAlmostEqual(self.figure("sync", "step_s") / halved_s, 1, delta=0.01)

    def test_16_bits_are_not_halved_again(self):
        self.compare(write_recording("times", draw_times(4, 96, 0.5, 0.05), 4_000_000, 8e6,
                                     gradient_bits=16))
        self.assertIn("% network", self.text)
        self.assertNotIn("sync 16-bit", self.rows)


if __name__ == "__main__":
    unittest.main()
