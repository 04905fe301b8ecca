"""Reports on programs that run under smpirun agree with the programs' own clocks."""
import csv
import os
import random
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import commands

PROGRAMS = Path(os.environ["PCS_BUILD"], "tests/library")
CHARGED = "--cfg=smpi/simulate-computation:yes", "--cfg=smpi/host-speed:500Gf"
RULES = ["sync", "solo", "majority", "quorum 75%", "backup-workers", "solo next_step=newest",
         "majority next_step=newest", "quorum 2 grace=1ms late=drop", "solo max_staleness=1"]


class Case(commands.Case):
    def record(self, rule, *options, ranks=8, program="habits", name=None, **habits):
        """Returns what the program printed."""
        self.pcollsim("platform", "cray-xc", f"--ranks={ranks}", "-o", "net.xml",
                      "--hostfile=hosts.txt")
        variables = {key.upper(): value if isinstance(value, str) else str(int(value))
                     for key, value in habits.items()}
        result = subprocess.run(
            [os.environ["PCS_SMPIRUN"], "-np", str(ranks), "-platform", "net.xml", "-hostfile",
             "hosts.txt", "--log=root.thres:warning", *options,
             PROGRAMS / f"library_{program}-smpi"], text=True, capture_output=True, check=True,
            env={**os.environ, **variables, "RULE": rule, "PCOLL_RECORD": name or f"runs/{rule}"})
        self.warnings = result.stderr.splitlines()
        self.assertNotIn("eadlock detected", result.stderr)
        return result.stdout

    def record_pair(self, rule, *options, **habits):
        """Returns the report."""
        shutil.rmtree("runs", ignore_errors=True)
        self.record("sync", *options, **habits)
        self.printed = self.record(rule, *options, **habits)
        return self.report("runs")

    def report(self, *operands):
        return commands.one_line(self.pcollsim("report", *operands))

    def compare(self, *arguments):
        return commands.one_line(self.pcollsim("compare", *arguments, "--rules=solo", "--seeds=1"))

    def figure(self, metric, *operands):
        """Of the kind that is not sync, if there is one."""
        text = self.pcollsim("report", *operands, "--format=csv")
        rows = [row for row in csv.DictReader(text.splitlines()) if row["metric"] == metric]
        return float(min(rows, key=lambda row: row["kind"] == "sync")["value"])


class Computation(Case):
    def test_the_library_pays_for_no_probe_or_test(self):
        dear = "--cfg=smpi/iprobe:10", "--cfg=smpi/test:10"
        unbuffered = "--cfg=smpi/async-small-thresh:0", "--cfg=smpi/send-is-detached-thresh:0"
        job = {"steps": 12, "least_us": 500000, "spread_us": 1000000}
        for ranks, options in ((3, []), (16, ["-no-privatize"]), (8, unbuffered),
                               (8, ["--cfg=contexts/factory:thread"])):
            self.record_pair("majority", *options, ranks=ranks, **job)
            expected = self.figure("speedup_goodput", "runs")
            self.record_pair("majority", *options, *dear, *CHARGED, ranks=ranks, **job)
            self.assert_near(self.figure("speedup_goodput", "runs"), expected, 0.02)

    def test_no_rank_pays_for_the_computation_of_another(self):
        """The ranks prepare for 0.1 s each between opening their two vectors, all at once."""
        self.record("sync", *CHARGED, ranks=6, steps=2, spin=1, epoch=1, prepare_us=100000)
        for file in Path("runs/sync-2").glob("rank-*.csv"):
            self.assertLess(float(commands.read(file)[0]["compute_s"]), 0.3)

    def test_no_verdict_without_compute_time(self):
        for options in [], CHARGED[:1], CHARGED[1:]:
            text = self.record_pair("solo", *options, spin=1, least_us=20, spread_us=50, steps=32)
            answer = subprocess.run([commands.PCOLLSIM, "compare", "runs/sync", "--rules=solo"],
                                    text=True, capture_output=True).stdout
            for text in (text, commands.one_line(answer),
                         self.compare("runs/sync", "--platform=cray-xc")):
                self.assertRegex(text, "[Cc]annot tell.*no compute time.*Sleep")
                self.assertNotIn("Keep", text)
                for option in CHARGED:
                    self.assertEqual(option in text, option not in options)


