"""What a check has found for one key in one job."""
from typing import NamedTuple


class Outcome(NamedTuple):
    verdict: str
    is_fault: bool
    key: str
    job: dict
    detail: str


def sound(verdict):
    return Outcome(verdict, False, "", {}, "")


def fault(verdict, key, job, detail=""):
    return Outcome(verdict, True, key, job, " ".join(str(detail).split()))


def judge_sameness(what, right, got, key, job):
    """Compares two runs that must be the same."""
    if got.code:
        return fault(f"{what} is refused", key, job, got.messages)
    if got.digest != right.digest:
        return fault(f"{what} changes the result", key, job, got.messages)
    return sound("same") if got.id == right.id else fault(f"{what} changes the id", key, job)
