"""The files of a recording directory, as specified in docs/reference/recordings.md."""
import contextlib
import fcntl
import json
import os
import re
from dataclasses import dataclass
from pathlib import Path
from typing import IO, NamedTuple, Optional, Sequence

from .files import check_replaceable, make_directory, write_atomically

FORMAT = 1
MANIFEST = "recording.yaml"
DROPPED, LEFT_OVER, SKIPPED = -1, -2, -3  # special values of taken_round
RUN_IDS = range(10**8, 10**9)  # A spreadsheet keeps all digits of such a number.

_BUCKETS = "buckets.csv"
_BUCKETS_HEADER = "name,elements,ready\n"
_FIRST_COLUMNS = "rank,step,compute_s,wait_s,round,taken_round"
_STEPS_HEADER = f"{_FIRST_COLUMNS},first_bucket_s,run,synchronized,replica_wait_s,collective_s\n"


@dataclass
class Call:
    """The round of a step, and the round that took its gradient. Both count after the warm-up."""

    round: int
    taken_round: Optional[int] = None


class Row(NamedTuple):
    """A step of one rank. The fields are the columns of the same names."""

    step: int
    compute_s: float
    wait_s: float
    round: int
    taken_round: int
    first_bucket_s: float
    synchronized: bool
    replica_wait_s: float
    collective_s: float


def spell_layout(replica_of: list[int]) -> Optional[str]:
    """Return the value of --layout that puts each rank into its replica, if there is one."""
    ranks, replicas = range(len(replica_of)), max(replica_of) + 1
    shards = len(replica_of) // replicas
    if replica_of == [rank // shards for rank in ranks]:
        return f"dp={replicas}" + (f",shard={shards}" if shards > 1 else "")
    if replica_of == [rank % replicas for rank in ranks]:
        return f"shard={shards},dp={replicas}"
    return None


def steps_path(directory: Path, rank: int) -> Path:
    return directory / f"rank-{rank}.csv"


def _to_yaml(value: object) -> str:
    """YAML reads JSON, except for the pairs of escapes that JSON uses for rare characters."""
    text = json.dumps(value, ensure_ascii=False)
    return "".join(each if each.isprintable() else "?" for each in text)


def _lock(file: IO[bytes], mode: int) -> None:
    """Unlike lockf(), flock() also conflicts with a second recorder in the same process."""
    try:
        fcntl.flock(file, mode | fcntl.LOCK_NB)
    except (BlockingIOError, PermissionError):
        raise FileExistsError(f"another job or model is recording to {file.name}; give each one a "
                              "directory of its own") from None
    except OSError:
        pass  # Some cluster file systems have no locks.


class EarlierRecording:
    """The files that a directory holds from an earlier run. Finding them changes nothing."""

    def __init__(self, directory: Path) -> None:
        self._directory = directory
        make_directory(directory)
        check_replaceable(directory / MANIFEST, "\nwarmup_steps: ")
        check_replaceable(directory / _BUCKETS, f"{_BUCKETS_HEADER}bucket")
        names = os.listdir(directory)
        self._names = [name for name in names if re.fullmatch(r"rank-\d+\.csv", name)]
        for name in self._names:
            check_replaceable(directory / name, _FIRST_COLUMNS)
            with (directory / name).open("rb") as file:
                _lock(file, fcntl.LOCK_SH)
        self._names += [name for name in (_BUCKETS, MANIFEST) if name in names]
        matches = filter(None, (re.fullmatch(r"earlier-(\d+)", name) for name in names))
        last = max((int(match[1]) for match in matches), default=0)
        self.free_number = last + 1 if self._names else 0

    def move_aside(self, target: Path) -> None:
        for name in self._names:
            target.mkdir(exist_ok=True)
            with contextlib.suppress(FileNotFoundError):  # Another host may share the directory.
                (self._directory / name).rename(target / name)


class Writer:
    """Writes one rank's files into a directory that holds no recording."""

    def __init__(self, directory: Path, rank: int, run: int) -> None:
        self._directory, self._rank, self._run = directory, rank, run
        # Each row is one write, so a killed job keeps the rows that it has produced.
        self._file = steps_path(directory, rank).open("xb", buffering=0)
        _lock(self._file, fcntl.LOCK_EX)
        # A data loader's worker must not hold the lock after its rank has been killed.
        os.register_at_fork(after_in_child=self._file.close)
        self._file.write(_STEPS_HEADER.encode())

    def write_step(self, row: Row) -> None:
        self._file.write(f"{self._rank},{row.step},{row.compute_s:.6f},{row.wait_s:.6f},"
                         f"{row.round},{row.taken_round},{row.first_bucket_s:.6f},{self._run},"
                         f"{row.synchronized:d},{row.replica_wait_s:.6f},"
                         f"{row.collective_s:.6f}\n".encode())

    def write_manifest(self, values: dict[str, object]) -> None:
        lines = [f"{key}: {_to_yaml(value)}\n" for key, value in values.items()]
        write_atomically(self._directory / MANIFEST,
                         f"format: {FORMAT}\n{''.join(lines)}run: {self._run}\n")

    def write_buckets(self, sizes: Sequence[int], ready: Sequence[float]) -> None:
        """Write a layer file from sizes in bytes, given in the order of the backward pass."""
        lines = [f"bucket{index},{max(1, (size + 3) // 4)},{share:.4f}\n"
                 for index, (size, share) in enumerate(zip(sizes, ready))]
        write_atomically(self._directory / _BUCKETS, _BUCKETS_HEADER + "".join(reversed(lines)))

    def close(self) -> None:
        self._file.close()