class Vectors(Case):
    def test_one_row_for_each_rule(self):
        self.record_pair("solo", vectors=4, spread_us=1000)
        self.assertEqual(len(self.groups("goodput", "runs")), 2)
        self.assert_near(self.figure("speedup_goodput", "runs"), 1.06, 0.01)
        text = self.record_pair("solo", vectors=4)
        self.assertIn("One run of each", text)
        self.assert_near(self.figure("latency_mean_s", "runs/solo"), 805e-6, 0.01)
        for operands in ["runs/solo-3", "runs/sync-2"], sorted(Path("runs").iterdir())[::-1]:
            self.assertEqual(self.report(*operands), text)
        self.record("solo", vectors=4)
        self.record("sync", vectors=4)
        self.assertIn("Means over 2 runs", self.report("runs"))

    def test_random_programs(self):
        for seed in range(12):
            draw = random.Random(seed)
            habits = {"vectors": draw.randint(1, 5), "largest": draw.randrange(5), "steps": 40,
                      "reverse": draw.randrange(2), "overlap": draw.randrange(2),
                      "epoch": draw.choice([0, 1, 8, 1000]), "ranks": draw.randint(2, 6)}
            with self.subTest(habits):
                text = self.record_pair(draw.choice(RULES[1:4]), **habits)
                self.assertNotRegex(text, "no-baseline|unequal-work|between posting")
                self.assertEqual("not its gradient" in text, habits["epoch"] > 0)
                self.assertEqual(len(self.groups("goodput", "runs")), 2)
                steps, inside, whole = zip(*(map(float, line.split())
                                             for line in self.printed.splitlines()))
                # No step follows the last call of a vector that is not merged.
                self.assert_near(self.figure("latency_mean_s", "runs", "--warmup=0"),
                                 sum(inside) / sum(steps), 0.06 if habits["epoch"] == 1 else 0.005)
                self.assert_near(self.figure("goodput", "runs", "--warmup=0"),
                                 sum(steps) / max(whole), 0.005)

    def test_compare_predicts_the_job(self):
        for habits in {}, {"epoch": 4}, {"overlap": 1, "reverse": 1}:
            self.record_pair("solo", vectors=4, largest=2, **habits)
            text = self.compare(*Path("runs").glob("sync*"), "--measured", "runs/solo")
            real, predicted = re.search(r"row: \+(\S+) %.*?predicted: \+(\S+) %", text).groups()
            self.assertAlmostEqual(float(real), float(predicted), delta=2.5)
            self.assertIn("gradient: 1792 bytes", self.errors)
            self.assertEqual("backward_share: 0.75" in self.errors, "overlap" in habits)

    def test_directories_of_several_hosts(self):
        self.record("sync", vectors=2, ranks=2)
        expected = self.pcollsim("workload", "import", "runs/sync")
        for name in "sync", "sync-2":
            Path("far", name).mkdir(parents=True)
            Path("runs", name, "rank-1.csv").rename(Path("far", name, "rank-1.csv"))
        self.assertEqual(self.pcollsim("workload", "import", "runs/sync", "far/sync"), expected)

    def test_a_killed_job(self):
        self.record("solo", vectors=3, epoch=8)
        for name, rows in ("solo", 2), ("solo-2", 128), ("solo-3", 64), ("solo-4", 70):
            manifest = Path("runs", name, "recording.yaml")
            manifest.write_text(manifest.read_text().replace("closed: true\n", ""))
            for file in manifest.parent.glob("rank-*.csv"):
                file.write_text("".join(file.read_text().splitlines(True)[:rows + 1]))
        self.assertIn("stands for 3 vectors", self.report("runs"))

    def test_the_phases_of_a_launch_are_no_repetitions(self):
        text = self.record_pair("solo", phases=2, vectors=2, steps=32)
        self.assertRegex(text, "kind, part .*One run of each.*not averaged")
        self.assertNotIn("no-baseline", text)


