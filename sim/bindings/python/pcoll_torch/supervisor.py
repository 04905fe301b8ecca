"""Ends the rounds of a rank: after a timeout, an error, a departure of any rank, or close().

On a GPU the training loop receives a sum as soon as its round is launched, and may then block
anywhere, such as in loss.item(). A thread therefore waits for that round in the loop's place. The
same thread aborts a round that cannot complete. An abort lets the device go on with an incomplete
sum, so the thread warns first, and the loop's next call raises.
"""
import threading
import time
import warnings
from typing import Callable, Optional

from . import culprit, transport
from .culprit import Activity, Cause, RollCall, Verdict
from .data_group import DataGroup
from .gate import Gate, Signal

# A rank that has gone without a word may have completed the round that is still running here.
_TIME_AFTER_CRASH_S = 3
_INCOMPLETE_SUM = ("The device has gone on with an incomplete sum in the last step, so do not save "
                   "or use the weights; resume from an earlier checkpoint.")


class Supervisor:
    """Counts the rounds and knows whether they can go on. Creating it is collective.

    The caller must hold `changed`, except in start(), fail() and close().
    """

    def __init__(self, name: str, gate: Gate, group: DataGroup, rank_names: list[str],
                 is_timeout_per_step: bool, on_signal: Callable[[Signal], None]) -> None:
        lock = threading.RLock()
        self.changed = threading.Condition(lock)
        self.started = self.completed = 0
        self.error: Optional[Exception] = None
        self._alarm = threading.Condition(lock)  # Unlike `changed`, it is quiet in a normal step.
        self._rank, self._ranks, self._rank_names = gate.rank, gate.ranks, rank_names
        self._group, self._is_timeout_per_step = group, is_timeout_per_step
        self._on_gate_signal = on_signal

        self._activity = Activity(False, time.monotonic())
        self._roll_call: Optional[RollCall] = None
        self._verdict: Optional[Verdict] = None
        self._possible_rounds: Optional[int] = None  # Later ones lack the rank that has left.
        self._guarded: Optional[tuple[int, float]] = None  # a round and its timeout
        self._unreported: Optional[RuntimeError] = None  # the failure of a guarded round
        self._is_leaving = self._is_aborting = False
        self._has_left = threading.Event()
        self._signals = transport.Signals(name, gate, self._on_signal, self._on_verdict)

    def start(self) -> None:
        self._signals.start()
        self._thread = transport.start_thread(self._supervise)

    def send(self, peer: int, signal: Signal) -> None:
        if self._verdict is None and self.error is None:
            self._signals.send(peer, signal)

    def complete_round(self) -> None:
        if self._is_aborting:
            raise RuntimeError("the round was aborted")
        self.completed += 1
        if self._verdict:
            self._alarm.notify()

    def fail(self, error: Exception) -> None:
        with self.changed:
            self.error = self.error or error
            self._notify()

    def has_ended(self) -> bool:
        """Whether no further round will complete."""
        if self.error or self._is_aborting:
            return True
        if self._verdict is None:
            return False
        # A rank may leave after its last round while that round is still running here.
        is_possible = self._possible_rounds is None or self.started <= self._possible_rounds
        return self._verdict.cause is not Cause.LEFT or self._is_idle() or not is_possible

    def check_running(self) -> None:
        if self.has_ended():
            raise self._explain() from self.error

    def wait(self, is_done: Callable[[], bool], timeout_s: float) -> None:
        """Wait for a round. If it fails or takes too long, raise an error that says why."""
        self._activity = Activity(True, time.monotonic())
        try:
            self._wait(is_done, timeout_s)
        finally:
            self._activity = Activity(False, time.monotonic())

    def guard(self, timeout_s: float) -> None:
        """Watch the running round, whose sum the training loop has received in advance."""
        self._guarded = (self.started, timeout_s)
        self._alarm.notify()

    def confirm(self) -> None:
        """Wait until the guarded round is complete, and raise RuntimeError if it has failed."""
        self.changed.wait_for(lambda: self._guarded is None)
        failure, self._unreported = self._unreported, None
        if failure:
            raise failure

    def close(self) -> None:
        """Tell the other ranks how many rounds this rank has completed, and end the group."""
        with self.changed:
            self._is_leaving = True
            self.fail(RuntimeError("the partial allreduce is closed"))
            reason = self._verdict or Verdict(self._rank, Cause.LEFT, self.completed)
        try:
            self._signals.close(reason)
        finally:
            self._has_left.set()
        self._thread.join(transport.SHUTDOWN_TIMEOUT_S)
        if self._thread.is_alive():
            # The shutdown waits for a peer that is gone, and may hold a lock that the abort needs.
            transport.start_thread(self._group.abort).join(transport.ABORT_TIMEOUT_S)
        self._group.disconnect()

    def _is_idle(self) -> bool:
        return self.started == self.completed

    def _notify(self) -> None:
        self.changed.notify_all()
        self._alarm.notify()

    # ---- timeouts and roll calls ----------------------------------------------------------------

    def _wait(self, is_done: Callable[[], bool], timeout_s: float) -> None:
        left_s = timeout_s
        while True:
            self.changed.wait_for(lambda: is_done() or self.has_ended(), left_s)
            if is_done():
                return
            if self._verdict or self._is_leaving:
                raise self._explain() from self.error
            answers = self._call_roll(is_done)
            if is_done() or self._verdict:
                continue
            left_s = timeout_s - answers.standstill_s()
            if not (self._is_timeout_per_step and left_s > 0 and answers.is_complete()
                    and not self.error):
                raise self._announce(answers, timeout_s) from self.error

    def _call_roll(self, is_done: Callable[[], bool]) -> RollCall:
        answers = self._roll_call = RollCall(self._activity.to_answer(self._rank), self._ranks)
        self._signals.broadcast(Signal(culprit.CALL, self._rank, 0))
        self.changed.wait_for(lambda: answers.is_complete() or self._verdict or is_done(),
                              culprit.ANSWER_TIME_S)
        return answers

    def _announce(self, answers: RollCall, timeout_s: float) -> RuntimeError:
        if self.error and answers.is_complete() and answers.standstill_s() < timeout_s / 2:
            return self._explain()  # This was no timeout.
        verdict = answers.judge()
        self._signals.broadcast(verdict.to_signal())
        self._on_verdict(verdict)
        prefix = ("a round has failed" if self.error else
                  f"no round has completed for {timeout_s:g} s (timeout_s)")
        return RuntimeError(f"pcoll_torch: {prefix}: {verdict.describe(self._rank_names)}")

    def _explain(self) -> RuntimeError:
        if self._verdict is None:
            return RuntimeError(f"pcoll_torch: a round has failed: {self.error}")
        prefix = "" if self._verdict.cause is Cause.LEFT else "the job has failed: "
        return RuntimeError(f"pcoll_torch: {prefix}{self._verdict.describe(self._rank_names)}")

    def _on_signal(self, signal: Signal) -> None:
        with self.changed:
            if signal.kind >= 0:
                self._on_gate_signal(signal)
            elif signal.kind == culprit.CALL:
                self._signals.send(signal.round, self._activity.to_answer(self._rank))
            elif signal.kind == culprit.VERDICT:
                self._on_verdict(Verdict(signal.round, Cause(signal.value)))
            elif self._roll_call:
                self._roll_call.note(signal)
                self.changed.notify_all()

    def _on_verdict(self, verdict: Verdict) -> None:
        with self.changed:
            self._verdict = self._verdict or verdict
            if self._verdict.rounds != culprit.UNKNOWN_ROUNDS:
                self._possible_rounds = self._verdict.rounds
            self._notify()

    # ---- the supervising thread -----------------------------------------------------------------

    def _supervise(self) -> None:
        with self.changed:
            failure = self._wait_for_end()
            self._is_aborting = not self._is_idle()
            if self._guarded and self._guarded[0] > self.completed:
                self._unreported = RuntimeError(f"{failure or self._explain()}. {_INCOMPLETE_SUM}")
                self._unreported.__cause__ = self.error
            message = self._unreported and str(self._unreported)
            self._guarded = None
            self.changed.notify_all()
        try:
            if message:
                warnings.warn(message, RuntimeWarning)
        finally:  # A filter may turn the warning into an exception.
            self._end_group()

    def _wait_for_end(self) -> Optional[RuntimeError]:
        while not (self._is_leaving or (self._verdict and self.has_ended())):
            if self._may_hang_after_crash():
                self.changed.wait_for(self.has_ended, _TIME_AFTER_CRASH_S)
                self._possible_rounds = 0
            elif self._guarded:
                try:
                    self._wait_for_guarded(*self._guarded)
                except RuntimeError as failure:
                    return failure
            else:
                self._alarm.wait()
        return None

    def _wait_for_guarded(self, count: int, timeout_s: float) -> None:
        self.wait(lambda: self.completed >= count or self._may_hang_after_crash(), timeout_s)
        if self.completed >= count:
            self._guarded = None
            self.changed.notify_all()

    def _may_hang_after_crash(self) -> bool:
        """NCCL waits for a dead peer within a host, and gloo does in the middle of a message."""
        return self._verdict is not None and self._possible_rounds is None and not self.has_ended()

    def _end_group(self) -> None:
        """This does not wait for close(), because NCCL's shutdown may need all ranks of a host."""
        if self._is_leaving:
            self._has_left.wait()  # The other ranks must learn the reason before a round fails.
        if self._is_aborting:
            self._group.abort()
        else:
            self._group.shut_down()
