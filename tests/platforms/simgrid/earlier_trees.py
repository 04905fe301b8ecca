"""A tree that release 1.7.2 generated is still the scenario's own network."""
import re
import shutil
import unittest
from pathlib import Path

import commands
import smpirun_case

EARLIER = Path(__file__).parent / "platforms/fat-tree-links-8-of-1.7.2.xml"
PLATFORM = {"model": "fat-tree", "levels": 3, "leaf_hosts": 2, "pod_leaves": 2,
            "background": "pod-up", "background_share": 0.6, "background_spread": 0.1}
JOB = {"format": 2, "steps": 4, "collective": {"kind": "solo", "bytes": "1MiB"},
       "workload": {"compute": commands.lognormal("1ms", 0.3)}}


class EarlierTrees(smpirun_case.Case):
    def run_on(self, platform, ranks):
        """Returns the messages, the run id and the steps."""
        shutil.rmtree("out", ignore_errors=True)
        done = self.attempt_smpirun(ranks, "net.hosts", "job.yaml", "-o", "out", platform=platform)
        self.assertEqual(done.returncode, 0, done.stderr)
        return (done.stderr, commands.read("out/summary.csv")[0]["run_id"],
                Path("out/steps.csv").read_text())

    def assert_is_own(self, job):
        self.pcollsim("platform", self.write("job.yaml", job), "-o", "today.xml", "--hostfile",
                      "net.hosts")
        shutil.copy(EARLIER, "earlier.xml")
        today = self.run_on("today.xml", job["ranks"])
        self.assertNotIn("warning", today[0])
        self.assertEqual(self.run_on("earlier.xml", job["ranks"]), today)
        smpirun_case.edit_latencies("earlier.xml")
        messages, run_id, _ = self.run_on("earlier.xml", job["ranks"])
        self.assertRegex(messages, "platform file .* differs from the scenario")
        self.assertNotEqual(run_id, today[1])

    def test_ranks_in_one_pod(self):
        hosts = self.write_text("hosts", "node-[4-7]:2\n")
        self.assert_is_own({**JOB, "ranks": 8, "placement": "file",
                            "platform": {**PLATFORM, "placement_file": hosts}})

    def test_ranks_in_two_pods(self):
        version = re.search(r"SimGrid +(\d+)\.(\d+)", self.pcollsim("info", "versions"))
        if tuple(map(int, version.groups())) >= (4, 1):
            self.skipTest("this SimGrid crashes on the earlier file's routes between pods")
        self.assert_is_own({**JOB, "ranks": 8, "platform": PLATFORM})


if __name__ == "__main__":
    unittest.main()
