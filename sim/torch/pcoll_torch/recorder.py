"""record(): measures each rank's own time per step, apart from its waiting.

A step runs from the arrival of the previous step's last sum to the arrival of its own. The rank's
own time ends when its last bucket is ready, so it covers the optimizer, data loading and all
passes under no_sync(). There is no forward hook, which would disturb deepcopy and torch.compile.
"""
import collections
import functools
import secrets
import statistics
import warnings
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Callable, Optional, TypeVar

import torch
from torch.futures import Future

from . import devices, hosts
from . import preconditions as checks
from .adapters import ddp
from .devices import Mark
from .files import PathLike
from .recording import LEFT_OVER, RUN_IDS, Call, EarlierRecording, Writer

_PLAIN_DDP = "ddp"
_BUCKET_SAMPLES = 256  # the number of steps over which the buckets' ready times are measured

_Result = TypeVar("_Result")


@dataclass
class _Step:
    sizes: list[int] = field(default_factory=list)  # bytes per bucket
    ready: list[Mark] = field(default_factory=list)
    done: list[Mark] = field(default_factory=list)  # in the order of completion
    waits: list[tuple[Mark, Mark]] = field(default_factory=list)  # before the last bucket
    call: Optional[Call] = None


def record(model: torch.nn.Module, directory: PathLike, *,
           hook: Optional[Callable[[Any, Any], Future[torch.Tensor]]] = None,
           state: object = None) -> "Recorder":
    """Record the step times of a DDP model for `pcollsim compare`. Call this on all ranks.

    Args:
        model: a DistributedDataParallel model without a communication hook.
        directory: where to write; an earlier recording in it moves to a subdirectory.
        hook: your own communication hook, if you use one, since DDP takes only one.
        state: the first argument of `hook`.
    """
    wrapper = ddp.unwrap(model)
    device = devices.select({each.device for each in ddp.parameters(wrapper)})
    if wrapper.process_group.size() != ddp.dist.get_world_size():
        warnings.warn("DDP runs on a subgroup; waiting for ranks outside it is recorded as this "
                      "rank's own time", stacklevel=2)
    recorder = Recorder(wrapper, device, directory, _PLAIN_DDP, ddp.backend(wrapper),
                        has_own_hook=hook is not None)
    reduce = functools.partial(hook, state) if hook else functools.partial(ddp.allreduce, wrapper)

    def on_bucket(bucket: ddp.Bucket) -> Future[torch.Tensor]:
        # A rank that has run out of inputs under Join calls the hook outside a backward pass.
        if ddp.uses_join(wrapper) and torch.is_grad_enabled():
            future = reduce(bucket)
            future.wait()
            recorder.skip_until_now()
            return future
        future = recorder.time_bucket(bucket, reduce)
        if bucket.is_last():
            recorder.end_step(None)
        return future

    ddp.register_hook(wrapper, on_bucket)
    return recorder


def _on_all_ranks(model: ddp.Model, directory: Path, action: Callable[[], _Result]) -> _Result:
    """Run `action` and wait for all ranks. If it fails on any rank, raise on all of them."""
    try:
        result = action()
    except OSError as error:
        ddp.gather_json(model, str(error))
        raise
    for rank, problem in enumerate(ddp.gather_json(model, None)):
        if problem is not None:
            if isinstance(result, Writer):
                result.close()
            raise OSError(f"rank {rank} cannot record to {directory}: {problem}")
    return result


def _open(model: ddp.Model, directory: Path, where: list[hosts.Host]) -> Writer:
    """Begin a recording. The hosts may share the directory, or each may have its own."""
    rank = model.process_group.rank()
    places = ddp.gather_json(model, [*where[rank], str(directory)])
    is_first_here = places.index(places[rank]) == rank
    earlier = _on_all_ranks(model, directory,
                            lambda: EarlierRecording(directory) if is_first_here else None)
    if number := max(ddp.gather(model, earlier.free_number if earlier else 0)):
        target = directory / f"earlier-{number}"
        _on_all_ranks(model, directory, lambda: earlier.move_aside(target) if earlier else None)
        if rank == 0:
            warnings.warn(f"the earlier recording in {directory} was moved to {target}")
    run = ddp.gather(model, secrets.choice(RUN_IDS))[0]
    return _on_all_ranks(model, directory, lambda: Writer(directory, rank, run))


