"""Lets all ranks agree on the directory of a new recording."""
import secrets
import warnings
from pathlib import Path
from typing import Callable, TypeVar

from .adapters.c10d import Team
from .hosts import Host
from .recording import RUN_IDS, EarlierRecording, Writer

_Result = TypeVar("_Result")


def begin(team: Team, directory: Path, where: list[Host]) -> Writer:
    """Begin a recording. The hosts may share the directory, or each may have its own."""
    places = team.gather_json([*where[team.rank], str(directory)])
    is_first_here = places.index(places[team.rank]) == team.rank
    earlier = _on_all_ranks(team, directory,
                            lambda: EarlierRecording(directory) if is_first_here else None)
    if number := max(team.gather(earlier.free_number if earlier else 0)):
        target = directory / f"earlier-{number}"
        _on_all_ranks(team, directory, lambda: earlier.move_aside(target) if earlier else None)
        if team.rank == 0:
            warnings.warn(f"the earlier recording in {directory} was moved to {target}")
    run = team.gather(secrets.choice(RUN_IDS))[0]
    return _on_all_ranks(team, directory, lambda: Writer(directory, team.rank, run))


def _on_all_ranks(team: Team, directory: Path, action: Callable[[], _Result]) -> _Result:
    """Run `action` and wait for all ranks. If it fails on any rank, raise on all of them."""
    try:
        result = action()
    except OSError as error:
        team.gather_json(str(error))
        raise
    for rank, problem in enumerate(team.gather_json(None)):
        if problem is not None:
            if isinstance(result, Writer):
                result.close()
            raise OSError(f"rank {rank} cannot record to {directory}: {problem}")
    return result
