"""Watches the training loop's collectives: where they come from, and how long they wait."""
import contextlib
import functools
import threading
from types import FrameType
from typing import Any, ContextManager, Iterator, NamedTuple, Optional

import torch

from .adapters import c10d, calls
from .adapters.job import Job
from .adapters.trainer import Loop
from .sites import find_site
from .timeline import State, Timeline

_FSDP_SITE = "FSDP's all-gathers and reduce-scatters"


class StepCalls(NamedTuple):
    """The call sites of one step."""

    joining: set[str]  # They made the replicas wait for each other.
    nccl: set[str]


class _GroupFacts(NamedTuple):
    joins_replicas: bool
    uses_nccl: bool


class Collectives:
    """The collectives of one job's loop. Creating it is collective; job.changes ends it."""

    def __init__(self, job: Job, loop: Loop) -> None:
        self.timeline: Optional[Timeline] = None
        self.has_sharded_optimizer = False
        self._job, self._loop = job, loop
        own = job.replicas.rank() if job.replicas else 0
        self.replica_of = dict(zip(c10d.members(job.team.group), job.team.gather(own)))
        self._groups: dict[c10d.Group, _GroupFacts] = {}
        self._calls = StepCalls(set(), set())
        self._is_reducing = False
        # Other threads, such as one that writes a checkpoint, do not hold up the loop.
        self._threads = {threading.get_ident()}
        self._stream = self._current_stream()
        calls.observe(self._on_call, job.changes)

    @contextlib.contextmanager
    def reducing(self) -> Iterator[None]:
        """Within a communication hook, every collective belongs to the gradient's allreduce."""
        self._threads.add(threading.get_ident())  # A GPU's backward pass has a thread of its own.
        self._stream, self._is_reducing = self._current_stream(), True
        try:
            yield
        finally:
            self._is_reducing = False

    def end_step(self) -> StepCalls:
        result, self._calls = self._calls, StepCalls(set(), set())
        return result

    def in_collective(self, site: str) -> ContextManager[Any]:
        self._note(site, site, self._describe(self._job.team.group))
        return self._during(State.IN_COLLECTIVE)

    def in_replica(self) -> ContextManager[Any]:
        if self._describe(self._job.team.group).uses_nccl:
            self._calls.nccl.add(_FSDP_SITE)
        return self._during(self._state_inside())

    def for_gradient(self) -> ContextManager[Any]:
        return self._during(State.WAITING)

    def _on_call(self, group: c10d.Group, operation: str,
                 frame: Optional[FrameType]) -> Optional[calls.Timer]:
        if threading.get_ident() not in self._threads or group.size() == 1:
            return None
        if self._is_reducing:
            return self.for_gradient
        facts, site = self._describe(group), find_site(frame, operation, self._loop)
        if operation.startswith(("send", "recv")) and self._job.has_subgroups:
            # A pipeline stage also waits here for the allreduce of the next stage.
            return self.for_gradient
        if site:
            self._note(site.name, site.setting, facts)
            self.has_sharded_optimizer |= site.is_sharded_optimizer and facts.joins_replicas
        if not facts.joins_replicas:
            return functools.partial(self._during, self._state_inside())
        return functools.partial(self._during, State.IN_COLLECTIVE if site else State.WAITING)

    def _note(self, site: str, setting: str, facts: _GroupFacts) -> None:
        if facts.joins_replicas and setting not in self._loop.removed:
            self._calls.joining.add(site)
        if facts.uses_nccl:
            self._calls.nccl.add(site)

    def _state_inside(self) -> State:
        """With a single replica, only the ranks' own work can show which of them is slow."""
        return State.IN_REPLICA if self._job.replicas else State.WAITING

    def _during(self, state: State) -> ContextManager[Any]:
        # A wait on another thread or stream overlaps with the loop's work.
        if (self.timeline is None or threading.get_ident() not in self._threads
                or self._current_stream() != self._stream):
            return contextlib.nullcontext()
        return self.timeline.during(state)

    def _current_stream(self) -> object:
        device = self._job.team.device
        return torch.cuda.current_stream(device) if device.type == "cuda" else None

    def _describe(self, group: c10d.Group) -> _GroupFacts:
        if group not in self._groups:
            try:
                replicas = {self.replica_of[rank] for rank in c10d.members(group)
                            if rank in self.replica_of}
                facts = _GroupFacts(len(replicas) > 1,
                                    c10d.backend(group, self._job.team.device) == "nccl")
            except (KeyError, RuntimeError, ValueError):  # It does not come from new_group().
                return _GroupFacts(bool(self._job.replicas), False)
            self._groups[group] = facts
        return self._groups[group]
