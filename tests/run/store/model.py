"""PCS_MODEL_RELEASE must rise whenever a result changes.

model.csv holds that constant beside the figures of small runs of every kind, preset and machine.
PCS_UPDATE_GOLDEN=1 rewrites it, but a figure of a released model may only change with the constant.
The delays are uniform, so that they depend on no mathematical library.
"""
import csv
import json
import math
import os
import re
import unittest
from pathlib import Path

from commands import SOURCE, Case, read

STORED = Path(__file__).with_suffix(".csv")
FIGURES = ["sim_time_s", "latency_mean_s", "goodput", "staleness_mean", "bytes_sent", "loss_final"]
JOB = {"ranks": 8, "steps": 60, "warmup": 0, "collective": {"bytes": "64KiB"},
       "workload": {"compute": {"distribution": "uniform", "low": "1ms", "high": "2ms"}}}
BOTH = {"collective.kind": ["sync", "solo"]}
PRESETS = sorted(path.stem for path in (SOURCE / "platforms/specs").glob("*.yaml"))
NEEDS = {"quorum": {"arrivals": 3}, "backup-workers": {"arrivals": 6}, "local-sgd": {"every": 2},
         "diloco": {"every": 2}, "hierarchical-sgd": {"levels": "2x4/10xall"}}


def is_released(model):
    version = f"{model // 10000}.{model // 100 % 100}.{model % 100}"
    return f"\n## {version} (unreleased)\n" not in (SOURCE / "CHANGELOG.md").read_text()


def is_same(a, b):
    return a == b or bool(a and b) and math.isclose(float(a), float(b), rel_tol=1e-6)


class Model(Case):
    def sweeps(self):
        kinds = re.findall(r"^ {8}([a-z-]+) ", self.pcollsim("info", "collective.kind"), re.M)
        yield "built-in", JOB, {"collective": [
            {"kind": kind, "bytes": "64KiB", **NEEDS.get(kind, {})} for kind in kinds
            if kind not in ("mpi", "drop-compute")]}
        for machine in "built-in", "rounds":
            yield machine, {**JOB, "ranks": 24, "steps": 6, "collective": {"bytes": "4MiB"}}, {
                "platform.preset": PRESETS, **BOTH}
        yield "smpi", {**JOB, "steps": 6}, {"platform.model": ["flat", "aries", "fat-tree"], **BOTH}
        yield "built-in", {"ranks": 4, "steps": 16, "workload": JOB["workload"],
                           "train": {"model": "softmax"}}, {"collective.kind": ["solo", "oktopk"]}
        yield "built-in", JOB, {"collective.kind": ["sync", "drop-compute"]}
        yield "built-in", {**JOB, "ranks": 32, "steps": 10, "platform": "a100-hdr",
                           "collective": {"bytes": "64MiB"}}, {
            "collective.kind": ["gossip", "sgp", "d-psgd", "wagma"]}

    def measure(self):
        for number, (machine, scenario, vary) in enumerate(self.sweeps()):
            self.write_text("sweep.yaml", json.dumps({"scenario": scenario, "vary": vary}))
            self.pcollsim("sweep", "sweep.yaml", "-o", str(number), "--machine", machine, "-q")
            for row in read(f"{number}/results.csv"):
                yield {"run": f"{number} {machine} {row['network']} {row['kind']}",
                       "model": row["network_revision"],
                       **{name: row.get(name) and f"{float(row[name]):.9g}" or ""
                          for name in FIGURES}}

    def test_figures_change_only_with_the_constant(self):
        now, stored = list(self.measure()), {row["run"]: row for row in read(STORED)}
        changed = [row["run"] for row in now
                   if (old := stored.get(row["run"])) and old["model"] == row["model"]
                   and not all(is_same(old[name], row[name]) for name in FIGURES)]
        may_update = "PCS_UPDATE_GOLDEN" in os.environ
        if not may_update or is_released(int(now[0]["model"])):
            self.assertEqual(changed, [], "results have changed, so raise PCS_MODEL_RELEASE")
        if may_update:
            with STORED.open("w") as file:
                writer = csv.DictWriter(file, now[0], lineterminator="\n")
                writer.writeheader()
                writer.writerows(now)
        self.assertEqual([(row["run"], row["model"]) for row in read(STORED)],
                         [(row["run"], row["model"]) for row in now], "update model.csv")


if __name__ == "__main__":
    unittest.main()
