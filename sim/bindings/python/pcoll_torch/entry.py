"""record() and attach(), for a model or a trainer."""
import functools
import math
from typing import Any, Callable, Optional, Union, overload

import torch
from torch.futures import Future

from .adapters.models import open_job
from .adapters.trainer import Loop
from .files import PathLike
from .hook import PartialAllreduce, Request, start_rule
from .recorder import Recorder, start_recording
from .trainers import TrainerHandle, find_adapter

Hook = Callable[[Any, Any], Future[torch.Tensor]]


@overload
def record(model: torch.nn.Module, directory: PathLike, *, hook: Optional[Hook] = None,
           state: object = None) -> Recorder:
    ...


@overload
def record(model: object, directory: PathLike, *, hook: Optional[Hook] = None,
           state: object = None) -> Union[Recorder, TrainerHandle]:
    ...


def record(model: object, directory: PathLike, *, hook: Optional[Hook] = None,
           state: object = None) -> Union[Recorder, TrainerHandle]:
    """Record the step times of a job for `pcollsim compare`. Call this on all ranks.

    Args:
        model: a DistributedDataParallel model without a communication hook, a model after
            fully_shard(), or a trainer of Hugging Face or Lightning before it trains.
        directory: where to write; an earlier recording in it moves to a subdirectory.
        hook: your own communication hook, if you use one, since DDP takes only one.
        state: the first argument of `hook`.
    """
    reduce = functools.partial(hook, state) if hook else None
    if adapter := find_adapter(model, is_partial=False):
        return TrainerHandle(adapter, functools.partial(start_recording, directory, reduce))
    return start_recording(directory, reduce, open_job(model), Loop())


@overload
def attach(model: torch.nn.Module, rule: str, record: Optional[PathLike] = None, *,
           backend: Optional[str] = None, timeout_s: Optional[float] = None) -> PartialAllreduce:
    ...


@overload
def attach(model: object, rule: str, record: Optional[PathLike] = None, *,
           backend: Optional[str] = None,
           timeout_s: Optional[float] = None) -> Union[PartialAllreduce, TrainerHandle]:
    ...


def attach(model: object, rule: str, record: Optional[PathLike] = None, *,
           backend: Optional[str] = None,
           timeout_s: Optional[float] = None) -> Union[PartialAllreduce, TrainerHandle]:
    """Average the gradients of a job with a partial allreduce. Call this on all ranks.

    Step t of every rank receives the sum of round t, so the replicas keep identical weights under
    any optimizer, provided that all ranks decide alike. DDP broadcasts the statistics of norm
    layers only before an evaluation. By default a gradient that misses its round is added to a
    later one.

    Args:
        model: a DistributedDataParallel model without a communication hook, a model with hybrid
            sharding (experimental), or a trainer of Hugging Face or Lightning before it trains.
        rule: as in `pcollsim compare`, for example "quorum 75% max_staleness=2".
        record: a directory in which to record the run, for `pcollsim compare --measured`.
        backend: "gloo", which is the default, or "nccl" for a path that has never run on a GPU.
        timeout_s: how long a step waits for its round before it raises RuntimeError. By default
            the timeout of the model's process group applies to each step of the slowest rank.
    """
    if not isinstance(rule, str):
        raise TypeError(f"rule {rule!r}: expected a string such as 'quorum 75%'")
    if timeout_s is not None and not 0 < timeout_s < math.inf:
        raise ValueError(f"timeout_s {timeout_s!r}: expected a positive number of seconds")
    request = Request(" ".join(rule.split()), record, backend, timeout_s)
    if adapter := find_adapter(model, is_partial=True):
        return TrainerHandle(adapter, functools.partial(start_rule, request))
    return start_rule(request, open_job(model), Loop())
