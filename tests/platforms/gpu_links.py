"""The times of schedules on GPU clusters. The matrix has the law that no link exceeds its rate."""
import unittest

import commands

RING_NOTE = "the schedule ring sends all its data out of a node through one NIC"
# The GPUs of a node, and the milliseconds for 1 GB on 2 and on 5 nodes in release 1.7.0.
DEFAULT_MS = {"h100-ndr": (8, 4.07266, 5.68439), "a100-hdr": (8, 10.4541, 11.2047),
              "b200-efa": (8, 3.04866, 6.09262), "gh200-ss11": (4, 11.6956, 22.2956)}


class Case(commands.Case):
    def run_job(self, ranks, platform="h100-ndr", keys=None, **collective):
        """Returns the messages."""
        job = self.write("job.yaml", {
            "format": 2, "ranks": ranks, "steps": 1, "platform": platform,
            "collective": {"kind": "sync", "bytes": "1GB", **collective}, **(keys or {})})
        return self.told("run", job, "-o", "out", "--force")

    def step_ms(self, *arguments, **collective):
        self.run_job(*arguments, **collective)
        return 1000 * float(commands.read("out/summary.csv")[0]["sim_time_s"])


class Times(Case):
    def test_the_default_allreduce_keeps_its_fitted_times(self):
        for preset, (gpus, *times) in DEFAULT_MS.items():
            for nodes, ms in zip((2, 5), times, strict=True):
                self.assert_near(self.step_ms(nodes * gpus, preset), ms, 1e-5)

    def test_a_ring_takes_the_time_of_its_nic(self):
        """In each of its 30 steps, a sixteenth of the gradient crosses a NIC of 47 GB/s."""
        self.assert_near(self.step_ms(16, schedule="ring"), 30 * (1000 / 16 / 47 + 0.02), 0.01)

    def test_a_table_has_the_time_of_the_schedule_that_it_equals(self):
        for preset, (gpus, *_) in DEFAULT_MS.items():
            for schedule, nodes in ("two-level", 2), ("two-level", 4), ("ring", 2):
                ranks = nodes * gpus
                table = self.write_text("table.csv", self.pcollsim(
                    "schedule", schedule, f"--ranks={ranks}", f"--ranks-per-node={gpus}"))
                self.assert_near(self.step_ms(ranks, preset, schedule_file=table),
                                 self.step_ms(ranks, preset, schedule=schedule), 0.001)

    def test_scattered_ranks_are_slower_than_ranks_in_order(self):
        def step_ms(hosts):
            platform = {"preset": "h100-ndr", "placement_file": self.write_text("hosts", hosts)}
            return self.step_ms(16, platform, {"placement": "file"})
        self.assertEqual(step_ms("node-1:8\nnode-0:8\n"), self.step_ms(16))
        self.assertGreater(step_ms("node-0\nnode-1\n" * 8), 1000 / 47)

    def test_a_parameter_server_receives_no_more_than_its_port_carries(self):
        self.run_job(32, keys={"steps": 400, "costs": {"preset": "ideal"},
                               "output": {"messages": True}}, kind="parameter-server", servers=1)
        end_s = float(commands.read("out/summary.csv")[0]["sim_time_s"])
        [port] = [row for row in commands.read("out/links.csv") if row["link"] == "gpu-down-n0-0"]
        self.assertLess(float(port["bytes"]) / 465e9, end_s)


class RingNote(Case):
    def test_it_needs_a_ring_on_several_nodes_with_several_gpus(self):
        single = {"preset": "h100-ndr", "ranks_per_node": 1}
        packed = {**single, "placement_file": self.write_text("hosts", "node-[0-1]:2")}
        for is_noted, *job in [(True, 16), (True, 9), (True, 4, packed, {"placement": "file"}),
                               (True, 4, "h100-ndr", {"replica_gpus": 4}), (False, 8),
                               (False, 4, single), (False, 4, "h100-ndr", {"replica_gpus": 8}),
                               (False, 8, {"model": "flat", "ranks_per_node": 4})]:
            self.assertEqual(RING_NOTE in self.run_job(*job, schedule="ring"), is_noted, job)
        self.assertNotIn("note", self.run_job(16))

    def test_a_sweep_gets_it_once(self):
        self.sweep({"ranks": 16, "steps": 2, "platform": "h100-ndr",
                    "collective": {"kind": "sync", "bytes": "1MB"}},
                   {"ranks": [16, 32], "collective.schedule": ["auto", "ring"]})
        self.assertEqual(self.errors.count(RING_NOTE), 1)


if __name__ == "__main__":
    unittest.main()
