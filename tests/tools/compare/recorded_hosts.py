"""compare keeps the ranks of a recording on their hosts, unless --platform places them.

tests/bindings/mpi/reports.py compares such predictions with runs of the rule.
"""
import unittest

from recordings import Case, draw_times, write_log, write_recording

TIMES = draw_times(8, 32, 0.1, 0.2)
QUICKLY = "--rules=solo", "--seeds=1", "--machine=rounds", "--no-overlap"
NCCL = {"device": "cuda", "backend": "nccl"}
LINKS = "model: gpus, inside: [1us + 100GBps], between: [5us + 5GBps]"


class Hosts(Case):
    def step_s(self, workload, platform, *options):
        self.compare(workload, "--platform", platform, *QUICKLY, *options)
        return self.figure("sync", "step_s")

    def assert_node(self, expected, workload, keys, *options):
        """The answer is that of a platform which states the expected ranks per node."""
        steps_s = [self.step_s(workload, f"{{{keys}, ranks_per_node: {n}}}", *options)
                   for n in (expected, 2 if expected == 1 else 1)]
        self.assertNotEqual(*steps_s)
        self.assertEqual(self.step_s(workload, f"{{{keys}}}", *options), steps_s[0])

    def test_they_hold_on_a_platform_that_states_none(self):
        for hosts, node in (1, 8), (2, 4), (3, 3), (8, 1):
            name = write_recording(f"on-{hosts}", TIMES, 40_000_000, 1e9, hosts=hosts)
            self.assert_node(node, name, "preset: cray-xc")
            self.assertEqual(f"8 ranks ({node} per node)" in self.text, node > 1)
            self.assert_node(min(node, 4), name, f"{LINKS}, gpus: 4")
        for options in ["--ranks=16"], ["--only-ranks=0-5"], ["--layout=dp=4,tp=2"]:
            self.assert_node(4, "on-2", "preset: cray-xc", *options)

    def test_only_nccl_on_several_hosts_changes_a_gpu_preset(self):
        for name, node, keys in (("single", 1, {"hosts": 8, **NCCL}), ("gloo", 8, {"hosts": 8}),
                                 ("pairs", 2, {"hosts": 4, **NCCL}),
                                 ("one-host", 8, {"hosts": 1, **NCCL})):
            write_recording(name, TIMES, 400_000_000, 1e10, **keys)
            self.assert_node(node, name, "preset: a100-hdr")

    def test_the_user_decides(self):
        single = write_recording("single", TIMES, 400_000_000, 1e10, hosts=8, **NCCL)
        shared = write_recording("shared", TIMES, 400_000_000, 1e10, hosts=1, **NCCL)
        spec = self.write_text("spec.yaml", f"{{{LINKS}, gpus: 8, ranks_per_node: 8}}")
        for platform in "{preset: a100-hdr, ranks_per_node: 8}", spec:
            self.assertEqual(self.step_s(single, platform), self.step_s(shared, platform))

    def test_a_fitted_rate_is_that_of_a_host(self):
        """Each of two hosts sends 40 MB in 0.2 s, and in at most 0.07 s of the backward pass."""
        write_recording("times", TIMES, 40_000_000, 1e15, fixed_s=0.2, hosts=2)
        self.compare("times", "--rules=solo", "--seeds=1")
        self.assertRegex(self.text, r"fitted 1[4-9]\d MB/s per host")


class Mapping(Case):
    def test_it_equals_a_spec_file(self):
        log, keys = write_log("log.csv", TIMES), "model: fat-tree,\n taper: 2, ranks_per_node: 4"
        self.compare(log, "--platform", self.write_text("spec.yaml", f"{{{keys}}}"), *QUICKLY)
        expected = self.rows
        self.compare(log, "--platform", f" {{{keys}}}", *QUICKLY)
        self.assertEqual(self.rows, expected)

    def test_a_bad_one_is_refused_in_one_line(self):
        log = write_log("log.csv", TIMES)
        for text, message in (
                ("{preset: cray-xc", "--platform: not YAML"),
                ("{ranks_per_node: 4}", "--platform .*names no network; expected preset"),
                ("{preset: cray-xc, ranks_per_nod: 4}", "unknown key .*mean ranks_per_node"),
                ("{preset: cray-xc, ranks_per_node: 0}", "platform.ranks_per_node: .*too small"),
                ("{preset: h100, ranks_per_node: 16}", "platform.ranks_per_node: 16 ranks on 8")):
            self.assert_refused(f"^{message}.*\n$", log, "--platform", text)


if __name__ == "__main__":
    unittest.main()
