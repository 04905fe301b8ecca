"""Settings and loops that would make the steps wait for all ranks, whatever the rule."""
import collections
import warnings
from typing import Optional

from .adapters import c10d
from .adapters.job import Job
from .collectives import StepCalls
from .gate import Gate

_LARGE_QUEUE_BYTES = 4 << 30
# A collective is reported once it has cost this many waits, in at least this share of the steps.
_COSTLY_STEPS, _COSTLY_SHARE = 4, 1 / 16
_USUAL_PERIOD = 32


def check_job(job: Job, gate: Gate, backend: str) -> None:
    """Raise ValueError if the job cannot use the backend, or would gain nothing from the rule."""
    if backend not in ("gloo", "nccl"):
        raise ValueError(f"backend {backend!r}: expected 'gloo' or 'nccl'")
    if backend == "nccl" and job.team.device.type != "cuda":
        raise ValueError("backend 'nccl' needs a model on a CUDA device; use backend='gloo'")
    cause = job.find_own_collective()
    if cause and (gate.max_lag > 0 or backend == "nccl"):
        raise ValueError(cause)


def choose_backend(job: Job, backend: Optional[str]) -> str:
    """Return the backend of the sums. Warn if the default takes them away from NCCL."""
    if backend is None and c10d.backend(*job.team) == "nccl":
        warnings.warn("this job uses NCCL, but attach() sums its gradients over gloo, through host "
                      "memory, which can cost more than the rule gains. Pass backend='gloo' to "
                      "confirm this, or backend='nccl', which has never run on a GPU", stacklevel=4)
    return "gloo" if backend is None else backend


def warn_about_job(job: Job, gate: Gate, rule: str, backend: str) -> None:
    if gate.max_lag == 0 and not gate.is_sync:
        cure = (f"; 'quorum {gate.ranks - 1}' waits for all ranks but one" if gate.ranks > 1
                else "")
        warnings.warn(f"rule {rule!r} is the same as 'sync' in a job of size {gate.ranks}, because "
                      f"every round waits for all ranks{cure}", stacklevel=4)
    size = sum(job.local(each).numel() * each.element_size() for each in job.parameters())
    if gate.max_lag > 2 and gate.max_lag * size > _LARGE_QUEUE_BYTES:
        warnings.warn(f"under rule {rule!r} a slow rank can queue {gate.max_lag} sums, or "
                      f"{gate.max_lag * size / 2**30:.1f} GiB; max_staleness=2 limits them to 2",
                      stacklevel=4)
    if backend == "nccl":
        warnings.warn("partial rounds over NCCL have never run on a GPU, and any other NCCL call "
                      "during a step can deadlock with them; run `python -m pcoll_torch.check` "
                      "under torchrun first, and log over a gloo group", stacklevel=4)
    if job.kind == "hsdp" and job.team.rank == 0:
        warnings.warn("attach() for HSDP is experimental: the shards of a replica can apply parts "
                      "of a late gradient in different rounds, and the effect on learning has not "
                      "been measured", stacklevel=4)


class LoopWatch:
    """Names each call site that takes the rule's gain away or could deadlock, once."""

    def __init__(self, is_first_rank: bool, gate: Gate, backend: str) -> None:
        self._watches_waits = is_first_rank and gate.max_lag > 0
        self._watches_nccl = is_first_rank and backend == "nccl"
        self._sync_period, self._steps = gate.sync_period, 0
        self._counts: collections.Counter[str] = collections.Counter()
        self._costly: set[str] = set()
        self._risky: set[str] = set()

    def check_step(self, calls: StepCalls, follows_full_round: bool) -> None:
        self._steps += 1
        for site in sorted(calls.nccl - self._risky) if self._watches_nccl else ():
            self._risky.add(site)
            warnings.warn(f"risk of deadlock: the loop calls NCCL at {site}, while a round can be "
                          "running on attach()'s own NCCL communicator; give that call a gloo "
                          "group, or pass backend='gloo' to attach()")
        if not self._watches_waits or follows_full_round:
            return
        self._counts.update(calls.joining)
        for site in sorted(calls.joining - self._costly):
            if self._counts[site] >= max(_COSTLY_STEPS, _COSTLY_SHARE * self._steps):
                self._costly.add(site)
                warnings.warn(f"the collective at {site} made the replicas wait for each other in "
                              f"{self._counts[site]} of {self._steps} steps, which takes away from "
                              f"the rule's gain while gradients are still late. {self._advise()}")

    def _advise(self) -> str:
        period = self._sync_period or _USUAL_PERIOD
        opening = (f"With sync_period={period}, all ranks wait anyway" if self._sync_period else
                   f"Add a setting such as sync_period={period} to the rule. All ranks then wait")
        return (f"{opening} in steps {period}, {2 * period} and so on since attach(), so run the "
                f"collective after those steps: `if (step + 1) % {period} == 0:` if step counts "
                "from 0. Or replace the loop's own condition with `if partial.waited_for_all:`, "
                "where partial is the result of attach(); do not combine the two")
