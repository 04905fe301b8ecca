"""compare takes the network from a recording, and reads the recordings of real clusters."""
import re
import shutil
import unittest
from pathlib import Path

from recordings import Case, commands, draw_times, write_recording

SHAPED = commands.SOURCE / "tests/data/shaped"
TIMES = draw_times(4, 96, 0.5, 0.25)


class ShapedLinks(Case):
    def test_real_runs_are_predicted(self):
        truth = {row["rule"]: row for row in commands.read(SHAPED / "truth.csv")}
        sync_s = float(truth["ddp"]["step_s"])
        for options in [], ["--platform", SHAPED / "platform.yaml"]:
            self.compare(SHAPED / "times", "--rules", "quorum 75%, solo, local-sgd", *options)
            self.assertAlmostEqual(self.figure("sync", "step_s") / sync_s, 1, delta=0.05)
            self.assertNotIn("A real step took", self.text)
            misses = []
            for rule in "quorum 75%", "solo", "local-sgd":
                real_s = float(truth[rule]["step_s"])
                self.assertAlmostEqual(self.figure(rule, "step_s") / real_s, 1, delta=0.08)
                self.assertAlmostEqual((1 + self.figure(rule)) * real_s / sync_s, 1, delta=0.08)
                if rule != "local-sgd":
                    misses.append(abs(1 + self.figure(rule) - sync_s / real_s))
                    self.assertAlmostEqual(self.figure(rule, "on_time_share"),
                                           float(truth[rule]["on_time"]), delta=0.07)
            self.assertLess(sum(misses) / 2, 0.04)

    def test_the_interval_allows_for_the_fit(self):
        self.compare(SHAPED / "times", "--platform", SHAPED / "platform.yaml", "--rules", "solo")
        stated = self.figure("solo") - self.figure("solo", "more_steps_low")
        self.compare(SHAPED / "times", "--rules", "solo")
        fitted = self.figure("solo") - self.figure("solo", "more_steps_low")
        self.assertGreater(fitted, stated + 0.03)

    def test_every_view_of_the_job_finds_the_rate(self):
        for workload, *options in (["times"], ["real"], ["times", "--ranks", 8],
                                   ["times", "--only-ranks", "0-2"],
                                   ["times", "--gradient", "4MB"]):
            self.compare(SHAPED / workload, *options)
            rate = float(re.search(r"fitted ([\d.]+) MB/s per host", self.text)[1])
            self.assertAlmostEqual(rate / 2.391, 1, delta=0.06)

    def test_a_contradiction_is_reported_under_every_option(self):
        for workload, *options in (["times"], ["real"], ["times", "--ranks", 8],
                                   ["times", "--only-ranks", "0-2"], ["times", "--gradient", "2MB"],
                                   ["times", "--no-overlap"]):
            self.compare(SHAPED / workload, "--platform", "h100-ndr", *options)
            for text in self.text, Path("compare.html").read_text():
                self.assertRegex(text, r"A real step took 1\.(11|06)( |&nbsp;)s")
            self.assertIn("other-network", self.rows["sync"]["caveats"])

    def test_a_far_larger_gradient_gets_the_default_platform(self):
        self.assertIn("real step took 1.11 s", self.decline(SHAPED / "times", "--gradient", "5MB"))
        self.compare(write_recording("fast", TIMES, 1_000_000, 1e9), "--gradient", "5MB")
        self.assertIn("too small to show the network", self.text)
        self.assertIn("4 ranks, h100-ndr, 5 MB", self.text)


