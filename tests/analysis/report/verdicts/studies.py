"""Random studies of all kinds, and the different sweep files that describe one study."""
import itertools
from typing import NamedTuple

from commands import constant, lognormal
from workloads import added, model, random_workloads, usual

SPARSE = ["topka", "topkdsa", "gtopk", "gaussiank", "oktopk"]
TRAINING = {"model": "hyperplane", "dimensions": 8, "points": 256, "eval_points": 32, "batch": 32,
            "rate": 0.05, "eval_every": 2}


def some(rng, **choices):
    """Returns about a third of the keys, each with one of its values."""
    return {key: rng.choice(values) for key, values in choices.items() if rng.random() < 0.35}


def random_workload(rng):
    pause = model("where", steps=rng.choice([0, 5, 15]), of=constant("2s"), **some(rng, ranks=[2]))
    return rng.choice([*random_workloads(rng), usual(0), added(0.2, pause),
                       added(0.1, model("random-k", k=1, value="0.3s")),
                       added(0.1, model("shared", steps="all", of=lognormal("0.05s", 1)))])


def partial_rule(rng):
    rule = rng.choice([{"kind": "solo"}, {"kind": "majority"}, {"kind": "quorum", "arrivals": 3},
                       {"kind": "backup-workers", "arrivals": "75%"}])
    if rule["kind"] == "backup-workers":
        return rule
    if rule["kind"] != "majority":
        rule.update(some(rng, grace=["10ms"]))
    return {**rule, **some(rng, flush=[True]), **rng.choice([
        {}, {"sync_period": 8}, {"max_staleness": rng.choice([1, 4])}, {"next_step": "newest"},
        {"late": rng.choice(["drop", "replace"])}])}


def buckets(rng):
    return rng.choice([{}, {}, {}, {"buckets": 2}, {"buckets": 4, "overlap": True}])


def any_rule(rng):
    if rng.random() < 0.5:
        return {**partial_rule(rng), **buckets(rng)}
    return rng.choice([
        {"kind": "dense-ovlp", "buckets": 4}, {"kind": "drop-compute"},
        {"kind": "local-sgd", "every": 4}, {"kind": "diloco", "every": 8},
        {"kind": "wagma", "group": 2}, {"kind": "hierarchical-sgd", "levels": "2x2/4xall"},
        {"kind": rng.choice(["gossip", "d-psgd", "sgp"])}, {"kind": "pipe-sgd"},
        {"kind": "parameter-server", "arrivals": rng.choice([1, 3])},
        {"kind": rng.choice([*SPARSE, "dense"])}])


def distinct(items):
    return [item for i, item in enumerate(items) if item not in items[:i]]


def shuffled(rng, items):
    items = list(items)
    return rng.sample(items, len(items))


class Study(NamedTuple):
    base: dict
    axes: dict  # The axis `collective` has whole mappings.
    seeds: int

    def settings(self):
        return [dict(zip(self.axes, values)) for values in itertools.product(*self.axes.values())]

    def file(self, **axes):
        return {"format": 1 + self.base.get("seed", 0) % 2, "repeat": self.seeds,
                "scenario": {"name": "study", **self.base}, **(axes or {"vary": self.axes})}

    def reordered(self, rng):
        return self._replace(axes={key: shuffled(rng, self.axes[key])
                                   for key in shuffled(rng, self.axes)})

    def zipped(self):
        """Returns a file with dotted keys, in which each setting has its number in its name."""
        rows = [{**{f"collective.{key}": value for key, value in setting.pop("collective").items()},
                 **setting, "name": f"s{number}"} for number, setting in enumerate(self.settings())]
        keys = distinct([key for row in rows for key in row])
        return self.file(zip={key: [row.get(key) for row in rows] for key in keys})

    def halves(self, rng):
        key = rng.choice([key for key, values in self.axes.items() if len(values) > 1])
        return [self._replace(axes={**self.axes, key: self.axes[key][i::2]}) for i in (0, 1)]


def random_rules(rng, trains):
    if trains:
        partial = {"sync_period": rng.choice([4, 8]), "result": "in-order"}
        return [{"kind": "sync"}, *rng.sample([{"kind": "solo", **partial},
                                               {"kind": "majority", **partial},
                                               {"kind": "pipe-sgd"},
                                               {"kind": "parameter-server", "arrivals": 3}], 2)]
    rules = [{"kind": "sync", **buckets(rng)} for _ in range(rng.choice([0, 1, 1, 1, 2, 2]))]
    if not rules and rng.random() < 0.5:
        rules = [{"kind": "dense"}]
    while len(distinct(rules)) < 3:
        rules += [any_rule(rng), any_rule(rng)]
    is_sparse = any(rule["kind"] in [*SPARSE, "dense"] for rule in rules)
    size = "8KiB" if is_sparse else rng.choice(["1KiB", "64MiB"])
    return [{**rule, "bytes": size if rng.random() < 0.95 else "4KiB"} for rule in distinct(rules)]


def random_study(rng):
    base = {"ranks": 4, "steps": 16, "seed": rng.randrange(1000),
            "workload": {"compute": random_workload(rng)}}
    if rng.random() < 0.15:
        base["train"] = {**TRAINING, **rng.choice([{}, {"target_loss": 2}, {"target_loss": 4}])}
    rules = random_rules(rng, "train" in base)
    axes = {"ranks": [4, 8], "steps": [16, 32], "warmup": [0, 3], "costs.call": ["1us", "1ms"],
            "platform": [{"model": "flat"}, {"model": "fat-tree", "links": "10gbe"}],
            "workload.delay": [constant("0s"), lognormal("50ms", 1)]}
    if any(rule["kind"] == "drop-compute" for rule in rules):
        base["steps"], axes["steps"] = 56, [56, 64]
        base["workload"].update(some(rng, compute_parts=[12]))
    if not any(rule["kind"] in ("parameter-server", "backup-workers", "pipe-sgd")
               or "next_step" in rule for rule in rules):
        axes["barrier"] = [False, True]
    chosen = dict(rng.sample(sorted(axes.items()), rng.choice([0, 1, 1, 2])))
    if "barrier" in axes and "barrier" not in chosen and rng.random() < 0.1:
        base["barrier"] = True
    return Study(base, {"collective": rules, **chosen}, rng.choice([1, 2, 4]))
