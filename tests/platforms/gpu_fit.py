"""On GPUs, `platform --fit` prints links with which the job's messages take the measured time."""
import re
import unittest

import commands

MIB = 1 << 20


def measured_s(size):
    """An invented library, whose rate triples where it changes its algorithm, above 32 MiB."""
    return 60e-6 + (size / 6e9 if size <= 32 * MIB else 32 * MIB / 6e9 + (size - 32 * MIB) / 18e9)


class GpuFit(commands.Case):
    def benchmark(self, nodes, gpus=4, last_power=30):
        lines = ["# nThread 1 nGpus 1 minBytes 1024 maxBytes 1073741824 step: 2(factor)",
                 "# Using devices"]
        ranks = nodes * gpus
        lines += [f"#  Rank {rank} Group 0 Pid {rank + 1} on n{rank // gpus} device {rank % gpus}"
                  for rank in range(ranks)]
        lines.append("# size count type redop root time algbw busbw #wrong time algbw busbw #wrong")
        for size in (1 << power for power in range(10, last_power + 1)):
            rate = size / measured_s(size) / 1e9
            cells = f" {1e6 * measured_s(size):.1f} {rate:.2f} {2 * rate * (1 - 1 / ranks):.2f} 0"
            lines.append(f"{size} {size // 4} float sum -1{2 * cells}")
        return self.write_text("nccl.txt", "\n".join(lines) + "\n")

    def job(self, ranks, platform="h100-ndr", **collective):
        return self.write("job.yaml", {"format": 2, "ranks": ranks, "steps": 1,
                                       "collective": {"kind": "sync", **collective},
                                       "platform": platform})

    def fitted_s(self, job, file):
        """Returns the time of the job with the printed line."""
        [line] = re.findall(r"(?m)^platform: (.*)$", self.pcollsim("platform", job, "--fit", file))
        self.warnings = self.errors
        self.pcollsim("run", job, f"--set=platform={line}", "-o", "out", "--force")
        return float(commands.read("out/summary.csv")[0]["sim_time_s"])

    def test_each_size_takes_its_measured_time(self):
        for nodes in 4, 6:
            file = self.benchmark(nodes)
            for size in MIB, 16 * MIB, 1024 * MIB:
                self.assert_near(self.fitted_s(self.job(4 * nodes, bytes=size), file),
                                 measured_s(size), 0.02)
                self.assertEqual(self.warnings, "")

    def test_buckets_are_fitted_at_their_own_size(self):
        file = self.benchmark(4)
        self.assert_near(self.fitted_s(self.job(16, bytes=256 * MIB, buckets=16), file),
                         16 * measured_s(16 * MIB), 0.05)
        self.write_text("model.csv", "".join(f"t{i},{MIB}\n" for i in range(64)))
        job = self.job(16, layers="model.csv", bucket_bytes="64MiB")
        self.assert_near(self.fitted_s(job, file), 4 * measured_s(64 * MIB), 0.05)

    def test_a_larger_size_gets_one_warning_unless_the_benchmark_reaches_a_gibibyte(self):
        job = self.job(16, bytes=4096 * MIB)
        for power, warnings in (25, 1), (26, 1), (27, 1), (30, 0):
            text = self.told("platform", job, "--fit", self.benchmark(4, last_power=power))
            self.assertEqual(text.count("extrapolated"), warnings, text)

    def test_a_stored_result_is_fitted_as_its_scenario_is(self):
        job, file = self.job(16, bytes=64 * MIB), self.benchmark(4)
        self.pcollsim("run", job, "-o", "stored")
        self.assertEqual(self.told("platform", "stored", "--fit", file),
                         self.told("platform", job, "--fit", file))

    def test_what_the_benchmark_cannot_tell_is_refused_or_warned_of(self):
        def fit(job):
            return "platform", job, "--fit", "nccl.txt"
        self.benchmark(4)
        self.assertIn("measure on one node", self.refused(*fit(self.job(4, bytes=MIB))))
        self.assertIn("need not carry over",
                      self.told(*fit(self.job(16, bytes=MIB, schedule="ring"))))
        self.assertIn("for GPUs", self.refused(*fit(self.job(16, "flat", bytes=MIB)),
                                               "--benchmark-nodes=4"))
        self.benchmark(1)
        self.assertIn("at least two nodes", self.refused(*fit(self.job(16, bytes=MIB))))
        self.assert_near(self.fitted_s(self.job(4, bytes=64 * MIB), "nccl.txt"),
                         measured_s(64 * MIB), 0.02)

    def test_links_from_one_node_come_with_a_warning(self):
        for nodes, warnings in (1, 1), (4, 0):
            file = self.benchmark(nodes, last_power=24)
            for options in [self.job(4 * nodes, bytes=MIB), "--fit", file], [file, "--check"]:
                self.assertIn("platform: {model: gpus", self.pcollsim("platform", *options))
                self.assertEqual(self.errors.count("says nothing about the network"), warnings)


if __name__ == "__main__":
    unittest.main()