class Mistakes(Case):
    def test_one_line_for_refused_calls(self):
        for rule, habits, cause in (("solo", {"ascending_buckets": 4}, "post_bucket.*last bucket"),
                                    ("backup-workers", {"vectors": 2}, "pcoll_sum.*alternates")):
            self.assertRegex(self.record_pair(rule, **habits), "^Cannot tell.*refused calls")
            [warning] = self.warnings
            self.assertRegex(warning, cause)
            self.assertIn("refused calls", self.compare(f"runs/{rule}"))

    def test_a_loop_that_ignores_info_next(self):
        for rule in "backup-workers", "solo next_step=newest":
            text = self.record_pair(rule, slow_us=10000)
            self.assertRegex(text, "^Cannot tell.*ignores info.next")
            self.assertNotIn("next_step: newest", text)
            self.assertEqual("late: accumulate" in text, rule == "backup-workers")
            self.assertNotIn("info.next", self.record_pair(rule, slow_us=10000, follow_next=1))
        # No rank waits: seven make a step in 10 ms, and one in the 20.4 ms of a step of sync.
        self.assert_near(self.figure("speedup_goodput", "runs"), (7 * 2.04 + 1) / 8, 0.02)
        text = self.compare("runs/sync", "--measured", f"runs/{rule}")
        self.assert_near(re.search(r"newest ([\d.]+) ms", text)[1],
                         1e3 / self.figure("throughput_job", "runs"), 0.02)

    def test_equal_numbers_of_calls_by_chance(self):
        for steps in range(20, 32):
            self.record("solo next_step=newest", ranks=2, least_us=1, follow_next=1, steps=steps)
        self.assertNotIn("info.next", self.report("runs"))

    def test_a_loop_that_waits_one_step_later(self):
        for vectors in 1, 3:
            self.record_pair("solo", vectors=vectors)
            expected = self.value("speedup_goodput", "solo", "runs")
            self.record("sync", wait_later=1, vectors=vectors, name="runs/a")
            self.assertRegex(self.report("runs"), "one step later.*sync, later .*One run of each")
            self.assertEqual(self.value("speedup_goodput", "solo", "runs"), expected)


class Copies(Case):
    NOTE = r"solo leads sync only while its copies take under about ([\d.]+) ns per byte"

    def record_sums(self, median, *options, elements=1 << 18):
        """Returns the report."""
        self.pcollsim("workload", f"{{distribution: lognormal, median: {median}, sigma: 0.3}}",
                      "--ranks=4", "--samples=128", "--draws=delays.csv")
        return self.record_pair("solo", *options, program="large_sums", elements=elements,
                                ranks=4, pcoll_delays="delays.csv")

    def scenario_lead(self, ns):
        """Returns the speedup of solo in a scenario of the recorded job, with a cost of copies."""
        self.sweep({"format": 2, "ranks": 4, "steps": 32, "platform": "cray-xc",
                    "collective": {"kind": "solo", "bytes": "1MiB", "sync_period": 32},
                    "costs": {"copy_in": f"{ns}ns", "copy_out": f"{ns}ns"},
                    "workload": {"compute": {"distribution": "trace", "file": "delays.csv"}}},
                   {"collective.kind": ["sync", "solo"]}, "--set=collective.in_place=true")
        return self.figure("speedup_goodput", "sweep")

    def test_the_note_gives_the_tie_that_a_scenario_finds(self):
        text = self.record_sums("500us")
        self.assertIn("0.1 is assumed", text)
        self.assert_near(self.figure("speedup_goodput", "runs"), self.scenario_lead(0.1), 0.01)
        cost = float(re.search(self.NOTE, text)[1])
        self.assertGreater(self.scenario_lead(cost / 1.2), 1)
        self.assertLess(self.scenario_lead(cost / 0.8), 1)

    def test_a_recording_of_release_2_0_0_is_no_baseline(self):
        """A program's own sums were free then."""
        self.assertNotIn("no-baseline", self.record_sums("500us"))
        file = Path("runs/sync/recording.yaml")
        file.write_text(file.read_text().replace("reduce_ps_per_byte: 150\n", ""))
        self.assertIn("no-baseline", self.report("runs"))

    def test_the_ranks_of_a_host_share_its_memory(self):
        self.record_sums("500us")
        self.assertIn("copy_ps_per_byte: 100\n", Path("runs/solo/recording.yaml").read_text())
        hosts = Path("hosts.txt").read_text().split()
        self.write_text("shared.txt", f"{hosts[0]}\n" * 3 + f"{hosts[1]}\n")
        self.record("solo", "-hostfile", "shared.txt", ranks=4, name="shared")
        self.assertIn("copy_ps_per_byte: 126\n", Path("shared/recording.yaml").read_text())

    def test_a_report_is_quiet_if_copies_are_charged_or_cannot_undo_the_lead(self):
        self.assertNotIn("copies", self.record_sums("20ms"))
        self.assertNotIn("copies", self.record_sums("100us", elements=1 << 17))
        self.assertNotIn("copies take", self.record_sums("500us", *CHARGED))
        self.assertRegex(self.record_sums("500us", CHARGED[0]), self.NOTE)

    def test_compare_adds_free_ones_to_its_remark_on_the_network(self):
        self.record_sums("100us")
        self.assertNotIn("differs from", self.compare("runs/sync", "--platform=cray-xc"))
        for file in Path("runs").glob("*/recording.yaml"):  # as releases before 2.0.0 wrote it
            file.write_text(re.sub("copy_ps_per_byte: .*\n", "", file.read_text()))
        self.assertRegex(self.compare("runs/sync", "--platform=ethernet-leaf-spine"),
                         "differs from ethernet-leaf-spine.* copies and additions took no time")
        text = self.compare("runs/sync", "--platform=h100-ndr")
        self.assertIn("differs from h100-ndr", text)
        self.assertNotIn("took no time", text)


