"""A run in which every rank and step has its own unit vector as gradient.

The sum of all updates then shows how often each gradient was applied. The last replica is made
late by messages, not by time, so the run hangs if the others wait for it. The replicas make
different numbers of steps and end with rest().
"""
import hashlib
import random
from typing import Callable

import torch

import pcoll_torch

from .job import Job
from .report import Finding, Status

STEPS = 13
# The last replica begins each of these steps when the others have finished the next one.
_LATE_STEPS = (4, 8)
_TOLERANCE = 0.05  # bfloat16 has 8 significant bits.


def train(job: Job, model: torch.nn.Module, partial: pcoll_torch.PartialAllreduce,
          update: Callable[[], None], shards: int = 1) -> None:
    """Train and close. A replica consists of `shards` consecutive ranks."""
    name, jitter = job.new_name(), random.Random(job.rank)
    is_late, late_rank = job.rank >= job.ranks - shards, job.ranks - 1

    def keep_device_behind() -> None:
        job.machine.work(jitter.random() * min(job.options.step, 0.2) / 10)

    def fill(_: int, gradient: torch.Tensor) -> None:
        keep_device_behind()
        gradient[step * job.ranks + job.rank].fill_(1)

    for step in range(_count_steps(job.rank, shards)):
        if is_late and step in _LATE_STEPS:
            job.receive(f"{name}/0/{step + 1}")
        if not is_late and step == _LATE_STEPS[0] + 2:  # Two late gradients are now added up.
            job.receive(f"{name}/{late_rank}/{step - 1}")
        model(fill).backward()
        keep_device_behind()
        update()
        if job.rank in (0, late_rank):
            job.post(f"{name}/{job.rank}/{step}")
    for _ in partial.rest():
        keep_device_behind()
        update()
    partial.close()


def judge(job: Job, totals: list[torch.Tensor], shards: int = 1) -> Finding:
    """`totals` holds the sum of all averaged gradients of each layer. This is collective."""
    counts = [total.detach().cpu().double() * job.ranks for total in totals]
    is_identical = is_equal_on_all_ranks(job, counts)
    expected = torch.tensor([float(step < _count_steps(rank, shards))
                             for step in range(STEPS) for rank in range(job.ranks)])
    for count in counts:
        errors = count - torch.nn.functional.pad(expected, (0, len(count) - len(expected)))
        if wrong := (~(errors.abs() < _TOLERANCE)).nonzero().flatten().tolist():
            step, rank = divmod(wrong[0], job.ranks)
            if step >= _count_steps(rank, shards):
                return Finding(Status.FAILED, "a weight has changed that no gradient touches")
            times = float(count[wrong[0]]) or 0  # This removes the sign of a zero.
            return Finding(Status.FAILED, f"the gradient of rank {rank} in step {step} was applied "
                                          f"{times:.3g} times")
    if not is_identical:
        return Finding(Status.FAILED, "the ranks have received different sums")
    return Finding(Status.OK, f"each of {int(expected.sum())} gradients was applied once")


def is_equal_on_all_ranks(job: Job, tensors: list[torch.Tensor]) -> bool:
    """This is collective."""
    values = torch.cat([each.detach().cpu().double() for each in tensors])
    places = values.nonzero().flatten()
    text = repr((places.tolist(), values[places].tolist()))
    return len(set(job.gather(hashlib.sha256(text.encode()).hexdigest()))) == 1


def _count_steps(rank: int, shards: int) -> int:
    return STEPS - rank // shards % 3
