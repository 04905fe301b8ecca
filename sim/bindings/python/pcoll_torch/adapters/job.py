"""What record() and attach() need from a data-parallel model, whichever class wraps it."""
import abc
from typing import Any, Callable, ContextManager, Iterator, Optional, Protocol

import torch
from torch.futures import Future

from .c10d import Group, Team
from .private import Changes

# It has the methods index(), is_last(), buffer() and parameters() of DDP's GradBucket.
Bucket = Any
Buckets = list[torch.Tensor]
Reduce = Callable[[Bucket], Future[torch.Tensor]]

# DDP rebuilds its buckets before the second step, or before the third with static_graph.
WARMUP_STEPS = 3


class Waits(Protocol):
    """Receives the waiting that a job's own code causes, and that no intercepted call shows."""

    def in_collective(self, site: str) -> ContextManager[Any]:
        """The replicas wait for each other, apart from the gradient's allreduce."""

    def in_replica(self) -> ContextManager[Any]:
        """The ranks of one replica wait for each other."""

    def for_gradient(self) -> ContextManager[Any]:
        """The rank waits for the gradient's allreduce."""


class Job(abc.ABC):
    """One rank's part of a data-parallel model."""

    kind: str  # the value of the key `job` in a recording
    team: Team
    replicas: Optional[Group]  # the ranks that hold the same part; None if there is one replica
    has_subgroups: bool  # The job also uses pipeline or tensor parallelism.

    def __init__(self) -> None:
        self.changes = Changes()

    @abc.abstractmethod
    def parameters(self) -> list[torch.Tensor]:
        """Return the parameters whose gradients are reduced."""

    def local(self, tensor: torch.Tensor) -> torch.Tensor:
        """Return this rank's part of a parameter or gradient."""
        return tensor

    @abc.abstractmethod
    def size_in_bytes(self, bucket: Bucket) -> int:
        """Return the size of a bucket, summed over the ranks of a replica."""

    def gradient_bits(self) -> int:
        return 8 * max(self.parameters(), key=torch.numel).element_size()

    @abc.abstractmethod
    def register_hook(self, reduce: Reduce, waits: Waits, is_partial: bool) -> None:
        """Pass each bucket to `reduce`, until `changes` is restored."""

    @abc.abstractmethod
    def allreduce(self, bucket: Bucket) -> Future[torch.Tensor]:
        """Average a bucket over the replicas, as the job does by itself."""

    def uses_join(self) -> bool:
        return False

    # ---- only for attach() ----------------------------------------------------------------------

    @abc.abstractmethod
    def check_partial(self) -> None:
        """Raise ValueError if a partial allreduce would train this job wrongly."""

    def defer_collectives(self) -> None:
        """Have register_hook() take those collectives out of the steps that do not affect them."""

    def find_own_collective(self) -> Optional[str]:
        """Describe a collective that the model itself runs in every step, and its cure."""
        return None

    @abc.abstractmethod
    def watch_passes(self, callback: Callable[[], None], changes: Changes) -> None:
        """In each backward pass, call `callback` at least once before any `grad` changes."""

    def learn_bucket(self, bucket: Bucket) -> None:
        """Note where a bucket of the warm-up keeps its parameters."""

    def rest_in_warmup(self) -> None:
        """Take part in whatever the other ranks run before their next forward pass."""

    @abc.abstractmethod
    def apply_sums(self, sums: Iterator[Buckets]) -> Iterator[None]:
        """Set the parameters' `grad` to each sum in turn, outside a backward pass."""
