"""What bash offers for the last word of a command line."""
import os
import re
import subprocess
import unittest

from commands import PCOLLSIM, SOURCE, Case

SCRIPT = """. "$0"; COMP_WORDS=(pcollsim "$@"); COMP_CWORD=$#; _pcollsim; echo "${COMPREPLY[*]}" """


def offers(line):
    """bash makes a word of each equals sign."""
    words = re.findall(r"=|[^ =]+", line) + [""] * line.endswith(" ")
    path = f"{PCOLLSIM.parent}:{os.environ['PATH']}"
    return subprocess.check_output(["bash", "-c", SCRIPT, SOURCE / "sim/cli/completion.sh", *words],
                                   env={**os.environ, "PATH": path}, text=True).split()


class Completion(Case):
    def test_keys_values_and_presets(self):
        self.write_text("solo.yaml", "")
        for line, expected in (
                ("run job.yaml --set collective.ma", ["collective.max_staleness="]),
                ("sweep job.yaml --vary tap", ["taper="]),
                ("sweep job.yaml --vary=kin", ["kind="]),
                ("run job.yaml --set collective.kind=so", ["solo"]),
                ("sweep job.yaml --vary kind=sync,maj", ["sync,majority"]),
                ("run job.yaml --set sig", ["sigma="]),
                ("run job.yaml --set workload.compute.sig", ["workload.compute.sigma="]),
                ("run job.yaml --set hostfile=so", ["solo.yaml"]),
                ("info sch", ["schema"]),
                ("run job.yaml --set barrier=", ["false", "true"]),
                ("report out --where preset=cr", ["cray-xc"]),
                ("run job.yaml --set costs.preset=gpu", ["gpu", "gpu-staged"]),
                ("run job.yaml --platform h", ["h100-ndr", "hdr-fat-tree"]),
                ("run job.yaml --platform=fa", ["fat-tree"]),
                ("report out --plot speedup_g", ["speedup_goodput"]),
                ("report out --lines kind,tap", ["kind,taper"])):
            self.assertEqual(offers(line), expected, line)

    def test_a_scenario_is_an_operand_and_no_value(self):
        self.write_text("micro.py", "")
        for line in "run micro", "run --force micro", "run -q micro":
            self.assertEqual(offers(line), ["microbench", "micro.py"], line)
        for line in "run job.yaml --policy micro", "run job.yaml -o micro", "run --policy=micro":
            self.assertEqual(offers(line), ["micro.py"], line)


if __name__ == "__main__":
    unittest.main()
