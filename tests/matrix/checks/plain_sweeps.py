"""A plain job, without a row's context, can be swept over two kinds and a key of either one.

In both orders of the kinds, the sweep has exactly the runs that each kind has alone: with the value
if it takes it, and otherwise without. If neither takes it, the refusal gives a true reason.
"""
import re

from outcome import fault, sound
from rows import ROWS, Row

FURTHER_ROWS = (Row("collective.outer.rate", "0.5"), Row("collective.schedule", "smpi-rdb"),
                Row("workload.compute_limit", "auto"))


def run_ids(listing):
    return {line.split()[0] for line in listing.stdout.splitlines()}


def judge_pair(subject, job, kinds, key, value):
    def listing(names, one):
        return subject.product.list_sweep(job, {"collective.kind": names, key: [one]})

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
            right = set().union(*(ids or run_ids(listing([kind], "~"))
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
