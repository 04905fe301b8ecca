"""Private process groups, control messages between ranks, and the news that a rank has left.

The groups do not come from new_group(), because the first rank to call destroy_process_group()
would then end them for the ranks that are still behind.
"""
import contextlib
import queue
import threading
from datetime import timedelta
from typing import Any, Callable

import torch

from .adapters import nccl
from .adapters.c10d import default_store, dist
from .culprit import Cause, Verdict
from .gate import Gate, Signal
from .hosts import INTERFACE_HINT

_SIGNAL_TAG, _DEPARTURE_TAG, _UNUSED_TAG = range(3)
_STOP = Signal(-1, 0, 0)
_IDLE_TIMEOUT_S = 365 * 86400  # No signal arrives during an evaluation, however long it takes.
SHUTDOWN_TIMEOUT_S = 10
ABORT_TIMEOUT_S = 2
_SHUTDOWN_WITH_SILENT_RANK_S = 1


def create_group(name: str, backend: str, timeout_s: float, gate: Gate) -> Any:
    """Create a group of the gate's ranks. This is collective, and `name` must be new to the job."""
    store = dist.PrefixStore(name, default_store())
    timeout = timedelta(seconds=min(timeout_s, _IDLE_TIMEOUT_S))
    if backend == "nccl":
        return nccl.create_group(store, gate.rank, gate.ranks, timeout)
    try:
        return dist.ProcessGroupGloo(store, gate.rank, gate.ranks, timeout)
    except RuntimeError as error:
        raise RuntimeError("pcoll_torch: gloo cannot connect the ranks; if all of them are alive, "
                           f"{INTERFACE_HINT}") from error


def abort_group(group: Any) -> None:
    """Make the group's pending operations fail, on this rank and on its peers."""
    with contextlib.suppress(RuntimeError):
        if isinstance(group, dist.ProcessGroupGloo):
            # Gloo cannot cancel an operation, but it closes all connections when one times out.
            group.recv_anysource(_message(0), _UNUSED_TAG).wait(timedelta(milliseconds=1))
        elif hasattr(group, "abort"):
            group.abort()


def start_thread(body: Callable[[], None]) -> threading.Thread:
    thread = threading.Thread(target=body, name=f"pcoll{body.__name__}", daemon=True)
    thread.start()
    return thread


def _message(*values: int) -> list[torch.Tensor]:
    return [torch.tensor(values, dtype=torch.int64, device="cpu")]


def _shutdown_timeout_s(reason: Verdict) -> float:
    is_ring_broken = reason.cause in (Cause.SILENT, Cause.ISOLATED)
    return _SHUTDOWN_WITH_SILENT_RANK_S if is_ring_broken else SHUTDOWN_TIMEOUT_S


class Signals:
    """Delivers signals to `on_signal` until a rank leaves, and then calls `on_departure`.

    A receive from any source does not notice a closed connection. Each rank therefore also
    watches its predecessor in a ring, and a departure or crash is passed on around that ring.
    This also releases the threads: one that returned from gloo while the interpreter is shutting
    down would abort the process.
    """

    def __init__(self, name: str, gate: Gate, on_signal: Callable[[Signal], None],
                 on_departure: Callable[[Verdict], None]) -> None:
        self._group = create_group(name, "gloo", _IDLE_TIMEOUT_S, gate)
        self._rank: int = self._group.rank()
        self._ranks: int = self._group.size()
        self._on_signal, self._on_departure = on_signal, on_departure
        self._sends: queue.SimpleQueue[Any] = queue.SimpleQueue()
        self._announcement = threading.Lock()
        self._has_announced = False
        self._threads: list[threading.Thread] = []

    def start(self) -> None:
        if self._ranks > 1:
            self._threads = [start_thread(body)
                             for body in (self._watch, self._finish_sends, self._listen)]

    def send(self, peer: int, signal: Signal) -> None:
        """Send without blocking. Signals to one peer arrive in order."""
        with contextlib.suppress(RuntimeError):  # The ring reports a peer that has left.
            self._sends.put(self._group.send(_message(*signal), peer, _SIGNAL_TAG))

    def broadcast(self, signal: Signal) -> None:
        for peer in range(self._ranks):
            if peer != self._rank:
                self.send(peer, signal)

    def close(self, reason: Verdict) -> None:
        """Leave. This waits for the other ranks' threads, but not for their training loops."""
        if self._threads:
            watcher, sender, listener = self._threads
            self._announce(reason)
            watcher.join(_shutdown_timeout_s(reason))
            abort_group(self._group)
            self._sends.put(None)
            watcher.join(SHUTDOWN_TIMEOUT_S)
            sender.join(SHUTDOWN_TIMEOUT_S)
            listener.join(1)  # After a crash of the predecessor it never wakes, which is harmless.
        if not any(thread.is_alive() for thread in self._threads):
            self._group = None

    def _listen(self) -> None:
        message = _message(*_STOP)
        while True:
            try:
                self._group.recv_anysource(message, _SIGNAL_TAG).wait()
            except RuntimeError:
                abort_group(self._group)  # This wakes the watcher.
                return
            signal = Signal(*message[0].tolist())
            if signal == _STOP:
                return
            self._on_signal(signal)

    def _finish_sends(self) -> None:
        """Keep each message alive until gloo has sent it."""
        while (work := self._sends.get()) is not None:
            with contextlib.suppress(RuntimeError):
                work.wait()

    def _watch(self) -> None:
        predecessor = (self._rank - 1) % self._ranks
        message = _message(*Verdict(predecessor, Cause.LEFT))
        with contextlib.suppress(RuntimeError):
            self._group.recv(message, predecessor, _DEPARTURE_TAG).wait()
        rank, cause, rounds = message[0].tolist()
        reason = Verdict(rank, Cause(cause), rounds)
        self._on_departure(reason)
        self._announce(reason)

    def _announce(self, reason: Verdict) -> None:
        successor = (self._rank + 1) % self._ranks
        timeout = timedelta(seconds=_shutdown_timeout_s(reason))
        with self._announcement, contextlib.suppress(RuntimeError):
            if not self._has_announced:
                self._has_announced = True
                self._group.send(_message(*_STOP), successor, _SIGNAL_TAG).wait(timeout)
                self._group.send(_message(*reason), successor, _DEPARTURE_TAG).wait(timeout)
