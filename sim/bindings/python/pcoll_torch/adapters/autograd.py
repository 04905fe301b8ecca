"""The adapter of PyTorch's autograd engine, compiler and optimizers."""
import importlib
import sys
from typing import Any, Callable, Iterable, TypeVar

import torch

from .private import Changes, require

_Function = TypeVar("_Function", bound=Callable[..., Any])


def keep_eager(function: _Function) -> _Function:
    """Hide a function from torch.compile(), which would trace it and warn about its clock."""
    return torch.compiler.disable(function) if hasattr(torch, "compiler") else function


def uncompiled(model: Any) -> Any:
    """Return the module inside the result of torch.compile(), which has no public accessor."""
    return getattr(model, "_orig_mod", model)


def count_writes(tensors: Iterable[torch.Tensor]) -> int:
    """Return a number that grows when a tensor is changed in place, without reading its values."""
    return sum(require(each, "_version", "see whether the weights were updated")
               for each in tensors)


def read_stack(thread: int) -> tuple[tuple[str, int], ...]:
    """Return the files and lines of a thread's calls, which tell calls of backward() apart."""
    lines, frame = [], sys._current_frames().get(thread)
    while frame:
        lines.append((frame.f_code.co_filename, frame.f_lineno))
        frame = frame.f_back
    return tuple(lines)


def after_backward(callback: Callable[[], None]) -> None:
    """Within a backward pass: run `callback` at its end, after those that were queued earlier."""
    require(torch.autograd.Variable, "_execution_engine.queue_callback",
            "time the allreduce of another DDP model")(callback)


def watch_optimizers(on_step: Callable[[Any], None], changes: Changes) -> None:
    """Report each step of any optimizer. PyTorch 1.13 has no such hook, and reports nothing."""
    optimizers = importlib.import_module("torch.optim.optimizer")
    if hasattr(optimizers, "register_optimizer_step_post_hook"):
        hook = keep_eager(lambda optimizer, arguments, keywords: on_step(optimizer))
        changes.on_restore(optimizers.register_optimizer_step_post_hook(hook).remove)
