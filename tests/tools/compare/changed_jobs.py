"""The figures of compare for a repaired, balanced or larger job equal those of that job itself."""
import re
import unittest
from pathlib import Path

import commands
import recordings
from recordings import draw_times, write_log, write_recording
from smpirun_case import FOREIGN

OVERLAPPED = {"kind": "sync", "bytes": "4GB", "buckets": 8, "overlap": True}
QUICKLY = "--rules=solo", "--seeds=1"
SPEC = "model: gpus\ngpus: 8\nranks_per_node: 8\ninside: [2us + 300GBps]\nbetween: [9us + 25GBps]\n"


def slowed(times, ranks, factor=1.0, stall_s=0.0):
    return [[(usual * factor, stall * factor + stall_s) if rank in ranks else (usual, stall)
             for rank, (usual, stall) in enumerate(row)] for row in times]


class Case(recordings.Case):
    def job(self, ranks, platform, collective, name="job.yaml", **workload):
        return self.write(name, {"format": 2, "ranks": ranks, "steps": 192, "warmup": 0,
                                 "platform": platform, "collective": collective,
                                 "workload": workload})

    def run_s(self, job, *options):
        self.pcollsim("run", job, *options, "-o", "run", "--force")
        return float(commands.read("run/summary.csv")[0]["step_time_s"])

    def step_s(self, rule, *arguments):
        self.compare(*arguments)
        return self.figure(rule, "step_s")


class Bounds(Case):
    def test_equal_ranks_gain_nothing_from_balancing(self):
        for platform in "a100-hdr", "edr-fat-tree":
            job = self.job(16, platform, OVERLAPPED, compute="50ms", delay="30ms")
            log = write_log("log.csv", [[(0.05, 2 * (t % 16 == 3))] * 16 for t in range(64)])
            traced = self.job(16, platform, OVERLAPPED, "traced.yaml",
                              compute={"distribution": "trace", "file": log})
            noisy = self.job(4, platform, {"kind": "sync", "bytes": "100MB"}, "noisy.yaml",
                             compute="100ms", delay={"distribution": "noise", "period": "100ms",
                                                     "duration": "30ms", "phase": "0s"})
            for inputs in ([job], [job, "--machine=built-in"], [job, "--layout=dp=8,tp=2"], [noisy],
                           [traced]):
                self.compare(*inputs, *QUICKLY)
                self.assertAlmostEqual(self.figure("sync balanced"), 0, delta=2e-4, msg=inputs)
                self.assertNotIn("-0 %", self.text)

    def test_a_repair_keeps_the_delays_that_all_ranks_have(self):
        workload = {"compute": commands.lognormal("50ms", 0.02),
                    "delay": commands.lognormal("30ms", 0.05)}
        healthy_s = self.run_s(self.job(32, "a100-hdr", OVERLAPPED, **workload))
        job = self.job(32, {"preset": "a100-hdr", "slow_hosts": 1, "slow_factor": 3}, OVERLAPPED,
                       **workload)
        for seeds in 1, 3:
            self.compare(job, "--rules=solo", f"--seeds={seeds}")
            self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.01)
        self.assertLess(self.figure("sync evened out", "more_steps_low"),
                        self.figure("sync evened out", "more_steps_high"))

    def test_a_repaired_host_keeps_its_rare_delays(self):
        workload = {"compute": commands.lognormal("100ms", 0.03),
                    "delay": {"distribution": "bernoulli", "probability": 0.02, "value": "200ms"}}
        platform = {"model": "flat", "ranks_per_node": 4}
        collective = {"kind": "sync", "bytes": "1MB"}
        healthy_s = self.run_s(self.job(16, platform, collective, **workload))
        job = self.job(16, {**platform, "slow_hosts": 1, "slow_factor": 3}, collective, **workload)
        for options in [], ["--layout=dp=8,tp=2"]:
            self.compare(job, *options, *QUICKLY)
            self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.01)

    def test_the_gain_of_a_repair_depends_on_the_network(self):
        """The last of 12 ranks is folded into another one, so its lateness costs little."""
        for ranks, slow, options in (16, 5, []), (12, 11, ["--no-overlap"]):
            times, options = draw_times(ranks, 64, 0.3, 0.05), [*options, "--platform=edr-fat-tree"]
            healthy_s = self.step_s("sync", write_log("healthy.csv", times), *options, *QUICKLY)
            self.compare(write_log("slow.csv", slowed(times, [slow], 2.5)), *options, *QUICKLY)
            self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.01)

    def test_the_rounds_machine_is_calibrated_for_the_repaired_job(self):
        times = draw_times(12, 64, 0.3, 0.3)
        options = "--platform=edr-fat-tree", "--no-overlap", "--machine=rounds", *QUICKLY
        healthy_s = self.step_s("sync", write_log("healthy.csv", times), *options)
        self.compare(write_log("slow.csv", slowed(times, [11], 3)), *options)
        self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.02)

    def test_a_repaired_rank_still_pauses_before_its_backward_pass(self):
        times = draw_times(8, 96, 0.1, 0.02)
        for row in times[::8]:
            row[:] = [(usual, 0.3) for usual, _ in row]
        options = "--platform=a100-hdr", "--gradient=16GB", "--times-are-compute", *QUICKLY
        healthy_s = self.step_s("sync", write_log("healthy.csv", times), *options)
        log = write_log("slow.csv", slowed(times, [2], stall_s=0.4))
        self.assert_near(self.step_s("sync evened out", log, *options), healthy_s, 0.02)

    def test_a_recorded_rank_may_be_slow_before_or_in_its_backward_pass(self):
        times = draw_times(8, 64, 0.2, 0.03)
        options = "--platform=ethernet-leaf-spine", "--machine=built-in", *QUICKLY
        healthy_s = self.step_s("sync", write_recording("healthy", times, 10**8, 1e9), *options)
        for name, slow in ("work", slowed(times, [3], 3)), ("stall", slowed(times, [3], 1, 0.4)):
            recording = write_recording(name, slow, 10**8, 1e9)
            self.assert_near(self.step_s("sync evened out", recording, *options), healthy_s, 0.01)

    @commands.costly
    def test_they_are_simulated_on_a_platform_file(self):
        files = {"file": self.write_text("net.xml", FOREIGN.format("box")),
                 "hostfile": self.write_text("hosts", "box[0-3]")}
        collective = {**OVERLAPPED, "bytes": "64MiB", "buckets": 2}
        workload = {"compute": commands.lognormal("50ms", 0.02), "delay": "30ms"}
        healthy_s = self.run_s(self.job(4, files, collective, **workload))
        self.compare(self.job(4, {**files, "slow_host_names": "box2", "slow_factor": 3}, collective,
                              **workload), *QUICKLY)
        self.assertEqual(self.rows["sync evened out"]["machine"], "smpi")
        self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.01)


