"""Changes the job of a cell, for the checks that compare the metrics of related runs."""
import re
from typing import NamedTuple

from jobs import Subject

STEPS = "48"  # The test of majority's arrivals needs five rounds for each rank.
REMOVED = ""


class Variant(NamedTuple):
    """A job with overrides, which can replace its other keys, as `elements` replaces `bytes`."""
    subject: Subject
    job: dict
    overrides: dict

    @classmethod
    def of(cls, subject, job, overrides, seed):
        stated = {"steps": STEPS, "seed": str(seed), "output.trace": "steps"}
        return cls(subject, {**job, **stated}, overrides)

    @property
    def settings(self):
        return {key: value for key, value in {**self.job, **self.overrides}.items()
                if value != REMOVED}

    def run(self, machine=None):
        settings = self.settings
        job, overrides = ({key: value for key, value in keys.items() if key in settings}
                          for keys in (self.job, self.overrides))
        return self.subject.product.run(job, overrides, machine)

    def metrics(self, machine=None):
        return self.subject.product.metrics_of(self.run(machine))

    def allows(self, key):
        return self.subject.allows(self.settings, key)

    def with_keys(self, **keys):
        """Sets keys of the section `collective`, and removes those that no longer apply."""
        overrides = {**self.overrides, **{f"collective.{key}": keys[key] for key in keys}}
        changed = self._replace(overrides=overrides)
        return self._replace(overrides={**overrides, **{
            key: REMOVED for key in self.settings if self.allows(key) and not changed.allows(key)}})

    def _rewritten(self, rewrite):
        return type(self)(self.subject, *({key: rewrite(key, value) for key, value in keys.items()}
                                          for keys in (self.job, self.overrides)))

    def _with_units(self, units):
        return self._rewritten(lambda key, value: value if key.startswith("platform.") else
                               re.sub(r"(?<=\d)([un]s|KB)", lambda unit: units[unit[0]], value))

    def on_free_network(self):
        """Steps take 100 s, so messages and default costs take under a millionth of the time."""
        # Stalls with the row's sigma of 3 would pass the end of the simulated clock.
        milder = self._rewritten(lambda key, value: value.replace("sigma: 3", "sigma: 2"))
        return milder._with_units({"us": "s", "ns": "ms", "KB": "KB"})

    def realistic(self):
        """Steps take 100 ms, and the gradient has 16 MB."""
        return self._with_units({"us": "ms", "ns": "ns", "KB": "MB"})


class BesideSync(Variant):
    """Has only the metrics that a report adds if there is a baseline, such as the speedups."""

    def baseline(self):
        """It lacks the keys with which sync would be the kind itself, but does the same work."""
        plain = self.with_keys(kind="sync", every=REMOVED)
        overrides = {**plain.overrides, "workload.compute_limit": REMOVED}
        if self.subject.kind.name == "drop-compute" and self.run().code == 0:
            overrides["workload.compute_parts"] = self.run().stored_value("workload.compute_parts")
        return plain._replace(overrides=overrides)

    def metrics(self, machine=None):
        metrics_of = self.subject.product.metrics_of
        run, baseline = self.run(machine), self.baseline().run(machine)
        alone = metrics_of(run).keys() | metrics_of(baseline).keys()
        return {name: metric for name, metric in metrics_of(run, baseline).items()
                if name not in alone}