class Hosts(Case):
    def check(self, counts, **costs):
        """The true gain comes from recording the rule, with counts[i] ranks on host i."""
        ranks, rule = sum(counts), "quorum 75%"
        job = {"format": 2, "ranks": ranks, "collective": {"kind": "sync", "bytes": 4},
               "platform": {"preset": "edr-fat-tree", "ranks_per_node": counts[0]}, "costs": costs}
        self.pcollsim("platform", self.write("job.yaml", job), "-o", "shared.xml",
                      "--hostfile=shared.txt")
        self.pcollsim("workload", "{distribution: lognormal, median: 1ms, sigma: 0.3}",
                      f"--ranks={ranks}", f"--samples={32 * ranks}", "--draws=delays.csv")
        self.record_pair(rule, "-platform", "shared.xml", "-hostfile", "shared.txt", ranks=ranks,
                         program="large_sums", elements=1 << 16, pcoll_delays="delays.csv")
        speedup = self.figure("speedup_goodput", "runs")
        for platform in [], ["--platform=edr-fat-tree"]:
            self.pcollsim("compare", "runs/sync", "--rules", rule, "--seeds=1", *platform)
            [row] = [row for row in commands.read("compare.csv") if row["rule"] == rule]
            self.assert_near(1 + float(row["more_samples"]), speedup, 0.025)

    def test_one_host(self):
        self.check([16])

    def test_several_hosts(self):
        self.check([12, 12])

    def test_uneven_hosts(self):
        self.check([16, 4])

    def test_stated_costs(self):
        self.check([4, 4], copy_in="0.6ns", copy_out="0.6ns", reduce="0.5ns")


class Example(Case):
    def check_rule(self, rule, *options, **keys):
        printed = self.record(rule, *options, program="network", ranks=4, **keys)
        self.assertEqual(self.warnings, [])
        losses = [float(loss) for loss in re.findall(r"loss (\S+)", printed)]
        self.assertLess(losses[3], losses[0] / 2)
        # The report's clock starts one opening earlier, and stops before the last rest.
        ends = [float(row["compute_s"]) for file in Path("runs", rule).glob("rank-*.csv")
                for rows in [commands.read(file)] for row in (rows[0], rows[-1])]
        own_s = float(re.search(r"(\S+) ms per step", printed)[1]) / 1e3
        self.assertAlmostEqual(1 / self.figure("throughput_job", f"runs/{rule}", "--warmup=0"),
                               own_s, delta=0.02 * own_s + max(ends) / 128)

    def test_every_rule_with_sleeps(self):
        for rule in RULES:
            self.check_rule(rule, sample_us=40)
        self.assertNotRegex(self.report("runs"), "Cannot tell|no-baseline|info.next|refused")
        self.assertEqual(len(self.groups("goodput", "runs")), len(RULES))

    def test_every_kind_with_computation(self):
        for rule in RULES[:5]:
            self.check_rule(rule, *CHARGED)
        self.assertNotIn("no compute time", self.report("runs"))


if __name__ == "__main__":
    unittest.main()
