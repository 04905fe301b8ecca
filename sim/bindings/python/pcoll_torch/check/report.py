"""The findings of the stages, and the text that rank 0 prints."""
import enum
import importlib.metadata
import platform
import resource
import socket
from typing import NamedTuple

import torch

from .job import Job


class Status(enum.IntEnum):
    """The outcome of a stage, from best to worst. Only SLOW may depend on how long things take."""

    SKIPPED = 0
    OK = 1
    SLOW = 2
    FAILED = 3


class Finding(NamedTuple):
    status: Status
    text: str


def milliseconds(seconds: float) -> str:
    return f"{1000 * seconds:.0f} ms"


def size(count: float) -> str:
    for unit, factor in (("GB", 1e9), ("MB", 1e6)):
        if count >= 0.9995 * factor:
            return f"{count / factor:.3g} {unit}"
    return f"{count / 1e3:.3g} kB"


def header(job: Job) -> str:
    """This is collective."""
    try:
        version = importlib.metadata.version("pcoll-torch")
    except importlib.metadata.PackageNotFoundError:
        version = "(not installed with pip)"
    hosts, kinds = set(job.gather(socket.gethostname())), set(job.gather(job.machine.describe()))
    return (f"pcoll_torch {version}, PyTorch {torch.__version__}, Python "
            f"{platform.python_version()}\n{job.ranks} ranks on {len(hosts)} "
            f"host{'s' * (len(hosts) > 1)}: {'; '.join(sorted(kinds))}")


def row(stage: str, finding: Finding) -> str:
    status = "FAILED" if finding.status is Status.FAILED else finding.status.name.lower()
    return f"  {stage:<14}{status:<9}{finding.text}"


def peak_memory(job: Job) -> str:
    """This is collective."""
    host = max(job.gather(1024 * resource.getrusage(resource.RUSAGE_SELF).ru_maxrss))
    device = max(job.gather(job.machine.peak_bytes()))
    return (f"Peak memory of a rank: {size(host)} on the host"
            + (f", {size(device)} of tensors on the GPU" if device else ""))


def is_correct(findings: dict[str, Finding]) -> bool:
    return max(each.status for each in findings.values()) in (Status.OK, Status.SLOW)


def verdict(backend: str, findings: dict[str, Finding], has_timed: bool) -> str:
    worst = max(each.status for each in findings.values())
    stages = [stage for stage, finding in findings.items() if finding.status is worst]
    text = {
        Status.SKIPPED: "nothing was checked",
        Status.OK: "correct and fast" if has_timed else "correct in the stages that ran",
        Status.SLOW: f"correct but slow: {'; '.join(findings[each].text for each in stages)}",
        Status.FAILED: f"NOT CORRECT: do not use attach() here (failed: {', '.join(stages)})",
    }[worst]
    return f"Verdict for {backend}: {text}"
