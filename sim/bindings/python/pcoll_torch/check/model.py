"""A model whose gradients and whose timing the stages prescribe."""
from typing import Any, Callable

import torch
from torch.nn.parallel import DistributedDataParallel

from .job import Job

_FIRST_BUCKET_BYTES = 2**20

# The backward pass calls this with the number of a layer and its zeroed gradient, last layer first.
Backward = Callable[[int, torch.Tensor], None]


class _Prescribed(torch.autograd.Function):
    @staticmethod
    def forward(ctx: Any, *args: Any, **kwargs: Any) -> Any:
        chain, weight, ctx.number, ctx.fill = args
        ctx.shape, ctx.options = weight.shape, {"dtype": weight.dtype, "device": weight.device}
        return chain.clone()

    @staticmethod
    def backward(ctx: Any, *chain: torch.Tensor) -> tuple[Any, ...]:
        gradient = torch.zeros(ctx.shape, **ctx.options)
        ctx.fill(ctx.number, gradient)
        return chain[0], gradient, None, None


class _Layer(torch.nn.Module):
    def __init__(self, number: int, weight: torch.Tensor) -> None:
        super().__init__()
        self.number, self.weight = number, torch.nn.Parameter(weight)

    def forward(self, chain: torch.Tensor, fill: Backward) -> Any:
        return _Prescribed.apply(chain, self.weight, self.number, fill)


class Layers(torch.nn.Module):
    """Has one vector of weights per layer, all of which start at zero."""

    def __init__(self, job: Job, sizes: list[int], dtype: torch.dtype = torch.float32) -> None:
        super().__init__()
        self._device = job.machine.device
        self.layers = torch.nn.ModuleList(
            _Layer(number, torch.zeros(size, dtype=dtype, device=self._device))
            for number, size in enumerate(sizes))

    def forward(self, fill: Backward) -> torch.Tensor:
        chain = torch.zeros((), device=self._device)
        for layer in self.layers:
            chain = layer(chain, fill)
        return chain


def with_two_buckets(job: Job, size: int = 1, dtype: torch.dtype = torch.float32,
                     **options: Any) -> DistributedDataParallel:
    """Return a small DDP model. Each layer has at least `size` weights and a bucket of its own."""
    filling = _FIRST_BUCKET_BYTES * 8 // torch.finfo(dtype).bits
    return DistributedDataParallel(Layers(job, [size, max(size, filling)], dtype), **options)


def update(model: torch.nn.Module) -> None:
    """Subtract the gradients from the weights, and reset them."""
    with torch.no_grad():
        for parameter in model.parameters():
            assert parameter.grad is not None
            parameter.sub_(parameter.grad)
            parameter.grad.zero_()
