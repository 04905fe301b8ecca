"""Runs the simulator pcollsim from Python; docs/guides/python.md is the manual.

Unlike pcoll_torch, this package does not import PyTorch.
"""
import sys
from typing import TYPE_CHECKING, Any

if sys.version_info < (3, 9):
    raise ImportError("pcollsim needs Python 3.9 or newer")

__all__ = ["CaveatWarning", "Error", "Run", "Sweep", "policy", "report", "run", "sweep"]


class Error(Exception):
    """pcollsim refused its input or failed. The text is the program's message."""


class CaveatWarning(UserWarning):
    """A reason why a result may mislead."""


def main() -> int:
    """The command `pcollsim` that pip installs."""
    from ._program import main as launch
    return launch()


if TYPE_CHECKING:
    from . import policy
    from ._commands import report, run, sweep
    from ._results import Run, Sweep
else:
    # A policy file imports this package in every run, and needs none of these modules.
    def __getattr__(name: str) -> Any:
        from importlib import import_module
        if name == "policy":
            return import_module(".policy", __name__)
        if name not in __all__:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return getattr(import_module("._commands" if name.islower() else "._results", __name__),
                       name)

    def __dir__() -> list[str]:
        return __all__
