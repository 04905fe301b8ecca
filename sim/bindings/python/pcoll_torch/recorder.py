"""Measures each rank's own time per step, apart from its waiting.

A step runs from the arrival of the previous step's last sum to the arrival of its own. The rank's
own time ends when its last bucket is ready, so it covers the optimizer, data loading and all
passes under no_sync(). There is no forward hook, which would disturb deepcopy and torch.compile.
"""
import collections
import statistics
import warnings
from dataclasses import dataclass, field
from pathlib import Path
from typing import Callable, Optional

import torch
from torch.futures import Future

from . import devices, directories, hosts
from .adapters import c10d
from .adapters.ddp import DdpJob
from .adapters.job import WARMUP_STEPS, Bucket, Job, Reduce
from .adapters.trainer import Loop
from .collectives import Collectives
from .devices import Mark
from .exits import at_exit
from .files import PathLike
from .recording import LEFT_OVER, Call, Row, spell_layout
from .timeline import Point, State, Timeline, measure

_PLAIN_DDP = "ddp"
_BUCKET_SAMPLES = 256  # the number of steps over which the buckets' ready times are measured
_MAX_SITES = 64  # pcollsim refuses a mapping with hundreds of keys.


@dataclass
class _Step:
    sizes: list[int] = field(default_factory=list)  # bytes per bucket
    done: list[Mark] = field(default_factory=list)  # in the order of completion
    points: list[Point] = field(default_factory=list)
    sites: set[str] = field(default_factory=set)  # the collectives that joined the replicas
    call: Optional[Call] = None


def start_recording(directory: PathLike, hook: Optional[Reduce], job: Job,
                    loop: Loop) -> "Recorder":
    """Record a job that waits for all ranks. This is collective."""
    device = devices.select({job.team.device, *(each.device for each in job.parameters()
                                                if isinstance(job, DdpJob))})
    if hook and not isinstance(job, DdpJob):
        raise ValueError("hook= is for DDP's communication hooks, which FSDP does not have")
    if job.has_subgroups and isinstance(job, DdpJob):
        warnings.warn("DDP runs on a subgroup, so only that group is recorded, and its own times "
                      "include the waiting for the other parts of a tensor-parallel replica",
                      stacklevel=3)
    reduce = hook or job.allreduce

    def on_bucket(bucket: Bucket) -> Future[torch.Tensor]:
        with collectives.reducing():
            # A rank that has run out of inputs under Join calls the hook outside a backward pass.
            if job.uses_join() and torch.is_grad_enabled():
                future = reduce(bucket)
                future.wait()
                recorder.skip_until_now()
                return future
            future = recorder.time_bucket(bucket, reduce)
        if bucket.is_last():
            recorder.end_step(None, collectives.end_step().joining)
        return future

    try:
        collectives = Collectives(job, loop)
        job.register_hook(on_bucket, collectives, is_partial=False)
        recorder = Recorder(job, device, collectives, directory,
                            {"rule": _PLAIN_DDP, "backend": c10d.backend(*job.team),
                             "trainer": loop.trainer, "own_hook": hook is not None})
    except BaseException:
        job.changes.restore()
        raise
    if isinstance(job, DdpJob):  # After a failure, the model must be free for another attempt.
        job.after_close = hook
    return recorder


