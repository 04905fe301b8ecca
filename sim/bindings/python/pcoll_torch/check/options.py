"""The command line of the self-check."""
import argparse
import re
from typing import Callable, Mapping, NamedTuple, Optional

PROGRAM = "python -m pcoll_torch.check"
_EXAMPLE = "torchrun --nproc_per_node 8 -m pcoll_torch.check"
_BYTES = {"B": 1, "kB": 1e3, "MB": 1e6, "GB": 1e9, "KiB": 2**10, "MiB": 2**20, "GiB": 2**30}
_SECONDS = {"ms": 1e-3, "s": 1, "min": 60}


class UsageError(Exception):
    """The self-check cannot run as it was started."""


class Options(NamedTuple):
    """The user's choices. None leaves a choice to the kind of device."""

    gradient: Optional[float]
    step: float
    deadline: float
    device: Optional[str]
    backend: Optional[str]
    stages: list[str]


def parse(arguments: list[str], stages: list[str]) -> Options:
    """Exit with the code 2 if an argument is wrong."""
    parser = argparse.ArgumentParser(
        PROGRAM, description="Check whether pcoll_torch.attach() is correct and fast here. Start "
        f"it like your job, as in `{_EXAMPLE}`. The exit code is 0 only if it is correct.")
    parser.add_argument("--gradient", type=_quantity(_BYTES, "1.4GB"), metavar="SIZE",
                        help="the size of your gradient (default: 256MB on GPUs, 16MB on CPUs)")
    parser.add_argument("--step", type=_quantity(_SECONDS, "200ms"), default=0.2, metavar="TIME",
                        help="the device's work in one of your steps (default: 200ms)")
    parser.add_argument("--deadline", type=_quantity(_SECONDS, "5min"), metavar="TIME",
                        help="when a stage counts as hanging (default: 2min, plus 40 steps, plus "
                        "1min per GB of --gradient)")
    parser.add_argument("--device", choices=["cpu", "cuda"],
                        help="where to compute (default: cuda if there is a GPU)")
    parser.add_argument("--backend", choices=["gloo", "nccl"],
                        help="check only this backend of attach() (default: each available one)")
    parser.add_argument("--stages", nargs="+", choices=stages, default=stages, metavar="STAGE",
                        help=f"run only some of the stages {', '.join(stages)}")
    chosen = parser.parse_args(arguments)
    chosen.deadline = chosen.deadline or 120 + 40 * chosen.step + 60 * (chosen.gradient or 0) / 1e9
    return Options(**vars(chosen))


def check_launch(environment: Mapping[str, str]) -> None:
    numbers = [environment.get(name, "") for name in ("RANK", "WORLD_SIZE", "MASTER_PORT")]
    if not (all(map(str.isdecimal, numbers)) and environment.get("MASTER_ADDR")):
        raise UsageError(f"start the check with torchrun, as in `{_EXAMPLE}`")
    if int(environment["WORLD_SIZE"]) < 2:
        raise UsageError("one rank cannot be late for another; start at least two, as in "
                         f"`{_EXAMPLE}`")


def _quantity(units: Mapping[str, float], example: str) -> Callable[[str], float]:
    def convert(text: str) -> float:
        match = re.fullmatch(r"(\d{1,12}(?:\.\d*)?|\.\d+) ?([A-Za-z]+)", text)
        if not match or match[2] not in units or float(match[1]) == 0:
            raise argparse.ArgumentTypeError(f"{text!r}: expected a positive number and one of "
                                             f"the units {', '.join(units)}, such as {example}")
        return float(match[1]) * units[match[2]]

    return convert
