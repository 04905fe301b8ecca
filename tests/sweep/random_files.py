"""In random sweeps, each cell holds the value that ran, and no setting is lost silently."""
import itertools
import json
import random
import re
import shutil
import subprocess
import unittest
from pathlib import Path

import commands

KINDS = ["sync", "solo", "quorum", "parameter-server", "gossip", "pipe-sgd"]
PRESETS = {"cray-xc": "aries", "edr-fat-tree": "fat-tree"}
# The values are spelled as in a stored scenario, and none but the models is a default.
VALUES = {
    "ranks": [4, 8], "collective.kind": KINDS, "collective.arrivals": [2, 3],
    "collective.max_staleness": [1, 2], "collective.servers": [2, 3],
    "collective.bytes": [64, 128], "collective.elements": [10, 20],
    "collective.grace": ["0.001s", "0.002s"], "platform.model": ["aries", "fat-tree", "flat"],
    "platform.preset": list(PRESETS), "platform.groups": [3, 4], "platform.taper": [2, 3],
    "workload.compute": [commands.lognormal("0.01s", 0.3), commands.lognormal("0.02s", 0.4),
                         "0.03s"],
    "workload.compute.sigma": [0.1, 0.2], "workload.delay": ["0.001s", "0.002s"],
    "costs.call": ["0.001s", "0.002s"], "costs.notice": ["0.001s", "0.002s"]}
APPLIES_WITH = {
    "collective.arrivals": ("collective.kind", ["quorum", "parameter-server"]),
    "collective.max_staleness": ("collective.kind", ["sync", "solo", "quorum"]),
    "collective.servers": ("collective.kind", ["parameter-server"]),
    "collective.grace": ("collective.kind", ["solo", "quorum"]),
    "platform.groups": ("platform.model", ["aries"]),
    "platform.taper": ("platform.model", ["fat-tree"]),
    "workload.compute.sigma": ("workload.compute.distribution", ["lognormal"])}
SECTIONS = ["collective", "platform", "workload", "costs"]
SIZES = {"collective.bytes", "collective.elements"}
RIGHT_REFUSAL = ("in at least one run|arrivals is missing|does not fit the preset|"
                 "the sweep varies")


def applies(key, run):
    deciding, values = APPLIES_WITH.get(key, (None, [None]))
    return run.get(deciding) in values


def draw_value(draw, key):
    if key in VALUES:
        return draw.choice(VALUES[key])
    needed = {"collective": ["kind", draw.choice(["bytes", "elements"]), "arrivals"],
              "platform": [draw.choice(["model", "preset"])],
              "workload": [draw.choice(["compute", "delay"])],
              "costs": [draw.choice(["call", "notice"])]}[key]
    further = {"collective": ["max_staleness", "servers", "grace"], "platform": ["groups", "taper"],
               "workload": ["compute"], "costs": ["call"]}[key]
    section = {name: draw.choice(VALUES[f"{key}.{name}"])
               for name in needed + [name for name in further if draw.random() < 0.4]}
    context = {"platform.model": PRESETS.get(section.get("preset")), **flatten(key, section)}
    return {name: value for name, value in section.items() if applies(f"{key}.{name}", context)}


def draw_sweep(draw):
    """Returns the contents of the file, and the settings for the command line."""
    def keys(least, most):
        return dict.fromkeys(draw.sample(pool, draw.randint(least, most)))

    focus = draw.choice(SECTIONS)  # Overrides of one section are the ones that collide.
    pool = [*VALUES, *SECTIONS, "collective.kind"]
    pool += 3 * [focus, *(key for key in pool if key.startswith(focus))]
    base = {key: draw_value(draw, key) for key in ["ranks", *SECTIONS]}
    axes = [(key, [draw_value(draw, key), draw_value(draw, key) if draw.random() < 0.85 else None])
            for key in keys(1, 4)]
    split = draw.randint(0, len(axes))
    return ({"scenario": {"steps": 4, **base}, "vary": dict(axes[:split]),
             "set": {key: draw_value(draw, key) for key in keys(0, 3)},
             "zip": [dict(axes[split:])] if axes[split:] else []},
            {key: draw_value(draw, key) for key in keys(0, 1) if key not in dict(axes)})


def flatten(key, value):
    if key in ("workload.compute", "workload.delay") and isinstance(value, str):
        value = commands.constant(value)
    if not isinstance(value, dict):
        return {} if value is None else {key: str(value)}
    return {path: text for name, inner in value.items()
            for path, text in flatten(f"{key}.{name}".lstrip("."), inner).items()}


def parse(text):
    return json.loads(re.sub(r"[^{}:, ]+", r'"\g<0>"', text.replace('"', "")))


