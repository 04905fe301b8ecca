"""The adapter of ProcessGroupNCCL. It has never run on a GPU."""
from datetime import timedelta
from typing import Any

import torch

from .c10d import Group, dist
from .private import require

_FIRST_NONBLOCKING = (2, 14)
_HANGS_IF_NONBLOCKING = (2, 26)  # https://github.com/pytorch/pytorch/issues/153960


def is_nonblocking() -> bool:
    """Whether create_group() makes a nonblocking communicator, which a safe abort requires.

    A PyTorch without abort() has no use for one, and may take its pending calls for errors.
    """
    if not hasattr(dist.ProcessGroupNCCL, "abort"):
        return False
    cuda: Any = torch.cuda
    version = tuple(cuda.nccl.version()[:2])
    return (version >= _FIRST_NONBLOCKING and version != _HANGS_IF_NONBLOCKING
            and hasattr(dist.ProcessGroupNCCL.Options(), "config"))


def create_group(store: Any, rank: int, ranks: int, timeout: timedelta) -> Group:
    if not is_nonblocking():
        return dist.ProcessGroupNCCL(store, rank, ranks, timeout)
    options = dist.ProcessGroupNCCL.Options()
    require(options, "_timeout", "set the timeout of its NCCL group")
    options._timeout = timeout
    options.config.blocking = 0
    return dist.ProcessGroupNCCL(store, rank, ranks, options)
