"""Finds the rank that keeps a round from completing.

A rank whose wait has timed out calls the roll. The listening thread of every live rank answers,
and says for how long its training loop has been waiting or away. The caller then announces its
verdict, so that all ranks name the same culprit, and none blames a rank that merely gave up first.
"""
import enum
import time
from typing import NamedTuple

from .gate import Signal

# These kinds of signal do not reach the gate. The field `round` holds a rank in each of them.
CALL, ANSWER, VERDICT = -2, -3, -4
ANSWER_TIME_S = 3
UNKNOWN_ROUNDS = -1


class Cause(enum.IntEnum):
    """What the culprit has done."""

    LEFT = 0
    SILENT = 1  # None of its threads answers.
    STALLED = 2  # It answers, but its training loop does not arrive.
    ISOLATED = 3  # It hears from nobody.
    UNKNOWN = 4  # All ranks answer and wait. The rank is only the one that noticed.


class Verdict(NamedTuple):
    """Why the job has failed."""

    rank: int
    cause: Cause
    rounds: int = UNKNOWN_ROUNDS  # how many rounds a rank had completed when it called close()

    def describe(self, rank_names: list[str]) -> str:
        rank = rank_names[self.rank]
        return {
            Cause.LEFT: f"{rank} has failed or exited; if the ranks make different numbers of "
                        "steps, all must end with `for _ in partial.rest(): ...`",
            Cause.SILENT: f"{rank} does not answer; its process may be frozen, or its host cut off",
            Cause.STALLED: f"{rank} answers, but its training loop does not reach the end of "
                           "backward(); it may hang in data loading or in another collective",
            Cause.ISOLATED: f"{rank} gets no answer from any other rank; its host may be cut off",
            Cause.UNKNOWN: "all ranks answer and wait for the same sum; the network may be too "
                           "slow, or the backend may hang",
        }[self.cause]

    def to_signal(self) -> Signal:
        return Signal(VERDICT, self.rank, self.cause)


class Activity(NamedTuple):
    """Whether a training loop waits for a sum or is away, and since when."""

    is_waiting: bool
    since: float

    def to_answer(self, rank: int) -> Signal:
        """The value holds milliseconds, which are negative for a loop that waits."""
        milliseconds = 1 + int(1000 * (time.monotonic() - self.since))
        return Signal(ANSWER, rank, -milliseconds if self.is_waiting else milliseconds)


class RollCall:
    """The answers to one roll call."""

    def __init__(self, own: Signal, ranks: int) -> None:
        self._rank, self._ranks = own.round, ranks
        self._values = {own.round: own.value}

    def note(self, answer: Signal) -> None:
        self._values[answer.round] = answer.value

    def is_complete(self) -> bool:
        return len(self._values) == self._ranks

    def standstill_s(self) -> float:
        """Return how long the slowest loop has been away, or else how long all have waited."""
        return abs(max(self._values.values())) / 1000

    def judge(self) -> Verdict:
        silent = [rank for rank in range(self._ranks) if rank not in self._values]
        slowest = max(self._values, key=self._values.__getitem__)
        if len(silent) == self._ranks - 1 > 1:
            return Verdict(self._rank, Cause.ISOLATED)
        if silent:
            return Verdict(silent[0], Cause.SILENT)
        if self._values[slowest] < 0:
            return Verdict(self._rank, Cause.UNKNOWN)
        return Verdict(slowest, Cause.STALLED)
