"""Ends a recording or a rule when the process exits."""
import multiprocessing.util
from typing import Any, Callable


def at_exit(action: Callable[[], None]) -> Callable[[], Any]:
    """Run `action` once: when the result is called, or else when this process exits.

    Unlike atexit, this works in a rank that multiprocessing has forked, and does nothing in the
    rank's own children, such as data loader workers.
    """
    finalize: Callable[[], Any] = multiprocessing.util.Finalize(None, action, exitpriority=0)
    return finalize
