"""Policies in Python: a function looks at the past and says when the next round starts.

    #!/usr/bin/env python3
    from pcollsim.policy import Wait, serve

    serve(lambda past: Wait(arrivals=min(past.run.ranks, 1 + past.round // 10)))

Every run with a policy file imports this module, so it imports little itself.
"""
from __future__ import annotations

import json
import os
import re
import sys
from typing import Any, Callable, Iterable, NamedTuple, Optional, SupportsFloat

from . import _streams

__all__ = ["Call", "Past", "Policy", "RunInfo", "Wait", "serve"]


class Call(NamedTuple):
    """A rank called the collective at `arrive_s`, after it had computed for `compute_s`."""
    rank: int
    step: int
    arrive_s: float
    compute_s: float


class RunInfo:
    """Describes the run. `policy` is the label, and `arrivals` is the scenario's own quorum.

    The label `deadline factor=0.3` has the name "deadline" and the parameters {"factor": 0.3}.
    """

    def __init__(self, members: dict[str, Any]) -> None:
        self.format: int = members["format"]
        self.policy: str = members["policy"]
        self.ranks: int = members["ranks"]
        self.steps: int = members["steps"]
        self.seed: int = members["seed"]
        self.arrivals: int = members["arrivals"]
        words = self.policy.split()
        self.name: str = words[0] if words else ""
        pairs = (word.split("=", 1) for word in words if "=" in word)
        self.parameters: dict[str, Any] = {key: _number_or_text(text) for key, text in pairs}

    def __repr__(self) -> str:
        return f"RunInfo({vars(self)})"


class Past:
    """What a policy knows at `time_s`, when it decides `round`.

    `on_time` lists the ranks that were on time in the previous round. `loss` is the newest mean
    loss that all ranks have measured, or None.
    """

    def __init__(self, run: RunInfo, members: dict[str, Any]) -> None:
        self.run = run
        self.round: int = members["round"]
        self.time_s: float = members["time_s"]
        self.on_time: list[int] = members["on_time"]
        self.loss: Optional[float] = members["loss"]
        self._rows = members["calls"]
        self._calls: Optional[list[Call]] = None

    @property
    def calls(self) -> list[Call]:
        """The calls that no earlier question has shown, including late ones, by rank and step."""
        if self._calls is None:
            self._calls = [tuple.__new__(Call, row[:4]) for row in self._rows]
        return self._calls

    def __repr__(self) -> str:
        return (f"Past(round={self.round}, time_s={self.time_s}, calls={self.calls}, "
                f"on_time={self.on_time}, loss={self.loss})")


class _Terms(NamedTuple):
    arrivals: Optional[int]
    grace_s: Optional[float]
    grace_from: Optional[str]
    ranks: Optional[tuple[int, ...]]


class Wait(_Terms):
    """The round waits for `arrivals` of `ranks`, and for a grace time of `grace_s` seconds.

    The grace time counts from the arrival that completes the quorum ("enough"), or from the
    "first" one. None keeps the scenario's value.
    """
    __slots__ = ()

    def __new__(cls, arrivals: Optional[SupportsFloat] = None,
                grace_s: Optional[SupportsFloat] = None, grace_from: Optional[str] = None,
                ranks: Optional[Iterable[SupportsFloat]] = None) -> Wait:
        if grace_from not in (None, "enough", "first"):
            raise ValueError(f'Wait: grace_from must be "enough" or "first", not {grace_from!r}')
        return tuple.__new__(cls, (
            None if arrivals is None else _whole("arrivals", arrivals, 1),
            None if grace_s is None else _seconds(grace_s),
            grace_from,
            None if ranks is None else _ranks(ranks)))


Policy = Callable[[Past], Optional[Wait]]


def _number_or_text(text: str) -> Any:
    if not re.fullmatch(r"[-+]?([0-9]+\.?[0-9]*|\.[0-9]+)([eE][-+]?[0-9]+)?", text):
        return text
    return int(text) if text.lstrip("+-").isdigit() else float(text)


def _label_warnings(run: RunInfo) -> list[str]:
    """These words stay texts, because existing policies may compare them as such."""
    return [f"warning: {key}={value} in the policy's label gives the text {value!r}, which is "
            f"true in Python; write {key}=0 for a false value"
            for key, value in run.parameters.items()
            if value in ("False", "false", "FALSE", "None")]


def _number(name: str, value: Any) -> float:
    """float() alone would also take a text and a truth value, including NumPy's."""
    is_truth = type(value) is bool or getattr(value, "dtype", None) == "bool"
    if is_truth or isinstance(value, str) or not hasattr(value, "__float__"):
        raise TypeError(f"Wait: {name} must be a number, not {value!r}")
    return float(value)


def _whole(name: str, value: Any, least: int) -> int:
    if type(value) is int and value >= least:
        return value
    number = _number(name, value)
    if not number.is_integer() or number < least:
        raise ValueError(f"Wait: {name} must be a whole number of at least {least}, not {value}")
    return int(number)


def _seconds(value: Any) -> float:
    number = _number("grace_s", value)
    if not 0 <= number < float("inf"):
        raise ValueError(f"Wait: grace_s must be finite and at least 0, not {value}")
    return abs(number)  # -0.0 would be written with its sign.


def _ranks(values: Any) -> tuple[int, ...]:
    if isinstance(values, (str, bytes)) or not hasattr(values, "__iter__"):
        raise TypeError(f"Wait: ranks must be a collection of rank numbers, not {values!r}")
    ranks = tuple([_whole("each of the ranks", value, 0) for value in values])
    if not ranks:
        raise ValueError("Wait: ranks is empty; None keeps the scenario's ranks")
    if len(set(ranks)) < len(ranks):
        raise ValueError(f"Wait: ranks lists rank {max(ranks, key=ranks.count)} more than once")
    return ranks


def _answer(function: Policy, past: Past) -> bytes:
    """Asks the function, and returns its answer as a line of the protocol."""
    number = past.round
    wait = function(past)
    if wait is None:
        return b"%d,,,,\n" % number
    if not isinstance(wait, Wait):
        raise TypeError(f"a policy must return a Wait or None, not {wait!r}")
    ranks = wait.ranks and " ".join(map(str, wait.ranks))
    fields = number, wait.arrivals, wait.grace_s, wait.grace_from, ranks
    return ",".join(["" if field is None else str(field) for field in fields]).encode() + b"\n"


def serve(function: Policy) -> None:
    """Answers pcollsim's questions with `function`, until the run ends.

    Whatever else the process writes to its standard output goes to its standard error.
    """
    if not callable(function):
        raise TypeError(f"serve() takes a function of the past, not {function!r}")
    if os.isatty(0):
        sys.exit(f"This is a policy. Start it with `pcollsim run SCENARIO --policy {sys.argv[0]}`.")
    answers = _streams.take_stdout() if _ANSWERS is None else _ANSWERS
    with open(_streams.take_stdin(), encoding="utf-8", errors="replace") as questions:
        run = None
        for line in questions:
            if run is None:
                run = RunInfo(json.loads(line))
                for warning in _label_warnings(run):
                    print(warning, file=sys.stderr)
            else:
                _streams.write_all(answers, _answer(function, Past(run, json.loads(line))))


# A policy may print before it calls serve(). Other importers, such as notebooks, keep their output.
_ANSWERS = _streams.take_stdout() if _streams.is_started_as_policy() else None