class Recorder:
    """The handle that record() returns. Only close() is meant for the training loop."""

    def __init__(self, model: ddp.Model, device: devices.Device, directory: PathLike, rule: str,
                 backend: str, has_own_hook: bool = False) -> None:
        self._model, self._device = model, device
        where = hosts.gather(model)
        self._writer = _open(model, Path(directory).expanduser().absolute(), where)
        self._is_first_rank = model.process_group.rank() == 0
        self._manifest: dict[str, object] = {
            "rule": rule,
            "ranks": model.process_group.size(),
            "gradient_bytes": sum(_size_in_bytes(each) for each in ddp.parameters(model)),
            "warmup_steps": ddp.WARMUP_STEPS,
            "hosts": hosts.count(where),
            "device": device.torch_device.type,
            "backend": backend,
            "torch": str(torch.__version__),
            "gradient_bits": 8 * max(ddp.parameters(model), key=torch.numel).element_size(),
            "own_hook": has_own_hook,
        }
        if self._is_first_rank:
            self._writer.write_manifest(self._manifest)

        self._is_open = True
        self._step = _Step()
        self._unwritten: collections.deque[_Step] = collections.deque()
        self._next_number = 0
        self._previous_end = self._last_sum = device.mark()
        self._leads: list[list[float]] = []  # per step: the share of own time after each bucket
        self._watch = checks.CollectiveWatch(
            model, "If it runs between data loading and the end of backward(), its waiting is "
            "recorded as own time and hides the stragglers. Right after backward() it is harmless.")
        if ddp.broadcasts_buffers(model):
            ddp.wrap_buffer_broadcast(model, self._time_broadcast)
        self._close_once = ddp.at_exit(self._finish)

    def close(self) -> None:
        """Write the last steps and stop recording; training can go on. This happens at exit too."""
        self._close_once()

    def time_bucket(self, bucket: ddp.Bucket, reduce: ddp.Reduce) -> Future[torch.Tensor]:
        """Call reduce(bucket), and note when the bucket was ready and when its sum arrives."""
        if not self._is_open:
            return reduce(bucket)
        step = self._step
        step.ready.append(self._device.mark())
        step.sizes.append(_size_in_bytes(bucket.buffer()))
        is_plain = self._manifest["rule"] == _PLAIN_DDP  # attach() has a watch of its own.
        if bucket.index() == 0 and is_plain and not ddp.uses_join(self._model):
            self._watch.check_step()

        def note_arrival(future: Future[torch.Tensor]) -> torch.Tensor:
            result = future.value()
            self._last_sum = self._device.mark()
            # A user's hook may run further collectives until its future is complete.
            self._watch.restart()
            step.done.append(self._last_sum)
            return result

        return reduce(bucket).then(note_arrival)

    def end_step(self, call: Optional[Call]) -> None:
        """The last bucket has been passed on. `call` is None for a plain allreduce."""
        if self._is_open:
            self._step.call = call
            self._unwritten.append(self._step)
            self._step = _Step()
            self._write_steps(self._is_settled)

    def count_as_waiting(self, start: Mark) -> None:
        """Exclude the time from `start` until now from the own time of the current step."""
        if self._is_open:
            self._step.waits.append((start, self._device.mark()))

    def skip_until_now(self) -> None:
        """Count everything since the last step as waiting."""
        self._step.waits.clear()
        self.count_as_waiting(self._last_sum)

    def _time_broadcast(self, broadcast: Callable[[], None]) -> None:
        start, count = self._device.mark(), ddp.count_collectives(self._model)
        broadcast()
        self.count_as_waiting(start)
        self._watch.expect(ddp.count_collectives(self._model) - count)

    def _is_settled(self, step: _Step) -> bool:
        is_taken = step.call is None or step.call.taken_round is not None
        return is_taken and _is_complete(step) and self._device.has_reached(step.done[-1])

    def _write_steps(self, is_due: Callable[[_Step], bool]) -> None:
        try:
            while self._is_open and self._unwritten and is_due(self._unwritten[0]):
                step = self._unwritten.popleft()
                if self._next_number >= ddp.WARMUP_STEPS:
                    self._write_step(step)
                self._next_number += 1
                self._previous_end = step.done[-1]
        except OSError as error:  # A full disk must not end the training.
            self._is_open = False
            warnings.warn(f"the recording stops at step {self._next_number}: {error}")

    def _write_step(self, step: _Step) -> None:
        between = self._device.seconds_between
        own_s = between(self._previous_end, step.ready[-1]) - sum(between(*w) for w in step.waits)
        wait_s = between(self._previous_end, step.done[-1]) - own_s
        own_round = taken = self._next_number
        if step.call:
            own_round = step.call.round + ddp.WARMUP_STEPS
            taken = LEFT_OVER if step.call.taken_round is None else step.call.taken_round
            taken += ddp.WARMUP_STEPS if taken >= 0 else 0
        first_bucket_s = max(own_s - between(step.ready[0], step.ready[-1]), 0)
        self._writer.write_step(self._next_number, own_s, wait_s, own_round, taken, first_bucket_s)
        if self._is_first_rank and len(self._leads) < _BUCKET_SAMPLES and own_s > 0:
            self._leads.append([between(mark, step.ready[-1]) / own_s for mark in step.ready])
            if len(self._leads) & (len(self._leads) - 1) == 0:  # after 1, 2, 4, ... steps
                self._write_summary(step.sizes)

    def _write_summary(self, sizes: list[int]) -> None:
        leads = [statistics.median(samples) for samples in zip(*self._leads)]
        self._writer.write_buckets(sizes, [1 - lead / leads[0] if lead else 1 for lead in leads])
        self._writer.write_manifest({**self._manifest, "gradient_bytes": sum(sizes),
                                     "backward_share": round(min(leads[0], 1), 4),
                                     "other_collectives": self._watch.has_warned})

    def _finish(self) -> None:
        self._write_steps(_is_complete)
        self._is_open = False
        self._writer.close()


def _is_complete(step: _Step) -> bool:
    return len(step.done) == len(step.ready)


def _size_in_bytes(tensor: torch.Tensor) -> int:
    values = tensor._values() if tensor.is_sparse else tensor
    return values.numel() * values.element_size()
