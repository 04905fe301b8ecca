"""DDP's broadcast of the running statistics of norm layers, only where a forward pass reads them.

In training mode, PyTorch's norm layers only write these statistics. Rank 0 thus has the same ones
with or without the broadcast, and the other ranks get them when they need them.
"""
from typing import Any

import torch

# A subclass may read its statistics in training too.
_LAYERS = (torch.nn.BatchNorm1d, torch.nn.BatchNorm2d, torch.nn.BatchNorm3d,
           torch.nn.InstanceNorm1d, torch.nn.InstanceNorm2d, torch.nn.InstanceNorm3d)
_NAMES = ("running_mean", "running_var", "num_batches_tracked")


class Statistics:
    """The norm layers of a DistributedDataParallel model."""

    def __init__(self, model: Any) -> None:
        self._model = model
        self._layers = [each for each in model.modules()
                        if type(each) in _LAYERS and each.running_mean is not None]
        self._frozen: set[torch.nn.Module] = set()  # They have not trained since a broadcast.

    def are_all_buffers(self) -> bool:
        own = {id(getattr(layer, name)) for layer in self._layers for name in _NAMES}
        return (not hasattr(self._model, "buffer_hook")
                and all(id(buffer) in own for buffer in self._model.modules_buffers))

    def need_broadcast(self) -> bool:
        """Call this wherever DDP would broadcast."""
        reading = {layer for layer in self._layers if not layer.training}
        is_needed = not reading <= self._frozen
        # After a pass without gradients, DDP does not ask before the next one, which may train.
        self._frozen = reading if torch.is_grad_enabled() else set()
        return is_needed
