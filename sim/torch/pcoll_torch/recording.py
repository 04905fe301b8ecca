"""The files of a recording directory, as specified in docs/pytorch-files.md."""
import fcntl
import json
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Optional, Sequence

from .files import check_replaceable, write_atomically

FORMAT = 1
MANIFEST = "recording.yaml"
DROPPED, LEFT_OVER, SKIPPED = -1, -2, -3  # special values of taken_round

_BUCKETS = "buckets.csv"
_BUCKETS_HEADER = "name,elements,ready\n"
_STEPS_HEADER = "rank,step,compute_s,wait_s,round,taken_round\n"


@dataclass
class Call:
    """The round of a step, and the round that took its gradient. Both count after the warm-up."""

    round: int
    taken_round: Optional[int] = None


def steps_path(directory: Path, rank: int) -> Path:
    return directory / f"rank-{rank}.csv"


class Writer:
    """Writes one rank's files. An earlier recording is left intact until begin() is called."""

    def __init__(self, directory: Path, rank: int, ranks: int) -> None:
        self._directory, self._rank = directory, rank
        self._obsolete: list[Path] = []
        directory.mkdir(parents=True, exist_ok=True)
        if rank == 0:
            self._check_shared_files(ranks)
        path = steps_path(directory, rank)
        check_replaceable(path, _STEPS_HEADER)
        # Each row is one write, so a killed job keeps the rows that it has produced.
        self._file = path.open("ab", buffering=0)
        try:
            fcntl.lockf(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except (BlockingIOError, PermissionError):
            self._file.close()
            raise FileExistsError(f"another process is recording to {path}; give each job or DDP "
                                  "group a directory of its own") from None
        except OSError:
            pass  # Some cluster file systems have no locks.

    def _check_shared_files(self, ranks: int) -> None:
        check_replaceable(self._directory / MANIFEST, "\nwarmup_steps: ")
        check_replaceable(self._directory / _BUCKETS, f"{_BUCKETS_HEADER}bucket")
        self._obsolete.append(self._directory / _BUCKETS)
        for path in self._directory.iterdir():
            match = re.fullmatch(r"rank-(\d+)\.csv", path.name)
            if match and int(match[1]) >= ranks:
                check_replaceable(path, _STEPS_HEADER)
                self._obsolete.append(path)

    def begin(self) -> None:
        for path in self._obsolete:
            path.unlink(missing_ok=True)
        self._file.truncate(0)
        self._file.write(_STEPS_HEADER.encode())

    def write_step(self, step: int, compute_s: float, wait_s: float, own_round: int,
                   taken_round: int) -> None:
        self._file.write(f"{self._rank},{step},{compute_s:.6f},{wait_s:.6f},{own_round},"
                         f"{taken_round}\n".encode())

    def write_manifest(self, values: dict[str, object]) -> None:
        lines = [f"{key}: {json.dumps(value)}\n" for key, value in values.items()]
        write_atomically(self._directory / MANIFEST, f"format: {FORMAT}\n" + "".join(lines))

    def write_buckets(self, sizes: Sequence[int], ready: Sequence[float]) -> None:
        """Write a layer file from sizes in bytes, given in the order of the backward pass."""
        lines = [f"bucket{index},{max(1, (size + 3) // 4)},{share:.4f}\n"
                 for index, (size, share) in enumerate(zip(sizes, ready))]
        write_atomically(self._directory / _BUCKETS, _BUCKETS_HEADER + "".join(reversed(lines)))

    def close(self) -> None:
        self._file.close()
