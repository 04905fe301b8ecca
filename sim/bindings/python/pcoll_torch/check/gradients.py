"""The stages that check whether every gradient of a DDP model is applied exactly once."""
import functools
from typing import Any

import torch

import pcoll_torch

from ..adapters.c10d import dist
from . import model as models
from . import unit_vectors
from .job import Job
from .report import Finding, Status


def check_plain(job: Job, backend: str) -> Finding:
    return _check(job, backend, "solo")


def check_bucket_views(job: Job, backend: str) -> Finding:
    return _check(job, backend, f"quorum {job.ranks - 1} max_staleness=2",
                  gradient_as_bucket_view=True)


def check_bfloat16(job: Job, backend: str) -> Finding:
    if "gloo" in (backend, dist.get_backend()) and not _gloo_has_bfloat16():
        return Finding(Status.SKIPPED, f"the gloo of PyTorch {torch.__version__} has no bfloat16")
    return _check(job, backend, f"quorum {job.ranks - 1} overlap=false", dtype=torch.bfloat16)


def _check(job: Job, backend: str, rule: str, **options: Any) -> Finding:
    model = models.with_two_buckets(job, unit_vectors.STEPS * job.ranks, **options)
    partial = pcoll_torch.attach(model, rule, backend=backend)
    unit_vectors.train(job, model, partial, functools.partial(models.update, model))
    status, text = unit_vectors.judge(job, [-each.detach() for each in model.parameters()])
    return Finding(status, f"{rule}: {text}")


def _gloo_has_bfloat16() -> bool:
    group = dist.new_group(backend="gloo")
    try:
        dist.all_reduce(torch.zeros(1, dtype=torch.bfloat16), group=group)
    except RuntimeError as error:
        if "scalar type" not in str(error).lower():
            raise
        return False
    return True
