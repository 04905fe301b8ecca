"""Access to DistributedDataParallel. All uses of its private attributes are in this file."""
import atexit
import functools
import itertools
import json
import multiprocessing.util
import time
from typing import Any, Callable, Optional

import torch
import torch.distributed
from torch.futures import Future
from torch.nn.parallel import DistributedDataParallel

# PyTorch's annotations for these are incomplete and differ between the supported versions.
dist: Any = torch.distributed
Model = Any
Bucket = Any

Reduce = Callable[[Bucket], Future[torch.Tensor]]

# DDP rebuilds its buckets before the second step, or before the third with static_graph.
WARMUP_STEPS = 3
_USUAL_TIMEOUT_S = 1800


def unwrap(model: torch.nn.Module) -> Model:
    """Return the DDP wrapper, which may be inside the result of torch.compile()."""
    inner: Any = getattr(model, "_orig_mod", model)
    if any(base.__name__ in ("FullyShardedDataParallel", "FSDPModule")
           for base in type(inner).__mro__):
        raise TypeError("FSDP and HSDP are not supported, because their all-gathers make the ranks "
                        "wait in every step; use DistributedDataParallel")
    if not isinstance(inner, DistributedDataParallel):
        raise TypeError(f"expected a DistributedDataParallel model, got {type(inner).__name__}; "
                        "call this after `model = DistributedDataParallel(model)`")
    _check_hook_is_usable(inner)
    return inner


def _check_hook_is_usable(model: Model) -> None:
    if getattr(model, "_use_python_reducer", False):
        raise ValueError("the Python reducer does not reduce buckets; set "
                         "torch._dynamo.config.optimize_ddp = True")
    if getattr(model, "_delay_all_reduce_params", None):
        raise ValueError("delay_all_reduce_named_params bypasses communication hooks; remove it")
    if model._get_ddp_logging_data().get("comm_hook"):
        raise ValueError("the model already has a communication hook, and DDP takes only one; use "
                         "record(model, directory, hook=...) to record your own hook, or "
                         "attach(model, rule, record=directory) to record a rule")


def parameters(model: Model) -> list[torch.Tensor]:
    """Return the parameters whose gradients DDP reduces."""
    return [parameter for name, parameter in model.module.named_parameters()
            if parameter.requires_grad and name not in model.parameters_to_ignore]


def broadcasts_buffers(model: Model) -> bool:
    return bool(model.broadcast_buffers and model.modules_buffers)


def searches_unused_parameters(model: Model) -> bool:
    return bool(model.find_unused_parameters and not model.static_graph)


def uses_join(model: Model) -> bool:
    return bool(model._join_config.enable)


def join_bucket_rebuild(model: Model) -> None:
    """Take part in the broadcast with which other ranks may begin their next forward pass."""
    model.reducer._rebuild_buckets()


def count_collectives(model: Model) -> int:
    """Return how many operations the model's group has run, or 0 if it does not count them."""
    try:
        return int(model.process_group._get_sequence_number_for_group())
    except (AttributeError, RuntimeError):
        return 0


def backend(model: Model) -> str:
    """Return the backend that reduces the model's gradients without a hook."""
    name = str(dist.get_backend(model.process_group)).lower()
    if name == "undefined":  # init_process_group() without a backend
        name = "cpu:gloo,cuda:nccl"
    by_device = dict(part.split(":", 1) for part in name.split(",") if ":" in part)
    return by_device.get(model.device.type, name)


def timeout_s(model: Model) -> float:
    """Return the timeout of the model's group, or PyTorch's default if the group hides it."""
    group = model.process_group
    try:
        if hasattr(group, "_get_backend"):
            group = group._get_backend(model.device)
        group = getattr(group, "wrapped_pg", group)  # TORCH_DISTRIBUTED_DEBUG=DETAIL wraps it.
        return float(group.options._timeout.total_seconds())
    except (AttributeError, RuntimeError):
        return _USUAL_TIMEOUT_S


