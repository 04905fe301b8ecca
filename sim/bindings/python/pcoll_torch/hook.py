"""A communication hook that does not wait for stragglers."""
import contextlib
import functools
import secrets
import sys
import warnings
import zlib
from typing import Iterator, NamedTuple, Optional

import torch
from torch.futures import Future

from . import devices, hosts, preconditions
from .adapters import c10d
from .adapters.job import WARMUP_STEPS, Bucket, Job
from .adapters.trainer import Loop
from .collectives import Collectives
from .discards import DiscardWatch
from .exits import at_exit
from .files import PathLike
from .gate import Gate
from .recorder import Recorder
from .recording import Call
from .rounds import Patience, Rounds

# With Python's default of 5 ms, each hop of a round waits that long for a busy rank's GIL.
_SWITCH_INTERVAL_S = 0.0005


class Request(NamedTuple):
    """The arguments of attach()."""

    rule: str
    record: Optional[PathLike]
    backend: Optional[str]
    timeout_s: Optional[float]


def start_rule(request: Request, job: Job, loop: Loop) -> "PartialAllreduce":
    """Check the job, connect its ranks and register the hook. This is collective."""
    rule, record, backend, timeout_s = request
    job.check_partial()
    assert job.replicas
    gate = Gate(rule, job.replicas.rank(), job.replicas.size(), WARMUP_STEPS)
    backend = preconditions.choose_backend(job, backend)
    if gate.max_lag > 0 and backend != "nccl":  # A broadcast can deadlock with a round on NCCL.
        job.defer_collectives()
    preconditions.check_job(job, gate, backend)
    device = devices.select({each.device for each in job.parameters()})
    if len(set(job.team.gather(zlib.crc32(f"{rule} {backend} {record is None}".encode())))) > 1:
        raise ValueError("the ranks passed different arguments to attach(); give all of them the "
                         "same rule, backend and record")
    preconditions.warn_about_job(job, gate, rule, backend)

    where = hosts.gather(job.team)
    hosts.check_reachable(where)
    patience = Patience(timeout_s or c10d.timeout_s(*job.team), is_per_step=timeout_s is None)
    members = c10d.members(job.replicas)
    name = f"pcoll-{job.team.gather(secrets.randbits(63))[members[0]]}"
    with contextlib.ExitStack() as on_error:
        on_error.callback(job.changes.restore)
        collectives = Collectives(job, loop)
        recorder = None
        if record is not None:
            recorder = Recorder(job, device, collectives, record,
                                {"rule": rule, "backend": backend, "trainer": loop.trainer})
            on_error.callback(recorder.close)
        rounds = Rounds(gate, device, name, backend, patience,
                        [f"rank {rank} on {where[rank].name}" for rank in members])
        on_error.callback(rounds.close)
        watch = preconditions.LoopWatch(job.team.rank == 0, gate, backend)
        partial = PartialAllreduce(job, device, gate, rounds, collectives, watch, recorder)
        on_error.pop_all()
    return partial


