"""The adapter of torch.distributed's process groups."""
import json
from typing import Any, NamedTuple

import torch
import torch.distributed

from .private import require

# PyTorch's annotations for these are incomplete and differ between the supported versions.
dist: Any = torch.distributed
Group = Any

_USUAL_TIMEOUT_S = 1800


def default_store() -> Any:
    """Return the store through which the job's ranks have met. It has no public accessor."""
    return require(dist.distributed_c10d, "_get_default_store", "connect its own groups")()


def members(group: Group) -> list[int]:
    """Return the global ranks of a group, in the group's order."""
    if group is dist.group.WORLD:
        return list(range(group.size()))
    return list(dist.get_process_group_ranks(group))


def backend(group: Group, device: torch.device) -> str:
    """Return the backend with which the group reduces tensors on the device."""
    name = str(dist.get_backend(group)).lower()
    if name == "undefined":  # init_process_group() without a backend
        name = "cpu:gloo,cuda:nccl"
    by_device = dict(part.split(":", 1) for part in name.split(",") if ":" in part)
    return by_device.get(device.type, name)


def timeout_s(group: Group, device: torch.device) -> float:
    """Return the group's timeout, which is private, or PyTorch's default if it has moved."""
    try:
        if hasattr(group, "_get_backend"):
            group = group._get_backend(device)
        group = getattr(group, "wrapped_pg", group)  # TORCH_DISTRIBUTED_DEBUG=DETAIL wraps it.
        return float(group.options._timeout.total_seconds())
    except (AttributeError, RuntimeError):
        return _USUAL_TIMEOUT_S


class Team(NamedTuple):
    """The ranks that call record() or attach() together. Its exchanges are collective."""

    group: Group
    device: torch.device

    @property
    def rank(self) -> int:
        return int(self.group.rank())

    @property
    def size(self) -> int:
        return int(self.group.size())

    def gather(self, value: int) -> list[int]:
        """Return the `value` of every rank."""
        return [each[0] for each in self._gather([value], torch.int64)]

    def gather_json(self, value: Any) -> list[Any]:
        """Return the `value` of every rank, as JSON carries it."""
        text = json.dumps(value).encode()
        padded = list(text.ljust(max(self.gather(len(text)))))
        return [json.loads(bytes(each)) for each in self._gather(padded, torch.uint8)]

    def _gather(self, values: list[int], dtype: torch.dtype) -> list[list[int]]:
        own = torch.tensor(values, dtype=dtype, device=self.device)
        results = [torch.empty_like(own) for _ in range(self.size)]
        dist.all_gather(results, own, group=self.group)
        return [each.tolist() for each in results]
