"""The advice of caveats and notes fits the run: every kind accepts every key that it is told."""
import csv
import re
import shutil
import unittest

from commands import SOURCE, Case, costly, lognormal, one_line, read

KINDS = re.findall(r'ROW\(\w+, "(.+?)"', (SOURCE / "sim/kinds/kinds.h").read_text())
NEEDS = {"quorum": {"arrivals": 2}, "hierarchical-sgd": {"levels": "1x2/2x4"},
         "diloco": {"every": 8}}
VARIANTS = [{"late": "drop"}, {"late": "drop", "cancel": True}, {"every": 2}, {"sync_period": 4},
            {"average": "weights"}, {"result": "in-order"}, {"next_step": "newest"},
            {"sparse": "topka", "late": "replace"}]
TRAIN = {"model": "hyperplane", "dimensions": 8, "points": 64, "batch": 8, "eval_every": 8}
# These values stand in where an advice names only the key.
VALUES = {"collective.sync_period": 4, "collective.max_staleness": 2, "collective.flush": "true",
          "collective.arrivals": 2, "collective.servers": 2, "collective.nudging": "vgg",
          "collective.tau_prime": 4, "train.rate": 0.001, "train.target_loss": 0.001,
          "workload.compute_parts": 2}
# Stored figures that raise the caveats and notes, whether or not the kind could produce them.
FAULTS = {"loss_final": 1e3, "lost": 9, "counted_share": 0.9, "staleness_mean_flushed": 99,
          "throughput_steps_per_s": 1e4, "throughput_job": 1e3, "throughput_fastest": 1e5,
          "compute_draws": 7, "caveats": "growing-staleness density ties"}
SOLO = {"collective.kind": ["sync", "solo"]}


def change(folder, figures):
    [row] = read(f"{folder}/summary.csv")
    with open(f"{folder}/summary.csv", "w") as file:
        csv.writer(file).writerows([row, [figures.get(name, row[name]) for name in row]])


def settings_in(sentence):
    stated = re.findall(r"\b(?:collective\.)?(late|next_step|cancel|result|in_place): ([\w-]+)",
                        sentence)
    named = re.findall(r"\b(?:collective|train|workload|gradients)\.\w+\b(?!:)", sentence)
    return tuple([f"collective.{key}={value}" for key, value in stated] +
                 [f"{key}={VALUES[key]}" for key in named])


class Advice(Case):
    def simulate(self, name, collective, trains):
        job = {"name": "job", "ranks": 4, "workload": {"compute": "1ms"},
               "steps": 256 if collective["kind"] == "parameter-server" else 64,
               "output": {"trace": "summary"},
               "collective": collective if trains else {**collective, "bytes": 64},
               **({"train": TRAIN} if trains else {})}
        self.pcollsim("run", self.write(f"{name}.yaml", job), "-o", name)

    def advice_for(self, number, collective):
        trains = collective["kind"] != "drop-compute" and "sparse" not in collective
        folders = [f"run{number}", f"sync{trains}"][:1 if collective["kind"] == "sync" else 2]
        self.simulate(folders[0], collective, trains)
        text = ""
        for faults in FAULTS, {"caveats": "diverged" if trains else ""}:
            change(folders[0], faults)
            text += self.pcollsim("report", *folders, "--baseline", "sync")
        return {settings_in(sentence) for sentence in one_line(text).split(". ")} - {()}

    @costly
    def test_every_kind_accepts_its_advice(self):
        named = set()
        for trains in False, True:
            self.simulate(f"sync{trains}", {"kind": "sync"}, trains)
        for number, collective in enumerate(
                [{"kind": kind, **NEEDS.get(kind, {})} for kind in KINDS] +
                [{"kind": "solo", **variant} for variant in VARIANTS]):
            for settings in self.advice_for(number, collective):
                named |= {setting.split("=")[0] for setting in settings}
                with self.subTest(collective=collective, settings=settings):
                    self.pcollsim("run", f"run{number}.yaml", "--estimate",
                                  *(f"--set={setting}" for setting in settings))
        self.assertLessEqual(set(VALUES), named)

    def test_only_a_lasting_straggler_is_to_be_repaired(self):
        for name, delay in ("bernoulli", {"probability": 0.1}), ("slow-rank", {"rank": 3}):
            self.sweep({"ranks": 16, "collective": {"kind": "sync", "bytes": 64},
                        "workload": {"compute": lognormal("10ms", 0.02),
                                     "delay": {"distribution": name, "value": "100ms", **delay}}},
                       SOLO, repeat=3, name=name)
            for operand in name, shutil.copy(f"{name}/results.csv", "lone.csv"):
                text = one_line(self.pcollsim("report", operand)).lower()
                self.assertIn("(slowest-rank)", text)
                self.assertEqual("repair" in text, name == "slow-rank", text)
                self.assertEqual("short-run" in self.caveats(operand)["solo"], name == "bernoulli")

    def test_results_in_order_cure_the_loss_of_missed_updates(self):
        job = {"ranks": 8, "steps": 192, "workload": {"compute": lognormal("10ms", 0.3)},
               "train": {**TRAIN, "dimensions": 64, "points": 1024, "batch": 128, "rate": 0.01,
                         "momentum": 0.5, "eval_every": 64}}
        for result in "latest", "in-order":
            text = one_line(self.sweep({**job, "collective": {"kind": "sync", "result": result}},
                                       SOLO, repeat=3, name=result))
            for words in "(worse-loss)", "collective.result: in-order":
                self.assertEqual(words in text, result == "latest", text)


unittest.main()
