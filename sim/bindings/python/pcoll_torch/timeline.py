"""Divides a step's time into the rank's own work and its kinds of waiting."""
import collections
import enum
from typing import NamedTuple, Optional

from .devices import Device, Mark

_MAX_POINTS = 8192  # An evaluation can run any number of collectives between two steps.


class State(enum.IntEnum):
    """What a rank is doing. Of two nested states, the one with the greater value counts."""

    WORKING = 0
    IN_REPLICA = 1  # It waits for the other ranks of its replica.
    IN_COLLECTIVE = 2  # It waits for other replicas, in one of the loop's collectives.
    WAITING = 3  # It waits for the sums of gradients.


Seconds = dict[State, float]


class Point(NamedTuple):
    """A moment from which a state holds."""

    mark: Mark  # None stands for the start of the step.
    state: State
    is_bucket: bool = False  # A bucket has become ready.
    folded: Optional[Seconds] = None  # If set, this describes the time until the next point.


class Timeline:
    """The points of the step in progress. Only the training loop's threads may use it."""

    def __init__(self, device: Device) -> None:
        self._device = device
        self._state = State.WORKING
        self._points = [Point(None, self._state)]

    def enter(self, state: State) -> State:
        """Begin a nested state. Return the state to which change() must go back."""
        before = self._state
        if state > before:
            self.change(state)
        return before

    def change(self, state: State) -> None:
        if state is not self._state:
            self._state = state
            self._points.append(Point(self._device.mark(), state))
            if len(self._points) == _MAX_POINTS:
                self._fold()

    def note_bucket(self) -> None:
        self._points.append(Point(self._device.mark(), self._state, is_bucket=True))

    def skip_until_now(self) -> None:
        """Count everything since the start of the step as waiting."""
        self._points = [Point(None, State.WAITING), Point(self._device.mark(), self._state)]

    def end_step(self) -> list[Point]:
        points, self._points = self._points, [Point(None, self._state)]
        return points

    def _fold(self) -> None:
        start, first, *rest = self._points
        if not any(point.is_bucket for point in self._points):
            ended = [first, *rest[:-1], rest[-1]._replace(is_bucket=True)]
            seconds = measure(self._device, first.mark, ended)[-1]
            self._points = [start, first._replace(folded=seconds), rest[-1]]


def measure(device: Device, start: Mark, points: list[Point]) -> list[Seconds]:
    """Return for each bucket the time in each state, from `start` until the bucket was ready."""
    totals: Seconds = collections.defaultdict(float)
    results: list[Seconds] = []
    reached_s = 0.0
    for previous, point in zip(points, points[1:]):
        # The loop can go on before the previous step's last sum, which is `start`, has arrived.
        now_s = max(device.seconds_between(start, point.mark), reached_s)
        if previous.folded:
            for state, seconds in previous.folded.items():
                totals[state] += seconds
        else:
            totals[previous.state] += now_s - reached_s
        reached_s = now_s
        if point.is_bucket:
            results.append(collections.defaultdict(float, totals))
    return results
