"""Schedules say which weights each gradient was computed on, and which round applied it."""
import re
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple, Optional

from . import recording
from .files import PathLike, Row, parse_csv, read_text
from .recording import LEFT_OVER, SKIPPED

_INDEX_FORMAT = 1
_COLUMNS = ("rank", "step", "taken_round")


class Gradient(NamedTuple):
    """The gradient of one rank's batch; `taken_round` is negative if it was never applied."""

    rank: int
    step: int
    taken_round: int


@dataclass(frozen=True)
class Schedule:
    """`computed[r]` lists the gradients computed on the weights that precede round r."""

    ranks: int
    computed: list[list[Gradient]]

    @staticmethod
    def synchronous(ranks: int, steps: int = 1) -> "Schedule":
        return Schedule(ranks, [[Gradient(rank, step, step) for rank in range(ranks)]
                                for step in range(steps)])

    def count_rounds(self) -> int:
        """Return the number of rounds up to the last one that applied a gradient."""
        return 1 + max((each.taken_round for row in self.computed for each in row), default=-1)

    def repeated(self, number: int) -> list[Gradient]:
        """Return `computed[number]` of the schedule that repeats this one endlessly."""
        length = len(self.computed)
        shift = number - number % length
        return [Gradient(rank, step + shift, (length if taken == LEFT_OVER else taken) + shift)
                for rank, step, taken in self.computed[number % length]
                if taken >= 0 or taken == LEFT_OVER]


@dataclass(frozen=True)
class Rule:
    """A row of schedules/index.csv."""

    name: str
    ranks: int
    speedup: float
    schedule: Optional[Schedule] = None  # for a rule that sums gradients
    averaging_period: int = 0  # for local SGD

    @property
    def is_replayable(self) -> bool:
        return self.schedule is not None or self.averaging_period > 0


def read_schedule(path: PathLike) -> Schedule:
    """Read a recording directory, a file of `compare --schedules`, or a run's steps.csv."""
    source = Path(path)
    if source.is_dir():
        return _read_recording(source)
    gradients: dict[tuple[int, int], Gradient] = {}
    for row in parse_csv(source, read_text(source), _COLUMNS):
        if "bucket" not in row.fields or row.integer("bucket", 0) == 0:
            gradient = _read_gradient(row, row.integer("step", 0))
            if gradients.setdefault((gradient.rank, gradient.step), gradient) is not gradient:
                raise row.error("step", "each step of a rank only once")
    ranks = 1 + max((rank for rank, _ in gradients), default=0)
    steps = 1 + max((step for _, step in gradients), default=0)
    try:
        schedule = Schedule(ranks, [[gradients[rank, step] for rank in range(ranks)]
                                    for step in range(steps)])
    except KeyError as missing:
        rank, step = missing.args[0]
        raise ValueError(f"{source}: rank {rank} has no row for step {step}") from None
    return schedule


def _read_gradient(row: Row, own_round: int) -> Gradient:
    taken = row.integer("taken_round", SKIPPED)
    if 0 <= taken < own_round:
        raise row.error("taken_round", f"round {own_round} or a later one")
    return Gradient(row.integer("rank", 0), row.integer("step", 0), taken)


def _read_manifest_count(directory: Path, key: str) -> int:
    path = directory / recording.MANIFEST
    match = re.search(rf"^{key}:\s+(\d+)\s*(#.*)?$", read_text(path), re.MULTILINE)
    if not match:
        raise ValueError(f"{path}: expected the key {key!r} with a whole number")
    return int(match[1])


def _read_recording(directory: Path) -> Schedule:
    if _read_manifest_count(directory, "format") > recording.FORMAT:
        raise ValueError(f"{directory} was recorded by a newer pcoll_torch; upgrade the package")
    schedule = Schedule.synchronous(_read_manifest_count(directory, "ranks"),
                                    _read_manifest_count(directory, "warmup_steps"))
    for rank in range(schedule.ranks):
        path = recording.steps_path(directory, rank)
        complete_lines = read_text(path).rpartition("\n")[0]  # A kill can cut off the last line.
        for row in parse_csv(path, complete_lines, (*_COLUMNS, "round")):
            own_round = row.integer("round", 0)
            schedule.computed.extend([] for _ in range(own_round + 1 - len(schedule.computed)))
            schedule.computed[own_round].append(_read_gradient(row, own_round))
    return schedule


def read_rules(directory: PathLike) -> list[Rule]:
    """Read all rules but sync from the output of `compare --schedules`, or its schedules/."""
    candidates = (Path(directory, "schedules", "index.csv"), Path(directory, "index.csv"))
    index = next((path for path in candidates if path.is_file()), None)
    if index is None:
        raise FileNotFoundError(f"{directory} has no schedules/index.csv; write it with "
                                "`pcollsim compare TIMES --schedules -o DIRECTORY`")
    columns = ("format", "rule", "ranks", "steps", "speedup", "method", "every", "schedule")
    rules = [_read_rule(row, index.parent) for row in parse_csv(index, read_text(index), columns)
             if row.fields["rule"] != "sync"]
    if len({rule.ranks for rule in rules}) != 1:
        raise ValueError(f"{index}: expected rules other than sync, all for one number of ranks")
    return rules


def _read_rule(row: Row, directory: Path) -> Rule:
    if row.integer("format", 1) > _INDEX_FORMAT:
        raise row.error("format", f"{_INDEX_FORMAT}; upgrade pcoll_torch to read this file")
    name, ranks, speedup = row.fields["rule"], row.integer("ranks", 1), row.number("speedup")
    if not name[:1].isalpha() or not name.isprintable():
        raise row.error("rule", "a rule such as 'quorum 75%'")
    if speedup <= 0:
        raise row.error("speedup", "a positive ratio")
    method = row.fields["method"]
    if method == "none":
        return Rule(name, ranks, speedup)
    if method == "weights":
        return Rule(name, ranks, speedup, averaging_period=row.integer("every", 1))
    if method != "gradients":
        raise row.error("method", "gradients, weights or none")
    path = directory / row.fields["schedule"]
    if not path.is_file():
        raise row.error("schedule", f"the name of a file in {directory}")
    schedule, steps = read_schedule(path), row.integer("steps", 1)
    if (schedule.ranks, len(schedule.computed)) != (ranks, steps):
        raise ValueError(f"{path}: found {schedule.ranks} ranks and {len(schedule.computed)} "
                         f"steps, but the index says {ranks} and {steps}")
    return Rule(name, ranks, speedup, schedule)
