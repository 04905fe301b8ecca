"""Partial allreduces with in-order results: the gate starts rounds, torch.distributed sums.

The training loop calls begin_step(), add_bucket() for each bucket, and finish_step(). A helper
thread runs the rounds, even while the loop is elsewhere. As in the simulator, the first bucket
decides which round takes a gradient, and that round reduces each bucket as soon as it is ready.

A gradient that is on time is reduced in the caller's tensors. Only a late one is copied.

On a GPU the loop receives a sum once its round is launched, with its stream ordered after that
round, so the host runs ahead as under DDP. The loop's next call confirms that the round succeeded.
"""
import collections
import time
from dataclasses import dataclass, field
from typing import Iterator, NamedTuple, Optional

import torch

from . import descriptors, transport
from .adapters.job import Buckets
from .data_group import DataGroup, Work
from .devices import Device, Mark
from .gate import TIMER, Deposit, Gate, Signal
from .recording import DROPPED, Call
from .supervisor import Supervisor

_MAX_SPARE = 2
_GROUPS = 3  # Each has a connection to every other rank, and a few descriptors of its own.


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
    pending_until: Optional[Mark] = None  # the end of a round that the device is still running


class Rounds:
    """The rounds of one rank. Creating it is collective among the ranks of the gate.

    Those ranks may be a part of the job. `rank_names` says how messages name each of them.
    """

    def __init__(self, gate: Gate, device: Device, name: str, backend: str, patience: Patience,
                 rank_names: list[str]) -> None:
        self.layout: list[tuple[int, torch.dtype]] = []  # Set this before any round can start.
        self.next_step = 0
        self.max_queued = 0
        self._gate, self._device, self._timeout_s = gate, device, patience.timeout_s

        # The step in progress, which only the training loop uses.
        self._filling: Optional[_Contribution] = None
        self._earlier: Optional[Buckets] = None  # late gradients to be added to this step's
        self._in_use: list[Buckets] = []  # tensors that are free once the next step begins

        self._pending: Optional[_Contribution] = None
        self._sums: collections.deque[_Contribution] = collections.deque()
        self._spare: list[Buckets] = []
        self._timer: Optional[tuple[float, Signal]] = None

        self._descriptors = descriptors.Reservation(_GROUPS * (gate.ranks + 4))
        # The other two groups wait longer, so a failure to connect must show in this one.
        probe = transport.create_group(f"{name}/probe", "gloo", self._timeout_s, gate)
        steps = gate.max_lag + 2 if patience.is_per_step else 1
        self._group = DataGroup(f"{name}/data", backend, steps * self._timeout_s, gate)
        self._supervisor = Supervisor(f"{name}/signals", gate, self._group, rank_names,
                                      patience.is_per_step, self._on_signal)
        del probe
        # This guards the gate, the supervisor, and the members from _pending to _timer.
        self._changed = self._supervisor.changed
        self._supervisor.start()
        self._helper = transport.start_thread(self._run_rounds)

    # ---- the training loop ----------------------------------------------------------------------

    def begin_step(self) -> Call:
        """Announce a gradient whose first bucket is ready once the current stream is idle.

        All uses of the previous step's sum must be ordered before the end of that stream.
        """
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
        """Return this round's sum, for use on the current stream until the next step begins."""
        self._filling = self._earlier = None
        return self._next_sum(may_run_ahead=True).buckets

    def rest(self) -> Iterator[Buckets]:
        """Yield the sum of each further round, until all ranks rest and no gradient is left."""
        with self._changed:
            self._supervisor.confirm()
            self._gate.pause()
            self._send_due_signals()
        while True:
            self._recycle()
            with self._changed:
                self.next_step += 1
                self._changed.notify_all()
            result = self._next_sum(may_run_ahead=False)
            if result.buckets:
                yield result.buckets
            if result.is_closing:
                return

    def count_ranks(self, condition: bool) -> int:
        """Count the ranks on which `condition` holds. Collective; no round may run beside it."""
        with self._changed:
            self._supervisor.check_running()
        count = torch.tensor([int(condition)], device=self._device.torch_device)
        work = self._group.allreduce(count)
        work.wait()
        total = int(count)
        self._group.check([work])
        return total

    def close(self) -> None:
        """Leave. Ranks that are behind already hold every sum that this rank has received.

        On a GPU this waits for the last step's round. If that round has failed and no other call
        has reported it, this raises RuntimeError after it has released everything.
        """
        try:
            with self._changed:
                self._supervisor.confirm()
        finally:
            self._supervisor.close()
            self._helper.join(transport.SHUTDOWN_TIMEOUT_S)
            if not self._helper.is_alive():
                self._pending = None
                self._sums.clear()
                self._spare.clear()
                self._group.release()
            self._descriptors.release()

    def is_running(self) -> bool:
        """After close(): whether a round could not be aborted, and may still block the device."""
        return self._helper.is_alive()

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

        if self._supervisor.started > call.round:
            buckets = previous.buckets if previous else self._allocate()
            self._pending = _Contribution(buckets, calls=calls)
        else:
            self._pending = _Contribution([], is_borrowed=True, calls=calls)
            if previous:
                self._in_use.append(previous.buckets)
        self._filling = self._pending

    def _next_sum(self, may_run_ahead: bool) -> _Contribution:
        def has_sum() -> bool:
            return bool(self._sums) and (self._sums[0].pending_until is None
                                         or (may_run_ahead and not self._supervisor.has_ended()))

        with self._changed:
            self._supervisor.wait(has_sum, self._timeout_s)
            result = self._sums.popleft()
            if result.pending_until is not None:
                self._device.run_after(result.pending_until)
                self._supervisor.guard(self._timeout_s)
        if result.buckets and not result.is_borrowed:
            self._in_use.append(result.buckets)
        return result

    def _allocate(self) -> Buckets:
        with self._changed:
            if self._spare:
                return self._spare.pop()
        return [torch.empty(size, dtype=dtype, device=self._device.torch_device)
                for size, dtype in self.layout]

    def _recycle(self) -> None:
        with self._changed:
            self._supervisor.confirm()
        # On a GPU this also delays the rank's arrival until its first bucket really is ready.
        self._device.synchronize()
        with self._changed:
            self._spare = (self._spare + self._in_use)[:_MAX_SPARE]
            self._in_use = []

    # ---- signals --------------------------------------------------------------------------------

    def _send_due_signals(self) -> None:
        for peer, signal in self._gate.due_signals():
            if signal.kind == TIMER:
                self._timer = (time.monotonic() + self._gate.grace_s, signal)
            elif peer == self._gate.rank:
                self._gate.receive(signal)
            else:
                self._supervisor.send(peer, signal)
        self._changed.notify_all()

    def _on_signal(self, signal: Signal) -> None:
        try:
            self._gate.receive(signal)
            self._send_due_signals()
        except RuntimeError as error:
            self._supervisor.fail(error)

    # ---- the helper thread ----------------------------------------------------------------------

    def _run_rounds(self) -> None:
        try:
            with self._device.own_stream():
                while contribution := self._wait_for_start():
                    self._publish(contribution, self._launch(contribution))
        except Exception as error:  # The training loop raises it.
            self._supervisor.fail(error)
            self._group.drain()  # close() keeps the group for as long as this thread is alive.

    def _wait_for_start(self) -> Optional[_Contribution]:
        with self._changed:
            while not self._supervisor.has_ended():
                # The rule bounds the queue of a rank that trains. This bounds it in rest() too.
                has_room = self._supervisor.started - self.next_step < self._gate.max_lag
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
            call.taken_round = self._supervisor.started
        self._supervisor.started += 1
        self.max_queued = max(self.max_queued, self._supervisor.started - self.next_step)
        return contribution

    def _launch(self, contribution: _Contribution) -> list[Work]:
        """Order the helper's stream after the round. Only NCCL returns before it is complete."""
        # An empty closing round gives no sum, because even zeros move an optimizer with momentum.
        if contribution.is_closing and self.count_ranks(bool(contribution.calls)) == 0:
            return []
        if not contribution.calls:
            contribution.buckets = self._allocate()
        works = [self._group.allreduce(self._wait_for_bucket(contribution, index))
                 for index in range(len(self.layout))]
        for work in works:
            work.wait()
        return works

    def _wait_for_bucket(self, contribution: _Contribution, index: int) -> torch.Tensor:
        if not contribution.calls:
            return contribution.buckets[index].zero_()
        with self._changed:
            self._changed.wait_for(lambda: len(contribution.ready) > index
                                   or self._supervisor.has_ended())
            if self._supervisor.has_ended():
                raise RuntimeError("the round was abandoned")
        self._device.run_after(contribution.ready[index])
        return contribution.buckets[index]

    def _publish(self, contribution: _Contribution, works: list[Work]) -> None:
        end = self._device.mark()
        is_running = not self._device.has_reached(end)
        if is_running:
            with self._changed:
                contribution.pending_until = end
                self._sums.append(contribution)
                self._changed.notify_all()
            self._device.synchronize()
        self._group.check(works)
        with self._changed:
            self._supervisor.complete_round()
            self._gate.publish()
            contribution.pending_until = None
            if not is_running:
                self._sums.append(contribution)
            self._send_due_signals()
