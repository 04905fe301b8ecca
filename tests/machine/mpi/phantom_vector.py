"""Kind mpi does not copy phantom vectors, which relies on a condition inside SimGrid."""
import re
import unittest
from pathlib import Path

import commands


class PeakMemory(commands.Case):
    def test_it_is_at_most_twice_the_estimate(self):
        """These algorithms copy into buffers of their own, which would take ten times as much."""
        for schedule in "smpi-mpich", "smpi-mvapich2_two_level":
            job = self.write("job.yaml", {
                "format": 2, "ranks": 32, "steps": 2, "platform": "edr-fat-tree",
                "collective": {"kind": "mpi", "bytes": "16MiB", "schedule": schedule}})
            estimate = re.search(r"(?m)^all +([\d.]+)", self.pcollsim("run", job, "--estimate"))
            self.pcollsim("run", job, "-o", schedule)
            peak = re.search(r"memory_bytes: (\d+)", Path(schedule, "manifest.yaml").read_text())
            self.assertLess(int(peak[1]) / 2**20, 2 * float(estimate[1]), schedule)


if __name__ == "__main__":
    unittest.main()
