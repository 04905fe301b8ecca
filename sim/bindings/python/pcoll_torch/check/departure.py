"""The stage in which the last rank leaves between the two buckets of a round."""
import time

import torch

import pcoll_torch

from ..adapters.job import WARMUP_STEPS
from . import model as models
from .job import Job
from .report import Finding, Status, milliseconds

_LAST_STEP = WARMUP_STEPS + 1
_TOLERATED_S = 10


class _Leaving(Exception):
    pass


def check(job: Job, backend: str) -> Finding:
    model = models.with_two_buckets(job)
    # The timeout must not be what ends the round.
    partial = pcoll_torch.attach(model, "sync", backend=backend, timeout_s=2 * job.options.deadline)
    leaver, start, has_raised = job.ranks - 1, time.perf_counter(), False

    def fill(number: int, _: torch.Tensor) -> None:
        nonlocal start
        if number > 0 or step != _LAST_STEP:
            return
        job.gather(None)  # All ranks have contributed their first bucket.
        start = time.perf_counter()
        if job.rank == leaver:
            time.sleep(min(job.options.step, 0.2))  # Meanwhile the others launch their second one.
            raise _Leaving

    try:
        for step in range(_LAST_STEP + 1):
            model(fill).backward()
            models.update(model)
            job.machine.synchronize()  # as in loss.item()
        partial.close()  # On a GPU, the call after the failed round raises.
    except _Leaving:
        has_raised = True
    except RuntimeError:
        if step < _LAST_STEP:
            raise
        has_raised = True
    partial.close()
    return _judge(job.gather([has_raised, time.perf_counter() - start])[:leaver])


def _judge(survivors: list[tuple[bool, float]]) -> Finding:
    for rank, (has_raised, _) in enumerate(survivors):
        if not has_raised:
            return Finding(Status.FAILED, f"rank {rank} has used an incomplete sum silently")
    longest_s = max(seconds for _, seconds in survivors)
    return Finding(Status.SLOW if longest_s > _TOLERATED_S else Status.OK,
                   f"when a rank leaves a round, the others raise within {milliseconds(longest_s)}")
