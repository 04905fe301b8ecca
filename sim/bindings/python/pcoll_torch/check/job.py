"""What the ranks of the self-check know, and how they exchange it.

They use only the job's store. A collective would make them wait for each other in the middle of a
measurement, and could not report that a backend hangs.
"""
import itertools
import json
import time
from typing import Any, Optional

from ..adapters.c10d import dist
from .machines import Machine
from .options import Options

_LONGEST_POLL_S = 0.02


class Job:
    """All ranks must call gather() and new_name() in the same order."""

    def __init__(self, store: Any, machine: Machine, options: Options) -> None:
        self.machine, self.options = machine, options
        self.rank: int = dist.get_rank()
        self.ranks: int = dist.get_world_size()
        self._store, self._numbers = store, itertools.count()

    def new_name(self) -> str:
        return f"message-{next(self._numbers)}"

    def post(self, name: str, value: Any = True) -> None:
        self._store.set(name, json.dumps(value))
        self._store.add(f"{name}/posted", 1)

    def peek(self, name: str) -> Optional[Any]:
        return json.loads(self._store.get(name)) if self._store.add(f"{name}/posted", 0) else None

    def receive(self, name: str) -> Any:
        self._wait_for_count(f"{name}/posted", 1)
        return self.peek(name)

    def gather(self, value: Any) -> list[Any]:
        """Return the `value` of every rank, as JSON carries it."""
        name = self.new_name()
        self.post(f"{name}/{self.rank}", value)
        if self.rank == 0:
            self.post(name, [self.receive(f"{name}/{rank}") for rank in range(self.ranks)])
        return list(self.receive(name))

    def leave(self) -> None:
        """Keep rank 0, which may be the store's server, until no other rank needs the store."""
        self._store.add("left", 1)
        if self.rank == 0:
            self._wait_for_count("left", self.ranks)

    def _wait_for_count(self, key: str, count: int) -> None:
        # The store's own wait() would block the other threads that use the store.
        pause_s = 0.001
        while self._store.add(key, 0) < count:
            time.sleep(pause_s)
            pause_s = min(2 * pause_s, _LONGEST_POLL_S)
