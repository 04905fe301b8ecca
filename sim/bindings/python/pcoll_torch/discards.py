"""Finds a loop that keeps the gradients of some backward passes and discards those of others.

A round is a backward pass, not an optimizer step. In such a loop a late gradient of a discarded
pass would be applied with the next sum, and a wanted one would be discarded in its place.

In an ordinary loop the watch reads no tensor. It compares values only for some time after a sum
that no visible update has followed.
"""
import threading
import warnings
from typing import Any, NamedTuple, Optional

import torch

from .adapters import autograd
from .adapters.job import Buckets, Job
from .adapters.private import Changes
from .discard_tally import DiscardTally

_FIRST_ROUNDS = 8  # The values are compared from the start for this many rounds.
_WATCHED_ROUNDS = 256
_CURE = ("run the discarded passes under `with model.no_sync():`, or under HSDP with the model's "
         "parameters frozen")


class _Snapshot(NamedTuple):
    weights: torch.Tensor
    sums: torch.Tensor


class DiscardWatch:
    """Follows what the loop does with each sum."""

    def __init__(self, job: Job) -> None:
        self._job, self._parameters = job, job.parameters()
        self._identities = set(map(id, self._parameters))
        self._rounds, self._watched_until = 0, _FIRST_ROUNDS
        self._writes: Optional[int] = None  # as of the last sum; None before it and in rest()
        self._has_stepped = False
        self._snapshot: Optional[_Snapshot] = None
        self._tally, self._may_warn = DiscardTally(), job.team.rank == 0
        self._loop_thread = threading.get_ident()  # A GPU's backward pass has another thread.
        self._hooks: Optional[Changes] = None
        autograd.watch_optimizers(self._on_optimizer_step, job.changes)
        job.changes.on_restore(self._unhook)

    def note_sum(self, sums: Buckets) -> None:
        """The loop receives the sum of a round."""
        self._rounds += 1
        if self._writes is not None and not self._shows_update():
            if self._hooks is None:  # The last sum may have been accumulated or discarded.
                self._tally.restart()
            self._watched_until = self._rounds + _WATCHED_ROUNDS
        elif self._writes is not None:
            self._tally.keep()
        self._tally.add_pass(autograd.read_stack(self._loop_thread))
        self._writes, self._has_stepped = autograd.count_writes(self._parameters), False
        self._snapshot = None
        if self._rounds > self._watched_until:
            self._unhook()
        else:
            self._snapshot = _Snapshot(self._weights(), _fingerprint(sums))
            if self._hooks is None:
                self._hooks = Changes()
                self._job.watch_passes(self._on_pass, self._hooks)

    def forget(self) -> None:
        """The next gradients do not come from a backward pass."""
        self._writes = self._snapshot = None
        self._tally.restart()

    def check(self) -> None:
        tally = self._tally
        if tally.is_excessive():
            raise RuntimeError(
                "the loop repeatedly clears this model's gradients without an update, as a GAN "
                "does with its discriminator. Late gradients would cross between the kept and the "
                f"discarded backward passes; {_CURE}")
        if self._may_warn and tally.is_repeated():
            self._may_warn = False
            warnings.warn(
                f"the loop has cleared this model's gradients without an update {tally.discards} "
                f"times in {tally.updates} updates. A late gradient of such a pass is still "
                "applied, and an earlier one can be lost in its place. That is harmless for the "
                f"last batches of an epoch; if they must never count, {_CURE}")

    def _on_optimizer_step(self, optimizer: Any) -> None:
        self._has_stepped = self._has_stepped or any(
            id(each) in self._identities for group in optimizer.param_groups
            for each in group["params"])

    def _shows_update(self) -> bool:
        return self._has_stepped or autograd.count_writes(self._parameters) != self._writes

    def _on_pass(self) -> None:
        snapshot, self._snapshot = self._snapshot, None
        if snapshot is None or self._shows_update():
            return
        # An update through `.data` shows only in the values.
        if not torch.equal(self._weights(), snapshot.weights):
            self._tally.keep()
        elif not (snapshot.sums.isfinite().all() and snapshot.sums.any()):
            self._tally.restart()  # GradScaler discards only sums that are not finite.
        elif self._is_cleared():
            self._tally.discard()

    def _is_cleared(self) -> bool:
        return not any(each.grad is not None and self._job.local(each.grad).any()
                       for each in self._parameters)

    def _weights(self) -> torch.Tensor:
        return _fingerprint([self._job.local(each) for each in self._parameters])

    def _unhook(self) -> None:
        if self._hooks:
            self._hooks.restore()
            self._hooks = None


def _fingerprint(tensors: Buckets) -> torch.Tensor:
    """Return a norm of each tensor. It stays on the device, so the host does not wait for it."""
    return torch.stack([torch.linalg.vector_norm(each.detach(), 1).double() for each in tensors])
