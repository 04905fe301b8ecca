"""The stage that checks a model with hybrid sharding (HSDP), gradient clipping and rest()."""
import importlib
from typing import Any

import torch

import pcoll_torch

from . import model as models
from . import unit_vectors
from .job import Job
from .report import Finding, Status

_SHARDS = 2


def check(job: Job, backend: str) -> Finding:
    if job.ranks < 2 * _SHARDS or job.ranks % _SHARDS:
        return Finding(Status.SKIPPED, f"it needs an even number of at least {2 * _SHARDS} ranks")
    fully_shard = getattr(importlib.import_module("torch.distributed.fsdp"), "fully_shard", None)
    if fully_shard is None:
        return Finding(Status.SKIPPED, f"PyTorch {torch.__version__} has no FSDP2 (fully_shard)")
    if job.machine.device.type == "cpu" and torch.__version__ < "2.9":
        return Finding(Status.SKIPPED, f"FSDP2 needs GPUs in PyTorch {torch.__version__}")
    mesh = importlib.import_module("torch.distributed.device_mesh").init_device_mesh(
        job.machine.device.type, (job.ranks // _SHARDS, _SHARDS),
        mesh_dim_names=("replicate", "shard"))
    model = models.Layers(job, [unit_vectors.STEPS * job.ranks] * 2)
    for module in (*model.layers, model):
        fully_shard(module, mesh=mesh)
    parameters: list[Any] = list(model.parameters())
    totals = [torch.zeros_like(each.detach()) for each in parameters]
    limit = 1 / job.ranks  # A round with any gradient has a larger norm.

    def update() -> None:
        for total, parameter in zip(totals, parameters):
            total.add_(parameter.grad)
        torch.nn.utils.clip_grad_norm_(parameters, limit)
        models.update(model)
        model.zero_grad()

    partial = pcoll_torch.attach(model, "solo", backend=backend)
    unit_vectors.train(job, model, partial, update, _SHARDS)
    status, text = unit_vectors.judge(job, [_whole(each) for each in totals], _SHARDS)
    is_identical = unit_vectors.is_equal_on_all_ranks(job, [_whole(each) for each in parameters])
    if status is Status.OK and not is_identical:
        status, text = Status.FAILED, "after clipping, the replicas have different weights"
    return Finding(status, f"{job.ranks // _SHARDS} replicas of {_SHARDS} shards: {text}")


def _whole(sharded: Any) -> torch.Tensor:
    whole: torch.Tensor = sharded.detach().full_tensor()
    return whole