def read_run(row):
    run, section = {"network": row["network"]}, ""
    for line in Path("out/runs", row["run_id"], "scenario.yaml").read_text().splitlines():
        key, _, text = line.partition(":")
        section = section if key.startswith(" ") else ""
        if text:
            run.update(flatten(section + key.strip(), parse(text) if "{" in text else text.strip()))
        else:
            section = f"{key}."
    return {**run, "collective.elements": str(int(run["collective.bytes"]) // 4)}


def combinations(sweep):
    groups = [{key: values} for key, values in sweep["vary"].items()] + sweep["zip"]
    for choice in itertools.product(range(2), repeat=len(groups)):
        yield {key: values[i] for group, i in zip(groups, choice) for key, values in group.items()
               if values[i] is not None}


def are_rivals(key, other):
    """Whether stating one of two keys is meant to replace the other."""
    return (key.split(".")[:2] == other.split(".")[:2] or {key, other} == SIZES
            or {key, other} == {"platform.model", "platform.preset"})


class Check(commands.Case):
    def holds(self, key, text, run):
        if key != "platform.preset":
            return run.get(key) == text
        return run["platform.model"] == PRESETS[text] or f"of the preset {text}" in self.errors

    def is_named(self, key):
        names = re.findall(r"([\w.]+) (?:is left out|has no effect)", self.errors)
        return any(f"{key}.".startswith(f"{name}.") for name in names)

    def find_lost(self, sweep, options, axes, run):
        """Returns the settings of one combination that the run lacks without a reason."""
        layers = [("base", "", sweep["scenario"]),
                  *(("set", *item) for item in sweep["set"].items()),
                  *(("axis", *item) for item in axes.items()),
                  *(("option", *item) for item in options.items())]
        replaced = {path for _, path, _ in layers}
        is_baseline = run["collective.kind"] == "sync"
        withheld = is_baseline and sweep["format"] == 2 and "collective.max_staleness"
        lost = []
        for i, (source, path, value) in enumerate(layers):
            others = [key for j, layer in enumerate(layers) if j not in (0, i)
                      for key in flatten(*layer[1:])]
            for key, text in flatten(path, value).items():
                if self.holds(key, text, run):
                    continue
                if not applies(key, run) or key == withheld:
                    is_excused = (source == "axis" or self.is_named(key) or key in others
                                  or key != path and key.split(".")[0] in replaced
                                  or key.startswith("collective") and is_baseline)
                elif source == "axis" and key == path:
                    is_excused = key in SIZES <= set(axes) and any(map(self.is_named, SIZES))
                else:
                    is_excused = self.is_named(key) or path in {**axes, **options} and (
                        source == "set")
                # A key inside a mapping is a default, which a more particular setting replaces.
                if key != path:
                    is_excused |= any(are_rivals(key, other) for other in others)
                    is_excused |= key.startswith("platform") and "platform" in options
                if not is_excused:
                    lost.append(key)
        return lost

    def check(self, sweep, options):
        """Returns whether the sweep ran."""
        shutil.rmtree("out", ignore_errors=True)
        result = subprocess.run(
            [commands.PCOLLSIM, "sweep", self.write("sweep.yaml", sweep), "-o", "out", "-j", "1",
             "--keep-runs", *(f"--set={key}={json.dumps(v)}" for key, v in options.items())],
            text=True, capture_output=True)
        self.errors = result.stderr
        if result.returncode != 0:
            self.assertEqual(result.returncode, 2, self.errors)
            self.assertRegex(self.errors, RIGHT_REFUSAL)
            return False
        rows = commands.read("out/results.csv")
        runs = [read_run(row) for row in rows]
        for row, run in zip(rows, runs):
            for axis in filter(row.get, itertools.takewhile("seed".__ne__, row)):
                for key, text in flatten(axis, parse(row[axis])).items():
                    self.assertTrue(self.holds(key, text, run), (key, text, run.get(key)))
        for axes in combinations(sweep):
            lost = min((self.find_lost(sweep, options, axes, run) for run in runs), key=len)
            self.assertFalse(lost, (axes, self.errors))
        lines = self.errors.splitlines()
        self.assertEqual(len(lines), len(set(lines)), self.errors)
        return True

    def check_all(self, seeds):
        ran = 0
        for seed in seeds:
            sweep, options = draw_sweep(random.Random(seed))
            sweep["format"] = 1 + seed % 2
            with self.subTest(json.dumps([seed, sweep, options]).replace('"', "")):
                ran += self.check(sweep, options)
        self.assertGreater(ran, len(seeds) / 2)


class Few(Check):
    def test_sweeps(self):
        self.check_all(range(20))

    @commands.costly
    def test_further_sweeps(self):
        self.check_all(range(20, 150))


class Many(Check):
    def test_sweeps(self):
        self.check_all(range(150, 3000))


if __name__ == "__main__":
    unittest.main()