class SlowHosts(Case):
    def spec(self, keys):
        return "--platform=" + self.write_text("spec.yaml", SPEC + keys)

    def test_a_host_among_the_copies_of_a_log_is_named(self):
        log = write_log("log.csv", draw_times(32, 48, 0.3, 0.05))
        healthy_s = self.step_s("sync", log, "--ranks=1024", self.spec(""), *QUICKLY)
        self.compare(log, "--ranks=1024", self.spec("slow_host_names: node-100\nslow_factor: 2\n"),
                     "--rules=solo", "--seeds=3")
        self.assertRegex(self.text, "^Fix ranks 800 to 807")
        self.assertNotIn("copied too", self.text)
        self.assert_near(self.figure("sync evened out", "step_s"), healthy_s, 0.01)

    @commands.costly
    def test_a_large_job_stores_no_copies(self):
        """A log of 4,096 steps is the longest one whose 256 ranks are stored."""
        times = draw_times(8, 4128, 0.3, 0.05, stall_s=0.1, stall_share=0.01)
        faulty = slowed(times[:2000], [2], 3) + times[2000:]
        for log, hosts, names in ((times, "node-12", "ranks 96 to 103"),
                                  (faulty, "node-12", "ranks 2 and 96 to 103"),
                                  (faulty, "node-0", "ranks 0 to 7"),
                                  (faulty, [f"node-{i}" for i in range(20)], "rank 2")):
            spec = self.spec(f"slow_host_names: {hosts}\nslow_factor: 2\n")
            options = spec, "--ranks=256", "--machine=rounds", *QUICKLY
            self.compare(write_log("stored.csv", log[:4096]), *options)
            stored = {rule: self.figure(rule, "step_s") for rule in self.rows}
            self.compare(write_log("large.csv", log), *options)
            self.assertRegex(self.text, f"Fix(ing)? {names}")
            self.assertEqual("copied too" in self.text, log is faulty)
            self.assertEqual(stored.keys(), self.rows.keys())
            for rule, step_s in stored.items():
                self.assert_near(self.figure(rule, "step_s"), step_s, 0.01)

    def test_the_caveats_on_a_log_remain(self):
        times = draw_times(16, 48, 0.3, 0.02)
        spec = self.spec("slow_host_names: node-3\nslow_factor: 2\n")
        self.compare(write_log("log.csv", slowed(times, [3], 2)), "--ranks=32", spec, *QUICKLY)
        self.assertIn("copied too: 1 in every 16", self.text)
        self.compare(write_log("log.csv", slowed(times, range(8, 16), 1.3)), "--ranks=32", spec,
                     *QUICKLY)
        self.assertIn("--layout pp=2,dp=8", self.text)

    def test_a_recording_is_checked_without_them_and_keeps_its_stalls(self):
        times = draw_times(8, 64, 0.2, 0.03, stall_s=0.3, stall_share=0.05)
        spec = "model: flat\nlinks: 10gbe\n"
        gains = []
        for factor, keys in (1, "slow_host_names: node-1\nslow_factor: 2\n"), (2, ""):
            recording = write_recording(f"times-{factor}", slowed(times, [1], factor), 10**7,
                                        1.25e9, inside=True)
            self.write_text("spec.yaml", spec + keys)
            self.compare(recording, "--platform=spec.yaml", *QUICKLY)
            self.assertNotRegex(self.text, "differs from")
            gains.append({rule: round(self.figure(rule), 3) for rule in self.rows})
        self.assertEqual(*gains)

    def test_they_do_not_count_as_the_gain_of_a_real_run(self):
        times = draw_times(8, 64, 0.2, 0.03)
        self.write_text("spec.yaml", "model: flat\nslow_hosts: 1\nslow_factor: 2\n")
        self.compare(write_recording("times", times, 10**7, 1e9), "--platform=spec.yaml", *QUICKLY,
                     "--measured", write_recording("again", times, 10**7, 1e9, rule="solo", run=7))
        self.assertIn("gains, because the platform adds slow hosts", self.text)
        self.assertNotIn("Gain of again", self.text)

    def test_an_exported_scenario_has_them_in_its_times(self):
        platform = {"model": "flat", "ranks_per_node": 2, "slow_host_names": "node-1",
                    "slow_factor": 3}
        job = self.job(8, platform, {"kind": "sync", "bytes": "1MB"},
                       compute=commands.lognormal("10ms", 0.1))
        step_s = self.step_s("sync", job, "--layout=dp=4,tp=2", "--schedules", *QUICKLY)
        self.assertRegex(self.text, "^Fix replica 1")
        self.assert_near(self.run_s("schedules/00-sync-scenario.yaml"), step_s, 0.01)

    def test_names_in_a_spec_file_keep_the_defaults(self):
        log = write_log("log.csv", draw_times(16, 32, 0.3, 0.05))
        steps_s = {self.step_s("sync", log, "--no-overlap", *QUICKLY, "--platform",
                               self.write_text("spec.yaml", f"model: fat-tree\n{keys}"))
                   for keys in ("", "slow_host_names: node-2\nslow_factor: 1\n",
                                "reduced_names: node-link-2\nreduced_to: 1\n")}
        self.assertEqual(len(steps_s), 1, steps_s)


