"""Watches the training loop's collectives: where they come from, and how long they wait."""
import functools
import threading
from types import FrameType
from typing import Any, ContextManager, NamedTuple, Optional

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


class _Stretch:
    """A time in one state. A step of FSDP has many, and a generator would cost twice as much."""

    def __init__(self, owner: "Collectives", state: State, is_job_code: bool = False) -> None:
        self._owner, self._state, self._is_job_code = owner, state, is_job_code

    def __enter__(self) -> None:
        self._owner.job_depth += self._is_job_code
        self._timeline = self._owner.own_timeline()
        if self._timeline:
            self._before = self._timeline.enter(self._state)

    def __exit__(self, *exception: object) -> None:
        self._owner.job_depth -= self._is_job_code
        if self._timeline:
            self._timeline.change(self._before)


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
        self.job_depth = 0  # It is positive inside the job's own communication.
        self._team_facts = self._describe(job.team.group)
        # With a single replica, only the ranks' own work can show which of them is slow.
        self._state_inside = State.IN_REPLICA if job.replicas else State.WAITING
        # Other threads, such as one that writes a checkpoint, do not hold up the loop.
        self._threads = {threading.get_ident()}
        self._gpu = job.team.device if job.team.device.type == "cuda" else None
        self._streams = {self._current_stream()}
        calls.observe(self._on_call, job.changes)

    def reducing(self) -> ContextManager[Any]:
        """Within a communication hook, every collective belongs to the gradient's allreduce."""
        # A GPU's backward pass has a thread of its own, and DDP's hook may have its own stream.
        self._threads.add(threading.get_ident())
        self._streams.add(self._current_stream())
        return _Stretch(self, State.WORKING, is_job_code=True)

    def end_step(self) -> StepCalls:
        result, self._calls = self._calls, StepCalls(set(), set())
        return result

    def in_collective(self, site: str) -> ContextManager[Any]:
        self._note(site, site, self._team_facts)
        return _Stretch(self, State.IN_COLLECTIVE)

    def in_replica(self) -> ContextManager[Any]:
        if self._team_facts.uses_nccl:
            self._calls.nccl.add(_FSDP_SITE)
        return _Stretch(self, self._state_inside, is_job_code=True)

    def for_gradient(self) -> ContextManager[Any]:
        return _Stretch(self, State.WAITING)

    def own_timeline(self) -> Optional[Timeline]:
        """Return None on another thread or stream, where a wait overlaps with the loop's work."""
        if (self.timeline is None or threading.get_ident() not in self._threads
                or self._current_stream() not in self._streams):
            return None
        return self.timeline

    def _on_call(self, group: c10d.Group, operation: str,
                 frame: Optional[FrameType]) -> Optional[calls.Timer]:
        if threading.get_ident() not in self._threads or group.size() == 1:
            return None
        facts = self._describe(group)
        if self.job_depth:
            return self.for_gradient if facts.joins_replicas else None
        if operation.startswith(("send", "recv")) and self._job.has_subgroups:
            # A pipeline stage also waits here for the allreduce of the next stage.
            return self.for_gradient
        site = find_site(frame, operation, self._loop)
        if site:
            self._note(site.name, site.setting, facts)
            self.has_sharded_optimizer |= site.is_sharded_optimizer and facts.joins_replicas
        if not facts.joins_replicas:
            return functools.partial(_Stretch, self, self._state_inside)
        return functools.partial(_Stretch, self, State.IN_COLLECTIVE if site else State.WAITING)

    def _note(self, site: str, setting: str, facts: _GroupFacts) -> None:
        if facts.joins_replicas and setting not in self._loop.removed:
            self._calls.joining.add(site)
        if facts.uses_nccl:
            self._calls.nccl.add(site)

    def _current_stream(self) -> object:
        return self._gpu and torch.cuda.current_stream(self._gpu)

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
