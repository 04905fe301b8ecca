"""Runs the stages for each backend."""
import functools
import gc
import warnings
from typing import Callable

from . import delays, departure, gradients, hsdp, report, speed, watchdog
from .job import Job
from .report import Finding, Status

STAGES: dict[str, Callable[[Job, str], Finding]] = {
    "gradients": gradients.check_plain,
    "bucket-views": gradients.check_bucket_views,
    "bfloat16": gradients.check_bfloat16,
    "host-delay": delays.check_host,
    "device-delay": delays.check_device,
    "speed": speed.check_without_host_work,
    "speed-loading": speed.check_with_host_work,
    "hsdp": hsdp.check,
    "departure": departure.check,
}
_TIMED = {"speed", "speed-loading"}
_EXPECTED_WARNINGS = ".*(never run on a GPU|experimental|incomplete sum)"


def run(job: Job, backends: list[str]) -> bool:
    """Print the report on rank 0, and return on all ranks whether attach() is correct."""
    _say(job, report.header(job))
    findings: dict[str, dict[str, Finding]] = {backend: {} for backend in backends}
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", _EXPECTED_WARNINGS)
        for backend in backends:
            _say(job, f"\nbackend {backend}")
            for stage in (each for each in STAGES if each in job.options.stages):
                give_up = functools.partial(_give_up, job, findings, backend, stage)
                with watchdog.watch(job, give_up):
                    findings[backend][stage] = _worst_of_all(job, STAGES[stage](job, backend))
                    gc.collect()  # A model has cycles, and the next stage may need its memory.
                _say(job, report.row(stage, findings[backend][stage]))
    _say(job, f"\n{report.peak_memory(job)}")
    _say_verdicts(job, findings)
    job.gather(None)  # No rank may exit before the verdict is printed.
    return all(map(report.is_correct, findings.values()))


def _worst_of_all(job: Job, own: Finding) -> Finding:
    findings = [Finding(Status(status), text) for status, text in job.gather(own)]
    return max(findings, key=lambda finding: finding.status)


def _give_up(job: Job, findings: dict[str, dict[str, Finding]], backend: str, stage: str,
             reason: str) -> None:
    findings[backend][stage] = Finding(Status.FAILED, reason)
    _say(job, report.row(stage, findings[backend][stage]))
    _say(job, "\nThe check cannot go on. --backend and --stages select other parts of it.")
    _say_verdicts(job, findings)


def _say_verdicts(job: Job, findings: dict[str, dict[str, Finding]]) -> None:
    for backend, by_stage in findings.items():
        if by_stage:
            _say(job, report.verdict(backend, by_stage, has_timed=_TIMED <= set(by_stage)))


def _say(job: Job, text: str) -> None:
    if job.rank == 0:
        print(text, flush=True)
