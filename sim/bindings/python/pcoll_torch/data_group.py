"""The private group that computes the sums, and how gloo and NCCL differ in failing and ending."""
import contextlib
import threading
from typing import Any, Iterator

import torch

from . import transport
from .adapters import nccl
from .gate import Gate

Work = Any
# At its own timeout NCCL's watchdog ends the process, so the roll call must come first.
_NCCL_EXTRA_TIME_S = 30
_NCCL_CALL_S = 3  # An abort waits this long for a call on a nonblocking communicator.


class DataGroup:
    """A group of the gate's ranks. Creating it is collective."""

    def __init__(self, name: str, backend: str, timeout_s: float, gate: Gate) -> None:
        self._is_nccl = backend == "nccl"
        self._is_aborted = False
        self._calling = threading.Lock()
        self._unchecked: list[Work] = []
        timeout_s += _NCCL_EXTRA_TIME_S if self._is_nccl else 0
        self._group = transport.create_group(name, backend, timeout_s, gate)

    def allreduce(self, tensor: torch.Tensor) -> Work:
        """Start a sum. With NCCL, wait() on the result only orders the current stream after it."""
        with self._call():
            work = self._group.allreduce([tensor])
        self._unchecked.append(work)
        return work

    def check(self, works: list[Work]) -> None:
        """Raise RuntimeError if one of these works, which the device has finished, has failed."""
        self._unchecked = []
        if self._is_nccl:  # With gloo, the first wait() has raised.
            for work in works:
                # NCCL has no is_success(). The first call fetches an error, the second raises it.
                with self._call():
                    work.is_completed()
                    work.wait()
            if self._is_aborted:  # An aborted kernel ends like any other, and sets no error.
                raise RuntimeError("the allreduce was aborted")

    def drain(self) -> None:
        """Wait for the sums of a failed round, for which release() would otherwise wait.

        When a connection closes, gloo does not fail a message that is partly sent or received.
        Its sum then lasts until the group's timeout, so the training loop must not call this.
        """
        works, self._unchecked = self._unchecked, []
        if not self._is_nccl:
            for work in works:
                with contextlib.suppress(RuntimeError):
                    work.wait()

    def shut_down(self) -> None:
        """Deliver what the peers still need of finished sums. This may wait for the peers."""
        if self._is_nccl and hasattr(self._group, "shutdown"):
            try:
                self._group.shutdown()
            except RuntimeError:
                self.abort()

    def abort(self) -> None:
        """End the running operations, whose tensors then hold incomplete sums.

        With NCCL this can block, so the training loop must not call it. NCCL's guide ("Fault
        Tolerance") forbids an abort while another thread is inside an NCCL call.
        """
        if self._is_aborted:
            return
        self._is_aborted, group = True, self._group
        # With a nonblocking communicator, a call that lasts is only PyTorch polling for its end.
        if self._is_nccl and self._calling.acquire(
                timeout=_NCCL_CALL_S if nccl.is_nonblocking() else -1):
            self._calling.release()
        transport.abort_group(group)

    def disconnect(self) -> None:
        """Close gloo's connections, so that a peer that still uses them fails at once."""
        if not self._is_nccl:
            self.abort()

    def release(self) -> None:
        """Free the group's threads and descriptors. No other thread may be starting a sum."""
        groups, self._group = [self._group], None
        if self._is_nccl:  # Its destructor aborts a communicator that has not been shut down.
            transport.start_thread(groups.clear).join(transport.ABORT_TIMEOUT_S)

    @contextlib.contextmanager
    def _call(self) -> Iterator[None]:
        with self._calling:
            if self._is_nccl and self._is_aborted:
                raise RuntimeError("the allreduce was aborted")
            yield