class Notes(Case):
    def test_the_remedy_for_the_baselines_copies_shows_the_promised_gain(self):
        def compare(**collective):
            job = self.job(8, "cray-xc", {"kind": "sync", "bytes": "400MB", **collective},
                           compute=commands.lognormal("100ms", 0.3))
            self.compare(job, "--seeds=1", "--rules=quorum 50%")

        for buckets in {}, {"buckets": 16, "overlap": True}:
            compare(in_place=False, **buckets)
            promise = re.search(r"gain about (\S+) % .* Set collective.in_place: true", self.text)
            compare(**buckets)
            speedup = self.figure("sync", "step_s") / self.figure("quorum 50%", "step_s")
            self.assertAlmostEqual(100 * (speedup - 1), float(promise[1]), delta=0.6)
            self.assertNotIn("baseline-copies", self.rows["quorum 50%"]["caveats"])

    def test_buckets_hide_the_baselines_copies_even_without_overlap(self):
        self.write("job.yaml", {
            "ranks": 8, "collective": {"kind": "sync", "bytes": "300MiB", "buckets": 16},
            "workload": {"compute": commands.lognormal("100ms", 0.3)}})
        self.compare("job.yaml", "--seeds=1", "--rules=sync in_place=true, majority")
        self.assertLess(self.figure("sync in_place=true", "more_samples"), 0.01)
        self.assertNotIn("would gain about", self.text)

    def test_keys_come_with_a_way_to_give_them(self):
        log = write_log("log.csv", draw_times(8, 32, 0.3, 0.1))
        self.compare(log, "--rules=solo overlap=true", "--no-overlap")
        self.assertIn("set collective.buckets. A rule takes keys of collective as", self.text)
        self.compare(log, "--rules=solo overlap=true buckets=4", "--no-overlap")
        self.assertNotIn("collective.buckets", self.text)
        write_log("ms.csv", draw_times(8, 32, 300, 0.1))
        Path("ms.csv").write_text(Path("ms.csv").read_text().replace("seconds", "time"))
        self.assert_refused("--unit ms.*Give options to `pcollsim workload import`",
                            "{distribution: trace, file: ms.csv}", "--ranks=8")

    def test_the_causes_are_those_of_the_larger_job(self):
        def pauses_percent(*arguments):
            self.compare(*arguments, *QUICKLY)
            return int(re.search(r"(\d+) % pauses", self.text)[1])
        logs = [write_log(f"{ranks}.csv", draw_times(ranks, 400, 0.4, 0.05, 1, 0.002))
                for ranks in (32, 256)]
        self.assertGreater(pauses_percent(logs[1]), pauses_percent(logs[0]) + 15)
        self.assertAlmostEqual(pauses_percent(logs[0], "--ranks=256"), pauses_percent(logs[1]),
                               delta=5)


if __name__ == "__main__":
    unittest.main()
