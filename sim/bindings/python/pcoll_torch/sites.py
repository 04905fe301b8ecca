"""Finds the line of code that is responsible for a collective."""
import os
import re
from types import FrameType
from typing import NamedTuple, Optional

import torch

from .adapters.trainer import Loop

_PACKAGE = os.path.dirname(__file__) + os.sep
_SELF_CHECK = f"{_PACKAGE}check{os.sep}"
# These files only pass a call on, so the cause is their caller.
_FORWARDERS = re.compile(
    re.escape(torch.__path__[0] + os.sep) + r"|/contextlib\.py|/accelerate/(utils/|accelerator\.py"
    r"|state\.py)|/transformers/(trainer_pt_utils\.py|distributed/)|/lightning_utilities/"
    r"|/torchmetrics/|lightning[/_]fabric/"
    r"|lightning(/pytorch)?/(strategies/|core/module\.py|trainer/connectors/logger_connector/)")
_MOVES_SHARDS = re.compile(r"broadcast|gather|scatter")


class Site(NamedTuple):
    """Where a collective comes from."""

    name: str
    setting: str = ""
    is_sharded_optimizer: bool = False


def find_site(frame: Optional[FrameType], operation: str, loop: Loop) -> Optional[Site]:
    """Return None for a collective of pcoll_torch itself, or of the job's code that it wraps."""
    is_in_optimizer, moves_shards = False, _MOVES_SHARDS.search(operation)
    while frame:
        code = frame.f_code
        if code.co_filename.startswith(_PACKAGE) and not code.co_filename.startswith(_SELF_CHECK):
            return None
        if moves_shards and code.co_varnames[:1] == ("self",):
            is_in_optimizer |= isinstance(frame.f_locals.get("self"), torch.optim.Optimizer)
        if not frame.f_back or not _FORWARDERS.search(code.co_filename):
            setting = loop.settings.get(code, "")
            name = f"{code.co_filename}:{frame.f_lineno}" + (f" ({setting})" if setting else "")
            return Site(name, setting, is_in_optimizer)
        frame = frame.f_back
    return Site(f"{operation}, called from C++")
