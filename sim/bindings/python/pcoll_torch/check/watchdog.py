"""Ends the self-check on all ranks when a stage hangs or raises on any of them."""
import contextlib
import faulthandler
import os
import threading
import time
import traceback
from typing import Callable, Iterator

from .job import Job

_POLL_S = 0.25
_TIME_TO_REPORT_S = 10


@contextlib.contextmanager
def watch(job: Job, on_failure: Callable[[str], None]) -> Iterator[None]:
    """If the body fails on any rank, call `on_failure` with the reason and exit with the code 1.

    The check cannot go on then, because ranks may be stuck in a collective.
    """
    name, is_over = job.new_name(), threading.Event()
    deadline = time.monotonic() + job.options.deadline

    def wait_for_failure() -> str:
        while not is_over.wait(_POLL_S):
            if reason := job.peek(name):
                return str(reason)
            if time.monotonic() > deadline:
                faulthandler.dump_traceback()
                return f"it hangs, or needs more than --deadline {job.options.deadline:g}s"
        return ""

    def run() -> None:
        try:
            reason = wait_for_failure()
        except RuntimeError as error:
            reason = f"the job's store has gone: {error}"
        if reason:
            try:
                on_failure(reason)
                _let_rank_zero_report(job, name, reason)
            finally:
                os._exit(1)

    thread = threading.Thread(target=run, name="pcoll_check", daemon=True)
    thread.start()
    try:
        yield
    except Exception as error:
        traceback.print_exc()
        if not job.peek(name):  # A later error is probably a consequence of the first.
            summary = str(error).partition("\n")[0]
            job.post(name, f"rank {job.rank} raised {type(error).__name__}: {summary}")
        thread.join()
    finally:
        is_over.set()
        thread.join()


def _let_rank_zero_report(job: Job, name: str, reason: str) -> None:
    """torchrun terminates all ranks as soon as one of them has failed."""
    job.post(name, reason)
    if job.rank == 0:
        job.post(f"{name}/reported")
    end = time.monotonic() + _TIME_TO_REPORT_S
    while not job.peek(f"{name}/reported") and time.monotonic() < end:
        time.sleep(_POLL_S)