class Limits(Case):
    def test_a_known_rate_is_found(self):
        self.compare(write_recording("times", TIMES, 200_000_000, 1e9))
        rate, prefix = re.search(r"fitted ([\d.]+) ([MG])B/s", self.text).groups()
        self.assert_near(float(rate) * {"M": 1e6, "G": 1e9}[prefix], 1e9, 0.05)
        self.assertNotIn("benchmark", self.text)
        self.assertNotIn("backend", self.lines[-1])

    def test_hidden_communication_gives_a_bound(self):
        self.compare(write_recording("times", TIMES, 200_000_000, 50e9))
        self.assertRegex(self.text, "only a lower bound.*benchmark")

    def test_one_host_and_a_small_gradient_get_a_fixed_cost(self):
        for name, size, hosts, note in [("one", 4_000_000, 1, "One host shows no links"),
                                        ("small", 4000, 4, "too small to show a link rate")]:
            self.compare(write_recording(name, TIMES, size, 1e12, fixed_s=0.03, hosts=hosts))
            cost_ms = float(re.search(r"fitted ([\d.]+) ms per round", self.text)[1])
            self.assertAlmostEqual(cost_ms, 30, delta=1)
            self.assertRegex(self.text, f"{note}.*benchmark")

    def test_holding_the_buckets_does_not_escape_a_fixed_cost(self):
        even = draw_times(4, 96, 0.5, 0.01)
        self.compare(write_recording("times", even, 4_000_000, 8e6, hosts=1), "--rules",
                     "quorum 75% overlap=false")
        self.assertLess(self.figure("quorum 75% overlap=false"), 0.02)

    def test_the_cost_of_a_whole_gradient_is_not_charged_to_each_bucket(self):
        rule = "quorum 75% overlap=false"
        even = draw_times(4, 96, 0.5, 0.01)
        self.compare(write_recording("times", even, 200_000_000, 1e12, fixed_s=0.2, hosts=1,
                                     rule=rule), "--rules", rule)
        self.assertAlmostEqual(self.figure(rule, "step_s"), 0.705, delta=0.01)
        self.assertLess(self.figure("sync", "step_s"), 0.705)

    def test_groups_pay_the_fixed_cost_too(self):
        local, one_level = "local-sgd every=2", "hierarchical-sgd levels=2xall"
        even = draw_times(4, 96, 0.5, 0.01)
        self.compare(write_recording("times", even, 200_000_000, 1e12, fixed_s=0.2, hosts=1),
                     "--rules", f"{local}, {one_level}")
        self.assertGreater(self.figure(local, "step_s"), 0.59)
        self.assert_near(self.figure(one_level, "step_s"), self.figure(local, "step_s"), 0.01)

    def test_a_step_that_no_network_explains_gives_no_gain(self):
        recording = write_recording("times", TIMES, 400_000, 1e5)
        self.assertIn("A real step took", self.decline(recording))


class Files(Case):
    def setUp(self):
        super().setUp()
        self.compare(write_recording("whole", TIMES, 1_200_000, 5e6))
        self.expected = self.rows
        for rank in range(4):
            Path(f"hosts/h{rank}/times").mkdir(parents=True)
            shutil.copy(f"whole/rank-{rank}.csv", f"hosts/h{rank}/times")
        for name in "recording.yaml", "buckets.csv":
            shutil.copy(f"whole/{name}", "hosts/h0/times")
        write_recording("other", TIMES, 1_200_000, 5e6, run=987654321)

    def test_the_directories_of_all_hosts_are_read_together(self):
        shutil.copytree("other", "hosts/h1/times/earlier-1")
        directories = [f"hosts/h{rank}/times" for rank in (3, 1, 0, 2)]
        for operands in (["hosts"], directories, sorted(Path().glob("hosts/*/times/*")),
                         sorted(Path().glob("hosts/*/times/rank-*.csv"))):
            self.compare(*operands)
            self.assertEqual(self.rows, self.expected)
        self.assert_refused(r"rank-3\.csv.*directories of all hosts", *directories[1:])

    def test_files_of_another_run_are_refused(self):
        self.assert_refused(r"recording\.yaml: describes another run", "whole", "other")
        shutil.copy("other/rank-1.csv", "hosts/h2/times")
        self.assert_refused(r"rank-1\.csv: rank 1 is also in", "hosts")
        shutil.copy("other/rank-1.csv", "whole")
        self.assert_refused(r"rank-1\.csv:2:.*another run", "whole")
        shutil.copyfile(SHAPED / "times/rank-0.csv", "other/rank-0.csv")
        self.assert_refused(r"rank-0\.csv: has no column run", "other")

    def test_some_rank_files_are_a_plain_log(self):
        self.compare("whole/rank-0.csv", "whole/rank-1.csv", "whole/rank-2.csv")
        self.assertIn("3 ranks, h100-ndr", self.text)


if __name__ == "__main__":
    unittest.main()
