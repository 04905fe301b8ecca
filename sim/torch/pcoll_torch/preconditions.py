"""Settings and loops that would make every step wait for all ranks, whatever the rule."""
import warnings
from typing import Optional

import torch

from .adapters import ddp
from .gate import Gate

_LARGE_QUEUE_BYTES = 4 << 30
_SUSPICIOUS_STEPS = 8


def check_model(model: ddp.Model, gate: Gate, backend: str) -> None:
    """Raise ValueError if the model cannot run under the rule, or would gain nothing."""
    if backend not in ("gloo", "nccl"):
        raise ValueError(f"backend {backend!r}: expected 'gloo' or 'nccl'")
    if backend == "nccl" and model.device.type != "cuda":
        raise ValueError("backend 'nccl' needs a model on a CUDA device; use backend='gloo'")
    if model.process_group.size() != gate.ranks:
        raise ValueError("DDP runs on a subgroup, as with pipeline or tensor parallelism, and the "
                         "parts of a replica would disagree on which gradients are late; use DDP "
                         "over all ranks")
    if any(isinstance(module, (torch.nn.Embedding, torch.nn.EmbeddingBag)) and module.sparse
           and module.weight.requires_grad for module in model.modules()):
        raise ValueError("sparse gradients are not supported; create embeddings with sparse=False")
    cause = find_own_collective(model)
    if cause and (gate.max_lag > 0 or backend == "nccl"):
        raise ValueError(cause)


def choose_backend(model: ddp.Model, backend: Optional[str]) -> str:
    """Return the backend of the sums. Warn if the default takes them away from NCCL."""
    if backend is None and ddp.backend(model) == "nccl":
        warnings.warn("this job uses NCCL, but attach() sums its gradients over gloo, through host "
                      "memory, which can cost more than the rule gains. Pass backend='gloo' to "
                      "confirm this, or backend='nccl', which has never run on a GPU", stacklevel=3)
    return "gloo" if backend is None else backend


def find_own_collective(model: ddp.Model) -> Optional[str]:
    """Describe a collective that the model itself runs in every step, and its cure."""
    if any(isinstance(module, torch.nn.SyncBatchNorm) for module in model.modules()):
        return "SyncBatchNorm waits for all ranks in every step; use BatchNorm or GroupNorm"
    if ddp.broadcasts_buffers(model):
        has_new_name = hasattr(model, "forward_sync_buffers")
        return ("DDP broadcasts the model's buffers in every forward pass, which makes the ranks "
                "wait for each other; give DDP broadcast_buffers=False"
                + (" or its successor forward_sync_buffers=False" if has_new_name else ""))
    if ddp.searches_unused_parameters(model):
        return ("with find_unused_parameters=True every backward pass waits for all ranks; set it "
                "to False, and pass static_graph=True if the same parameters are always unused")
    return None


def warn_about_rule(model: ddp.Model, gate: Gate, rule: str) -> None:
    if gate.max_lag == 0 and not gate.is_sync:
        cure = (f"; 'quorum {gate.ranks - 1}' waits for all ranks but one" if gate.ranks > 1
                else "")
        warnings.warn(f"rule {rule!r} is the same as 'sync' in a job of size {gate.ranks}, because "
                      f"every round waits for all ranks{cure}", stacklevel=3)
    size = sum(each.numel() * each.element_size() for each in ddp.parameters(model))
    if gate.max_lag > 2 and gate.max_lag * size > _LARGE_QUEUE_BYTES:
        warnings.warn(f"under rule {rule!r} a slow rank can queue {gate.max_lag} sums, or "
                      f"{gate.max_lag * size / 2**30:.1f} GiB; max_staleness=2 limits them to 2",
                      stacklevel=3)


class CollectiveWatch:
    """Warns once if the training loop runs a collective of its own in every step."""

    def __init__(self, model: ddp.Model, consequence: str) -> None:
        self.has_warned = False
        self._model, self._consequence = model, consequence
        self._expected = ddp.count_collectives(model)
        self._streak = 0

    def restart(self) -> None:
        """Ignore the collectives up to now."""
        self._expected = ddp.count_collectives(self._model)

    def expect(self, count: int) -> None:
        """Ignore `count` further collectives, which are DDP's own."""
        self._expected += count

    def check_step(self) -> None:
        self.expect(int(ddp.searches_unused_parameters(self._model)))
        has_others = ddp.count_collectives(self._model) > self._expected
        self.restart()
        self._streak = self._streak + 1 if has_others else 0
        if self._streak >= _SUSPICIOUS_STEPS and not self.has_warned:
            self.has_warned = True
            if self._model.process_group.rank() == 0:
                warnings.warn("the training loop runs another collective in every step, such as "
                              f"an allreduce of the loss. {self._consequence}")
