"""pcollsim info schema, judged by the validator of python-jsonschema."""
import json
import re
import unittest

import jsonschema
import yaml
from commands import SOURCE, Case, lognormal

JOB = {"ranks": 4, "collective": {"kind": "solo", "bytes": "4KiB"}}


class Schema(Case):
    def setUp(self):
        super().setUp()
        self.schema = json.loads(self.pcollsim("info", "schema"))
        jsonschema.Draft7Validator.check_schema(self.schema)
        self.validator = jsonschema.Draft7Validator(self.schema)

    def test_every_shipped_scenario_and_sweep_is_valid(self):
        files = [file for folder in ("workloads", "examples", "benchmarks")
                 for file in (SOURCE / folder).rglob("*.yaml")]
        texts = [file.read_text("utf-8") for file in files]
        for page in (SOURCE / "docs").rglob("*.md"):
            texts += re.findall(r"cat > \S+\.yaml << 'END'\n(.*?)\nEND", page.read_text("utf-8"),
                                re.S)
        trees = [tree for tree in map(yaml.safe_load, texts)
                 if {"collective", "scenario"} & set(tree)]
        self.assertGreater(len(trees), 40)
        for tree in trees:
            self.validator.validate(tree)

    def test_what_the_program_stores_is_valid(self):
        for name in re.findall(r"(?m)^  (\S+)", self.pcollsim("info", "scenarios")):
            self.pcollsim("sweep", name, "--repeat=1", "--dry-run", "-o", name)
            [run_id] = re.findall(r"\b[0-9a-f]{16}\b", self.pcollsim("sweep", name, "--repeat=1",
                                                                     "--list"))
            self.validator.validate(
                yaml.safe_load(self.pcollsim("sweep", f"./{name}", "--scenario", run_id)))
            with open(f"{name}/sweep.yaml") as file:
                self.validator.validate(yaml.safe_load(file))

    def test_it_knows_every_key_and_word(self):
        for key in re.findall(r"(?m)^  ([\w.]+)\n      ", self.pcollsim("info", "keys")):
            self.assertIn(key, self.schema["$defs"]["set"]["properties"])
            for word in re.findall(r"(?m)^ {8}(\S+) ", self.pcollsim("info", key)):
                self.validator.validate({"scenario": JOB, "vary": {key: [word]}})
        forms = self.schema["definitions"]
        sweep = forms["sweep"]["properties"]
        self.assertEqual(set(re.findall(r"(?m)^  (\S+)", self.pcollsim("info", "sweep"))),
                         {*sweep, *forms["range"]["properties"],
                          *(f"slurm.{name}" for name in sweep["slurm"]["properties"])})

    def test_it_agrees_with_the_program(self):
        model = lognormal("1ms", 0.3)
        scenarios = [({**JOB, **keys}, is_good) for is_good, all_keys in (
            (True, [{"platform": "cray-xc"}, {"barrier": True}, {"costs": {"preset": "ideal"}},
                    {"workload": {"delay": {"distribution": "sum", "of": ["1ms", model]}}},
                    {"workload": {"delay": {**model, "max": "none"}}}, {"barrier_steps": [1, 2]},
                    {"workload": {"compute": 0}, "costs": {"take": 0}}]),
            (False, [{"rnks": 4}, {"ranks": 0}, {"ranks": "many"}, {"platform": {"tapr": 2}},
                     {"collective": {"kind": "slo", "bytes": 8}}, {"costs": {"preset": "free"}},
                     {"collective": {"kind": "solo", "bytes": "8 bits"}}, {"kind": "solo"},
                     {"workload": {"compute": 10}}, {"workload": {"delay": {**model, "sgma": 1}}},
                     {"workload": {"delay": {"distribution": "sum", "of": [{"value": "1ms"}]}}}]))
                     for keys in all_keys]
        sweeps = [({"scenario": JOB, **keys}, is_good) for is_good, all_keys in (
            (True, [{"vary": {"kind": ["sync", None]}}, {"zip": [{"platform.taper": [None]}]},
                    {"vary": {"ranks": {"from": 2, "to": 8, "factor": 2}}},
                    {"set": {"delay": model}, "vary": {"sigma": [1], "delay.median": ["1s"]}}]),
            (False, [{"vray": {}}, {"vary": {"collective.kind": ["slo"]}}, {"vary": {"knd": [1]}},
                     {"vary": {"ranks": 4}}, {"set": {"collective.kidn": "solo"}},
                     {"zip": [{"ranks": {"from": 2, "too": 8, "step": 2}}]}]))
                  for keys in all_keys]
        for tree, is_good in [({"scenario": one}, good) for one, good in scenarios] + sweeps:
            self.assertEqual(self.validator.is_valid(tree), is_good, tree)
            (self.pcollsim if is_good else self.refused)("sweep", self.write("a.yaml", tree),
                                                         "--list")
        for tree, is_good in scenarios:
            self.assertEqual(self.validator.is_valid(tree), is_good, tree)


if __name__ == "__main__":
    unittest.main()
