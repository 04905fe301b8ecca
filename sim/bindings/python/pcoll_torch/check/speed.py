"""The stages that time `sync` against plain DDP at the size of the user's gradient."""
import gc
import math
import statistics
import time
from typing import Optional

import torch
from torch.nn.parallel import DistributedDataParallel

import pcoll_torch

from ..adapters.job import WARMUP_STEPS
from . import model as models
from .job import Job
from .report import Finding, Status, milliseconds, size

_STEPS = 7
_LAYERS = 16
_BACKWARD_SHARE = 2 / 3
_LOADING_SHARE = 0.4
_TOLERATED_RATIO = 1.1


def check_without_host_work(job: Job, backend: str) -> Finding:
    return _compare(job, backend, 0)


def check_with_host_work(job: Job, backend: str) -> Finding:
    return _compare(job, backend, _LOADING_SHARE * job.options.step)


def _compare(job: Job, backend: str, loading_s: float) -> Finding:
    gradient_bytes = job.options.gradient or job.machine.usual_gradient_bytes
    plain_s, _ = _time(job, None, gradient_bytes, loading_s)
    gc.collect()
    sync_s, is_right = _time(job, backend, gradient_bytes, loading_s)
    load = size(gradient_bytes) + (f" and {milliseconds(loading_s)} of loading" * bool(loading_s))
    if not is_right:
        return Finding(Status.FAILED, f"with {load}, sync gives wrong weights")
    return Finding(Status.SLOW if sync_s > _TOLERATED_RATIO * plain_s else Status.OK,
                   f"with {load}, a step takes {milliseconds(sync_s)} under sync and "
                   f"{milliseconds(plain_s)} under DDP")


def _time(job: Job, backend: Optional[str], gradient_bytes: float,
          loading_s: float) -> tuple[float, bool]:
    """Return the slowest rank's median step time, and whether this rank's weights are right."""
    machine, steps = job.machine, WARMUP_STEPS + _STEPS + 1
    sizes = [math.ceil(gradient_bytes / 4 / _LAYERS)] * _LAYERS
    model = DistributedDataParallel(models.Layers(job, sizes))
    partial = pcoll_torch.attach(model, "sync", backend=backend) if backend else None

    def fill(_: int, gradient: torch.Tensor) -> None:
        machine.work(_BACKWARD_SHARE * job.options.step / _LAYERS)
        gradient.fill_(job.rank + 1)

    starts = []
    for _ in range(steps):
        time.sleep(loading_s)
        machine.synchronize()  # as in the copy of a batch to the device
        starts.append(time.perf_counter())
        machine.work((1 - _BACKWARD_SHARE) * job.options.step)
        model(fill).backward()
        models.update(model)
    if partial:
        partial.close()
    measured = starts[WARMUP_STEPS:]
    step_s = statistics.median(end - start for start, end in zip(measured, measured[1:]))
    expected = -steps * (job.ranks + 1) / 2
    is_right = all(math.isclose(float(extreme), expected, rel_tol=1e-4)
                   for each in model.parameters() for extreme in torch.aminmax(each.detach()))
    return max(job.gather(step_s)), is_right
