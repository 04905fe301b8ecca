"""What the tests of schedule tables share."""
import os
import subprocess
import sys
from pathlib import Path
from unittest import mock

from commands import SOURCE, Case, read

HEADER = "rank,send_to,send_first,send_end,receive_from,receive_first,receive_end,op"
IDEAL = {"preset": "ideal"}


def transpose(ranks):
    """Each rank sums one block from all others, and then hands it out."""
    lines = [HEADER]
    for op in "reduce", "copy":
        for distance in range(1, ranks):
            for rank in range(ranks):
                to, source = (rank + distance) % ranks, (rank - distance) % ranks
                sent, received = (to, rank) if op == "reduce" else (rank, source)
                lines.append(f"{rank},{to},{sent},{sent + 1},"
                             f"{source},{received},{received + 1},{op}")
    return "\n".join(lines) + "\n"


def stragglar(*arguments):
    return subprocess.check_output(
        [sys.executable, SOURCE / "examples/stragglar.py", *map(str, arguments)], text=True)


def slow_rank(rank, value):
    return {"distribution": "slow-rank", "rank": rank, "value": value}


class TableCase(Case):
    def table(self, text, name="table.csv"):
        Path(name).write_text(text)
        return name

    def built_in(self, name, ranks, *options):
        return self.pcollsim("schedule", name, "--ranks", str(ranks), *options)

    def simulate(self, scenario, *options, **collective):
        """Returns the summary of a run, whose folder is `result`."""
        scenario = {**scenario, "collective": {**scenario["collective"], **collective}}
        # Real MPI libraries leak memory in the plugins that they load.
        leaks = {"LSAN_OPTIONS": "detect_leaks=0"} if "mpi" in options else {}
        with mock.patch.dict(os.environ, leaks):
            self.pcollsim("run", self.write("job.yaml", scenario), "-o", "result", "--force",
                          *options)
        return read("result/summary.csv")[0]

    def seconds(self, scenario, *options, **collective):
        return float(self.simulate(scenario, *options, **collective)["sim_time_s"])

    def assert_refused(self, pattern, *arguments):
        self.assertRegex(self.refused(*arguments), pattern)