class PartialAllreduce:
    """The handle that attach() returns. A loop with equal steps on all ranks can ignore it."""

    def __init__(self, job: Job, device: devices.Device, gate: Gate, rounds: Rounds,
                 collectives: Collectives, watch: preconditions.LoopWatch,
                 recorder: Optional[Recorder]) -> None:
        self._job, self._device, self._gate, self._rounds = job, device, gate, rounds
        self._collectives, self._watch, self._recorder = collectives, watch, recorder
        self._discards = DiscardWatch(job) if gate.max_lag > 0 else None
        self._warmup_left = WARMUP_STEPS
        self._futures: list[Future[torch.Tensor]] = []
        self._held: list[torch.Tensor] = []  # buckets that are ready but not yet contributed
        self._call: Optional[Call] = None
        self._is_resting = self._is_closed = False
        self._follows_full_round = True
        self._is_period_missing = gate.max_lag > 0 and gate.sync_period == 0
        job.register_hook(self._on_bucket, collectives, is_partial=True)
        job.changes.on_restore(functools.partial(sys.setswitchinterval, sys.getswitchinterval()))
        sys.setswitchinterval(min(sys.getswitchinterval(), _SWITCH_INTERVAL_S))
        self._leave_once = at_exit(self._leave)

    @property
    def waited_for_all(self) -> bool:
        """Whether the rule made the last step wait for all ranks; all agree on these steps.

        A collective of your own, for logging or a checkpoint, costs no waiting after such a step.
        """
        if self._is_period_missing:
            self._is_period_missing = False
            warnings.warn(f"waited_for_all is never true after the first {WARMUP_STEPS} steps, "
                          "because the rule has no sync_period, so the code that it guards will "
                          "not run; add a setting such as sync_period=32", stacklevel=2)
        return self._has_waited_for_all()

    @property
    def max_queued(self) -> int:
        """The largest number of sums that this rank has held for steps it had not reached."""
        return self._rounds.max_queued

    def rest(self) -> Iterator[None]:
        """Apply the other ranks' remaining steps and all late gradients. Call this on all ranks:

            for _ in partial.rest():
                optimizer.step()

        Each iteration sets the parameters' `grad`. The body must do everything that the training
        loop does after backward(). Afterwards all ranks have equal weights and can train on.
        """
        self._check_usable()
        if self._warmup_left:
            self._job.rest_in_warmup()
            self._check_even_warmup(is_resting=True)
            return iter(())
        if cause := self._job.find_own_collective():  # attach() allows these under sync.
            warnings.warn(f"rest() will hang if the inputs are uneven: {cause}", stacklevel=2)
        self._is_resting = True
        return self._apply_remaining_sums()

    def close(self) -> None:
        """Stop the threads, complete the recording, and let the model wait for all ranks again.

        This also happens at exit. On a GPU it raises RuntimeError if the last round has failed.
        """
        try:
            self._leave_once()
        finally:
            self._job.changes.restore()

    def _leave(self) -> None:
        self._is_closed = True
        try:
            self._rounds.close()
        finally:
            if self._recorder:
                if self._rounds.is_running():
                    self._recorder.drop_running_steps()
                self._recorder.stop()

    def _has_waited_for_all(self) -> bool:
        return self._call is None or self._gate.waits_for_all(self._call.round)

    def _apply_remaining_sums(self) -> Iterator[None]:
        if self._discards:
            self._discards.forget()
        with self._collectives.for_gradient():
            yield from self._job.apply_sums(self._rounds.rest())
        self._is_resting, self._call = False, None

    def _check_usable(self) -> None:
        if self._is_closed:
            raise RuntimeError("the partial allreduce is closed, or an earlier step has failed")
        if self._is_resting:
            raise RuntimeError("rest() was not iterated to its end; write "
                               "`for _ in partial.rest(): optimizer.step()`")
        if self._job.uses_join():
            raise RuntimeError("Join does not work with a partial allreduce; for uneven inputs "
                               "end with `for _ in partial.rest(): optimizer.step()`")

    def _check_even_warmup(self, is_resting: bool) -> None:
        if self._rounds.count_ranks(is_resting) not in (0, self._gate.ranks):
            raise RuntimeError(f"every rank must make the first {WARMUP_STEPS} steps, in which "
                               "DDP arranges its buckets, but only some ranks have called rest()")

    def _on_bucket(self, bucket: Bucket) -> Future[torch.Tensor]:
        try:
            self._check_usable()
            if bucket.index() == 0:
                self._check_loop()
            reduce = self._warm_up if self._warmup_left else self._reduce
            with self._collectives.reducing():
                future = (self._recorder.time_bucket(bucket, reduce) if self._recorder
                          else reduce(bucket))
            if bucket.is_last():
                self._end_step()
            return future
        except BaseException:
            self._leave_once()  # The other ranks must learn of it even if the loop catches it.
            raise

    def _check_loop(self) -> None:
        self._follows_full_round = self._has_waited_for_all()
        if self._discards:
            self._discards.check()

    def _end_step(self) -> None:
        calls = self._collectives.end_step()
        self._watch.check_step(calls, self._follows_full_round)
        if self._recorder:
            self._recorder.end_step(self._call, calls.joining)

    def _warm_up(self, bucket: Bucket) -> Future[torch.Tensor]:
        """Run a plain allreduce and learn the layout of the buckets."""
        if bucket.index() == 0:
            self._check_even_warmup(is_resting=False)
            self._rounds.layout = []
        self._rounds.layout.append((bucket.buffer().numel(), bucket.buffer().dtype))
        self._job.learn_bucket(bucket)
        self._warmup_left -= bucket.is_last()
        return self._job.allreduce(bucket)

    def _reduce(self, bucket: Bucket) -> Future[torch.Tensor]:
        buffer, index = bucket.buffer().detach(), bucket.index()
        if (index != len(self._futures)
                or self._rounds.layout[index] != (buffer.numel(), buffer.dtype)):
            raise RuntimeError("DDP has changed its buckets, or a backward pass was interrupted")
        self._held.append(buffer)
        if bucket.is_last() or not self._gate.holds_buckets:
            if len(self._held) == index + 1:
                self._call = self._rounds.begin_step()
            for held in self._held:
                self._rounds.add_bucket(held)
            self._held = []
        future = self._device.future()
        self._futures.append(future)
        if bucket.is_last():
            # DDP would wait next anyway. Waiting here lets errors and Ctrl-C reach backward().
            sums = self._rounds.finish_step()
            if self._discards:
                self._discards.note_sum(sums)
            for waiting, result in zip(self._futures, sums):
                waiting.set_result(result)
            self._futures = []
        return future
