"""The stages in which the last rank is delayed in every step, on the host or on the device."""
import csv
import statistics
import tempfile
import time
from pathlib import Path
from typing import Any, Callable, NamedTuple

import torch

import pcoll_torch

from ..adapters.job import WARMUP_STEPS
from . import model as models
from .job import Job
from .machines import Duration
from .report import Finding, Status, milliseconds

_STEPS = 5
_SEEN_SHARE = 0.8  # A busy machine can only lengthen the recorded time.


class _Medians(NamedTuple):
    delay_s: float
    own_s: float
    wait_s: float


def check_host(job: Job, backend: str) -> Finding:
    def delay() -> Duration:
        job.machine.synchronize()  # Otherwise the device's backlog could hide the delay.
        time.sleep(job.options.step)
        return lambda: job.options.step

    return _check(job, backend, delay)


def check_device(job: Job, backend: str) -> Finding:
    if not job.machine.is_asynchronous:
        return Finding(Status.SKIPPED, "a CPU does not run behind its host")
    return _check(job, backend,
                  lambda: job.machine.measure(lambda: job.machine.work(job.options.step)))


def _check(job: Job, backend: str, delay: Callable[[], Duration]) -> Finding:
    *others, slow = _run(job, delay, pcoll_torch.record)
    *unhindered, _ = _run(job, delay, lambda model, directory: pcoll_torch.attach(
        model, f"quorum {job.ranks - 1}", record=directory, backend=backend))
    seen = f"record() sees {milliseconds(slow.own_s)} of a delay of {milliseconds(slow.delay_s)}"
    if slow.own_s < _SEEN_SHARE * slow.delay_s:
        return Finding(Status.FAILED, seen)
    if (own_s := max(each.own_s for each in others)) > slow.delay_s / 2:
        return Finding(Status.SLOW, f"{seen}, but also {milliseconds(own_s)} on another rank")
    wait_s = max(each.wait_s for each in unhindered)
    if wait_s - slow.wait_s > slow.delay_s / 2:  # The delayed rank waits only for the allreduce.
        return Finding(Status.SLOW, f"the others wait {milliseconds(wait_s)} for a rank with a "
                                    f"delay of {milliseconds(slow.delay_s)}")
    return Finding(Status.OK, f"{seen}; under attach() the others wait {milliseconds(wait_s)}")


def _run(job: Job, delay: Callable[[], Duration],
         start: Callable[[torch.nn.Module, str], Any]) -> list[_Medians]:
    """Return the medians of every rank."""
    model, delays = models.with_two_buckets(job), []
    with tempfile.TemporaryDirectory(prefix="pcoll-check-") as directory:
        handle = start(model, directory)
        for step in range(WARMUP_STEPS + _STEPS):
            if job.rank == job.ranks - 1 and step >= WARMUP_STEPS:
                delays.append(delay())
            model(lambda number, gradient: None).backward()
            models.update(model)
        job.machine.synchronize()
        job.gather(None)  # The delayed rank must make its steps while the others are there.
        handle.close()
        with Path(directory, f"rank-{job.rank}.csv").open(newline="") as file:
            rows = list(csv.DictReader(file))
    if len(rows) != _STEPS:
        raise RuntimeError(f"the recording has {len(rows)} of {_STEPS} steps")
    own = _Medians(statistics.median([duration() for duration in delays] or [0]),
                   statistics.median(float(row["compute_s"]) for row in rows),
                   statistics.median(float(row["wait_s"]) for row in rows))
    return [_Medians(*each) for each in job.gather(own)]