class Recorder:
    """The handle that record() returns. Only close() is meant for the training loop."""

    def __init__(self, job: Job, device: devices.Device, collectives: Collectives,
                 directory: PathLike, keys: dict[str, object]) -> None:
        self._job, self._device, self._collectives = job, device, collectives
        where = hosts.gather(job.team)
        self._writer = directories.begin(job.team, Path(directory).expanduser().absolute(), where)
        self._is_first_rank = job.team.rank == 0
        self._manifest: dict[str, object] = {
            "rule": keys["rule"],
            "ranks": job.team.size,
            "gradient_bytes": sum(each.numel() * each.element_size() for each in job.parameters()),
            "warmup_steps": WARMUP_STEPS,
            "hosts": hosts.count(where),
            "device": device.torch_device.type,
            "torch": str(torch.__version__),
            "gradient_bits": job.gradient_bits(),
            "own_hook": False,
            **keys,
            "job": job.kind,
            "subgroups": job.has_subgroups,
        }
        if layout := spell_layout(list(collectives.replica_of.values())):
            self._manifest["layout"] = layout
        if self._is_first_rank:
            self._writer.write_manifest(self._manifest)

        self._is_open = True
        self._timeline = collectives.timeline = Timeline(device)
        self._step = _Step()
        self._unwritten: collections.deque[_Step] = collections.deque()
        self._next_number = self._rows = 0
        self._previous_end = device.mark()
        self._sizes: list[int] = []
        self._leads: list[list[float]] = []  # per step: the share of own time after each bucket
        self._site_counts: collections.Counter[str] = collections.Counter()
        self.stop = at_exit(self._finish)

    def close(self) -> None:
        """Write the last steps and stop recording; training can go on. This happens at exit too."""
        self.stop()
        self._job.changes.restore()

    def time_bucket(self, bucket: Bucket, reduce: Reduce) -> Future[torch.Tensor]:
        """Call reduce(bucket), and note when the bucket was ready and when its sum arrives."""
        if not self._is_open:
            return reduce(bucket)
        step = self._step
        self._timeline.note_bucket()
        step.sizes.append(self._job.size_in_bytes(bucket))

        def note_arrival(future: Future[torch.Tensor]) -> torch.Tensor:
            result = future.value()
            step.done.append(self._device.mark())
            return result

        return reduce(bucket).then(note_arrival)

    def end_step(self, call: Optional[Call], sites: set[str]) -> None:
        """The last bucket has been passed on. `call` is None for a plain allreduce."""
        if self._is_open:
            step, self._step = self._step, _Step()
            step.call, step.sites, step.points = call, sites, self._timeline.end_step()
            self._unwritten.append(step)
            self._write_steps(self._is_settled)

    def skip_until_now(self) -> None:
        """Count everything since the last step as waiting."""
        self._timeline.skip_until_now()

    def drop_running_steps(self) -> None:
        """Leave out the steps that the device has not finished, so that stop() does not wait."""
        while self._unwritten and not all(map(self._device.has_reached, self._unwritten[-1].done)):
            self._unwritten.pop()

    def _is_settled(self, step: _Step) -> bool:
        is_taken = step.call is None or step.call.taken_round is not None
        return is_taken and _is_complete(step) and self._device.has_reached(step.done[-1])

    def _write_steps(self, is_due: Callable[[_Step], bool], is_final: bool = False) -> None:
        try:
            while self._is_open and self._unwritten and is_due(self._unwritten[0]):
                step = self._unwritten.popleft()
                if self._next_number >= WARMUP_STEPS:
                    self._write_step(step)
                self._next_number += 1
                self._previous_end = step.done[-1]
            if is_final and self._is_open and self._site_counts:
                self._write_summary()
        except OSError as error:  # A full disk must not end the training.
            self._is_open, self._collectives.timeline = False, None
            warnings.warn(f"the recording stops at step {self._next_number}: {error}")

    def _write_step(self, step: _Step) -> None:
        buckets = measure(self._device, self._previous_end, step.points)
        ready_s = [each[State.WORKING] + each[State.IN_REPLICA] for each in buckets]
        own_s = ready_s[-1]
        own_round = taken = self._next_number
        if step.call:
            own_round = step.call.round + WARMUP_STEPS
            taken = LEFT_OVER if step.call.taken_round is None else step.call.taken_round
            taken += WARMUP_STEPS if taken >= 0 else 0
        wait_s = max(self._device.seconds_between(self._previous_end, step.done[-1]) - own_s, 0)
        self._writer.write_step(Row(self._next_number, own_s, wait_s, own_round, taken, ready_s[0],
                                    bool(step.sites), buckets[-1][State.IN_REPLICA],
                                    buckets[-1][State.IN_COLLECTIVE]))
        if self._is_first_rank:
            self._summarize(step, ready_s)

    def _summarize(self, step: _Step, ready_s: list[float]) -> None:
        self._rows += 1
        has_new_site = not step.sites <= self._site_counts.keys()
        self._site_counts.update(step.sites)
        if len(self._leads) < _BUCKET_SAMPLES:
            self._sizes = step.sizes
            self._leads.append([1 - each / ready_s[-1] if ready_s[-1] else 0 for each in ready_s])
        if has_new_site or self._rows & (self._rows - 1) == 0:  # after 1, 2, 4, ... steps
            self._write_summary()

    def _write_summary(self) -> None:
        leads = [statistics.median(samples) for samples in zip(*self._leads)]
        self._writer.write_buckets(self._sizes,
                                   [1 - lead / leads[0] if lead else 1 for lead in leads])
        self._writer.write_manifest({
            **self._manifest,
            "gradient_bytes": sum(self._sizes),
            "backward_share": round(min(leads[0], 1), 4),
            "other_collectives": self._rows in self._site_counts.values(),
            "sharded_optimizer": self._collectives.has_sharded_optimizer,
            "collectives": dict(self._site_counts.most_common(_MAX_SITES)),
        })

    def _finish(self) -> None:
        self._write_steps(_is_complete, is_final=True)
        self._is_open, self._collectives.timeline = False, None
        self._writer.close()


def _is_complete(step: _Step) -> bool:
    return len(step.done) == len(step.sizes)
