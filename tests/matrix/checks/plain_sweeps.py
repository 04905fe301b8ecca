"""A plain job, without a row's context, can be swept over two kinds and a key of either one.

In both orders of the kinds, the sweep has exactly the runs that each kind has alone: with the value
if it takes it, and otherwise without. If neither takes it, the refusal gives a true reason.
Beside drop-compute, sync draws a random compute time in that kind's 12 parts.
"""
import re

from outcome import fault, sound
from rows import ROWS, Row

FURTHER_ROWS = (Row("collective.outer.rate", "0.5"), Row("collective.schedule", "smpi-rdb"),
                Row("workload.compute_limit", "auto"))


def run_ids(listing):
    return {line.split()[0] for line in listing.stdout.splitlines()}


def judge_pair(subject, job, kinds, key, value):
    def listing(names, one, keys=job):
        return subject.product.list_sweep(keys, {"collective.kind": names, key: [one]})

    def ids_beside_other(kind, one):
        has_parts = "drop-compute" in kinds
        return run_ids(listing([kind], one,
                               {**job, "workload.compute_parts": "12"} if has_parts else job))

    alone = [run_ids(listing([kind], value)) for kind in kinds]
    for order in kinds, kinds[::-1]:
        done = listing(order, value)
        detail = f"{order} with {value}: {done.stderr}"
        if not any(alone):
            reason = re.search("expected it only with (.*), in at least one run", done.stderr)
            is_false = reason and any(subject.meets({"collective.kind": kind}, reason[1])
                                      for kind in kinds)
            yield (fault("false reason", key, job, detail) if is_false or done.returncode != 2 else
                   sound("neither kind takes it"))
        elif done.returncode:
            yield fault("the plain sweep is refused", key, job, detail)
        else:
            right = set().union(*(ids_beside_other(kind, value if ids else "~")
                                  for kind, ids in zip(kinds, alone)))
            yield sound("runs") if run_ids(done) == right else fault("other runs", key, job, detail)


def check_kind(subject):
    if subject.kind.name == "sync":
        return
    job = subject.plain_job_of(subject.kind)
    for row in ROWS + FURTHER_ROWS:
        if row.key.startswith(("collective.", "workload.", "costs.", "gradients.", "barrier")):
            yield from judge_pair(subject, job, ["sync", subject.kind.name], row.key,
                                  subject.value_for(job, row))