def gather(model: Model, value: int) -> list[int]:
    """Return the `value` of every rank. This is collective."""
    own = torch.tensor([value], dtype=torch.int64, device=model.device)
    values = [torch.empty_like(own) for _ in range(model.process_group.size())]
    dist.all_gather(values, own, group=model.process_group)
    return [int(each) for each in values]


def gather_json(model: Model, value: Any) -> list[Any]:
    """Return the `value` of every rank, as JSON carries it. This is collective."""
    text = json.dumps(value).encode()
    own = torch.tensor(list(text.ljust(max(gather(model, len(text))))), dtype=torch.uint8,
                       device=model.device)
    texts = [torch.empty_like(own) for _ in range(model.process_group.size())]
    dist.all_gather(texts, own, group=model.process_group)
    return [json.loads(bytes(each.tolist())) for each in texts]


def allreduce(model: Model, bucket: Bucket) -> Future[torch.Tensor]:
    """Average a bucket with the arithmetic that DDP uses when it has no hook."""
    group = model.process_group
    work = group.allreduce([bucket.buffer().mul_(1 / group.size())])
    result: Future[torch.Tensor] = work.get_future().then(lambda done: done.value()[0])
    return result


class _Link:
    """A callback that copy.deepcopy() and torch.save() of the model leave behind."""

    def __init__(self, callback: Optional[Callable[[Any], Any]] = None) -> None:
        self.callback = callback

    def __reduce__(self) -> tuple[Any, ...]:
        return _Link, ()


def _pcoll_hook(link: _Link, bucket: Bucket) -> Any:
    assert link.callback
    return link.callback(bucket)


# DDP rejects a hook whose annotations are not exactly the ones that it expects.
_pcoll_hook.__annotations__ = {}


class _RenumberedBucket:
    def __init__(self, bucket: Bucket, index: int, is_last: bool) -> None:
        self._bucket = bucket
        self.index = lambda: index
        self.is_last = lambda: is_last

    def __getattr__(self, name: str) -> Any:
        return getattr(self._bucket, name)


def register_hook(model: Model, reduce: Reduce) -> None:
    # In the first step with static_graph, DDP gives every bucket the index 0.
    elements_left = sum(each.numel() for each in parameters(model)) if model.static_graph else 0
    indices = itertools.count()

    def on_bucket(bucket: Bucket) -> Future[torch.Tensor]:
        nonlocal elements_left
        if elements_left > 0:
            elements_left = 0 if bucket.is_last() else elements_left - bucket.buffer().numel()
            bucket = _RenumberedBucket(bucket, next(indices), elements_left <= 0)
        return reduce(bucket)

    model.register_comm_hook(_Link(on_bucket), _pcoll_hook)
    atexit.unregister(_yield_to_backend_threads)
    atexit.register(_yield_to_backend_threads)


def _yield_to_backend_threads() -> None:
    """Give the threads of DDP's group time to release the Python objects of their last operation.

    PyTorch aborts if they ask for the GIL after the interpreter has begun to shut down. They cannot
    be joined while the model exists, and the callbacks of a Python hook make the race more likely.
    """
    time.sleep(0.2)


def _sync_buffers(model: Model, link: _Link) -> None:
    broadcast = functools.partial(type(model)._sync_buffers, model)
    if link.callback:
        link.callback(broadcast)
    else:
        broadcast()


def wrap_buffer_broadcast(model: Model, wrapper: Callable[[Callable[[], None]], None]) -> None:
    """Make each forward pass call wrapper(broadcast) in place of the broadcast of its buffers."""
    # torch.compile() would trace the wrapper and warn about its clock.
    keep_eager = getattr(torch, "_disable_dynamo", lambda function: function)
    link = _Link(keep_eager(lambda broadcast: wrapper(broadcast)))  # It rejects bound methods.
    model._sync_buffers = functools.partial(_sync_buffers, model, link)


def at_exit(action: Callable[[], None]) -> Callable[[], Any]:
    """Run `action` once: when the result is called, or else when this process exits.

    Unlike atexit, this works in a rank that multiprocessing has forked, and does nothing in the
    rank's own children, such as data loader workers.
    """
    finalize: Callable[[], Any] = multiprocessing.util.Finalize(None, action, exitpriority=0)
    return finalize
