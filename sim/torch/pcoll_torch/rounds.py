"""Partial allreduces with in-order results: the gate starts rounds, torch.distributed sums.

The training loop calls begin_step(), add_bucket() for each bucket, and finish_step(). A helper
thread runs the rounds, even while the loop is elsewhere. As in the simulator, the first bucket
decides which round takes a gradient, and that round reduces each bucket as soon as it is ready.

A gradient that is on time is reduced in the caller's tensors. Only a late one is copied.
"""
import collections
import threading
import time
from dataclasses import dataclass, field
from typing import Iterator, NamedTuple, Optional

import torch

from . import culprit, transport
from .culprit import Activity, Cause, RollCall, Verdict
from .devices import Device, Mark
from .gate import TIMER, Deposit, Gate, Signal
from .recording import DROPPED, Call

Buckets = list[torch.Tensor]
_MAX_SPARE = 2


class Patience(NamedTuple):
    """How long a step waits for its round."""

    timeout_s: float
    # The limit applies to each step of the slowest rank, which may be many steps behind.
    is_per_step: bool


@dataclass
class _Contribution:
    """This rank's part of a round, which the allreduce turns into the round's sum."""

    buckets: Buckets
    is_borrowed: bool = False  # The tensors belong to the caller of add_bucket().
    calls: list[Call] = field(default_factory=list)
    ready: list[Mark] = field(default_factory=list)  # one mark per bucket that is filled
    is_closing: bool = False


