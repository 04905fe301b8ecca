"""Chooses the adapter of a model."""
import torch
from torch.nn.parallel import DistributedDataParallel

from . import autograd, fsdp
from .ddp import DdpJob
from .job import Job


def open_job(model: object) -> Job:
    """Return the adapter of a DDP or FSDP2 model, which may be the result of torch.compile()."""
    model = autograd.uncompiled(model)
    if isinstance(model, DistributedDataParallel):
        return DdpJob(model)
    modules = list(model.modules()) if isinstance(model, torch.nn.Module) else []
    if any(type(each).__name__ == "FullyShardedDataParallel" for each in modules):
        raise TypeError("FullyShardedDataParallel is not supported; use its successor "
                        "fully_shard(), or DistributedDataParallel")
    roots = fsdp.find_roots(modules[0]) if modules else []
    if len(roots) > 1:
        raise TypeError("only parts of the model are sharded; call fully_shard() on the whole "
                        "model after its parts")
    if not roots:
        raise TypeError("expected a DistributedDataParallel model, a model after fully_shard(), or "
                        f"a trainer of Hugging Face or Lightning, got {type(model).__name__}; "
                        "call this after `model = DistributedDataParallel(model)`")
    return fsdp.FsdpJob(roots[0])
