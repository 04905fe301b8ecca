"""Starts the rank program with a hand-typed smpirun, on platform files of any origin."""
import os
import re
import subprocess
from pathlib import Path

import commands

RANK_PROGRAM = Path(os.environ["PCS_BUILD"], "pcollsim-rank")
# A platform that pcollsim did not write. The prefix of its 16 hosts is left open.
FOREIGN = """<?xml version="1.0"?>
<!DOCTYPE platform SYSTEM "https://simgrid.org/simgrid.dtd">
<platform version="4.1"><zone id="world" routing="Full">
<cluster id="c" prefix="{}" suffix="" radical="0-15" speed="1Gf" bw="2GBps" lat="3us"
 loopback_bw="40GBps" loopback_lat="0s"/>
</zone></platform>
"""


def edit_latencies(path):
    Path(path).write_text(re.sub(r' lat="[^"]*"', ' lat="2us"', Path(path).read_text()))


class Case(commands.Case):
    def attempt(self, *arguments):
        return subprocess.run([commands.PCOLLSIM, *arguments], text=True, capture_output=True)

    def attempt_smpirun(self, ranks, hostfile, *arguments, platform="net.xml", options=()):
        return subprocess.run(
            ["env", "-u", "TMPDIR", os.environ["PCS_SMPIRUN"], "-np", str(ranks), "-no-privatize",
             "-platform", platform, *(["-hostfile", hostfile] if hostfile else []),
             "--log=root.thres:warning", "--cfg=smpi/simulate-computation:no", *options,
             RANK_PROGRAM, *arguments], text=True, capture_output=True)
