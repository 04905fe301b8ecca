"""Turns the rows of the matrix into jobs and cells."""
import collections
import re
from string import Template
from typing import NamedTuple

from product import Run, call
from rows import FAT_TREE, JOB, KINDS, Row


def kind_named(name):
    return next(kind for kind in KINDS if kind.name == name)


class Cell(NamedTuple):
    """A job, and its runs without and with one override."""
    row: Row
    job: dict
    value: str
    before: Run
    after: Run

    @property
    def key(self):
        return self.row.key

    @property
    def override(self):
        return {self.key: self.value}


def accepted(cells):
    return [cell for cell in cells if cell.after.code == 0]


def grouped_by_job(cells):
    groups = collections.defaultdict(list)
    for cell in cells:
        groups[cell.before].append(cell)
    return groups.values()


class Subject:
    """A kind, on a preset or on the usual cluster, with which keys are tried."""

    def __init__(self, product, kind, preset=None):
        self.product, self.kind, self.preset = product, kind, preset
        self.model = preset.model if preset else FAT_TREE
        self.job = self.job_of(kind)
        if preset:
            size = "bytes=1MB" if kind.name == "sync" else ""
            self.job = self.extend(self.job,
                                   f"platform.preset={preset.name}; {size}; {self.model.spread}")
        hosts = ([f"node-{rank // 2}" for rank in range(8)] if self.model.name == "gpus" else
                 (product.run(self.job).folder / "hosts.txt").read_text().split())
        self._words = {"link": self.model.link, "hosts": f"{hosts[0]}, {hosts[-1]}"}
        write_data_files(product.directory, hosts)

    def meets(self, job, condition):
        """Evaluates a phrase such as "collective.kind: a or b, or collective.sparse: topka"."""
        job = {"platform.model": self.model.name, **job}
        alternatives = (one.partition(": ") for one in condition.split(", or "))
        return any(job.get(key) in re.split(", | or ", values) for key, _, values in alternatives)

    def allows(self, job, key):
        condition = self.product.catalogue.keys[key].get("only with")
        return not condition or self.meets(job, condition)

    def extend(self, job, settings):
        job = dict(job)
        for is_optional, name, value in re.findall(r"(\??)([\w.]+)=([^;]*)", settings):
            key = self.product.catalogue.path_of(name)
            if not is_optional or self.allows(job, key):
                job[key] = value
        return {key: value for key, value in job.items() if value}

    def job_of(self, kind, more=""):
        return self.extend({}, f"{JOB}; kind={kind.name}; {kind.required}; {kind.tuning}; {more}")

    def plain_job_of(self, kind, more=""):
        return self.job_of(kind._replace(tuning=kind.untuned), more)

    def with_context(self, job, row):
        return self.extend(job, Template(row.context).substitute(self._words))

    def value_for(self, job, row):
        if row.otherwise and self.product.run(job).stored_value(row.key) == row.value:
            return row.otherwise
        return Template(row.value).substitute(self._words)

    def cell_in(self, job, row):
        value, run = self.value_for(job, row), self.product.run
        return Cell(row, job, value, run(job), run(job, {row.key: value}))

    def cell_of(self, row):
        """A kind that refuses the row's context gets the key without it."""
        job = self.with_context(self.job, row)
        return self.cell_in(self.job if self.product.run(job).code == 2 else job, row)

    def default_of(self, cell):
        """Returns the documented default, or the stored value where `info` has only words."""
        entry, stored = self.product.catalogue.keys[cell.key], cell.before.stored_value(cell.key)
        value, *special_cases = entry["default"].split("; ")
        for case in special_cases:
            special, _, kind = case.partition(" for ")
            if not kind or " with " in case:
                return stored
            if kind == self.kind.name:
                value = special
        is_prose = (" " in value and value[0] != "{") or value in ("steps", "required")
        if cell.row.is_of_platform or is_prose:
            return stored or (value if re.fullmatch(r"\d+|static", value) else None)
        return value if value != "none" or "none" in entry["allowed"] else None


def write_data_files(directory, hosts):
    gradients = "".join(f"{step},{rank},{70 * i + rank},{i + 1}\n"
                        for step in range(12) for rank in range(8) for i in range(50))
    files = {"hosts-a.txt": "\n".join(hosts) + "\n",
             "hosts-b.txt": "\n".join(hosts[::2] + hosts[1::2]) + "\n",
             "ring.csv": call("schedule", "ring", "--ranks", "8").stdout,
             "layers.csv": "name,elements\na,1000\nb,5000\n",
             "tensors.csv": "".join(f"t{i},500\n" for i in range(8)),
             "gradients.csv": "step,rank,index,value\n" + gradients}
    for name, text in files.items():
        (directory / name).write_text(text)
