"""What record() and attach() need from a trainer, whichever framework it belongs to."""
import abc
import inspect
from types import CodeType
from typing import Any, Mapping, NamedTuple, Protocol

from .private import Changes, require

NOT_DISTRIBUTED = ("the trainer runs in a single process, so there are no stragglers; start at "
                   "least two ranks with DDP or FSDP2, for example with torchrun")


class Loop(NamedTuple):
    """What is known about the code that runs the training loop."""

    trainer: str = ""  # the value of the key `trainer` in a recording
    # The setting that makes each of a trainer's functions run a collective.
    settings: Mapping[CodeType, str] = {}
    removed: frozenset[str] = frozenset()  # the settings that attach(trainer) changes


class Runs(Protocol):
    """Receives the beginning and the end of each run of a trainer."""

    def begin_run(self, model: Any) -> None:
        """The trainer has wrapped its model."""

    def end_run(self) -> None:
        """The trainer has finished or failed."""


class Adapter(abc.ABC):
    """One trainer. Unless `is_partial` is set, nothing that affects the training may change."""

    def __init__(self, trainer: Any, is_partial: bool) -> None:
        self.trainer, self.is_partial = trainer, is_partial

    @abc.abstractmethod
    def install(self, runs: Runs) -> list[str]:
        """Add the callback. Return a sentence for each setting that the rule changes."""

    @abc.abstractmethod
    def uninstall(self) -> None:
        """Take back what install() did. This may be called repeatedly."""

    @abc.abstractmethod
    def prepare(self, model: Any, changes: Changes) -> Loop:
        """Make the changes that last for one run."""

    @abc.abstractmethod
    def is_first_rank(self) -> bool:
        """Return whether this process should print messages."""


def refuse_second_callback(callbacks: list[Any]) -> None:
    if any(type(each).__name__ == "PcollCallback" for each in callbacks):
        raise ValueError("the trainer is already recorded or attached; close() that first, or use "
                         "attach(trainer, rule, record=directory) to record a rule")


def code_of(owner: object, name: str, purpose: str) -> CodeType:
    """Return the code of a method, by which its frames are recognized."""
    code: CodeType = inspect.unwrap(require(owner, name, purpose)).__code__
    return code
