"""DDP's broadcast of the running statistics of norm layers, only where a forward pass reads them.

In training mode, PyTorch's norm layers only write these statistics. Rank 0 thus has the same ones
with or without the broadcast, and the other ranks get them when they need them.

All ranks must decide alike without a message. The decision therefore depends only on the passes
through the DDP model, and not on those through its inner module, which one rank may make alone.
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
        self.is_needed = False  # The current pass needs a broadcast.
        self.is_postponed = False  # No pass has needed the last broadcast of plain DDP yet.
        self._trained = set(self._layers)  # They may have trained since the last needed broadcast.
        self._stale: set[torch.nn.Module] = set()  # The postponed broadcast would change them.

    def are_all_buffers(self) -> bool:
        own = {id(getattr(layer, name)) for layer in self._layers for name in _NAMES}
        return (not hasattr(self._model, "buffer_hook")
                and all(id(buffer) in own for buffer in self._model.modules_buffers))

    def begin_pass(self, is_due: bool) -> None:
        """Set `is_needed`. `is_due` says whether plain DDP broadcasts before this pass.

        DDP does not do so after a pass under no_grad() or no_sync(), but the pass may then need a
        broadcast that was postponed.
        """
        training = {layer for layer in self._layers if layer.training}
        if is_due:
            self.is_postponed, self._stale = True, set(self._trained)
        # An evaluation may wait, so it also gets the changes that were made outside the DDP model.
        is_evaluation = not (self._model.module.training or torch.is_grad_enabled())
        suspects = set(self._layers) if is_evaluation else self._stale
        self.is_needed = self.is_postponed and not suspects <= training
        if self.is_needed:
            self.is_postponed, self._trained = False, set()
        self._trained |= training
