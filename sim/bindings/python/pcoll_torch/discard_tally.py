"""Decides whether a loop discards so many of its gradients that a rule would harm it."""
from typing import Hashable

_DISCARDS_MIN = 4
# A loop is refused if it has made at most this many updates per discard since attach().
_UPDATES_PER_OWN_CALL = 16  # The discarded pass has a call of backward() of its own, as in a GAN.
_UPDATES_PER_SKIP = 6  # A whole update is skipped, as after a spike of the loss.
_UPDATES_PER_REMAINDER = 1.5  # An accumulation is left incomplete, as at the end of an epoch.


class DiscardTally:
    """Counts updates and discards. Discards without an update between them count as one."""

    def __init__(self) -> None:
        self.updates = self.discards = 0
        self._passes = self._passes_per_update = 0
        self._callers: set[Hashable] = set()  # of the passes whose gradients are accumulating
        self._kept_callers: set[Hashable] = set()
        self._is_discarding = False
        self._last_weight = self._weight = 0.0

    def add_pass(self, caller: Hashable) -> None:
        self._passes += 1
        self._callers.add(caller)

    def keep(self) -> None:
        """An update has used the accumulated gradients."""
        self.updates += 1
        if self._is_discarding:
            self.discards += 1
            self._weight += self._last_weight
        self._is_discarding = False
        self._passes_per_update = max(self._passes_per_update, self._passes)
        self._kept_callers |= self._callers
        self.restart()

    def discard(self) -> None:
        """The loop has cleared the accumulated gradients without an update."""
        if self._kept_callers and self._callers.isdisjoint(self._kept_callers):
            self._last_weight = _UPDATES_PER_OWN_CALL
        # The first update has some of its passes in the warm-up, where they are not counted.
        elif self._passes < self._passes_per_update or self.updates <= 1:
            self._last_weight = _UPDATES_PER_REMAINDER
        else:
            self._last_weight = _UPDATES_PER_SKIP
        self._is_discarding = True
        self.restart()

    def restart(self) -> None:
        """Begin a new accumulation."""
        self._passes, self._callers = 0, set()

    def is_repeated(self) -> bool:
        return self.discards >= _DISCARDS_MIN

    def is_excessive(self) -> bool:
        return self.is_repeated() and self._weight >= self.updates