class Rounds:
    """The rounds of one rank. Creating it is collective among the ranks of the gate.

    Those ranks may be a part of the job. `rank_names` says how messages name each of them.
    """

    def __init__(self, gate: Gate, device: Device, name: str, backend: str, patience: Patience,
                 rank_names: list[str]) -> None:
        self.layout: list[tuple[int, torch.dtype]] = []  # Set this before any round can start.
        self.next_step = 0
        self.max_queued = 0
        self._gate, self._device, self._rank_names = gate, device, rank_names
        self._timeout_s, self._is_timeout_per_step = patience

        # The step in progress, which only the training loop uses.
        self._filling: Optional[_Contribution] = None
        self._earlier: Optional[Buckets] = None  # late gradients to be added to this step's
        self._in_use: list[Buckets] = []  # tensors that are free once the next step begins

        self._changed = threading.Condition()  # guards the gate and everything below
        self._pending: Optional[_Contribution] = None
        self._sums: collections.deque[_Contribution] = collections.deque()
        self._spare: list[Buckets] = []
        self._timer: Optional[tuple[float, Signal]] = None
        self._started = self._completed = 0
        self._activity = Activity(False, time.monotonic())
        self._roll_call: Optional[RollCall] = None
        self._verdict: Optional[Verdict] = None
        self._error: Optional[Exception] = None

        # The other two groups wait longer, so a failure to connect must show in this one.
        probe = transport.create_group(f"{name}/probe", "gloo", self._timeout_s, gate)
        steps = gate.max_lag + 2 if self._is_timeout_per_step else 1
        self._group = transport.create_group(f"{name}/data", backend, steps * self._timeout_s, gate)
        self._signals = transport.Signals(f"{name}/signals", gate, self._on_signal,
                                          self._on_verdict)
        del probe
        self._signals.start()
        self._helper = transport.start_thread(self._run_rounds)

    # ---- the training loop ----------------------------------------------------------------------

    def begin_step(self) -> Call:
        """Announce a gradient whose first bucket is ready."""
        self._recycle()
        with self._changed:
            call = Call(self.next_step)
            self.next_step += 1
            self._deposit(call, self._gate.call(call.round))
            self._send_due_signals()
        return call

    def add_bucket(self, bucket: torch.Tensor) -> None:
        """Contribute the next bucket, divided by the number of ranks. It may be overwritten."""
        target = self._filling
        if target is None:
            return
        index, scale = len(target.ready), 1 / self._gate.ranks
        if target.is_borrowed:
            target.buckets.append(bucket)
        if self._earlier is None:
            torch.mul(bucket, scale, out=target.buckets[index])
        else:
            torch.add(self._earlier[index], bucket, alpha=scale, out=target.buckets[index])
        with self._changed:
            target.ready.append(self._device.mark())
            self._changed.notify_all()

    def finish_step(self) -> Buckets:
        """Wait for the sum of this step's round, which is valid until the next step begins."""
        self._filling = self._earlier = None
        return self._next_sum().buckets

    def rest(self) -> Iterator[Buckets]:
        """Yield the sum of each further round, until all ranks rest and no gradient is left."""
        with self._changed:
            self._gate.pause()
            self._send_due_signals()
        while True:
            self._recycle()
            with self._changed:
                self.next_step += 1
                self._changed.notify_all()
            result = self._next_sum()
            if result.buckets:
                yield result.buckets
            if result.is_closing:
                return

    def count_ranks(self, condition: bool) -> int:
        """Count the ranks on which `condition` holds. Collective; no round may run beside it."""
        count = torch.tensor([int(condition)], device=self._device.torch_device)
        self._group.allreduce([count]).wait()
        return int(count)

    def close(self) -> None:
        """Leave. Ranks that are behind already hold every sum that this rank has received."""
        self._fail(RuntimeError("the partial allreduce is closed"))
        self._signals.close(self._verdict or Verdict(self._gate.rank, Cause.LEFT))
        transport.abort_group(self._group)
        self._helper.join(transport.SHUTDOWN_TIMEOUT_S)
        if not self._helper.is_alive():
            self._group = self._pending = None
            self._sums.clear()
            self._spare.clear()

    def _deposit(self, call: Call, deposit: Deposit) -> None:
        if deposit is Deposit.DROP:
            call.taken_round = DROPPED
            return
        previous, calls = self._pending, [call]
        if previous and deposit is Deposit.ADD:
            self._earlier = previous.buckets
            calls += previous.calls
        elif previous:
            previous.calls[0].taken_round = DROPPED

        if self._started > call.round:
            buckets = previous.buckets if previous else self._allocate()
            self._pending = _Contribution(buckets, calls=calls)
        else:
            self._pending = _Contribution([], is_borrowed=True, calls=calls)
            if previous:
                self._in_use.append(previous.buckets)
        self._filling = self._pending

    def _next_sum(self) -> _Contribution:
        with self._changed:
            self._activity = Activity(True, time.monotonic())
            try:
                self._wait_for_sum()
            finally:
                self._activity = Activity(False, time.monotonic())
            result = self._sums.popleft()
        if result.buckets and not result.is_borrowed:
            self._in_use.append(result.buckets)
        return result

    def _has_ended(self) -> bool:
        if self._verdict and self._verdict.cause is not Cause.LEFT:
            return True
        # A rank may leave after its last round while that round is still running here.
        is_idle = self._started == self._completed
        return self._error is not None or (self._verdict is not None and is_idle)

    def _allocate(self) -> Buckets:
        with self._changed:
            if self._spare:
                return self._spare.pop()
        return [torch.empty(size, dtype=dtype, device=self._device.torch_device)
                for size, dtype in self.layout]

    def _recycle(self) -> None:
        # On a GPU this also delays the rank's arrival until its first bucket really is ready.
        self._device.synchronize()
        with self._changed:
            self._spare = (self._spare + self._in_use)[:_MAX_SPARE]
            self._in_use = []

    # ---- failures -------------------------------------------------------------------------------

    def _wait_for_sum(self) -> None:
        left_s = self._timeout_s
        while True:
            self._changed.wait_for(lambda: self._sums or self._has_ended(), left_s)
            if self._sums:
                return
            if self._verdict:
                prefix = "" if self._verdict.cause is Cause.LEFT else "the job has failed: "
                raise self._failure(prefix, self._verdict) from self._error
            answers = self._call_roll()
            if self._sums or self._verdict:
                continue
            left_s = self._timeout_s - answers.standstill_s()
            if not (self._is_timeout_per_step and left_s > 0 and answers.is_complete()
                    and not self._error):
                raise self._announce(answers) from self._error

    def _call_roll(self) -> RollCall:
        own = self._activity.to_answer(self._gate.rank)
        answers = self._roll_call = RollCall(own, self._gate.ranks)
        self._signals.broadcast(Signal(culprit.CALL, self._gate.rank, 0))
        self._changed.wait_for(lambda: answers.is_complete() or self._verdict or self._sums,
                               culprit.ANSWER_TIME_S)
        return answers

    def _announce(self, answers: RollCall) -> RuntimeError:
        if self._error and answers.is_complete() and answers.standstill_s() < self._timeout_s / 2:
            return RuntimeError(f"pcoll_torch: a round has failed: {self._error}")  # no timeout
        self._verdict = answers.judge()
        self._signals.broadcast(self._verdict.to_signal())
        return self._failure("a round has failed: " if self._error else
                             f"no round has completed for {self._timeout_s:g} s (timeout_s): ",
                             self._verdict)

    def _failure(self, prefix: str, verdict: Verdict) -> RuntimeError:
        return RuntimeError(f"pcoll_torch: {prefix}{verdict.describe(self._rank_names)}")

    def _on_roll_signal(self, signal: Signal) -> None:
        if signal.kind == culprit.CALL:
            self._signals.send(signal.round, self._activity.to_answer(self._gate.rank))
        elif signal.kind == culprit.VERDICT:
            self._on_verdict(Verdict(signal.round, Cause(signal.value)))
        elif self._roll_call:
            self._roll_call.note(signal)
            self._changed.notify_all()

    def _on_verdict(self, verdict: Verdict) -> None:
        with self._changed:
            self._verdict = self._verdict or verdict
            self._changed.notify_all()

    # ---- signals --------------------------------------------------------------------------------

    def _send_due_signals(self) -> None:
        for peer, signal in self._gate.due_signals():
            if signal.kind == TIMER:
                self._timer = (time.monotonic() + self._gate.grace_s, signal)
            elif peer == self._gate.rank:
                self._gate.receive(signal)
            elif self._verdict is None and self._error is None:
                self._signals.send(peer, signal)
        self._changed.notify_all()

    def _on_signal(self, signal: Signal) -> None:
        try:
            with self._changed:
                if signal.kind < 0:
                    self._on_roll_signal(signal)
                    return
                self._gate.receive(signal)
                self._send_due_signals()
        except RuntimeError as error:
            self._fail(error)

    def _fail(self, error: Exception) -> None:
        with self._changed:
            self._error = self._error or error
            self._changed.notify_all()

    # ---- the helper thread ----------------------------------------------------------------------

    def _run_rounds(self) -> None:
        try:
            with self._device.own_stream():
                while contribution := self._wait_for_start():
                    self._reduce(contribution)
                    self._publish(contribution)
        except Exception as error:  # The training loop raises it.
            self._fail(error)

    def _wait_for_start(self) -> Optional[_Contribution]:
        with self._changed:
            while not self._has_ended():
                # The rule bounds the queue of a rank that trains. This bounds it in rest() too.
                has_room = self._started - self.next_step < self._gate.max_lag
                if has_room and self._gate.take():
                    return self._take()
                self._wait_for_event()
        return None

    def _wait_for_event(self) -> None:
        if self._timer is None:
            self._changed.wait()
            return
        deadline, signal = self._timer
        if time.monotonic() < deadline:
            self._changed.wait(deadline - time.monotonic())
        else:
            self._timer = None
            self._on_signal(signal)

    def _take(self) -> _Contribution:
        contribution, self._pending = self._pending or _Contribution([]), None
        contribution.is_closing = self._gate.is_closing()
        for call in contribution.calls:
            call.taken_round = self._started
        self._started += 1
        self.max_queued = max(self.max_queued, self._started - self.next_step)
        return contribution

    def _reduce(self, contribution: _Contribution) -> None:
        # An empty closing round gives no sum, because even zeros move an optimizer with momentum.
        if contribution.is_closing and self.count_ranks(bool(contribution.calls)) == 0:
            return
        if not contribution.calls:
            contribution.buckets = self._allocate()
        works = [self._group.allreduce([self._wait_for_bucket(contribution, index)])
                 for index in range(len(self.layout))]
        for work in works:
            work.wait()
        self._device.synchronize()

    def _wait_for_bucket(self, contribution: _Contribution, index: int) -> torch.Tensor:
        if not contribution.calls:
            return contribution.buckets[index].zero_()
        with self._changed:
            self._changed.wait_for(lambda: len(contribution.ready) > index or self._error)
            if self._error:
                raise self._error
        self._device.run_after(contribution.ready[index])
        return contribution.buckets[index]

    def _publish(self, contribution: _Contribution) -> None:
        with self._changed:
            self._gate.publish()
            self._sums.append(contribution)
            self._completed += 1
            self._send_due_signals()
