"""Runs checks, counts their outcomes, and prints the faults that no exception covers."""
import collections
import contextlib
import tempfile
import traceback
from pathlib import Path

from exceptions import is_excepted
from jobs import Subject
from outcome import fault
from product import Product


def select(labels, operands):
    """Returns the labels of the shard I/N, or those that the operands name, or all."""
    if len(operands) == 1 and "/" in operands[0]:
        shard, shards_n = map(int, operands[0].split("/"))
        return labels[shard - 1::shards_n]
    return operands or labels


@contextlib.contextmanager
def open_subject(catalogue, kind, preset=None):
    with tempfile.TemporaryDirectory() as directory:
        yield Subject(Product(catalogue, Path(directory)), kind, preset)


def outcomes_of(check, arguments):
    """A check that lacks a result fails, without hiding the findings of the others."""
    try:
        yield from check(*arguments)
    except (ArithmeticError, AttributeError, LookupError, OSError, ValueError):
        yield fault("unfinished", "", {}, traceback.format_exc(-2))


class Tally:
    def __init__(self):
        self.counts, self.faults_n = collections.Counter(), 0

    def run(self, label, checks, *arguments):
        """The label is the operand with which the script repeats these checks."""
        for check in checks:
            name = check.__module__.rpartition(".")[2]
            for outcome in outcomes_of(check, arguments):
                verdict = outcome.verdict
                if outcome.is_fault and is_excepted(outcome):
                    verdict += " (excepted)"
                elif outcome.is_fault:
                    self.faults_n += 1
                    job = "; ".join(f"{key}={value}" for key, value in outcome.job.items())
                    print(f"FAILED {label}: {name}: {verdict}: {outcome.key}\n"
                          f"  job: {job}\n  {outcome.detail}", flush=True)
                self.counts[name, verdict] += 1

    def finish(self):
        """Returns the exit code."""
        for (name, verdict), n in sorted(self.counts.items()):
            print(f"{n:6} {name}: {verdict}")
        print(f"{self.faults_n} of {sum(self.counts.values())} checks failed.")
        return 1 if self.faults_n or not self.counts else 0
