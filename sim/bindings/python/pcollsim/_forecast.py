"""Prints the notes about a slow or large job at its start. Other messages wait for its end."""
import os
import re
import sys
import threading
from contextlib import contextmanager
from typing import Iterator

# With this variable, the program gives these notes despite --quiet.
VARIABLES = {"PCS_QUIET_FORECAST": "1"}
NOTE = re.compile(r"^pcollsim \w+: note: \S+ will take .*\n", re.MULTILINE)
POLL_S = 0.2
HEAD_BYTES = 1 << 20


def with_arguments(note: str) -> str:
    """Replaces the program's options by the arguments of run() and sweep()."""
    note = re.sub(r"(--machine \S+) --set", r"\1 and --set", note)
    note = re.sub(r"--machine ([\w-]+)", r'machine="\1"', note)
    note = re.sub(r"--set ([\w.]+)=(\d+)", r'set={"\1": \2}', note)
    return re.sub(r"--set ([\w.]+)=(\w+)", r'set={"\1": "\2"}', note)


@contextmanager
def printing(descriptor: int) -> Iterator[None]:
    """Watches the file that receives the program's stderr."""
    ended = threading.Event()

    def watch() -> None:
        printed, is_last = 0, False
        while not is_last:
            is_last = ended.wait(POLL_S)
            notes = NOTE.findall(os.pread(descriptor, HEAD_BYTES, 0).decode(errors="replace"))
            for note in notes[printed:]:
                print(with_arguments(note), end="", file=sys.stderr, flush=True)
            printed = len(notes)

    thread = threading.Thread(target=watch, daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()
